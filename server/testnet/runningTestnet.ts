/** Implements the public `Testnet`: it checks each call's arguments and delegates the work. */
import type { TransactionIntent } from '#shared/api'
import { channelId } from '#core/channels/schema'
import { fromHex, utf8 } from '#core/encoding/bytes'
import { findChannel } from '#core/state/channels'
import type { App } from '#library/app/types'
import type { RunningNode } from '#library/runningNode'
import { domObstacle, fakeTimersObstacle } from '../library/environment/testEnvironment.ts'
import { warnOfUnknownFields } from '../library/warnings/unknownFields.ts'
import { warnOfUnknownOptions } from '../library/warnings/unknownOptions.ts'
import { AppCopies } from './appCopies.ts'
import { AttachedNodes } from './attachedNodes.ts'
import type { Cluster } from './cluster.ts'
import { describeBlock } from './finalChain.ts'
import {
  readAddress,
  readAmount,
  readIndices,
  readInteger,
  readObject,
  readPartition,
  readTimeout
} from './settings.ts'
import { Submitter } from './submitter.ts'
import { badOption, failOn, stoppedError, TestnetError } from './testnetError.ts'
import type {
  Address,
  AttachOptions,
  FinalBlock,
  FullReceipt,
  SubmitOptions,
  Testnet,
  TestnetAccount,
  TestnetNode,
  Transfer,
  WaitOptions
} from './types.ts'
import type { Validator } from './validator.ts'
import { Waiters } from './waiters.ts'

/**
 * The longest delay of a message. Slots grow to cover it long before the chain runs out of decided
 * validator sets, and a request and its reply still fit in the request's timeout.
 */
const MAX_LATENCY_MS = 2000

export class RunningTestnet implements Testnet {
  readonly url: string
  readonly port: number
  readonly networkId: string
  readonly pageIsBuilt: boolean
  readonly resumed: boolean
  readonly nodes: readonly TestnetNode[]
  readonly accounts: readonly TestnetAccount[]
  readonly #cluster: Cluster
  readonly #timeoutMs: number
  readonly #waiters = new Waiters()
  readonly #apps = new AppCopies()
  readonly #submitter: Submitter
  readonly #attached: AttachedNodes
  #stopping: Promise<void> | null = null

