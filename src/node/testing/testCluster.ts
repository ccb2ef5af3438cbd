/**
 * A cluster of manually driven node cores for tests, with one virtual clock, a delivery queue and a
 * store per node. It uses no real network or timers and injects no faults. Every message
 * reaches every node after the same delay.
 */
import { messageBytes } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import { decodeTrusted, encode } from '#core/encoding/codec'
import type { SignatureCheck } from '#core/crypto/ed25519'
import { assert, fail, ok } from '#core/result'
import { Block, Genesis } from '#core/schema'
import { messageId } from '#core/crypto/signing'
import type { Personality } from '#core/opinions/personalities'
import { createNetwork, signerAt, TEST_TIME } from '#core/testing/network'
import { CACHED_VRF, withSigningCache } from '#core/testing/cachedCrypto'
import { Ingress, isRejection } from '../network/ingress.ts'
import type { CoreEvent, Effect, FinalBlock, Input, Intent, RequestName } from '../base/messages.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import type { NodeOptions } from '../full/nodeOptions.ts'
import { restoreCore } from '../full/restoreCore.ts'
import type { StoredChain } from '../ports.ts'
import { rangeReply } from '../runtime/network/serveRange.ts'
import { TestStore } from './testStore.ts'

const LATENCY_MS = 20

export interface ClusterSetup {
  /** Returns whether a signature is valid. */
  verify: (check: SignatureCheck) => boolean
  founders: number
  /** The names of additional nodes that are not founders and register automatically. */
  guests?: readonly string[]
  parameters: Partial<Genesis>
  /** The index of the node that sends feeds, if any. */
  server?: number
  /** Returns the personality of the node with this index. By default, nodes have none. */
  personality?: (node: number) => Personality | undefined
}

export class TestCluster {
  readonly setup: ClusterSetup
  now = TEST_TIME
  readonly stores: TestStore[] = []
  readonly cores: NodeCore[] = []
  readonly ingresses: Ingress[] = []
  readonly events: CoreEvent[][] = []
  readonly wakes: number[] = []
  readonly submitted: Extract<Effect, { type: 'submitted' }>[] = []
  /** Every gossiped message, in the order of publication. */
  readonly published: { node: number; at: number; bytes: Uint8Array }[] = []
  /** Called for each message on the server's `headers` feed. */
  onHeaders: (bytes: Uint8Array) => void = () => undefined
  readonly network
  /** Killed nodes, which receive no inputs and so produce no effects. */
  readonly #killed = new Set<number>()
  #queue: { at: number; run: () => void }[] = []

  constructor(setup: ClusterSetup) {
    this.setup = setup
    const { founders, guests = [], parameters } = setup
    this.network = createNetwork(founders, parameters)
    for (let i = 0; i < founders + guests.length; i++) {
      this.stores.push(new TestStore(encode(Genesis, this.network.genesis)))
      this.open(i, null, guests[i - founders] ?? null)
    }
    for (let i = 0; i < this.cores.length; i++) this.give(i, { type: 'links', peers: this.others(i).map(String) })
  }

  others(node: number): number[] {
    return this.cores.map((_, i) => i).filter(i => i !== node)
  }

  /**
   * Starts a node, or restarts it.
   * @param chain what `stores[node].load()` returns, or null to start from the genesis
   */
  open(node: number, chain: StoredChain | null, name: string | null = null, options: Partial<NodeOptions> = {}): void {
    const personality = this.setup.personality?.(node)
    const opened = restoreCore(
      {
        genesis: this.network.genesis,
        signer: withSigningCache(signerAt(node)),
        name,
        personality,
        isRelay: node === this.setup.server,
        rules: { vrf: CACHED_VRF },
        ...options,
        closedUpTo: this.stores[node]!.closedUpTo()
      },
      chain ?? { stored: null, stateHeaders: [] },
      this.now
    )
    assert(opened.ok, 'a node must be able to open its own store')
    const core = opened.value
    this.cores[node] = core
    this.events[node] ??= []
    this.wakes[node] = this.now
    this.ingresses[node] = new Ingress({
      networkId: core.networkId,
      finalHeight: () => core.tree.final.height,
      setAt: height => core.rounds.setAt(height),
      isAgent: key => core.agent(key) !== null
    })
  }

  /** Stops a node permanently. */
  kill(node: number): void {
    this.#killed.add(node)
    this.wakes[node] = Infinity
  }

  give(node: number, input: Input): Effect[] {
    if (this.#killed.has(node)) return []
    const effects = this.cores[node]!.handle(input, this.now)
    for (const effect of effects) this.#perform(node, effect)
    return effects
  }

  #later(run: () => void): void {
    this.#queue.push({ at: this.now + LATENCY_MS, run })
  }

