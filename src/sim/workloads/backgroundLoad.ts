/** Submits transfers, social transactions and users' requests at random nodes, at the rates that a scenario sets. */
import { equalBytes } from '#core/encoding/bytes'
import type { WorldState } from '#core/state/worldState'
import type { Intent } from '#node/base/messages'
import { transferOf } from '#node/transactions/payloads'
import type { EventQueue } from '../engine/eventQueue.ts'
import { Random, streams } from '../engine/random.ts'
import type { SimEvent, SimHost, PassInput } from '../engine/simEvent.ts'
import { awake, personalityAt } from '../engine/simNode.ts'
import { socialIntent } from './socialLoad.ts'
import { personalityIntent } from './society.ts'
import { burstSize, userRequest } from './userRequests.ts'

/**
 * The id that tags submissions of social transactions (socialLoad.ts). Transfers and heartbeats use
 * 0, and tests use other ids.
 */
export const SOCIAL_SUBMIT_ID = 2

export class BackgroundLoad {
  readonly #host: SimHost
  readonly #queue: EventQueue<SimEvent>
  readonly #input: PassInput
  readonly #loadRandom: Random
  readonly #socialRandom: Random
  readonly #userRandom: Random

  constructor(host: SimHost, queue: EventQueue<SimEvent>, input: PassInput) {
    this.#host = host
    this.#queue = queue
    this.#input = input
    this.#loadRandom = new Random(host.scenario.seed, streams.load)
    this.#socialRandom = new Random(host.scenario.seed, streams.social)
    this.#userRandom = new Random(host.scenario.seed, streams.users)
  }

  /** Schedules the first transaction of each kind. Each transaction schedules the next. */
  start(): void {
    const { scenario } = this.#host
    if (scenario.transfersPerMinute > 0) this.#queue.push(this.#host.now + 1000, { kind: 'transfer' })
    if (scenario.socialPerMinute > 0) this.#queue.push(this.#host.now + 1000, { kind: 'social' })
    if ((scenario.requestsPerMinute ?? 0) > 0) this.#queue.push(this.#host.now + 1000, { kind: 'user' })
  }

  submitUserRequests(): void {
    const random = this.#userRandom
    const { nodes, now, scenario } = this.#host
    const node = random.pick(nodes)
    for (let left = awake(node, now) && node.adversary === null ? burstSize(random) : 0; left > 0; left--) {
      const intent = userRequest(random, node.core)
      if (intent !== null) this.#input(node, { type: 'submit', id: SOCIAL_SUBMIT_ID, intent }, node.index)
    }
    this.#queue.push(now + random.between(1, Math.ceil(120_000 / scenario.requestsPerMinute!)), { kind: 'user' })
  }

  submitSocial(): void {
    const node = this.#socialRandom.pick(this.#host.nodes)
    const { state } = node.core.tree.final
    const intent =
      state === null || !awake(node, this.#host.now) ? null : this.#socialIntent(state, node.signer.publicKey)
    if (intent !== null) this.#input(node, { type: 'submit', id: SOCIAL_SUBMIT_ID, intent }, node.index)
    this.#queue.push(
      this.#host.now + this.#socialRandom.between(1, Math.ceil(120_000 / this.#host.scenario.socialPerMinute)),
      {
        kind: 'social'
      }
    )
  }

  #socialIntent(state: WorldState, self: Uint8Array): Intent | null {
    if (!this.#host.scenario.society) return socialIntent(this.#socialRandom, state, self)
    return personalityIntent(this.#socialRandom, state, self, key => {
      const node = this.#host.nodes.find(({ signer }) => equalBytes(signer.publicKey, key))
      return node === undefined ? null : personalityAt(node.index)
    })
  }

  submitTransfer(): void {
    const from = this.#loadRandom.pick(this.#host.nodes)
    const to = this.#loadRandom.pick(this.#host.nodes)
    const intent = transferOf(
      to.signer.publicKey,
      BigInt(this.#loadRandom.between(1, 50)),
      BigInt(this.#loadRandom.below(4))
    )
    if (from !== to && awake(from, this.#host.now)) this.#input(from, { type: 'submit', id: 0, intent }, to.index)
    this.#queue.push(
      this.#host.now + this.#loadRandom.between(1, Math.ceil(120_000 / this.#host.scenario.transfersPerMinute)),
      {
        kind: 'transfer'
      }
    )
  }
}