  constructor(cluster: Cluster, timeoutMs: number) {
    const { gateway, plan } = cluster
    this.#cluster = cluster
    this.#timeoutMs = timeoutMs
    this.#submitter = new Submitter(cluster, this.#waiters)
    this.#attached = new AttachedNodes(gateway.url, cluster.clock, this.#apps)
    this.url = gateway.url
    this.port = gateway.port
    this.pageIsBuilt = gateway.pageIsBuilt
    this.networkId = plan.networkId
    this.resumed = plan.resumed
    this.nodes = cluster.validators.map(validator => validator.createHandle(this.#apps))
    this.accounts = this.#submitter.accounts
    cluster.onFinal = fresh => {
      this.#submitter.onFinal(fresh)
      this.#waiters.check()
    }
  }

  /** Starts the validators, and resolves when all of them have the funded accounts in a final block. */
  async start(timeoutMs: number): Promise<void> {
    for (const validator of this.#cluster.validators) await this.#cluster.start(validator)
    await this.#submitter.fundAccounts(timeoutMs)
    await this.waitForHeight(1, { timeoutMs })
    await this.checkAgreement({ timeoutMs })
  }

  async transfer(transfer: Transfer): Promise<FullReceipt<'transfer'>> {
    readObject(transfer, 'The transfer')
    warnOfUnknownOptions('transfer()', transfer, ['from', 'to', 'amount', 'fee', 'via', 'timeoutMs'])
    const { from, to, amount, fee = 0, via, timeoutMs } = transfer
    const intent: TransactionIntent = {
      kind: 'transfer',
      to: readAddress(to, 'to'),
      amount: readAmount(amount, 'amount'),
      fee: readAmount(fee, 'fee')
    }
    return this.submit(from, intent, { via, timeoutMs }) as Promise<FullReceipt<'transfer'>>
  }

  async submit(from: Address, intent: TransactionIntent, options: SubmitOptions = {}): Promise<FullReceipt> {
    const timeoutMs = this.#timeoutOf('submit()', options, 'via')
    const via = options.via === undefined ? undefined : this.#validator(options.via, 'via').index
    // The copy keeps a queued transaction from changing when the caller reuses the object.
    const copy = structuredClone(readObject(intent, 'The transaction')) as TransactionIntent
    warnOfUnknownFields(copy)
    return this.#submitter.submit(readAddress(from, 'from'), copy, via, {
      timeoutMs,
      countsQueue: options.timeoutMs !== undefined
    })
  }

  async balance(of: Address): Promise<string> {
    this.#requireRunning()
    const publicKey = readAddress(of, 'The owner')
    const record = this.#cluster.chain.tip.state!.agent(fromHex(publicKey)!)
    if (record === null) throw new TestnetError('unknown-agent', `No final block has registered ${publicKey}.`)
    return String(record.balance)
  }

  async partition(...groups: readonly (readonly number[])[]): Promise<void> {
    this.#requireRunning()
    this.#cluster.partition(readPartition(groups, this.nodes.length))
    this.#waiters.check()
  }

  async heal(): Promise<void> {
    this.#requireRunning()
    this.#cluster.partition([])
    this.#waiters.check()
  }

  async crash(node: number): Promise<void> {
    const validator = this.#validator(node)
    failOn(fakeTimersObstacle())
    await validator.crash()
    this.#waiters.check()
  }

  async restart(node: number): Promise<void> {
    const validator = this.#validator(node)
    failOn(fakeTimersObstacle())
    await this.#cluster.start(validator)
  }

  async setLatency(ms: number, nodes: readonly number[] = this.nodes.map(({ index }) => index)): Promise<void> {
    this.#requireRunning()
    readInteger(ms, 'The latency', 0, MAX_LATENCY_MS)
    for (const index of readIndices(nodes, 'The nodes', this.nodes.length)) this.#cluster.setLatency(index, ms)
  }

  async equivocate(node: number, on: unknown = true): Promise<void> {
    const validator = this.#validator(node)
    validator.isEquivocating = Boolean(on)
    validator.runtime?.agent.announceAll(validator.isEquivocating)
  }

  async attach(options: AttachOptions = {}): Promise<RunningNode> {
    const timeoutMs = this.#timeoutOf('attach()', options, 'name', 'agent', 'plotBytes')
    warnOfUnknownOptions('The agent of attach()', options.agent, ['toml', 'script'])
    failOn(domObstacle('attach'))
    const { chain, plan, validators } = this.#cluster
    validators[0]!.requireRuntime()
    if (options.plotBytes !== undefined && plan.settings.family !== 'spacetime')
      throw badOption(`Plots have no use in the ${plan.settings.family} family. Start with family: 'spacetime'.`)
    const node = await this.#attached.attach(options)
    try {
      this.#requireRunning()
      const publicKey = fromHex(node.status().publicKey)!
      await this.#waiters.limit(
        timeoutMs,
        () => `The new node was not registered within ${timeoutMs} ms. ${this.#cluster.describe()}`,
        () =>
          node.until(({ finalHeight }) => finalHeight >= (chain.tip.state!.agent(publicKey)?.registeredAt ?? Infinity))
      )
    } catch (error) {
      await node.stop()
      throw error
    }
    return node
  }

  async waitForHeight(height: number, options: WaitOptions & { node?: number } = {}): Promise<FinalBlock> {
    const timeoutMs = this.#timeoutOf('waitForHeight()', options, 'node')
    readInteger(height, 'The height', 1, Number.MAX_SAFE_INTEGER)
    const chosen = options.node === undefined ? null : this.#validator(options.node)
    const node = await this.#waiters.until(
      timeoutMs,
      () => `Height ${height} was not final within ${timeoutMs} ms. ${this.#cluster.describe()}`,
      () => {
        const runtime = (chosen ?? this.#cluster.entry())?.runtime
        return runtime != null && runtime.chain.tree.final.height >= height ? runtime : null
      }
    )
    const { final } = node.chain.tree
    if (final.height === height) return describeBlock(final)
    const block = await node.block(height)
    if (!block.ok) throw new TestnetError(block.code, block.message)
    return { height, hash: block.value.hash, stateRoot: block.value.stateRoot }
  }

