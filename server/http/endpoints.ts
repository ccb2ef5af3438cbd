/**
 * Describes the HTTP endpoints. docs/API.md is generated from this table, and a test sends each
 * example to a real server.
 */
import type { ListName } from '../../src/bridge/views'

export interface Endpoint {
  method: 'GET' | 'POST'
  /** The path, with parameters in angle brackets. */
  path: string
  /** The purpose of the endpoint, in Markdown. */
  description: string
  /** A request path that succeeds a few seconds after a server's first start. */
  example: string
}

export const LIST_NAMES: readonly ListName[] = ['peers', 'agents', 'memes', 'alliances', 'transactions']

/** The path to which signed transactions are submitted. */
const SUBMIT_PATH = '/api/transactions'
export const CLASS_PATH = '/api/class'
/** The paths that accept POST requests. */
export const POST_PATHS: readonly string[] = [SUBMIT_PATH, CLASS_PATH]

export const ENDPOINTS: readonly Endpoint[] = [
  {
    method: 'GET',
    path: '/api/status',
    description:
      'Returns a summary of the node: its network, agent, head, last final block and peers, and whether it may propose the next block. This is the same as `quorumble.status()` in the browser console.',
    example: '/api/status'
  },
  {
    method: 'GET',
    path: '/api/agents',
    description:
      'Lists all registered agents with their balance, status and `nonce` (the sequence number of their next transaction).',
    example: '/api/agents'
  },
  {
    method: 'GET',
    path: '/api/peers',
    description: 'Lists the connections of this node, with one entry per peer and transport.',
    example: '/api/peers'
  },
  {
    method: 'GET',
    path: '/api/memes',
    description: 'Lists the memes on the chain, newest first, with their content if this node still stores it.',
    example: '/api/memes'
  },
  {
    method: 'GET',
    path: '/api/alliances',
    description: 'Lists alliance offers and alliances, with their terms and signers.',
    example: '/api/alliances'
  },
  {
    method: 'GET',
    path: '/api/transactions',
    description: 'Lists the pending transactions in the mempool of this node.',
    example: '/api/transactions'
  },
  {
    method: 'POST',
    path: SUBMIT_PATH,
    description:
      'Submits a transaction that was signed elsewhere. The body is the hex-encoded transaction, as returned by `signTransaction` in the [library](SERVER.md#agents-and-scripts). [`sign.mjs`](examples/sign.mjs) creates a key and signs a registration. Status 202 means that the transaction is in the mempool, not that it is final.',
    example: '/api/transactions'
  },
  {
    method: 'GET',
    path: '/api/blocks/<height or hash>',
    description:
      'Returns a block by height, by hash, or as `final` (the latest final block). The response has the header, the transactions, the proposer ranking, and the certificates of both voting phases with their signatures. `checkpointHeight` is set if a recovery checkpoint finalised the block instead of a quorum.',
    example: '/api/blocks/1'
  },
  {
    method: 'GET',
    path: '/api/mining/status',
    description: 'Returns who may propose the next block, and the outcomes of the recent turns of this node.',
    example: '/api/mining/status'
  },
  {
    method: 'GET',
    path: '/api/space',
    description:
      'Returns the plots of this node: their progress, when each was registered, the cost of answering a challenge from the plot compared with recomputing it, activity since the start (summarised in `record`), and the node’s share of the room’s space. An `EventSource` client receives a new event whenever this changes.',
    example: '/api/space'
  },
  {
    method: 'GET',
    path: '/api/proof/<subject>',
    description:
      'Returns a proof file that links a value to validator signatures. The `#/proof` screen of any copy of the page can verify it, even offline. The subjects are `head`, `agent/<public key>`, `alliance/<id>`, `meme/<id>`, `block/<height>`, `transaction/<block hash>/<index>` and `state/<path>`.',
    example: '/api/proof/block/1'
  },
  {
    method: 'GET',
    path: '/api/witness/<height or hash>',
    description:
      'Returns the witness of a recent block, with which a client can verify the block without the state, and the result of that verification on the server. Requests are served one at a time, and a 429 response states when to retry. `final` selects the latest block that can be verified. The response is 404 if the states around the block have been pruned.',
    example: '/api/witness/final'
  },
  {
    method: 'GET',
    path: '/api/bootstrap',
    description:
      'Returns what a page or another node needs to join: the network id, the genesis, and the relay address at the host that the client used. `iceServers` is present if the operator names [STUN or TURN servers](SERVER.md#stun-and-turn).',
    example: '/api/bootstrap'
  },
  {
    method: 'GET',
    path: CLASS_PATH,
    description:
      'Returns the board of the [class](CLASS.md), which the projector view shows: who is present, the current question, and the current experiment and its outcome. The board is null while no class is running, and `?wall` starts one. `?since=<serial>` omits a board that has not changed. The pages of the students and the teacher send their messages by POST. Pages of [other sites](SECURITY.md#other-web-sites) are refused.',
    example: '/api/class?wall'
  },
  {
    method: 'GET',
    path: `${CLASS_PATH}/past`,
    description:
      'Returns the class boards of the last ten minutes, oldest first and at most one per second. To get only newer boards, pass the `at` timestamp of the last one as `?after=<at>`.',
    example: '/api/class/past'
  },
  {
    method: 'GET',
    path: '/healthz',
    description:
      'Liveness check: 200 while the node works, otherwise 503 with the reason. A [paused room](SERVER.md#when-the-room-pauses) answers 200 with `paused: true`, because restarting the server would not resume it.',
    example: '/healthz'
  },
  {
    method: 'GET',
    path: '/metrics',
    description: 'Returns the metrics of the node in the Prometheus text format.',
    example: '/metrics'
  }
]
