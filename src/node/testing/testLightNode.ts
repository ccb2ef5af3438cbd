/**
 * A manually driven light node for tests. Its requests go to the full nodes of a `TestCluster`, and
 * each reply passes through ingress.
 */
import { messageBytes } from '#core/encoding/wire'
import { assert, fail, ok } from '#core/result'
import { signerAt } from '#core/testing/network'
import { Ingress, isRejection } from '../network/ingress.ts'
import { lightIngressContext } from '../light/ingressContext.ts'
import { LightCore } from '../light/lightCore.ts'
import type { LightOptions } from '../light/lightCore.ts'
import type { LightEffect, LightEvent, LightInput } from '../light/messages.ts'
import { WITNESS_CHECKER } from '../light/witnessChecker.ts'
import { answerProof } from '../queries/proofService.ts'
import { witnessReply } from '../queries/witnessService.ts'
import type { Effect, RequestName } from '../base/messages.ts'
import type { TestCluster } from './testCluster.ts'

/**
 * Modifies a peer's reply to simulate a Byzantine peer. Returning null refuses the request.
 */
export type Tamper = (peer: number, name: RequestName, bytes: Uint8Array) => Uint8Array | null

export class TestLightNode {
  readonly cluster: TestCluster
  readonly number: number
  readonly peers: readonly number[]
  readonly tamper: Tamper
  readonly core: LightCore
  readonly events: LightEvent[] = []
  readonly done: Extract<LightEffect, { type: 'submitted' | 'lookedUp' | 'blockChecked' | 'blocksRead' }>[] = []
  readonly penalised: string[] = []
  storedSteps: Extract<LightEffect, { type: 'keep' }>['steps'] = []
  storedJournal: string | undefined
  bytesRead = 0
  readonly #ingress: Ingress
  #queue: (() => void)[] = []
  /** How far this node's clock is ahead of the cluster's. */
  clockErrorMs = 0
  #wakeAt = 0

  /**
   * @param number the index of this node's key, which must differ from those of the cluster's nodes
   */
  constructor(
    cluster: TestCluster,
    number: number,
    peers: readonly number[],
    options: Partial<LightOptions> = {},
    tamper: Tamper = (_peer, _name, bytes) => bytes
  ) {
    this.cluster = cluster
    this.number = number
    this.peers = peers
    this.tamper = tamper
    const { genesis } = cluster.network
    this.core = new LightCore({
      genesis,
      signer: signerAt(number),
      name: `Light ${number}`,
      checker: WITNESS_CHECKER,
      ...options
    })
    this.core.agents.isShown = true
    this.#ingress = new Ingress(lightIngressContext(this.core))
    this.give({ type: 'links', peers: peers.map(String) })
  }

  /** Makes the node follow the feed of the cluster's server, which becomes its only peer. */
  follow(): this {
    const from = String(this.cluster.setup.server)
    this.cluster.onHeaders = bytes =>
      this.#queue.push(() => {
        const opened = this.#ingress.openFeed(from, 'headers', bytes, this.cluster.now)
        const message = this.#ingress.admitSync(opened, this.cluster.setup.verify)
        assert(!isRejection(message), 'an honest update must pass ingress')
        this.give({ type: 'feed', from, message })
      })
    this.give({ type: 'links', peers: [from], feeding: [from] })
    return this
  }

  give(input: LightInput): LightEffect[] {
    const effects = this.core.handle(input, this.cluster.now + this.clockErrorMs)
    for (const effect of effects) this.#perform(effect)
    return effects
  }

  #perform(effect: LightEffect): void {
    if (effect.type === 'event') this.events.push(effect.event)
    else if (
      effect.type === 'submitted' ||
      effect.type === 'lookedUp' ||
      effect.type === 'blockChecked' ||
      effect.type === 'blocksRead'
    )
      this.done.push(effect)
    else if (effect.type === 'penalise') this.penalised.push(effect.peer)
    else if (effect.type === 'keep') this.storedSteps = effect.steps
    else if (effect.type === 'keepJournal') this.storedJournal = effect.text
    else if (effect.type === 'wake') this.#wakeAt = effect.at
    else if (effect.type === 'request') this.#queue.push(() => this.#sendRequest(effect))
  }

  #sendRequest({ id, to, message: asked }: Extract<LightEffect, { type: 'request' }>): void {
    const node = Number(to)
    for (const effect of this.cluster.ask(node, `light ${this.number}`, asked))
      this.#serve(effect, bytes => this.#deliverReply(id, to, asked.kind, this.tamper(node, asked.kind, bytes)), node)
  }

  /** Turns a full node's effect into an encoded reply, as its runtime would. */
  #serve(effect: Effect, answer: (bytes: Uint8Array) => void, node: number): void {
    const core = this.cluster.cores[node]!
    if (effect.type === 'reply') answer(messageBytes(effect.message))
    else if (effect.type === 'serveProof') answer(answerProof(core, effect.subject))
    else if (effect.type === 'serveWitness') answer(witnessReply(core, effect.asked))
    else if (effect.type === 'serveRange') answer(this.cluster.range(node, effect.from, effect.count))
  }

  #deliverReply(id: number, from: string, name: RequestName, bytes: Uint8Array | null): void {
    if (bytes === null) return void this.give({ type: 'reply', id, from, result: fail('refused', 'unknown-kind') })
    this.bytesRead += bytes.length
    const message = this.#ingress.admitSync(this.#ingress.openReply(name, bytes), this.cluster.setup.verify)
    this.give({ type: 'reply', id, from, result: isRejection(message) ? fail('bad-reply', message.code) : ok(message) })
  }

  /** Runs the cluster and this node together for `ms` of virtual time. */
  run(ms: number): void {
    const until = this.cluster.now + ms
    while (this.cluster.now < until) {
      this.cluster.run(50)
      for (let next = this.#queue.shift(); next !== undefined; next = this.#queue.shift()) next()
      if (this.cluster.now + this.clockErrorMs >= this.#wakeAt) this.give({ type: 'tick' })
    }
  }
}
