/**
 * The public library (`import { startNode } from 'quorumble'`), with which a Node.js script can
 * join a room as a peer, run a testnet or check a protocol.
 */
import type { ScriptMessage } from '../../src/agent/script/message'
import type { Result, TransactionIntent } from '../../src/bridge/api'
import type { AgentAccount, DropReason, OwnTransaction, TransactionStatus } from '../../src/bridge/lookups'
import type { SpaceView, SpaceCommand } from '../../src/bridge/space'
import type { TransactionFields } from '../../src/bridge/transactionFields'
import type { BlockDetail, TransactionView } from '../../src/bridge/views/chain'
import type { Status } from '../../src/bridge/views/status'
import type { Update } from '../../src/bridge/views/update'
import type { Attack, CheckProgress, CheckResult, Fault, Scenario } from '../../src/bridge/workbench'
import type { Testnet, TestnetOptions } from '../testnet/types'
import { expandHome } from '../../src/platform/server/homePath'
import { StartError } from '../cli/startError'
import type { ProtocolOptions } from './protocolOptions'
import type { RunningNode } from './runningNode'
import type { Newcomer, Unsigned } from './signTransaction'
import { domObstacle, fakeTimersObstacle } from './testEnvironment'

export type {
  AgentAccount,
  Attack,
  BlockDetail,
  CheckProgress,
  CheckResult,
  DropReason,
  Fault,
  Newcomer,
  ProtocolOptions,
  Result,
  RunningNode,
  Scenario,
  ScriptMessage,
  SpaceView,
  SpaceCommand,
  SpaceCommand as SpaceWish,
  Status,
  TransactionFields,
  TransactionIntent,
  OwnTransaction,
  TransactionStatus,
  TransactionView,
  Unsigned,
  Update
}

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
} from '../testnet/types'

export interface NodeOptions {
  /**
   * The address of the server whose room to join, such as `http://127.0.0.1:8080`, or an invitation
   * link.
   */
  join: string
  /** The name of a new agent. If omitted, a name is generated. */
  name?: string
  /**
   * The folder for the key and the chain, so that the next start uses the same agent. If omitted,
   * both are held in memory and each start creates a new agent.
   */
  data?: string
  /**
   * The contents of the agent's TOML file and script, which decide how it builds its blocks. If
   * omitted, the default program is used.
   */
  agent?: {
    toml?: string
    script?: string
    /** Receives the script's `console` output, notes and errors. If omitted, they are printed. */
    onMessage?: (message: ScriptMessage) => void
  }
}

/**
 * Starts a node and joins the room. Rejects with a message that gives the cause and the remedy if
 * the server is unreachable, the data folder is unusable or the agent's script cannot be loaded.
 */
export async function startNode(options: NodeOptions): Promise<RunningNode> {
  const { join, name, data, agent } = options
  const obstacle = fakeTimersObstacle() ?? domObstacle('startNode')
  if (obstacle !== null) throw new StartError(obstacle.message)
  const { warnOfUnknownOptions } = await import('./unknownOptions')
  warnOfUnknownOptions('startNode()', options, ['join', 'name', 'data', 'agent'])
  warnOfUnknownOptions('The agent of startNode()', agent, ['toml', 'script', 'onMessage'])
  const { openPeer } = await import('../node/peer')
  const { nodeHandle } = await import('./nodeHandle')
  const program = agent === undefined ? null : { toml: agent.toml ?? '', script: agent.script ?? null }
  const dataDirectory = data == null ? null : expandHome(data)
  return nodeHandle(
    await openPeer({ join, name: name ?? null, dataDirectory, program, onScriptMessage: agent?.onMessage })
  )
}

/**
 * Starts a local network of real validators. Resolves when the first block is final and the
 * accounts are funded. Rejects with a message that gives the cause and the remedy.
 */
export async function startTestnet(options: TestnetOptions = {}): Promise<Testnet> {
  return (await import('../testnet/startTestnet')).startTestnet(options)
}

/**
 * Signs a transaction with a key file, without running a node.
 * @returns the hex-encoded body for a server's `POST /api/transactions`
 */
export async function signTransaction(unsigned: Unsigned): Promise<Result<string>> {
  return (await import('./signTransaction')).signTransaction(unsigned)
}

/**
 * Generates the key of a new agent and returns the text of its key file. Store it safely: anyone
 * who has it can act as this agent.
 */
export async function newKey(newcomer: Newcomer): Promise<Result<string>> {
  return (await import('./signTransaction')).newKey(newcomer)
}

/**
 * Searches for faults that break a consensus protocol, as `quorumble check` does. A protocol has
 * passed only if both `violation` and `error` are null. Rejects if an option is unknown or invalid.
 * @param source the text of a protocol file, which runs in a sandbox
 */
export async function checkProtocol(source: string, options: ProtocolOptions = {}): Promise<CheckResult> {
  return (await import('./checkProtocol')).checkProtocol(source, options)
}
