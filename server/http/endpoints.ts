/**
 * The route table. The server routes requests by it, and docs/reference/api.md and
 * docs/openapi.json are generated from it. A test sends each example to a real server.
 */
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { ROOM_PATH, ROOMS_PATH, UPLOAD_PATH } from '#shared/rooms/roomsApi'
import { MAX_ALLIANCES, MAX_MEMES } from '#core/limits'
import { MAX_REMEMBERED_DROPS } from '#node/runtime/lookups/transactionTracker'
import type { ApiResponses } from './apiTypes.ts'
import { KEEP_ALIVE_MS, MAX_BLOCK_STREAMS, MAX_STATUS_STREAMS } from './eventStreams.ts'

export interface Parameter {
  name: string
  in: 'path' | 'query' | 'header'
  description: string
  /** A JSON Schema. If omitted, the value is any string. */
  schema?: Record<string, unknown>
}

export interface Endpoint {
  /** The OpenAPI operation id, which also selects the handler and the type of the response. */
  id: keyof ApiResponses
  method: 'GET' | 'POST'
  /** The path, with its parameter in angle brackets. */
  path: string
  summary: string
  /** The purpose of the endpoint, in Markdown. */
  description: string
  parameters?: readonly Parameter[]
  /** The status of a successful response. The default is 200. */
  status?: number
  /** The media types of a successful response. The default is JSON only. */
  produces?: readonly ('application/json' | 'text/event-stream' | 'text/plain')[]
  /**
   * The error codes by HTTP status, in addition to `COMMON_ERRORS`. `OTHER_CODES` marks the status
   * of every code that is not listed.
   */
  errors?: Readonly<Record<number, readonly string[]>>
  /**
   * A request path that succeeds a few seconds after a server's first start, once any parameter in
   * angle brackets is filled in.
   */
  example: string
}

export const OTHER_CODES = '*'
/** The errors of every endpoint that needs the node. */
export const COMMON_ERRORS: NonNullable<Endpoint['errors']> = {
  503: ['starting', 'stopped', 'busy', 'room-damaged', 'server-busy']
}

const count = (value: number): string => value.toLocaleString('en-GB')

const AFTER: Parameter = { name: 'after', in: 'query', description: 'The `next` cursor of the previous page.' }
const BLOCK_ID: Parameter = {
  name: 'block',
  in: 'path',
  description: 'A height, a hash, or `final`.',
  schema: { type: 'string', pattern: '^([0-9]{1,16}|[0-9a-fA-F]{64}|final)$' }
}
const LIST = { parameters: [AFTER], errors: { 400: [OTHER_CODES] } }
const AGENT_ID: Parameter = {
  name: 'agent',
  in: 'path',
  description: 'A public key or an agent id.',
  schema: { type: 'string', pattern: '^([0-9a-fA-F]{64}|[0-9a-fA-F]{40})$' }
}
const AGENT = { parameters: [AGENT_ID], errors: { 400: ['bad-agent-key'], 404: ['unknown-agent'] } }
/** A room that has no disk space of its own left refuses whatever would make it grow. */
const NO_SPACE = { 507: ['room-too-large', 'disk-low'] }
const CLASS_REFUSALS = ['cross-origin', 'unknown-host', 'bad-host']

/** The path to which signed transactions are submitted. */
const SUBMIT_PATH = '/api/transactions'
const BOTS_PATH = '/api/practice-nodes'
export const CLASS_PATH = '/api/class'
const CLASS_APPS_PATH = '/api/class/apps'
/** The paths that accept POST requests. */
export const POST_PATHS: readonly string[] = [
  SUBMIT_PATH,
  BOTS_PATH,
  CLASS_PATH,
  CLASS_APPS_PATH,
  ROOM_PATH,
  ROOMS_PATH,
  UPLOAD_PATH
]

