/** A room of real nodes with 2 s blocks, for tests of memes. Node 0 is the founder. */
import type { ProducerConfig } from '#agent/config/config'
import type { TransactionIntent } from '#shared/api'
import { castMemberOf } from '#shared/social/bots'
import { playgroundConfig } from '#core/chain/genesis'
import { toHex } from '#core/encoding/bytes'
import { chaos } from '#core/families/chaos/rules'
import { assert } from '#core/result'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore.ts'
import { TestCluster } from './testCluster.ts'
import { parseIntent, requesterOf } from '../intents/intents.ts'
import { SocialAgent } from '../social/socialAgent.ts'

/** The virtual time between two steps of the agents, well below a block interval. */
const STEP_MS = 250
/** A wait fails after this much virtual time, so that a stalled room does not hang the test. */
const MAX_WAIT_MS = 180_000

export class MemeRoom {
  readonly cluster: TestCluster
  readonly #agents = new Map<number, SocialAgent>()

  /** @param guests the names of the other nodes; one with a bot's name gets that bot's personality */
  constructor(family: 'midnight' | 'chaos', guests: readonly string[]) {
    const personality = (node: number) => castMemberOf(guests[node - 1] ?? '')?.personality
    const config = family === 'chaos' ? { config: playgroundConfig(chaos.defaultConfig(0)) } : {}
    const parameters = { ...config, minCommittee: 1, heartbeatTtl: 100_000 }
    this.cluster = new TestCluster({ verify: () => true, founders: 1, guests, parameters, personality })
    const { rounds } = this.core(0)
    this.runUntil(() => rounds.setAt(rounds.round)?.weights.size === 1 + guests.length)
    for (const node of this.cluster.cores.keys()) {
      const type = personality(node)?.type
      if (type !== undefined) this.send(node, { kind: 'profile', personality: type })
    }
    this.runBlocks(2)
  }

  core(node: number): NodeCore {
    return this.cluster.cores[node]!
  }

  keyOf(node: number): string {
    return toHex(this.core(node).publicKey)
  }

  get state(): WorldState {
    return this.core(0).head().state!
  }

  startAgent(node: number, config: ProducerConfig): void {
    this.cluster.give(node, { type: 'configure', config })
    this.#agents.set(node, new SocialAgent(this.core(node)))
  }

  send(node: number, intent: TransactionIntent): void {
    const parsed = parseIntent(intent, requesterOf(this.core(node)))
    assert(parsed.ok, 'a test must send valid requests')
    this.cluster.submit(node, parsed.value)
  }

  runBlocks(count: number): void {
    const height = this.state.height + count
    this.runUntil(() => this.state.height >= height)
  }

  runUntil(isDone: () => boolean): void {
    const deadline = this.cluster.now + MAX_WAIT_MS
    while (!isDone()) {
      assert(this.cluster.now < deadline, 'the awaited condition must come true')
      for (const [node, agent] of this.#agents) for (const intent of agent.step()) this.send(node, intent)
      this.cluster.run(STEP_MS)
    }
  }
}