  async checkAgreement(options: WaitOptions = {}): Promise<FinalBlock> {
    const timeoutMs = this.#timeoutOf('checkAgreement()', options)
    const { chain, validators } = this.#cluster
    const target = chain.tip
    return this.#waiters.until(
      timeoutMs,
      () => `Not every node finalised height ${target.height} within ${timeoutMs} ms. ${this.#cluster.describe()}`,
      () => {
        if (chain.conflict !== null) throw chain.conflict
        const isBehind = ({ runtime }: Validator): boolean =>
          runtime !== null && runtime.chain.tree.final.height < target.height
        return validators.some(isBehind) ? null : describeBlock(target)
      }
    )
  }

  async checkApp<State>(
    app: Pick<App<State>, 'channel' | 'state'> | string,
    options: WaitOptions = {}
  ): Promise<State> {
    const timeoutMs = this.#timeoutOf('checkApp()', options)
    const channel = typeof app === 'string' ? app : (readObject(app, 'The application') as App).channel
    const copies = (): App[] => this.#apps.of(channel)
    const waitFor = (isDone: (copy: App) => boolean) =>
      this.#waiters.until(
        timeoutMs,
        () => `Not every copy of ${channel} had all actions within ${timeoutMs} ms. ${this.#cluster.describe()}`,
        () => (copies().every(isDone) ? true : null)
      )
    const unsubscribes = copies().map(({ subscribe }) => subscribe(() => this.#waiters.check()))
    try {
      await waitFor(({ pending }) => pending.length === 0)
      const length = findChannel(this.#cluster.chain.tip.state!, channelId(utf8(channel)))?.head.length ?? 0
      await waitFor(copy => copy.length >= length)
      const [first] = copies()
      if (first === undefined)
        throw badOption(`No running node has opened the channel ${channel}. Call app() on the testnet's nodes first.`)
      const difference = this.#apps.compare(channel, length)
      if (difference !== null) throw difference
      return first.state as State
    } finally {
      for (const unsubscribe of unsubscribes) unsubscribe()
    }
  }

  async stop(): Promise<void> {
    if (this.#stopping !== null) return this.#stopping
    this.#stopping = this.#stop()
    const obstacle = fakeTimersObstacle()
    // The testnet then finishes stopping when the timers are restored, and nobody waits for that.
    if (obstacle !== null) this.#stopping.catch(() => undefined)
    failOn(obstacle)
    return this.#stopping
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }

  async #stop(): Promise<void> {
    this.#waiters.stop()
    this.#submitter.stop()
    await this.#attached.stop()
    try {
      await Promise.all(this.#cluster.validators.map(validator => validator.stop()))
    } finally {
      this.#cluster.computeThread?.end()
      await this.#cluster.unlock?.()
      await this.#cluster.gateway.close()
    }
  }

  #requireRunning(): void {
    if (this.#stopping !== null) throw stoppedError()
  }

  #validator(index: unknown, name = 'The node index'): Validator {
    this.#requireRunning()
    return this.#cluster.validators[readInteger(index, name, 0, this.nodes.length - 1)]!
  }

  /**
   * Checks that a call can wait, and returns for how long.
   * @param others the names of the call's other options
   */
  #timeoutOf<Options extends WaitOptions>(
    call: string,
    options: Options,
    ...others: (keyof Options & string)[]
  ): number {
    this.#requireRunning()
    failOn(fakeTimersObstacle())
    warnOfUnknownOptions(call, readObject(options, 'The options'), [...others, 'timeoutMs'])
    return options.timeoutMs === undefined ? this.#timeoutMs : readTimeout(options.timeoutMs)
  }
}
