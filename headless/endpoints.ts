/**
 * Describes the HTTP endpoints. docs/API.md is generated from this table, and a test sends each
 * example to a real server.
 */
import type { ListName } from '../src/bridge/views'

export interface Endpoint {
  method: 'GET' | 'POST'
  /** The path, with parameters in angle brackets. */
  path: string
  /** The purpose of the endpoint, in Markdown. */
  what: string
  /** A request path that succeeds a few seconds after a server's first start. */
  example: string
}

export const LISTS: readonly ListName[] = ['peers', 'agents', 'memes', 'alliances', 'transactions']

/** The path to which signed transactions are submitted. */
const HAND_IN_PATH = '/api/transactions'
export const CLASS_PATH = '/api/class'
/** The paths that accept POST requests. */
export const POST_PATHS: readonly string[] = [HAND_IN_PATH, CLASS_PATH]

export const ENDPOINTS: readonly Endpoint[] = [
  {
    method: 'GET',
    path: '/api/status',
    what: 'The node at a glance: its network, its agent, head and final block, peers, and whether it may make the next block. The same as `quorumble.status()` in the console.',
    example: '/api/status'
  },
  {
    method: 'GET',
    path: '/api/agents',
    what: 'All who are registered, with balance, standing and `nonce`, the number of their next transaction.',
    example: '/api/agents'
  },
  { method: 'GET', path: '/api/peers', what: 'The links of this node, one for each way in which it reaches somebody.', example: '/api/peers' },
  { method: 'GET', path: '/api/memes', what: 'The memes of the chain, the newest first, with their contents as far as they are kept.', example: '/api/memes' },
  { method: 'GET', path: '/api/alliances', what: 'Offers and alliances, with their terms and who has signed.', example: '/api/alliances' },
  { method: 'GET', path: '/api/transactions', what: 'What waits for a block on this node.', example: '/api/transactions' },
  {
    method: 'POST',
    path: HAND_IN_PATH,
    what: 'Takes a transaction that was signed elsewhere: the body is its bytes as hex digits, as `signTransaction` of the [library](SERVER.md#agents-and-scripts) gives them. [`sign.mjs`](examples/sign.mjs) makes a key and signs a registration. The answer 202 means that it waits for a block, not that it is final.',
    example: '/api/transactions'
  },
  {
    method: 'GET',
    path: '/api/blocks/<height or hash>',
    what: 'A block by its height, its hash, or `final`, the newest final one: header, transactions, who was in line, and both certificates with their signatures. `checkpointHeight` is set if a checkpoint made it final, and not a quorum.',
    example: '/api/blocks/1'
  },
  {
    method: 'GET',
    path: '/api/mining/status',
    what: 'Whose turn it is, and what became of the turns of this node.',
    example: '/api/mining/status'
  },
  {
    method: 'GET',
    path: '/api/space',
    what: 'The plots of this node: how far each is, since when the room counts it, what an answer costs and what computing it would, what it has done since the start (`record` says it in a sentence), and the share of the room’s space. To an `EventSource` it tells them again whenever something has changed.',
    example: '/api/space'
  },
  {
    method: 'GET',
    path: '/api/proof/<subject>',
    what: 'A file that proves a value up to signatures; `#/proof` on any copy of the page checks it, offline too. Subjects are `head`, `agent/<public key>`, `alliance/<id>`, `meme/<id>`, `block/<height>`, `transaction/<block hash>/<place>` and `state/<path>`.',
    example: '/api/proof/block/1'
  },
  {
    method: 'GET',
    path: '/api/witness/<height or hash>',
    what: 'A recent block for somebody without the state, as bytes, and what came of running it on them. One visitor at a time; 429 says when to come again. `final` is the newest that can be checked. Where the states around a block are gone the answer is 404.',
    example: '/api/witness/final'
  },
  {
    method: 'GET',
    path: '/api/bootstrap',
    what: 'What a page or another node needs to join: network id, genesis, and the address of the relay as the client reached it.',
    example: '/api/bootstrap'
  },
  {
    method: 'GET',
    path: CLASS_PATH,
    what: 'The board of the [class](CLASS.md): who is here, what the room is asked, what an experiment does to it and what came of it. Null while there is no class; `?wall` begins one. `?since=<serial>` leaves out a board that has not changed. Pages of students and the teacher speak by POST.',
    example: '/api/class?wall'
  },
  {
    method: 'GET',
    path: `${CLASS_PATH}/past`,
    what: 'The boards of the last ten minutes, at most one a second, the oldest first; with `?after=<at>` only later ones.',
    example: '/api/class/past'
  },
  {
    method: 'GET',
    path: '/healthz',
    what: 'Liveness check: 200 while the node works, otherwise 503 with the reason. A [paused room](SERVER.md#when-the-room-pauses) answers 200 with `paused: true`, because restarting the server would not resume it.',
    example: '/healthz'
  },
  { method: 'GET', path: '/metrics', what: 'The numbers of the node in the text format of Prometheus.', example: '/metrics' }
]
