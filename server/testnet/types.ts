/// <reference lib="esnext.disposable" preserve="true" />
/**
 * The public types of `startTestnet`. Amounts are whole numbers of thousandths of a unit, and keys
 * and hashes are hex-encoded, as in the HTTP API.
 */
import type { FailureCode } from '#shared/failureCodes'
import type { TransactionIntent } from '#shared/api'
import type { ConflictRule } from '#shared/views/room'
import type { TransactionContent } from '#shared/chain/transactionFields'
import type { App } from '#library/app/types'
import type { RunningNode } from '#library/runningNode'

export interface TestnetOptions {
  /** The number of validators, from 1 to 32. The default is 4. */
  nodes?: number
  /** The number of funded accounts, from 0 to 100. The default is 10. */
  accounts?: number
  /** The initial balance of each account. The default is 1000000000 (a million units). */
  balance?: Amount
  /** Determines every key. The default is 1. Anyone who knows the seed knows the keys. */
  seed?: number | string
  /** The time between blocks, from 100 to 60,000. The default is 200. */
  blockIntervalMs?: number
  /** The consensus family, such as `chaos`. The default is `midnight`. */
  family?: string
  /** The family's mode. The default is its first. */
  mode?: string
  /** Overrides parameters of the family. */
  parameters?: Record<string, number>
  /**
   * If true, the testnet follows the rules of an ordinary room: nodes that join become validators,
   * and node 0 replaces validators that have gone. By default the validator set is fixed.
   */
  recovery?: boolean
  /**
   * With `recovery`, node 0 is the anchor, so nothing is final while it is down or cut off. If this is
   * false, the others finalise without it, but it replaces validators only while about two thirds remain.
   */
  anchor?: boolean
  /** How the opinions on a dispute are weighted. The default is `majority`. */
  conflicts?: ConflictRule
  /**
   * The folder in which the chain is stored and from which it resumes. Omitted options
   * then take their stored values, and different ones are refused. The default is memory.
   */
  data?: string
  /** The address on which node 0 listens. The default is 127.0.0.1. */
  host?: string
  /** The port on which node 0 listens. The default is 0, which picks a free port. */
  port?: number
  /** How much of each validator's log is printed to standard error. The default is `off`. */
  log?: 'off' | 'error' | 'warn' | 'info'
  /** How long calls wait by default. The default is 30 s, or 20 block intervals if that is longer. */
  timeoutMs?: number
}

export type Amount = string | number | bigint

/** A funded key that neither votes nor proposes, so only transactions change its balance. */
export interface TestnetAccount {
  readonly name: string
  readonly publicKey: string
  /** The 32-byte Ed25519 secret key. */
  readonly secretKey: string
  /** The text of the account's key file, for `signTransaction`. */
  readonly key: string
}

/**
 * A validator. While it is crashed, every method of `RunningNode` throws or rejects. Earlier calls
 * of `subscribe`, `until` and `finalBlocks` continue when it restarts, and end with the testnet.
 */
export interface TestnetNode extends Omit<RunningNode, 'stop'> {
  readonly index: number
  readonly name: string
  readonly publicKey: string
  readonly running: boolean
}

/** An account, a node or a public key. */
export type Address = string | { readonly publicKey: string }

export interface WaitOptions {
  timeoutMs?: number
}

export interface SubmitOptions extends WaitOptions {
  /**
   * The index of the node that receives the transaction. The default is the first running node on
   * the largest side of a partition.
   */
  via?: number
}

export interface Transfer extends SubmitOptions {
  from: Address
  to: Address
  amount: Amount
  /** The default is 0. */
  fee?: Amount
}

/** A receipt with the transaction's sender, its kind, and the fields of that kind. */
export type FullReceipt<Kind extends TransactionContent['kind'] = TransactionContent['kind']> = Receipt & {
  sender: string
} & Extract<TransactionContent, { kind: Kind }>

/** The place of a final transaction in the chain. */
export interface Receipt {
  id: string
  height: number
  blockHash: string
  /** The transaction's position in the block. */
  index: number
  nonce: number
  fee: string
}

export interface FinalBlock {
  height: number
  hash: string
  stateRoot: string
}

/** A full node that joins through node 0, as a browser tab does. */
export interface AttachOptions extends WaitOptions {
  name?: string
  /** The contents of the agent's TOML file and script. */
  agent?: { toml?: string; script?: string }
  /** Makes the node a miner with a plot of this size. It needs the `spacetime` family. */
  plotBytes?: number
}

/** The error with which a testnet's calls fail. docs/reference/failures.md explains the codes. */
export interface TestnetFailure extends Error {
  readonly code: FailureCode
}

export interface Testnet {
  /** The address of node 0's page, relay and HTTP API, such as `http://127.0.0.1:41234`. */
  readonly url: string
  readonly port: number
  readonly networkId: string
  /** If false, only the relay and the API work at `url`. */
  readonly pageIsBuilt: boolean
  /** Whether the chain was resumed from the `data` folder. */
  readonly resumed: boolean
  readonly nodes: readonly TestnetNode[]
  readonly accounts: readonly TestnetAccount[]

  /** Resolves when the transfer is final. Rejects if it is refused or dropped, or on timeout. */
  transfer(transfer: Transfer): Promise<FullReceipt<'transfer'>>
  /** Signs any transaction as an account or a node, and settles as `transfer` does. */
  submit(from: Address, intent: TransactionIntent, options?: SubmitOptions): Promise<FullReceipt>
  /** Returns the balance after the latest final block. */
  balance(of: Address): Promise<string>

  /**
   * Drops all messages between the groups of node indices. Unlisted nodes form one further group.
   * It replaces any earlier partition.
   */
  partition(...groups: readonly (readonly number[])[]): Promise<void>
  /** Ends the partition. It does not wait for finality to resume: use `waitForHeight` for that. */
  heal(): Promise<void>
  /** Stops a node without notice to its peers. Its store is kept. */
  crash(node: number): Promise<void>
  /** Starts a node again from its store. A running node is crashed first. */
  restart(node: number): Promise<void>
  /** Delays every message to or from the given nodes (by default all) by `ms`, at most 2,000. 0 ends the delay. */
  setLatency(ms: number, nodes?: readonly number[]): Promise<void>
  /**
   * Makes a node sign a second, conflicting block whenever it proposes, or ends that. The others
   * report it, and the chain penalises it permanently.
   */
  equivocate(node: number, on?: boolean): Promise<void>
  /** Starts a further node and resolves when its registration is final. `stop` also stops it. */
  attach(options?: AttachOptions): Promise<RunningNode>

  /** Resolves when this height is final at `node`, or by default at the default `via` node. */
  waitForHeight(height: number, options?: WaitOptions & { node?: number }): Promise<FinalBlock>
  /**
   * Waits until every running node has finalised the highest block that is final now, and returns
   * that block. Rejects if any two nodes have finalised different blocks at one height.
   */
  checkAgreement(options?: WaitOptions): Promise<FinalBlock>
  /**
   * Waits until no action is pending and every copy of an application on a running node has all final
   * actions, and returns their state. It also replays the channel, as latecomers would. If two copies
   * differ, it rejects with `app-disagreement`, and the error's `action` is the first message on which they do.
   * @param app one of the copies, or the name of their channel
   */
  checkApp<State = unknown>(app: Pick<App<State>, 'channel' | 'state'> | string, options?: WaitOptions): Promise<State>

  /**
   * Stops every node, frees its store, closes the port and rejects pending calls. It may be called
   * repeatedly.
   */
  stop(): Promise<void>
  /** Calls `stop`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void>
}