  #perform(node: number, effect: Effect): void {
    const core = this.cores[node]!
    if (effect.type === 'wake') this.wakes[node] = effect.at
    else if (effect.type === 'event') this.events[node]!.push(effect.event)
    else if (effect.type === 'submitted') this.submitted.push(effect)
    else if (effect.type === 'broadcast' && effect.feed === 'headers') this.onHeaders(messageBytes(effect.message))
    else if (effect.type === 'commit') this.stores[node]!.commit(effect.batch)
    else if (effect.type === 'keepJournal') this.stores[node]!.keepJournal(effect.text)
    else if (effect.type === 'findFinalBlock')
      this.#later(
        () =>
          this.cores[node] === core &&
          this.give(node, { type: 'finalBlock', block: this.finalBlock(node, effect.height) })
      )
    else if (effect.type === 'keepChunks') {
      this.stores[node]!.keepChunks(effect.chunks)
      this.#later(
        () =>
          this.cores[node] === core &&
          this.give(node, { type: 'chunksKept', roots: effect.chunks.map(({ root }) => root) })
      )
    } else if (effect.type === 'findChunks') {
      const found = this.stores[node]!.findChunks(effect.roots)
      this.#later(() => this.cores[node] === core && this.give(node, { type: 'chunks', chunks: found, last: true }))
    } else if (effect.type === 'publish') {
      this.published.push({ node, at: this.now, bytes: messageBytes(effect.message) })
      for (const other of this.others(node)) this.#later(() => this.#deliverGossip(other, node, effect))
    } else if (effect.type === 'request') this.#later(() => this.#deliverRequest(Number(effect.to), node, core, effect))
    else if (effect.type === 'store') this.#later(() => this.cores[node] === core && this.#store(node, effect))
  }

  #store(node: number, { row, blocks }: Extract<Effect, { type: 'store' }>): void {
    const store = this.stores[node]!
    const isNotarised = (): boolean =>
      store.certificates.some(({ kind, hash }) => kind === 'notarise' && hash === row.hash)
    assert(
      row.kind !== 'finalise' || isNotarised(),
      'the notarisation certificate must be stored before the commit vote'
    )
    const outcome = store.castVote(row, blocks)
    this.give(node, { type: 'stored', row, outcome })
  }

  #deliverGossip(node: number, from: number, { topic, message: gossip }: Extract<Effect, { type: 'publish' }>): void {
    const bytes = messageBytes(gossip)
    const ingress = this.ingresses[node]!
    const opened = ingress.openGossip(String(from), topic, bytes, messageId(bytes), this.now)
    if (isRejection(opened)) return
    const message = ingress.admitSync(opened, this.setup.verify)
    assert(!isRejection(message), 'gossip from an honest node must have valid signatures')
    this.give(node, { type: 'gossip', from: String(from), message })
  }

  /** Passes a request through a node's ingress, and returns the node's effects. */
  ask(node: number, from: string, request: MessageOf<RequestName>): Effect[] {
    const ingress = this.ingresses[node]!
    const message = ingress.admitSync(ingress.openRequest(from, messageBytes(request), this.now), this.setup.verify)
    assert(!isRejection(message), 'an honest request must pass ingress')
    return this.give(node, { type: 'request', id: 1, from, message })
  }

  #deliverRequest(
    node: number,
    from: number,
    asker: NodeCore,
    { id, message: asked, to }: Extract<Effect, { type: 'request' }>
  ): void {
    for (const effect of this.ask(node, String(from), asked)) {
      if (effect.type !== 'reply' && effect.type !== 'serveRange') continue
      const reply = effect.type === 'reply' ? messageBytes(effect.message) : this.range(node, effect.from, effect.count)
      this.#later(() => this.cores[from] === asker && this.#deliverReply(from, id, to, asked.kind, reply))
    }
  }

  /** Builds the encoded reply to a range request from a node's store. */
  range(node: number, from: number, count: number): Uint8Array {
    return messageBytes(rangeReply(this.stores[node]!, from, count))
  }

  /** Reads a final block from a node's store. */
  finalBlock(node: number, height: number): FinalBlock | null {
    const [stored] = this.stores[node]!.range(height, 1)
    if (stored?.height !== height) return null
    return { height, hash: stored.hash, transactions: decodeTrusted(Block, stored.bytes).transactions }
  }

  #deliverReply(node: number, id: number, from: string, name: RequestName, bytes: Uint8Array): void {
    const ingress = this.ingresses[node]!
    const message = ingress.admitSync(ingress.openReply(name, bytes), this.setup.verify)
    const result = isRejection(message) ? fail('bad-reply', message.code) : ok(message)
    this.give(node, { type: 'reply', id, from, result })
  }

  /** Advances virtual time by `ms`, delivering messages and ticks as they become due. */
  run(ms: number): void {
    const until = this.now + ms
    for (;;) {
      this.#queue.sort((a, b) => a.at - b.at)
      const next = this.#queue[0]
      const wake = Math.min(...this.wakes)
      if (Math.min(next?.at ?? Infinity, wake) > until) break
      if (next !== undefined && next.at <= wake) {
        this.#queue.shift()
        this.now = Math.max(this.now, next.at)
        next.run()
      } else {
        const node = this.wakes.indexOf(wake)
        this.now = Math.max(this.now, wake)
        this.wakes[node] = Infinity
        this.give(node, { type: 'tick' })
      }
    }
    this.now = until
  }

  submit(node: number, intent: Intent): void {
    this.give(node, { type: 'submit', id: 1, intent })
  }

  finals(node: number): string[] {
    return this.events[node]!.flatMap(event => (event.kind === 'final' ? [event.hash] : []))
  }
}