export const ENDPOINTS: readonly Endpoint[] = [
  {
    id: 'getStatus',
    method: 'GET',
    path: '/api/status',
    summary: 'Get the status of the node',
    description:
      'Returns a summary of the node: its network, agent, head, last final block and peers, and whether it may propose the next block. This is the same as `quorumble.status()` in the browser console.',
    example: '/api/status'
  },
  {
    id: 'listAgents',
    method: 'GET',
    path: '/api/agents',
    summary: 'List the agents',
    ...LIST,
    description:
      'Lists all registered agents with their balance, status, personality, reputation and `nonce` (the sequence number of their next transaction).',
    example: '/api/agents'
  },
  {
    id: 'getAgent',
    method: 'GET',
    path: '/api/agents/<key or id>',
    summary: 'Get the account of an agent',
    ...AGENT,
    description:
      'Returns an agent’s account at the latest final block, by public key or agent id. The list of agents reads the head instead, which may not be final. Sign a new transaction with `nextNonce`, which also counts the agent’s transactions that are pending on this node.',
    example: '/api/agents/<key>'
  },
  {
    id: 'getTrust',
    method: 'GET',
    path: '/api/trust/<key or id>',
    summary: 'Get the trust in an agent',
    ...AGENT,
    description: 'Returns how much each other agent trusts this one at the latest final block, from −1000 to 1000.',
    example: '/api/trust/<key>'
  },
  {
    id: 'listDisputes',
    method: 'GET',
    path: '/api/disputes',
    summary: 'List the disputes',
    description:
      'Lists all disputes that the state holds at the latest final block, which are the open and the latest decided ones, newest first. To give an opinion, submit a [`judge` intent](console.md#what-can-be-submitted) with the `id`.',
    example: '/api/disputes'
  },
  {
    id: 'getCustom',
    method: 'GET',
    path: '/api/custom/<name>',
    summary: 'Get the memory of a custom transaction kind',
    parameters: [{ name: 'name', in: 'path', description: 'The name of the kind, such as `poll` or `lease`.' }],
    errors: { 404: ['unknown-custom-kind'] },
    description:
      'Returns what a custom transaction kind stores at the latest final block. To change it, sign and submit a [`custom` intent](console.md#what-can-be-submitted).',
    example: '/api/custom/lease'
  },
  {
    id: 'getChannel',
    method: 'GET',
    path: '/api/channels/<name>',
    summary: 'Read the messages of a channel',
    parameters: [
      { name: 'name', in: 'path', description: 'The name of the channel.' },
      {
        name: 'from',
        in: 'query',
        description: 'The index of the first message. The default is 0.',
        schema: { type: 'integer', minimum: 0 }
      }
    ],
    errors: { 400: ['bad-channel', 'bad-index'], 409: ['no-channels'], 410: ['channel-pruned', 'channel-expired'] },
    description: `Returns a page of a [channel’s](../internals/protocol.md#channels) final messages, in order. Request \`?from=<next>\` until \`next\` equals \`length\`, and again later for new messages. An unused channel is empty. The status is 409 if the room’s rules are older than version 9. It is 410 if this server does not store the first requested message, or if the room has [replaced the channel](../guides/apps.md#limits).

To post, sign the intent \`{ kind: 'post', channel, text }\` and [submit it](#post-apitransactions). An application’s action is JSON in \`text\`, and is listed even if the application refuses it. \`/api/proof/transaction/<height>/<position>\` returns the proof file of a message.`,
    example: '/api/channels/auction-1'
  },
  {
    id: 'listApps',
    method: 'GET',
    path: '/api/apps',
    summary: 'List the applications',
    description:
      'Lists the [applications that run in the room](../guides/apps.md#share-it): those that the teacher or the operator has accepted, and the examples. The channel `votes` of an application is `<launch>.votes` on the chain.',
    example: '/api/apps'
  },
  {
    id: 'getApp',
    method: 'GET',
    path: '/api/apps/<app>',
    summary: 'Get the file of an application',
    parameters: [{ name: 'app', in: 'path', description: 'The id of an accepted application.' }],
    errors: { 404: ['unknown-app'] },
    description:
      'Returns an accepted file inside JSON, so that a browser never runs it with this server’s origin. The examples are at `/examples/<id>.html` instead.',
    example: '/api/apps/<app>'
  },
  {
    id: 'listPeers',
    method: 'GET',
    path: '/api/peers',
    summary: 'List the peers',
    ...LIST,
    description: 'Lists the connections of this node, with one entry per peer and transport.',
    example: '/api/peers'
  },
  {
    id: 'listMemes',
    method: 'GET',
    path: '/api/memes',
    summary: 'List the memes',
    parameters: [AFTER],
    errors: { 400: ['bad-place', OTHER_CODES] },
    description: `Lists the memes that the state holds, which are the latest ${count(MAX_MEMES)}, newest first, with their content if this node still stores it. \`total\` counts all that were ever published.`,
    example: '/api/memes'
  },
  {
    id: 'listAlliances',
    method: 'GET',
    path: '/api/alliances',
    summary: 'List the alliances',
    ...LIST,
    description: `Lists the alliance offers and alliances that the state holds, which are the latest ${count(MAX_ALLIANCES)}, with their terms and signers.`,
    example: '/api/alliances'
  },
  {
    id: 'listTransactions',
    method: 'GET',
    path: '/api/transactions',
    summary: 'List the pending transactions',
    ...LIST,
    description: 'Lists the pending transactions in the mempool of this node.',
    example: '/api/transactions'
  },
  {
    id: 'submitTransaction',
    method: 'POST',
    path: SUBMIT_PATH,
    summary: 'Submit a signed transaction',
    status: 202,
    errors: {
      400: ['bad-hex', 'duplicate', 'insufficient-balance', 'unknown-sender', 'nonce-taken', OTHER_CODES],
      413: ['body-too-large'],
      429: ['mempool-full', 'mempool-sender-full', 'rate-limited'],
      ...NO_SPACE
    },
    description:
      'Submits a transaction that was signed elsewhere. The body is the hex-encoded transaction, as returned by `signTransaction` in the [library](../guides/library.md), alone or as `{"transaction":"<hex digits>"}`. The [example script](../examples/sign.mjs) creates a key and signs a registration. Status 202 means that the transaction is in the mempool, not that it is final. Status 429 means that the node has no room for it now: send the same bytes again after the seconds in `Retry-After`. Do so too if an answer is lost, because signing again makes another transaction with another id.',
    example: '/api/transactions'
  },
  {
    id: 'getTransaction',
    method: 'GET',
    path: '/api/transactions/<id>',
    summary: 'Look up a transaction',
    parameters: [
      {
        name: 'id',
        in: 'path',
        description: 'The id that the submission returned.',
        schema: { type: 'string', pattern: '^[0-9a-fA-F]{64}$' }
      }
    ],
    errors: { 400: ['bad-transaction-id'], 404: ['unknown-transaction'] },
    description: `Returns what this node knows about a transaction. The field \`transaction\` is missing if it was dropped or its block has been pruned.

| \`status\` | Meaning |
|---|---|
| \`pending\` | It is in the mempool, or in the block that \`tentative\` names. That block is not final and may be abandoned. |
| \`final\` | It succeeded, at position \`index\` of the final block \`height\`. |
| \`dropped\` | This node removed it from its mempool. The \`reason\` is \`replaced\`, \`nonce-used\`, \`evicted\`, \`expired\`, \`insufficient-balance\` or \`invalid\`. Another node may still include it, unless \`permanent\` is true: then a different transaction with its nonce is final, and it is safe to send the payment again. |

A transaction that this node signed itself stays \`pending\`, with a \`message\` if it is delayed, until it is final or permanently dropped.

The search covers every final block that the node stores, which on an archive is the whole chain. The node remembers the last ${count(MAX_REMEMBERED_DROPS)} dropped transactions until it restarts or skips blocks to catch up. It does not remember transactions that it rejected on submission.`,
    example: '/api/transactions/<id>'
  },
  {
    id: 'streamBlocks',
    method: 'GET',
    path: '/api/blocks/stream',
    summary: 'Stream the final blocks',
    parameters: [
      {
        name: 'from',
        in: 'query',
        description: 'The height of the first block. The default is the next block that becomes final, and 0 means 1.',
        schema: { type: 'integer', minimum: 0 }
      },
      {
        name: 'Last-Event-ID',
        in: 'header',
        description: 'The id or height of the last event received. It overrides `from`.'
      }
    ],
    produces: ['text/event-stream'],
    errors: {
      400: ['bad-height'],
      404: ['unknown-block', OTHER_CODES],
      409: ['other-room'],
      503: ['too-many-listeners']
    },
    description: `Streams every final block once and in order, as server-sent events. The data of an event is a block, as \`/api/blocks/<height>\` returns it. The stream starts with the next final block, or at \`?from=<height>\`. An \`EventSource\` that reconnects continues where it stopped, because it sends \`Last-Event-ID\`; it gets 409 if the server has changed to another room.

If the node stops, the room changes or a block is no longer stored, the stream closes after an \`end\` event with \`{"code","message"}\`. The server sends blocks only as fast as the client reads them, and a comment every ${KEEP_ALIVE_MS / 1000} s. At most ${MAX_BLOCK_STREAMS} streams are open at once.`,
    example: '/api/blocks/stream?from=1'
  },
  {
    id: 'getBlock',
    method: 'GET',
    path: '/api/blocks/<height or hash>',
    summary: 'Get a block',
    parameters: [BLOCK_ID],
    errors: { 400: ['bad-block-id'], 404: ['unknown-block', OTHER_CODES] },
    description:
      'Returns a block by height, by hash, or as `final` (the latest final block). The response has the header, the transactions, the proposer ranking, and the certificates of both voting phases with their signatures. `checkpointHeight` is set if a recovery checkpoint finalised the block instead of a quorum.',
    example: '/api/blocks/1'
  },
  {
    id: 'getMiningStatus',
    method: 'GET',
    path: '/api/mining/status',
    summary: 'Get or stream the proposer ranking',
    produces: ['application/json', 'text/event-stream'],
    errors: { 503: ['too-many-listeners'] },
    description: `Returns who may propose the next block, and the outcomes of the recent turns of this node. A client that accepts \`text/event-stream\`, such as an \`EventSource\`, receives this as an event at once and then after each change, at most once per second. At most ${MAX_STATUS_STREAMS} such streams are open at once.`,
    example: '/api/mining/status'
  },
  {
    id: 'getSpace',
    method: 'GET',
    path: '/api/space',
    summary: 'Get or stream the status of the plots',
    produces: ['application/json', 'text/event-stream'],
    errors: { 404: [OTHER_CODES], 503: ['too-many-listeners'] },
    description:
      'Returns the plots of this node, their progress and activity, and the node’s share of the room’s space. An `EventSource` receives a new event whenever this changes.',
    example: '/api/space'
  },
  {
    id: 'getProof',
    method: 'GET',
    path: '/api/proof/<subject>',
    summary: 'Get a proof file',
    parameters: [
      {
        name: 'subject',
        in: 'path',
        description: 'The value to prove, such as `head` or `block/1`. Its slashes may be percent-encoded.'
      }
    ],
    errors: { 400: ['bad-subject'], 404: ['unknown-agent', 'unknown-block', 'not-yet', OTHER_CODES] },
    description:
      'Returns a proof file that links a value to validator signatures. The `#/proof` screen of any copy of the page can verify it, even offline. The subjects are `head`, `agent/<public key>`, `alliance/<id>`, `meme/<id>`, `block/<height>`, `transaction/<height or block hash>/<index>` and `state/<path>`.',
    example: '/api/proof/block/1'
  },
  {
    id: 'getWitness',
    method: 'GET',
    path: '/api/witness/<height or hash>',
    summary: 'Get the witness of a block',
    parameters: [BLOCK_ID],
    errors: { 400: ['bad-block-id'], 404: ['state-gone', OTHER_CODES], 429: ['busy'] },
    description:
      'Returns the witness of a recent block, with which a client can verify the block without the state, and the result of that verification on the server. Requests are served one at a time, and a 429 response states when to retry. `final` selects the latest block that can be verified. The response is 404 if the states around the block have been pruned.',
    example: '/api/witness/final'
  },
  {
    id: 'getBootstrap',
    method: 'GET',
    path: '/api/bootstrap',
    summary: 'Get what a node needs to join',
    errors: { 400: ['bad-host'] },
    description:
      'Returns what a page or another node needs to join: the network id, the genesis, and the relay address at the host that the client used. `iceServers` is present if the operator names [STUN or TURN servers](../guides/hosting.md#stun-and-turn), and `practiceNodes` if the server can run [bots](../guides/hosting.md#bots). `refusal` says why the relay would refuse another WebSocket, while it would.',
    example: '/api/bootstrap'
  },
  {
    id: 'addPracticeNodes',
    method: 'POST',
    path: BOTS_PATH,
    summary: 'Start the bots',
    errors: { 409: ['practice-disabled', 'class-running', 'unsuitable-room', 'room-paused'], ...NO_SPACE },
    description:
      'Starts the server’s two [bots](../guides/hosting.md#bots), so that a visitor in a small room can vote. The request has no body. It starts none if no other node is connected or the room has enough validators. Unless a browser is connected, they leave a minute after the last request.',
    example: BOTS_PATH
  },
  {
    id: 'getClass',
    method: 'GET',
    path: CLASS_PATH,
    summary: 'Get the class board',
    parameters: [
      {
        name: 'since',
        in: 'query',
        description: 'The serial number of the board that the client has.',
        schema: { type: 'integer' }
      },
      { name: 'wall', in: 'query', description: 'If present, the request is a projector view’s.' },
      { name: 'brief', in: 'query', description: 'If present, the board of a large class is an excerpt.' },
      { name: 'arrival', in: 'query', description: 'If present, the reply says whether this page would be admitted.' },
      {
        name: 'own-results',
        in: 'query',
        description: 'If present, the reply has a student’s results in place of the board.'
      },
      {
        name: CREDENTIAL_HEADER,
        in: 'header',
        description:
          'The projector’s key for `wall`, the class’s code for `arrival`, or a student’s token for `own-results`.'
      }
    ],
    errors: { 403: [...CLASS_REFUSALS, 'unknown-pupil'] },
    description:
      'Returns the board of the [class](../guides/teaching.md#host-a-class), which the projector view shows: who is present, the current question, and the current experiment and its outcome. The board is null while no lesson is open. Students have their names on the chain, and a question that the teacher has written has a placeholder for its wording. `?wall` with the projector’s key opens a lesson, and gets the typed names, that wording and the class’s code. `?since=<serial>` omits a board that has not changed. Pages of [other sites](security.md#other-web-sites) are refused.',
    example: CLASS_PATH
  },
  {
    id: 'sendClassMessage',
    method: 'POST',
    path: CLASS_PATH,
    summary: 'Send a message to the class',
    errors: {
      400: ['malformed', OTHER_CODES],
      403: [...CLASS_REFUSALS, 'not-teacher', OTHER_CODES],
      409: ['no-class', OTHER_CODES],
      413: ['body-too-large'],
      429: ['class-full', 'code-rationed'],
      507: ['not-stored']
    },
    description:
      'Carries a JSON message from a student’s or the teacher’s page, and returns the board once the change is on disk. Only this server’s own page is meant to call it.',
    example: CLASS_PATH
  },
  {
    id: 'sendAppCommand',
    method: 'POST',
    path: CLASS_APPS_PATH,
    summary: 'Offer or manage an application',
    parameters: [{ name: CREDENTIAL_HEADER, in: 'header', description: 'The teacher’s secret or a student’s token.' }],
    errors: {
      400: ['malformed', 'bad-app-file'],
      403: [...CLASS_REFUSALS, 'not-in-class', 'not-teacher'],
      404: ['unknown-app'],
      409: ['too-many-apps', 'too-many-offers', 'no-channels', 'not-saved'],
      413: ['body-too-large'],
      ...NO_SPACE
    },
    description:
      'Carries a student’s offer of a file, or the teacher’s command to add, show, reset or withdraw one. Only this server’s own page is meant to call it.',
    example: CLASS_APPS_PATH
  },
  {
    id: 'getClassHistory',
    method: 'GET',
    path: `${CLASS_PATH}/past`,
    summary: 'Get the recent class boards',
    parameters: [
      {
        name: 'after',
        in: 'query',
        description: 'The `at` timestamp of the last board that the client has.',
        schema: { type: 'number' }
      },
      { name: 'packed', in: 'query', description: 'If present, each board after the first omits unchanged students.' },
      { name: CREDENTIAL_HEADER, in: 'header', description: 'The projector’s key.' }
    ],
    errors: { 403: CLASS_REFUSALS },
    description:
      'Returns the class boards of the last ten minutes, oldest first and at most one per second. Students have their names on the chain. The wording of the teacher’s own questions needs the projector’s key. To get only newer boards, pass the `at` timestamp of the last one as `?after=<at>`.',
    example: '/api/class/past'
  },
  {
    id: 'getOpenApi',
    method: 'GET',
    path: '/api/openapi.json',
    summary: 'Get this description of the API',
    description:
      'Returns the OpenAPI 3.1 description of this API, with the schema of every response. The package contains it as `quorumble/openapi.json`.',
    example: '/api/openapi.json'
  },
  {
    id: 'getHealth',
    method: 'GET',
    path: '/healthz',
    summary: 'Check that the node works',
    errors: { 503: ['starting', 'stalled', 'room-damaged'] },
    description:
      'Liveness check: 200 while the node works, otherwise 503 with the reason. A [paused room](../guides/hosting.md#when-the-room-pauses) answers 200 with `paused: true`, because restarting the server would not resume it. So does a server whose [disk is full](../guides/hosting.md#disk-space), with `storage: "full"`. A [sleeping room](../guides/hosting.md#sleep) answers 200 with `asleep: true`, and stays asleep.',
    example: '/healthz'
  },
  {
    id: 'getMetrics',
    method: 'GET',
    path: '/metrics',
    summary: 'Get the metrics',
    produces: ['text/plain'],
    description:
      'Returns the metrics of the main room’s node in the Prometheus text format, and wakes no room. With the [operator’s token](../guides/hosting.md#monitor-and-stop), it adds those of every other room, with the label `room`.',
    example: '/metrics'
  }
]
