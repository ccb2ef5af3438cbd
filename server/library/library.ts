/**
 * The public library (`import { startNode } from 'quorumble'`), with which a Node.js script can
 * join a room as a peer, run a testnet or check a protocol.
 */
import type { ScriptMessage } from '#agent/script/message'
import type { ApiResult } from '#shared/apiResult'
import type { Status } from '#shared/views/status'
import type { OutboxStore } from '#library/outbox/outboxStore'
import type { Testnet, TestnetOptions } from '../testnet/types.ts'
import { checkNodeOptions } from '#library/nodeOptions'
import { expandHome } from '#platform/server/homePath'
import { startErrorOf } from '../startError.ts'
import type { PeerOptions } from '../peer/peer.ts'
import type { ReportedGrade as Grade } from '../grading/protocolGrade.ts'
import type { ProtocolOptions } from '../grading/protocolOptions.ts'
import type { JoinOptions } from '#library/joinOptions'
import type { RunningLightNode } from '#library/runningLightNode'
import type { RunningNode } from '#library/runningNode'
import type { Newcomer, Unsigned } from './signTransaction.ts'
import { runtimeObstacle } from './environment/otherRuntimes.ts'
import { domObstacle, fakeTimersObstacle } from './environment/testEnvironment.ts'

export type {
  Grade,
  Newcomer,
  ProtocolOptions,
  ApiResult as Result,
  RunningLightNode,
  RunningNode,
  ScriptMessage,
  Unsigned
}
export type { TransactionIntent } from '#shared/api'
export type { FailureCode, KnownFailureCode } from '#shared/failureCodes'
export type { ChannelMessage } from '#shared/apps/channels'
export type {
  AgentAccount,
  AgentTrust,
  CustomState,
  Dispute,
  DisputeList,
  DropReason,
  FinalTransaction,
  OwnTransaction,
  Payment,
  TransactionStatus
} from '#shared/chain/lookups'
export type { Submission } from '#shared/chain/intents'
export type { SpaceCommand, SpaceCommand as SpaceWish, SpaceView } from '#shared/space'
export type { TransactionFields } from '#shared/chain/transactionFields'
export type { BlockDetail, TransactionView } from '#shared/views/chain'
export type { FinalHead } from '#shared/views/light'
export type { ConnectionView, Status } from '#shared/views/status'
export type { Update } from '#shared/views/update'
export type { Attack, CheckProgress, CheckResult, Fault, Scenario } from '#shared/workbench/workbench'
export type { AcceptedAction, ActionContext, App, AppOptions, AppSnapshot, FinalAction } from '#library/app/types'
export { sha256 } from '#library/sha256'
export type { NodeWaitOptions, PaymentOptions } from '#library/runningNode'
export type {
  Address,
  Amount,
  AttachOptions,
  FinalBlock,
  FullReceipt,
  Receipt,
  SubmitOptions,
  Testnet,
  TestnetAccount,
  TestnetFailure,
  TestnetNode,
  TestnetOptions,
  Transfer,
  WaitOptions
} from '../testnet/types.ts'

export interface NodeOptions {
  /**
   * The address of the server whose room to join, such as `http://127.0.0.1:8080`, or an invitation
   * link.
   */
  join: string
  /** Defaults to `full`. See `LightNodeOptions` for a light node. */
  role?: 'full'
  /** The name of a new agent. If omitted, a name is generated. */
  name?: string
  /**
   * The folder for the key and the chain, so that the next start uses the same agent. If omitted,
   * both are held in memory and each start creates a new agent.
   */
  data?: string
  /**
   * The contents of the agent's TOML file and script, which decide how it builds its blocks. If
   * omitted, false or null, the default program is used.
   */
  agent?:
    | {
        toml?: string
        script?: string
        /** Receives the script's `console` output, notes and errors. If omitted, they are printed. Null discards them. */
        onMessage?: ((message: ScriptMessage) => void) | null
      }
    | NoAgent
    | null
}

/** The value `false`. It declares an agent's fields as absent, so that `options.agent?.toml` compiles. */
type NoAgent = false & { toml?: never; script?: never; onMessage?: never }

export interface LightNodeOptions extends JoinOptions, Pick<NodeOptions, 'name' | 'data'> {
  role: 'light'
  /** The text of a key file, as `newKey` returns it. If omitted, the node uses the key in `data` or a new one. */
  key?: string
}

/**
 * Starts a light node and joins the room. Rejects with a message that gives the cause and the remedy
 * if the server is unreachable, or the data folder, the key or the link's checkpoint is unusable.
 */
export function startNode(options: LightNodeOptions): Promise<RunningLightNode>
/**
 * Starts a full node and joins the room. Rejects with a message that gives the cause and the remedy if
 * the server is unreachable, the data folder is unusable or the agent's script cannot be loaded.
 */
export function startNode(options: NodeOptions): Promise<RunningNode>
export async function startNode(options: NodeOptions | LightNodeOptions): Promise<RunningNode | RunningLightNode> {
  const obstacle =
    runtimeObstacle('startNode') ?? fakeTimersObstacle() ?? domObstacle('startNode') ?? checkNodeOptions(options)
  if (obstacle !== null) throw startErrorOf(obstacle)
  const node = await (options.role === 'light' ? startLightNode(options) : startFullNode(options))
  const { warnOfShortenedName } = await import('./warnings/shortenedName.ts')
  warnOfShortenedName(options.name, node.status().name)
  return node
}

