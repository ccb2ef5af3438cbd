/**
 * Implements `window.quorumble`, which exposes the commands behind the screens to the browser
 * console, scripts and end-to-end tests. It is documented in docs/reference/console.md and by
 * `quorumble.help()`.
 */
import type {
  FlawedRuleReport,
  FlawedRuleRun,
  ImportedKey,
  ImportedNode,
  NodeApi,
  SimRun,
  SimRunReport,
  TransactionIntent
} from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { Submission } from '#shared/chain/intents'
import type { ProofReport } from '#core/proofs/checkProofFile'
import { callOnce } from '#shared/workers/client'
import type { MemePage } from '#shared/social/memes'
import type { SpaceView, SpaceCommand } from '#shared/space'
import type { MiningStatus } from '#shared/views/production'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import { importKey } from './node/importKey.ts'
import { importNode } from './node/replaceNode.ts'
import type { Session } from './session.svelte.ts'
import { consoleHelp } from '../i18n/shell/consoleHelp.ts'

/** The commands that take and return the same as in the node's own interface. */
type NodeCommands = Pick<
  NodeApi,
  | 'block'
  | 'audit'
  | 'checkBlock'
  | 'prove'
  | 'meme'
  | 'log'
  | 'cut'
  | 'prune'
  | 'transaction'
  | 'transactions'
  | 'changePassphrase'
>

export interface QuorumbleConsole extends NodeCommands {
  /** Signs and sends a transaction. A caller may pass anything, including nothing. */
  submit(intent?: TransactionIntent): Promise<ApiResult<Submission>>
  /** Returns the same JSON as `GET /api/status`, or null while this tab is not a node. */
  status(): Promise<Status | null>
  /**
   * Returns when this node may propose, how its recent proposals ended, and whether it is in sync
   * enough to propose. The result matches `GET /api/mining/status`. It is null while this tab is
   * not a node.
   */
  mining(): Promise<MiningStatus | null>
  /**
   * Lists this agent's proof-of-space plots on this device. The command `{ kind: 'make', bytes }`
   * creates a plot, and `pause`, `resume`, `check` and `remove` manage plots.
   */
  space(command?: SpaceCommand): Promise<ApiResult<SpaceView>>
  /** Verifies a proof file. Needs neither a node nor a network connection. */
  checkProof(text: string): Promise<ApiResult<ProofReport>>
  /** Switches between light and full node. A running node restarts with the same identity. */
  setRole(role: 'light' | 'full'): Promise<Status | null>
  /**
   * Returns a page of on-chain memes, newest first. Pass the result's `next` to get the following
   * page.
   */
  memes(before?: number): Promise<ApiResult<MemePage>>
  /** Calls `listener` with every update from the node. Returns a function that unsubscribes. */
  subscribe(listener: (update: Update) => void): () => void
  /**
   * Runs a simulation at full speed in a separate worker and returns its report. If the `asWritten`
   * option is set, it compares a flawed consensus rule with its corrected version.
   */
  simulate(options: SimRun): Promise<ApiResult<SimRunReport>>
  simulate(options: FlawedRuleRun): Promise<ApiResult<FlawedRuleReport>>
  /**
   * Exports the whole node as bytes to save in a file. Without a passphrase, an included key is
   * protected as the stored one is.
   */
  exportNode(options?: { withKey?: boolean; passphrase?: string }): Promise<ApiResult<Uint8Array>>
  /** Imports a node that `exportNode` wrote. A node that runs in the same room restarts as that node. */
  importNode(file: Uint8Array, passphrase?: string): Promise<ApiResult<ImportedNode>>
  /**
   * Exports the agent's key as text, encrypted with its passphrase if it has one. `importKey` restarts a running
   * node as the imported agent, and returns the key that it has replaced.
   */
  exportKey(): Promise<ApiResult<string>>
  importKey(text: string, passphrase?: string): Promise<ApiResult<ImportedKey>>
  /** Starts the node with a passphrase-protected key. */
  unlock(passphrase: string): Promise<Status | null>
  /** Stops the node and starts it again with the key and chain that are stored now. */
  restart(): Promise<Status | null>
  /**
   * Starts a node in this tab, like the join button, unless one is running or starting. Resolves
   * once the node is running or has failed to start.
   */
  join(): Promise<Status | null>
  /** Returns a summary of these commands. */
  help(): string
}

export function createConsoleApi(session: Session): QuorumbleConsole {
  const { tab, backend } = session
  const status = () => tab.query(api => api.status())
  const simulate = (options: SimRun | FlawedRuleRun): Promise<ApiResult<SimRunReport | FlawedRuleReport>> =>
    callOnce(backend.openSim(), async (api): Promise<ApiResult<SimRunReport | FlawedRuleReport>> =>
      'asWritten' in options ? api.asWritten(options) : api.run(options)
    )
  return Object.freeze({
    status,
    mining: () => tab.query(api => api.mining()),
    space: command => tab.ask(api => api.space(command ?? null)),
    block: heightOrHash => session.block(heightOrHash),
    audit: heightOrHash => session.audit(heightOrHash),
    checkBlock: heightOrHash => tab.ask(api => api.checkBlock(heightOrHash)),
    submit: intent => (intent?.kind === 'reanchor' ? tab.forceRestart() : tab.transactions.submit(intent!)),
    transaction: id => tab.ask(api => api.transaction(id)),
    transactions: () => tab.ask(api => api.transactions()),
    prove: subject => tab.ask(api => api.prove(subject)),
    checkProof: text => callOnce(backend.openProof(), api => api.check(text)),
    setRole: async role => {
      await tab.changeRole(role)
      return status()
    },
    memes: before => tab.ask(api => api.memes(before ?? null)),
    meme: id => tab.ask(api => api.meme(id)),
    subscribe: listener => tab.onUpdate(listener),
    log: async () => (await tab.query(api => api.log())) ?? [],
    cut: peerIds => tab.cut(peerIds),
    simulate: simulate as QuorumbleConsole['simulate'],
    exportNode: ({ withKey = false, passphrase } = {}) => tab.ask(api => api.exportNode(withKey, passphrase ?? null)),
    importNode: async (file, passphrase) => {
      const result = await importNode(session, file, passphrase ?? null, false)
      const hasHaltedNode = result.ok && tab.live && result.value.networkId === tab.view.status?.networkId
      if (hasHaltedNode) await tab.restart()
      return result
    },
    exportKey: () => tab.ask(api => api.exportKey()),
    importKey: (text, passphrase) => importKey(session, text, passphrase ?? null, false),
    changePassphrase: (current, next) => tab.key.changePassphrase(current, next),
    unlock: async passphrase => {
      await tab.unlock(passphrase)
      return status()
    },
    prune: () => tab.ask(api => api.prune()),
    restart: async () => {
      await tab.restart()
      return status()
    },
    join: async () => {
      await tab.join()
      return status()
    },
    help: () => consoleHelp
  } satisfies QuorumbleConsole)
}
