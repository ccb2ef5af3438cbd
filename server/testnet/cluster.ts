/** The validators of a testnet, the links between them and the chain that they finalise. */
import type { BlockEntry } from '#core/chain/blockTree'
import type { Clock } from '#node/clock'
import type { Network } from '#node/ports'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { createNodeVerifier } from '#node/runtime/driver/signatureVerifier'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { createServerComputeThread } from '../threads/computeThread.ts'
import type { ChainPlan } from './chainPlan.ts'
import { FinalChain } from './finalChain.ts'
import type { Gateway } from './gateway.ts'
import { InProcessHub } from './inProcessHub.ts'
import { bridge } from './networkWrappers.ts'
import { TestnetError } from './testnetError.ts'
import { Validator } from './validator.ts'
import type { ValidatorHost } from './validator.ts'

export class Cluster {
  readonly plan: ChainPlan
  readonly gateway: Gateway
  readonly validators: readonly Validator[]
  readonly chain = new FinalChain()
  /** Verifies batches of signatures for all nodes. It starts only under load. */
  readonly computeThread = createServerComputeThread()
  /**
   * Called after a node has started or finalised a block, outside that node's own work.
   * `fresh` lists the blocks that no node had finalised before.
   */
  onFinal: (fresh: readonly BlockEntry[]) => void = () => undefined
  /** Releases the data folder, once it is locked. */
  unlock: (() => Promise<void>) | null = null
  readonly #hub = new InProcessHub()
  /** The clock of all nodes in this testnet. */
  readonly clock: Clock = this.#hub.tasks
  /** The side of the partition on which each node is. It is empty if there is no partition. */
  #sides: readonly number[] = []
  #relayFailure: Error | null = null

  constructor(plan: ChainPlan, options: Pick<ValidatorHost, 'data' | 'log'>, gateway: Gateway) {
    this.plan = plan
    this.gateway = gateway
    const fast = createNodeFastVerifier()
    const host: ValidatorHost = {
      plan,
      ...options,
      clock: this.clock,
      verification: createNodeVerifier({ verify: async check => fast.verify(check) }, this.computeThread),
      openNetwork: validator => this.#openNetwork(validator),
      onFinal: ({ index }, { tree }) => {
        const fresh = this.chain.observe(index, tree)
        queueMicrotask(() => this.onFinal(fresh))
      }
    }
    this.validators = Array.from({ length: plan.settings.nodes }, (_, index) => new Validator(index, host))
  }

  async #openNetwork({ index, peerId, identity }: Validator): Promise<Network> {
    const inner = this.#hub.createNetwork(peerId)
    if (index !== 0) return inner
    this.#relayFailure = null
    const relay = await this.gateway.openRelay(identity.secretKey, this.plan.networkId)
    return bridge(inner, relay, reason => (this.#relayFailure = reason as Error))
  }

  async start(validator: Validator): Promise<void> {
    await validator.start()
    if (validator.index !== 0 || this.#relayFailure === null) return
    await validator.crash()
    throw new TestnetError(
      'cannot-listen',
      `The relay of node 0 could not start (${this.#relayFailure.message}). Try again.`
    )
  }

  /** @param sides the side of each node, or an empty list to heal */
  partition(sides: readonly number[]): void {
    this.#sides = sides
    this.#hub.partition(new Map(sides.map((side, index) => [this.validators[index]!.peerId, side])))
  }

  setLatency(index: number, ms: number): void {
    this.#hub.setLatency(this.validators[index]!.peerId, ms)
  }

  /** Returns the running nodes on the same side of the partition as this one, itself included. */
  sideOf(index: number): NodeRuntime[] {
    return this.validators.flatMap(other =>
      other.runtime !== null && this.#sides[other.index] === this.#sides[index] ? [other.runtime] : []
    )
  }

  /** The time on the testnet's clock, which pauses while messages wait for the processor. */
  now(): number {
    return this.clock.now()
  }

  /**
   * Returns the preferred node if it is running, and otherwise the first running node on the side
   * with the most running nodes. Returns null if all are crashed.
   */
  entry(preferred?: number): Validator | null {
    const running = this.validators.filter(({ runtime }) => runtime !== null)
    const chosen = running.find(({ index }) => index === preferred)
    if (chosen !== undefined || this.#sides.length === 0) return chosen ?? running[0] ?? null
    const sizes = running.map(({ index }) => this.sideOf(index).length)
    return running[sizes.indexOf(Math.max(...sizes))] ?? null
  }

  /** Describes the final heights and the faults in force, for the message of a timeout. */
  describe(): string {
    const heights = this.validators.map(({ runtime }) => runtime?.chain.tree.final.height ?? 'crashed')
    const groups = [...new Set(this.#sides)].map(
      side => `[${this.#sides.flatMap((each, index) => (each === side ? [index] : [])).join(', ')}]`
    )
    const partition = groups.length === 0 ? '' : ` The nodes are partitioned into ${groups.join(' and ')}.`
    return `The final heights of the nodes are ${heights.join(', ')}.${partition}`
  }
}