async function startLightNode(options: LightNodeOptions): Promise<RunningLightNode> {
  const { join, name, data, key, networkId, checkpoint } = options
  if ((options as { agent?: unknown }).agent)
    throw startErrorOf({
      code: 'bad-option',
      message: "A light node proposes no blocks, so it cannot run an agent. Leave out 'agent', or use role: 'full'."
    })
  if (key !== undefined && typeof key !== 'string')
    throw startErrorOf({
      code: 'bad-option',
      message: "'key' must be the text of a key file. Read the file as UTF-8, or pass the value from newKey()."
    })
  const { warnOfUnknownOptions } = await import('./warnings/unknownOptions.ts')
  warnOfUnknownOptions('startNode() for a light node', options, [
    'join',
    'role',
    'name',
    'data',
    'key',
    'networkId',
    'checkpoint'
  ])
  const { openLightPeer } = await import('../peer/lightPeer.ts')
  const { lightNodeHandle } = await import('#library/lightNodeHandle')
  const { warnOfUnknownFields } = await import('./warnings/unknownFields.ts')
  const { printReport } = await import('#platform/server/output')
  const dataDirectory = data == null ? null : expandHome(data)
  const { node, stop } = await openLightPeer({ join, name: name ?? null, dataDirectory, key, networkId, checkpoint })
  const { askNextNonce } = await import('./serverHints.ts')
  const lacksJournal = key !== undefined && dataDirectory === null
  const outbox = {
    store: await openOutboxStore(dataDirectory, node.status(), stop),
    askNextNonce: lacksJournal ? (publicKey: string) => askNextNonce(join, publicKey) : undefined
  }
  const { ForgottenTransactions } = await import('./forgottenTransactions.ts')
  const forgotten = new ForgottenTransactions(node, join)
  return lightNodeHandle(node, {
    stop,
    outbox,
    reportError: printReport,
    inspectIntent: warnOfUnknownFields,
    findForgotten: id => forgotten.find(id)
  })
}

async function startFullNode(options: NodeOptions): Promise<RunningNode> {
  const { join, name, data, agent } = options
  const { warnOfUnknownOptions } = await import('./warnings/unknownOptions.ts')
  if (![undefined, 'full'].includes(options.role))
    process.emitWarning("startNode() starts a full node, because 'role' is neither 'full' nor 'light'.", {
      code: 'QUORUMBLE_UNKNOWN_OPTION'
    })
  warnOfUnknownOptions('startNode()', options, ['join', 'role', 'name', 'data', 'agent'])
  warnOfUnknownOptions('The agent of startNode()', agent, ['toml', 'script', 'onMessage'])
  const { openPeer } = await import('../peer/peer.ts')
  const { nodeHandle } = await import('../peer/nodeHandle.ts')
  const dataDirectory = data == null ? null : expandHome(data)
  const peer = await openPeer({ join, name: name ?? null, dataDirectory, ...programOf(agent) })
  const { ForgottenTransactions } = await import('./forgottenTransactions.ts')
  const forgotten = new ForgottenTransactions(peer.node, join)
  const store = await openOutboxStore(dataDirectory, peer.node.status(), peer.stop)
  return nodeHandle(peer, undefined, store, id => forgotten.find(id))
}

/** @param stop ends the node if its outbox cannot be used */
async function openOutboxStore(
  dataDirectory: string | null,
  status: Status,
  stop: () => Promise<void>
): Promise<OutboxStore | undefined> {
  if (dataDirectory === null) return undefined
  const { openOutboxFile } = await import('./outboxFile.ts')
  return openOutboxFile(dataDirectory, status).catch(async (error: unknown) => {
    await stop()
    throw error
  })
}

function programOf(agent: NodeOptions['agent']): Pick<PeerOptions, 'program' | 'onScriptMessage'> {
  if (!agent) return { program: null }
  const { toml, script, onMessage } = agent
  const program = { toml: typeof toml === 'string' ? toml : '', script: typeof script === 'string' ? script : null }
  if (onMessage === undefined) return { program }
  return { program, onScriptMessage: typeof onMessage === 'function' ? onMessage : () => undefined }
}

/**
 * Starts a local network of real validators. Resolves when the first block is final and the
 * accounts are funded. Rejects with a message that gives the cause and the remedy.
 */
export async function startTestnet(options: TestnetOptions = {}): Promise<Testnet> {
  return (await import('../testnet/startTestnet.ts')).startTestnet(options)
}

/**
 * Signs a transaction with a key file, without running a node.
 * @returns the hex-encoded body for a server's `POST /api/transactions`
 */
export async function signTransaction(unsigned: Unsigned): Promise<ApiResult<string>> {
  return (await import('./signTransaction.ts')).signTransaction(unsigned)
}

/**
 * Generates the key of a new agent and returns the text of its key file. Store it safely: anyone
 * who has it can act as this agent.
 */
export async function newKey(newcomer: Newcomer): Promise<ApiResult<string>> {
  return (await import('./signTransaction.ts')).newKey(newcomer)
}

/**
 * Searches for faults that break a consensus protocol, as `quorumble check` does. A protocol has
 * passed only if both `violation` and `error` are null. Against a task, the default seed is a new
 * secret one, and a score in doubt is null. Rejects if an option is unknown or invalid, or the
 * assignment is broken.
 * @param source the text of a protocol file, which runs in a sandbox
 */
export async function checkProtocol(source: string, options: ProtocolOptions = {}): Promise<Grade> {
  const obstacle = runtimeObstacle('checkProtocol')
  if (obstacle !== null) throw startErrorOf(obstacle)
  return (await import('./checkProtocol.ts')).checkProtocol(source, options)
}
