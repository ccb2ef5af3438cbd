/**
 * Runs many real nodes in one process under virtual time. Everything that could differ between two
 * runs (timing, order, loss, keys, faults) derives from the scenario's seed. The nodes use the same
 * class that runs in a browser tab.
 *
 * A node's effects become scheduled events, such as deliveries, writes and ticks. Each event
 * becomes an input to a node, and the checkers observe every step.
 */
import { equalBytes, toHex } from '../core/bytes'
import type { ChainRules } from '../core/chain/execute'
import type { VoteOutcome, VoteRow } from '../core/consensus/voteGuard'
import type { ComputeThread } from '../core/crypto/computeThread'
import { createInsecureSigner } from '../core/crypto/insecureSigner'
import type { FastSign, SignatureCheck, Signer } from '../core/crypto/ed25519'
import { VerificationCache } from '../core/crypto/verificationCache'
import { createSyncVerifier } from '../core/crypto/verifier'
import type { SyncFastVerifier } from '../core/crypto/verifier'
import { ECVRF } from '../core/crypto/vrfScheme'
import type { VrfScheme } from '../core/crypto/vrfScheme'
import { familiesOf } from '../core/families/registry'
import { REST_CALL } from '../core/schema'
import type { Genesis } from '../core/schema'
import { networkIdOf } from '../core/signing'
import type { WorldState } from '../core/state/worldState'
import type { CoreEvent, Effect, Input, Intent } from '../node/messages'
import { Roll } from '../node/peers/roll'
import { transferOf } from '../node/wishes/payloads'
import type { ProducerConfig } from '../agent/config/config'
import type { Result } from '../core/result'
import { BucketTable } from './bucketTable'
import { Checkers } from './checkers'
import { CheckpointWatch } from './checkpointWatch'
import { SimClock } from './clock'
import { Courier } from './courier'
import type { CourierHost, Delivery, Hands, SentObserver } from './courier'
import { EventLog, idsOf } from './eventLog'
import type { LogLine } from './eventLog'
import { EventQueue } from './eventQueue'
import { ExecutionMemo, sharedChecks } from './executionMemo'
import { planFaults } from './faultPlan'
import type { FaultPlan, Writes } from './faultPlan'
import { Faults } from './faults'
import type { FaultTarget, Interrupt } from './faults'
import { demandLiveness, demandNoTimer, InclusionWatch, SilenceWatch } from './liveness'
import type { Liar } from './liars/liar'
import { SimNetwork } from './network'
import { Random, streams } from './random'
import { RoomWatch } from './roomWatch'
import type { Scenario } from './scenario'
import { SeenBook } from './seenBook'
import { genesisOf, SIM_EPOCH_MS } from './simGenesis'
import { socialIntent } from './socialLoad'
import { personalIntent } from './society'
import { awake, createNode, describeNode, pauseOf, personalityAt, reopen } from './simNode'
import type { NodeFrame, SimNode } from './simNode'
import { Violation } from './violation'

export { SIM_EPOCH_MS } from './simGenesis'
export type { SimNode } from './simNode'

/**
 * The submission id of social transactions (socialLoad.ts). Transfers and heartbeats use 0, and
 * tests use other ids.
 */
const SOCIAL_SUBMIT = 2
/** Limit on events within one virtual millisecond. Exceeding it indicates a livelock. */
const MAX_EVENTS_AT_ONCE = 100_000
/** Virtual time between checks of L7 and L8. It is a thirtieth of the shortest pause limit. */
const LOOK_EVERY_MS = 1000
/** Time until a node learns that a peer has connected or disconnected. */
const LINK_DELAY_MS = 20
/** The code of each input type in the event log's hash. */
const inputCodes: Record<Input['type'], number> = {
  tick: 1,
  gossip: 2,
  request: 3,
  reply: 4,
  links: 5,
  stored: 6,
  submit: 7,
  chunks: 8,
  chunksKept: 9,
  configure: 10,
  decide: 11,
  proved: 12
}

type SimEvent =
  | { kind: 'tick'; node: number; life: number }
  | Delivery
  | { kind: 'stored'; node: number; life: number; row: VoteRow; outcome: VoteOutcome; number: number; doneAt: number }
  | { kind: 'opened'; node: number; life: number; effect: Extract<Effect, { type: 'store' }> }
  | { kind: 'links'; node: number; life: number }
  | { kind: 'disk'; node: number; life: number; input: Extract<Input, { type: 'chunks' | 'chunksKept' }> }
  | { kind: 'restart'; node: number; life: number }
  | { kind: 'thaw'; node: number }
  | { kind: 'interrupt'; fault: Interrupt }
  | { kind: 'begin' | 'end'; fault: number }
  | { kind: 'transfer' | 'social' | 'look' }

/** Callbacks for observing a run. The app's first screen uses them to draw it. */
export interface SimObserver extends SentObserver {
  event?(node: number, event: CoreEvent, now: number): void
  /**
   * Receives safety violations, which then do not end the run. The lab uses this when it breaks a
   * rule on purpose.
   */
  violation?(violation: Violation): void
  /** Receives each line of the event log (eventLog.ts). */
  log?(line: LogLine): void
}

export interface SimPlatform {
  fastVerify: SyncFastVerifier | null
  fastSign?: FastSign
  cache?: VerificationCache
  /** The network's VRF. Long runs use a cheaper stand-in (modelVrf.ts). */
  vrf?: VrfScheme
  /**
   * Starts a thread that verifies signatures in parallel with the run (signatureAudit.ts). Returns
   * null if there is no second processor.
   */
  openJudge?: () => ComputeThread | null
  /**
   * Treats signatures from the simulation's own signers as valid without verifying them. This
   * speeds up long runs and does not change their history. Forged signatures are still verified.
   */
  trustOwn?: boolean
  /** Called once for each distinct signature that `trustOwn` accepts. */
  onTrusted?: (check: SignatureCheck) => void
  /** Lets the lab drop, delay or alter individual messages. */
  hands?: Hands
  /**
   * If false, each receiver decodes its own copy. A test uses this to show that sharing affects
   * only speed.
   */
  shareMessages?: boolean
}

export interface SimResult {
  seed: number
  finalHeight: number
  minFinalHeight: number
  messages: number
  events: number
  logHash: string
  virtualMs: number
}

/** Counts the work done since the start of the run. */
export interface SimWork {
  /** The number of gossip messages delivered, counting every copy. */
  deliveries: number
  /** The number of distinct gossip messages. */
  distinctMessages: number
  /** The number of signatures actually verified, excluding cache hits. */
  signaturesVerified: number
}

/**
 * Wraps an error from a node in a Violation. The node's own assertions may be the first to detect a
 * safety violation or missing stored data.
 */
const thrownBy = (node: SimNode, doing: string, error: unknown): Violation =>
  new Violation('throw', `node ${node.index}, ${doing}: ${error instanceof Error ? error.message : String(error)}`, { cause: error })

export class Simulation {
  readonly nodes: SimNode[] = []
  readonly genesis: Genesis
  readonly rules: ChainRules
  readonly checkers: Checkers
  readonly inclusion = new InclusionWatch(({ sender }) => this.nodes.findIndex(({ signer }) => equalBytes(signer.publicKey, sender)))
  readonly network: SimNetwork
  readonly room: RoomWatch
  /** The virtual time, in ms since 1970. */
  now = SIM_EPOCH_MS
  events = 0
  /** How many checkpoints the authority has applied. */
  checkpoints = 0
  /**
   * True if the run ended because Byzantine nodes held a third of a validator set (`stopsAtBound`).
   */
  isOutOfBound = false
  readonly #checkpointWatch = new CheckpointWatch()
  /** One side of each partition whose links are closed. */
  readonly #closed = new Set<readonly number[]>()
  readonly #queue = new EventQueue<SimEvent>(SIM_EPOCH_MS)
  readonly #log: EventLog
  readonly #faults: Faults
  readonly #courier: Courier
  readonly #cache: VerificationCache
  readonly #verifiedBefore: number
  readonly #frame: NodeFrame
  readonly #disk: Random
  readonly #load: Random
  readonly #society: Random
  readonly #silence: SilenceWatch
  /**
   * When each final height was first reached by any node. Holds the newest entry that is at least
   * one slot old, and all later ones.
   */
  readonly #rises = [{ at: SIM_EPOCH_MS, height: 0 }]
  /** When the watermark becomes available, keyed by node and incarnation. */
  readonly #marks = new Map<string, number>()
  #finalAtHeal = 0
  #atThisTime = 0
  #meddled = false
  /** True while no fault has occurred or is planned. L4 is checked only then. */
  #calm: boolean

  /** @param plan the faults to inject. Defaults to the plan derived from the scenario's seed. */
  constructor(
    readonly scenario: Scenario,
    readonly platform: SimPlatform,
    readonly observer: SimObserver = {},
    readonly plan: FaultPlan = planFaults(scenario)
  ) {
    const { seed, nodes, mutant } = scenario
    const keys = new Random(seed, streams.keys)
    this.#silence = new SilenceWatch(scenario.healAtMs)
    this.room = new RoomWatch(scenario, this.now)
    this.#disk = new Random(seed, streams.disk)
    this.#load = new Random(seed, streams.load)
    this.#society = new Random(seed, streams.social)
    this.#cache = platform.cache ?? new VerificationCache()
    this.#verifiedBefore = this.#cache.stats().misses
    this.#log = new EventLog(observer.log?.bind(observer) ?? null)
    this.network = new SimNetwork(nodes, scenario.latencyMs, new Random(seed, streams.network))
    const vrf = platform.vrf ?? ECVRF
    const exact = plan.length === 0 && !scenario.taste && scenario.clockOffsetMs === 0 && scenario.clockDriftMilli === 0
    const signers = Array.from({ length: nodes }, () => this.#known(createInsecureSigner(keys.bytes(32), platform.fastSign, vrf)))
    for (let twin = nodes - scenario.clones; twin < nodes; twin++) signers[twin] = signers[twin - scenario.clones]!
    this.genesis = genesisOf(scenario, signers, keys)
    this.rules = { genesis: this.genesis, networkId: networkIdOf(this.genesis), familyOf: scenario.familyOf?.(this.genesis) ?? familiesOf(this.genesis), vrf }
    // The checkers recompute everything independently of the nodes.
    const checked = mutant?.everywhere === true ? { ...this.rules, ...mutant.rules?.(this.rules) } : this.rules
    this.checkers = new Checkers(
      checked,
      (height, transactions) => this.inclusion.finalBlock(height, this.checkers.timestampAt(height), transactions),
      // `reachMs` covers three messages: the announcement, a request for the body, and the reply.
      {
        now: () => this.now,
        calm: () => exact && !this.#meddled && scenario.familyOf === undefined,
        reachMs: 3 * scenario.latencyMs[1],
        isHonest: index => this.nodes[index]?.liar === null,
        keys: signers.map(({ publicKey }) => publicKey)
      }
    )
    const lies = new Map(plan.flatMap(fault => (fault.kind === 'liar' ? [[fault.node, fault.lie] as const] : [])))
    this.#frame = {
      scenario,
      rules: { ...this.rules, executions: new ExecutionMemo(scenario.familyOf === undefined && mutant === null, scenario.nodes), transactions: sharedChecks() },
      // A shared table does not pay off with visitors, because only a few of hundreds are online at
      // a time.
      seen: platform.shareMessages === false || scenario.visitors ? undefined : new SeenBook(nodes),
      buckets: new BucketTable(nodes),
      roll: new Roll(),
      lies: new Random(seed, streams.liars),
      cabal: {
        signers: signers.filter((signer, i) => lies.has(i) && signers.indexOf(signer) === i),
        honest: signers.flatMap((_, i) => (lies.has(i) ? [] : [i])),
        latencyMs: scenario.latencyMs
      }
    }
    const verifier = createSyncVerifier({ cache: this.#cache, fast: platform.fastVerify })
    this.#courier = new Courier(this.rules.networkId, this.network, verifier, this.#courierHost())
    this.#calm = exact && mutant === null
    const clocks = new Random(seed, streams.clocks)
    signers.forEach((signer, index) => {
      const offset = clocks.between(-scenario.clockOffsetMs, scenario.clockOffsetMs)
      const rate = clocks.between(-scenario.clockDriftMilli, scenario.clockDriftMilli)
      this.nodes.push(createNode(this.#frame, index, signer, new SimClock(SIM_EPOCH_MS, offset, rate), lies.get(index) ?? null, this.now))
    })
    this.#faults = new Faults(plan, this.#faultTarget())
    for (const node of this.nodes) this.#queue.push(this.now, { kind: 'links', node: node.index, life: 0 })
    plan.forEach((fault, index) => {
      this.#queue.push(SIM_EPOCH_MS + fault.at, { kind: 'begin', fault: index })
      if ('until' in fault) this.#queue.push(SIM_EPOCH_MS + fault.until, { kind: 'end', fault: index })
    })
    if (scenario.pauseLimitMs > 0 || scenario.keepsSeats) this.#queue.push(this.now, { kind: 'look' })
    if (scenario.transfersPerMinute > 0) this.#queue.push(this.now + 1000, { kind: 'transfer' })
    if (scenario.socialPerMinute > 0) this.#queue.push(this.now + 1000, { kind: 'social' })
  }

  /** With `trustOwn`, wraps a signer so that its signatures are cached as valid. */
  #known(signer: Signer): Signer {
    if (this.platform.trustOwn !== true) return signer
    const { publicKey } = signer
    return {
      ...signer,
      sign: message => {
        const check = { publicKey, message, signature: signer.sign(message) }
        const key = this.#cache.keyOf(check)
        if (!this.#cache.knows(key)) this.platform.onTrusted?.(check)
        this.#cache.set(key, true)
        return check.signature
      }
    }
  }

  /** The number of rejected messages by rejection code, summed over all nodes. */
  get refusals(): ReadonlyMap<string, number> {
    return this.#courier.refusals
  }

  /** The number of messages sent, counted once per receiver. */
  get messages(): number {
    return this.#courier.messages
  }

  get work(): SimWork {
    return {
      deliveries: this.#courier.deliveries,
      distinctMessages: this.#courier.pool.distinct,
      signaturesVerified: this.#cache.stats().misses - this.#verifiedBefore
    }
  }

  isHonest(node: SimNode): boolean {
    return node.liar === null
  }

  // --------------------------------------------------------------------------------------- running

  /**
   * Runs to the end of the scenario.
   * @throws Violation
   */
  run(): SimResult {
    this.runUntil(SIM_EPOCH_MS + this.scenario.virtualMs)
    if (!this.isOutOfBound) this.judge()
    return this.result()
  }

  /**
   * Runs the checks that are possible only at the end: liveness since the last fault, and the
   * contents of each honest node's store.
   * @throws Violation
   */
  judge(): void {
    const { scenario, nodes } = this
    const honest = nodes.filter(node => this.isHonest(node))
    const now = this.now - SIM_EPOCH_MS
    const { patienceSlots, tasteSlots } = this.rules.familyOf(honest[0]!.core.tree.final.state!)
    demandLiveness({
      pace: { ...scenario, liars: nodes.length - honest.length, leakMs: scenario.leakAfter * scenario.blockIntervalMs, turnSlots: patienceSlots - tasteSlots },
      calmMs: now - scenario.healAtMs,
      silence: this.#silence.longest(
        honest.map(({ index }) => index),
        now
      ),
      finalAtHeal: this.#finalAtHeal,
      settled: this.#settled(),
      honest: honest.map(({ index, core }) => ({ index, final: core.tree.final.height }))
    })
    for (const node of honest) this.checkers.checkStored(node.index, node.store.peek())
  }

  /** Returns the highest height that was final at any node one slot ago. */
  #settled(): number {
    const rises = this.#rises
    while (rises.length > 1 && rises[1]!.at <= this.now - this.scenario.slotMs) rises.shift()
    return rises[0]!.height
  }

  result(): SimResult {
    const finals = this.nodes.filter(node => this.isHonest(node)).map(node => node.core.tree.final.height)
    return {
      seed: this.scenario.seed,
      finalHeight: Math.max(...finals),
      minFinalHeight: Math.min(...finals),
      messages: this.messages,
      events: this.events,
      logHash: this.#log.hash,
      virtualMs: this.now - SIM_EPOCH_MS
    }
  }

  /** Describes each node in one line for a failure report. */
  describe(): string[] {
    const told = this.nodes.filter(({ online }) => online || !this.scenario.visitors)
    return told.map(node => describeNode(node)).concat(`rejected ${[...this.refusals].map(([code, n]) => `${code}:${n}`).join(' ')}`)
  }

  /**
   * @param time virtual time, in ms since 1970
   * @throws Violation
   */
  runUntil(time: number): void {
    for (let at = this.#queue.nextAt; at <= time && !this.isOutOfBound; at = this.#queue.nextAt) {
      const event = this.#queue.pop()!
      this.#atThisTime = at > this.now ? 0 : this.#atThisTime + 1
      if (this.#atThisTime > MAX_EVENTS_AT_ONCE)
        throw new Violation('L1', `virtual time is stuck at ${this.now - SIM_EPOCH_MS} ms in an endless series of ${event.kind} events`)
      this.now = Math.max(this.now, at)
      this.events++
      this.#happen(event)
    }
    if (!this.isOutOfBound) this.now = Math.max(this.now, time)
  }

  #happen(event: SimEvent): void {
    switch (event.kind) {
      case 'gossip':
        return this.#courier.deliverGossip(event, this.#queue.node, this.now)
      case 'tick':
        return this.#tick(event.node, event.life)
      case 'request':
        return this.#courier.deliverRequest(event)
      case 'reply':
        return this.#courier.deliverReply(event)
      case 'stored':
        return this.#deliverStored(event)
      case 'opened':
        return this.#takes(this.nodes[event.node]!, event) ? this.#store(this.nodes[event.node]!, event.effect) : undefined
      case 'links':
        return this.#links(event)
      case 'disk':
        return this.#deliverChunks(event)
      case 'restart':
        if (this.nodes[event.node]!.life === event.life) this.restart(event.node)
        return
      case 'thaw': {
        const node = this.nodes[event.node]!
        if (node.online && node.frozenUntil <= this.now) this.#input(node, { type: 'tick' }, 0)
        return
      }
      case 'interrupt':
        return this.#interrupt(event.fault)
      case 'begin':
      case 'end':
        this.#log.sink?.({ t: this.now - SIM_EPOCH_MS, n: -1, k: event.kind, fault: event.fault })
        return event.kind === 'begin' ? this.#faults.begin(event.fault) : this.#faults.end(event.fault)
      case 'transfer':
        return this.#transfer()
      case 'social':
        return this.#social()
      case 'look':
        return this.#look()
    }
  }

  #look(): void {
    const here = this.nodes.filter(node => awake(node, this.now))
    const { height } = this.checkers
    const isWaitedFor = here[0]?.index === 0 && here.some(({ index, liar }) => index > 0 && liar === null)
    this.#check(() => this.room.look(this.now, isWaitedFor, height))
    const seats = here.flatMap(({ index, life, liar, signer }) => (life === 0 && liar === null ? [{ index, key: toHex(signer.publicKey) }] : []))
    this.#check(() => this.room.seats(height, seats, this.checkers.setAt(height + 1)?.weights))
    this.#queue.push(this.now + LOOK_EVERY_MS, { kind: 'look' })
  }

  /**
   * Passes an input to a node and performs its effects.
   * @param word a number that represents the input in the event log's hash, in addition to its type
   */
  #input(node: SimNode, input: Input, word: number): Effect[] {
    const since = this.now - SIM_EPOCH_MS
    this.#log.add(since, node.index, inputCodes[input.type], word)
    if (this.#log.sink !== null) this.#log.sink({ t: since, n: node.index, k: input.type, ...idsOf(input, word) })
    const effects = this.#handle(node, input)
    if (this.#calm && input.type === 'tick') this.#checkTimer(node, effects)
    for (const effect of effects) this.#perform(node, effect)
    if (node.liar?.lies === true) this.#lie(node, node.liar)
    this.checkers.bounded(node.index, node.core)
    if (this.isHonest(node) && !this.checkers.isRanked(node.index, node.core)) this.#checkRanks(node)
    return effects
  }

  #checkTimer({ index, core, clock }: SimNode, effects: Effect[]): void {
    this.#check(() => demandNoTimer(index, core, effects, core.roomTime(clock.at(this.now))))
  }

  #checkRanks({ index, core }: SimNode): void {
    this.#check(() => this.checkers.ranked(index, core))
  }

  /** Sends the messages and submits the intent that a Byzantine node originates itself. */
  #lie(node: SimNode, liar: Liar): void {
    this.#courier.sayAll(node, liar.react())
    const intent = liar.wish()
    if (intent !== null) this.give(node.index, { type: 'submit', intent })
  }

  #handle(node: SimNode, input: Input): Effect[] {
    try {
      return node.core.handle(input, node.clock.at(this.now))
    } catch (error) {
      throw thrownBy(node, input.type, error)
    }
  }

  #check(judge: () => void): void {
    if (this.observer.violation === undefined) return judge()
    try {
      judge()
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      this.observer.violation(error)
    }
  }

  #tick(index: number, life: number): void {
    const node = this.nodes[index]!
    if (node.life !== life || node.wakeAt > this.now || !awake(node, this.now)) return
    node.wakeAt = Infinity
    this.#input(node, { type: 'tick' }, 0)
  }

  /**
   * Whether the node can receive this event now. An event for an earlier incarnation is dropped,
   * and an event for a frozen tab is rescheduled for when it thaws.
   */
  #takes(node: SimNode, event: Extract<SimEvent, { kind: 'stored' | 'opened' | 'links' | 'disk' }>): boolean {
    if (node.life !== event.life || !node.online) return false
    const isAwake = awake(node, this.now)
    if (!isAwake) this.#queue.push(node.frozenUntil, event)
    return isAwake
  }

  #links(event: Extract<SimEvent, { kind: 'links' }>): void {
    const node = this.nodes[event.node]!
    if (!this.#takes(node, event)) return
    const isLinked = ({ index }: SimNode): boolean => [...this.#closed].every(left => left.includes(index) === left.includes(node.index))
    const peers = this.nodes.filter(other => other !== node && other.online && !other.asleep && isLinked(other)).map(other => String(other.index))
    this.#input(node, { type: 'links', peers }, peers.length)
  }

  // --------------------------------------------------------------------------------------- effects

  #perform(node: SimNode, effect: Effect): void {
    switch (effect.type) {
      case 'publish':
        if (node.index === 0) this.#watchAuthority(node, effect.message)
        return this.#courier.publish(node, effect.topic, effect.message)
      case 'request':
        return this.#courier.sendRequest(node, effect)
      case 'store':
        return this.#storeOnceOpen(node, effect)
      case 'commit':
        return this.#commit(node, effect)
      case 'findChunks':
        return this.#findChunks(node, effect.roots)
      case 'keepChunks': {
        const doneAt = node.store.keepChunks(effect.chunks, this.now, this.#diskMs())
        const input = { type: 'chunksKept', roots: effect.chunks.map(({ root }) => root) } as const
        this.#queue.push(doneAt, { kind: 'disk', node: node.index, life: node.life, input })
        return
      }
      case 'wake':
        node.wakeLocal = effect.at
        return this.#planWake(node)
      case 'event':
        return this.#tell(node, effect.event)
      case 'verdict':
        if (effect.verdict !== 'accept') this.#courier.countRefusal(effect.code)
        return
      case 'submitted':
        // L2 does not cover transactions that other agents can invalidate in the meantime, such as
        // a vote on a poll that has ended or a second answer to an offer.
        if (effect.id !== SOCIAL_SUBMIT && effect.result.ok) this.#submitted(node, effect.result.value.id)
        return
      default:
        // The request that caused a 'reply' or 'serveRange' effect handles it. 'penalise' is not
        // simulated.
        return
    }
  }

  /**
   * Tracks a submitted transaction for L2, which covers only valid transactions. A node that
   * restarts from an old database reuses nonces until it has caught up, so those transactions are
   * skipped.
   */
  #submitted(node: SimNode, id: string): void {
    if (this.#meddled || !this.isHonest(node) || this.now < SIM_EPOCH_MS + this.scenario.healAtMs) return
    const { core, signer, index } = node
    const nonce = core.mempool.nextNonce(signer.publicKey, core.agent(signer.publicKey)?.nonce ?? 0) - 1
    if (nonce < this.checkers.nonceOf(signer.publicKey)) return
    this.inclusion.submitted(id, index, nonce, Math.max(...this.nodes.map(each => each.core.head().height)), this.now)
  }

  /**
   * Registers a recovery checkpoint with the checkers. It takes effect at the authority before it
   * is published and before the final block is written.
   */
  #noteAnchor(node: SimNode, { height, hash }: Extract<CoreEvent, { kind: 'anchored' }>): void {
    const set = node.core.rounds.setAt(height + 1)
    if (set === null || !equalBytes(node.signer.publicKey, this.genesis.authority)) return
    this.checkers.anchored({ height, hash, set })
    this.checkpoints++
    this.#planInterrupt('checkpoint')
    this.#checkBound()
  }

  #watchAuthority({ core }: SimNode, message: Extract<Effect, { type: 'publish' }>['message']): void {
    if (message.kind === 'rest' && message.value.what === REST_CALL) this.#planInterrupt('call')
    if (message.kind === 'transaction' && core.tree.final.state!.knowsLeaving) this.#check(() => this.#checkpointWatch.published(message.value, this.now))
  }

  /**
   * The Byzantine bound applies to each validator set, and sets shrink when honest nodes are
   * absent.
   */
  #checkBound(): void {
    if (!this.scenario.stopsAtBound) return
    const liars = new Set(this.nodes.filter(node => !this.isHonest(node)).map(({ signer }) => toHex(signer.publicKey)))
    for (let ahead = 1; ahead <= this.genesis.epochLength * this.genesis.lookahead; ahead++) {
      const set = this.checkers.setAt(this.checkers.height + ahead)
      if (set !== undefined && 3 * [...liars].reduce((sum, key) => sum + (set.weights.get(key) ?? 0), 0) >= set.total) this.isOutOfBound = true
    }
  }

  #tell(node: SimNode, event: CoreEvent): void {
    if (event.kind === 'anchored') this.#noteAnchor(node, event)
    this.observer.event?.(node.index, event, this.now)
    if (this.#log.sink !== null && 'hash' in event)
      this.#log.sink({ t: this.now - SIM_EPOCH_MS, n: node.index, k: event.kind, h: event.height, hash: event.hash.slice(0, 16) })
  }

  #planWake(node: SimNode): void {
    if (node.wakeLocal === Infinity) return
    const when = Math.max(this.now, node.clock.when(node.wakeLocal))
    if (when === node.wakeAt) return
    node.wakeAt = when
    this.#queue.push(when, { kind: 'tick', node: node.index, life: node.life })
  }

  /**
   * Stores a signing record once the watermark is open. The record is validated only then, so it is
   * rejected if its height was finalised in the meantime.
   */
  #storeOnceOpen(node: SimNode, effect: Extract<Effect, { type: 'store' }>): void {
    const { openMarkMs = 0 } = this.scenario
    const life = `${node.index}/${node.life}`
    const opensAt = this.#marks.get(life) ?? this.now + openMarkMs
    this.#marks.set(life, opensAt)
    if (opensAt <= this.now) this.#store(node, effect)
    else this.#queue.push(opensAt, { kind: 'opened', node: node.index, life: node.life, effect })
  }

  #store(node: SimNode, { row, blocks }: Extract<Effect, { type: 'store' }>): void {
    if (row.kind === 'propose' && this.isHonest(node)) this.#noteProposal(node, row)
    const { outcome, number, doneAt } = node.store.castVote(row, blocks, this.now, this.#diskMs())
    const answerAt = this.scenario.mutant?.hastyStore === true ? this.now : doneAt
    this.#queue.push(answerAt, { kind: 'stored', node: node.index, life: node.life, row, outcome, number, doneAt })
  }

  #noteProposal({ index, core: { rounds, tree } }: SimNode, { height, parent }: VoteRow): void {
    const entry = tree.get(parent)
    if (height === rounds.round && entry !== undefined && rounds.isNotarised(entry)) this.#check(() => this.room.proposed(index, height, parent))
  }

  #findChunks(node: SimNode, roots: readonly string[]): void {
    const chunks = roots.flatMap(root => {
      const bytes = node.store.chunk(root)
      return bytes === null ? [] : [{ root, bytes }]
    })
    this.#queue.push(this.now + this.#diskMs(), { kind: 'disk', node: node.index, life: node.life, input: { type: 'chunks', chunks, last: true } })
  }

  #deliverChunks(event: Extract<SimEvent, { kind: 'disk' }>): void {
    const node = this.nodes[event.node]!
    if (!this.#takes(node, event)) return
    this.#input(node, event.input, event.input.type === 'chunks' ? event.input.chunks.length : event.input.roots.length)
  }

  #diskMs(): number {
    return this.#disk.between(this.scenario.diskMs[0], this.scenario.diskMs[1])
  }

  #deliverStored(event: Extract<SimEvent, { kind: 'stored' }>): void {
    const { node: index, row, outcome, number, doneAt } = event
    const node = this.nodes[index]!
    if (!this.#takes(node, event)) return
    if (outcome.ok && doneAt <= this.now) {
      node.store.acknowledge(number)
      if (this.isHonest(node)) this.#check(() => this.checkers.promised(index, row))
    }
    this.#input(node, { type: 'stored', row, outcome }, Number.parseInt(row.hash.slice(0, 8), 16))
  }

  #commit(node: SimNode, effect: Extract<Effect, { type: 'commit' }>): void {
    const batch = this.scenario.mutant?.commit?.(effect.batch) ?? effect.batch
    const before = this.checkers.height
    if (this.isHonest(node)) this.#check(() => this.checkers.committed(node.index, batch, node.store))
    const { height } = this.checkers
    if (height > before) this.#check(() => this.room.risen(this.now, before, height, each => this.nodes.some(({ liar }) => liar?.spoilt.has(each) === true)))
    const doneAt = node.store.commit(batch, this.now, this.#diskMs())
    if (batch.final === null) return
    if (node.index === 0) this.#checkpointWatch.written(batch.final.height, this.now, doneAt)
    if (height > before) this.#checkBound()
    if (this.isHonest(node)) this.#silence.final(node.index, this.now - SIM_EPOCH_MS)
    if (this.checkers.height > this.#rises.at(-1)!.height) this.#rises.push({ at: this.now, height: this.checkers.height })
    this.#settled()
    // Use the time of finalisation, because a block may have been tentative for a while.
    if (this.now < SIM_EPOCH_MS + this.scenario.healAtMs) this.#finalAtHeal = this.checkers.height
  }

  // ---------------------------------------------------------------------------------------- faults

  #courierHost(): CourierHost {
    const { nodes, scenario, observer, platform } = this
    const now = (): number => this.now
    return {
      nodes,
      scenario,
      observer,
      platform,
      hands: platform.hands ?? null,
      get now() {
        return now()
      },
      said: (node, message) => this.#check(() => this.checkers.said(node.index, node.core.publicKey, message)),
      plan: (at, delivery, to) => this.#queue.push(at, delivery, to),
      input: (node, input, word) => this.#input(node, input, word)
    }
  }

  #faultTarget(): FaultTarget {
    return {
      network: this.network,
      timeOf: ms => SIM_EPOCH_MS + ms,
      switchOff: (index, writes) => this.#switchOff(this.nodes[index]!, writes),
      switchOn: index => this.restart(index),
      wipe: (index, backup) => this.#wipe(this.nodes[index]!, backup),
      closeLinks: left => {
        this.#closed.add(left)
        this.#announceLinks()
        return () => {
          this.#closed.delete(left)
          this.#announceLinks()
        }
      },
      freeze: (index, until) => this.#freeze(this.nodes[index]!, until),
      drift: (index, rateMilli) => this.#drift(this.nodes[index]!, rateMilli),
      // A second request at the same moment is rejected, as it would be for a user.
      anchor: ifPaused => {
        const server = this.nodes[0]!
        if (ifPaused ? pauseOf(server, this.now) !== null : server.core.stalled) this.give(0, { type: 'submit', intent: { kind: 'reanchor' } })
      },
      corrupt: index => void (this.nodes[index]!.liar!.lies = true),
      // An unregistered node's goodbye is rejected, but its page still closes.
      leave: index => {
        if (awake(this.nodes[index]!, this.now)) this.give(index, { type: 'submit', intent: { kind: 'leave' } })
      },
      forget: index => this.#forget(this.nodes[index]!),
      sleep: (index, until) => this.#sleep(this.nodes[index]!, until),
      wake: index => this.#wake(this.nodes[index]!)
    }
  }

  #wipe(node: SimNode, backup: boolean): void {
    node.store.wipe(backup)
    if (node.liar === null) this.checkers.lost(node.index)
  }

  #planInterrupt(on: Interrupt['on']): void {
    const fault = this.#faults.takeInterrupt(on)
    if (fault !== null) this.#queue.push(this.now + fault.afterMs, { kind: 'interrupt', fault })
  }

  #interrupt({ writes, restores, downMs }: Interrupt): void {
    const authority = this.nodes[0]!
    if (!this.#switchOff(authority, writes)) return
    if (restores) this.#wipe(authority, true)
    this.#queue.push(this.now + downMs, { kind: 'restart', node: 0, life: authority.life })
  }

  #switchOff(node: SimNode, writes: Writes): boolean {
    if (!node.online) return false
    node.online = false
    node.life++
    node.requests.clear()
    node.store.crash(this.now, writes)
    this.#announceLinks()
    return true
  }

  #freeze(node: SimNode, until: number): void {
    node.frozenUntil = Math.max(node.frozenUntil, until)
    this.#queue.push(node.frozenUntil, { kind: 'thaw', node: node.index })
  }

  /**
   * Frees the memory and store of a departed visitor, because an hour's run has hundreds of
   * visitors.
   */
  #forget({ index, signer, clock, life }: SimNode): void {
    this.nodes[index] = { ...createNode(this.#frame, index, signer, clock, null, this.now), life }
  }

  #sleep(node: SimNode, until: number): void {
    node.asleep = true
    this.#freeze(node, until)
    this.#announceLinks()
  }

  /** Resumes a suspended node, which first learns that all of its links have closed. */
  #wake(node: SimNode): void {
    node.asleep = false
    if (awake(node, this.now)) this.#input(node, { type: 'links', peers: [] }, 0)
    this.#announceLinks()
  }

  #drift(node: SimNode, rateMilli: number | null): void {
    if (rateMilli === null) node.clock.setRight()
    else node.clock.drift(this.now, rateMilli)
    this.#planWake(node)
  }

  /**
   * Records a fault from outside the plan. The time at which the network heals is then unknown, so
   * L2 and L4 are no longer checked.
   */
  #meddle(): void {
    this.#calm = false
    this.#meddled = true
    this.inclusion.forget()
  }

  /**
   * Partitions these nodes from all others.
   * @returns a handle for `heal`
   */
  split(left: readonly number[], oneWay = false): number {
    this.#meddle()
    return this.network.split(left, oneWay)
  }

  heal(cut: number | 'all'): void {
    if (cut === 'all') this.network.healAll()
    else this.network.heal(cut)
  }

  /** Sets the extra latency of all later messages to and from this node. */
  slow(node: number, extraMs: number): void {
    this.#meddle()
    this.network.slow(node, extraMs)
  }

  /** Sets the probability that a message is lost. */
  setLoss(milli: number): void {
    this.#meddle()
    this.#faults.setLoss(milli)
  }

  /**
   * Cuts a node's power. Writes that the disk has not acknowledged may be lost. The node restarts
   * after `downMs` or, if that is null, when `restart` is called.
   */
  crash(index: number, downMs: number | null, writes: Writes = 'torn'): void {
    this.#meddle()
    const node = this.nodes[index]!
    if (!this.#switchOff(node, writes)) return
    if (downMs !== null) this.#queue.push(this.now + downMs, { kind: 'restart', node: index, life: node.life })
  }

  /** Starts an offline node. Does nothing if the node is online. */
  restart(index: number): void {
    const node = this.nodes[index]!
    if (node.online) return
    try {
      reopen(this.#frame, node, this.now)
    } catch (error) {
      throw thrownBy(node, 'start', error)
    }
    if (node.liar === null) {
      const rows = node.store.peek()?.votes ?? []
      this.checkers.restarted(index, node.core.tree.final.height, rows)
      // A record that was stored but not acknowledged before the crash also counts, because the
      // node signs it after the restart.
      for (const row of rows) if (row.kind !== 'rest') this.#check(() => this.checkers.promised(index, row))
    }
    this.#input(node, { type: 'tick' }, 0)
    this.#announceLinks()
  }

  #announceLinks(): void {
    for (const node of this.nodes) if (node.online) this.#queue.push(this.now + LINK_DELAY_MS, { kind: 'links', node: node.index, life: node.life })
  }

  /**
   * Passes an agent's intent or producer configuration to a node. A rejected intent is returned as
   * a failure, not thrown.
   */
  give(index: number, input: { type: 'configure'; config: ProducerConfig } | { type: 'submit'; intent: Intent }): Result<{ id: string }> | null {
    const node = this.nodes[index]!
    const effects = this.#input(node, input.type === 'submit' ? { ...input, id: SOCIAL_SUBMIT } : input, node.index)
    for (const effect of effects) if (effect.type === 'submitted') return effect.result
    return null
  }

  /** Submits a user's intent at a node. Throws if the node rejects it. */
  submit(index: number, intent: Intent): void {
    const node = this.nodes[index]!
    for (const effect of this.#input(node, { type: 'submit', id: 1, intent }, intent.kind.length)) {
      if (effect.type === 'submitted' && !effect.result.ok) throw new Error(`assertion failed: the ${intent.kind} intent was rejected: ${effect.result.code}`)
    }
  }

  #social(): void {
    const node = this.#society.pick(this.nodes)
    const { state } = node.core.tree.final
    const intent = state === null || !awake(node, this.now) ? null : this.#socialIntent(state, node.signer.publicKey)
    if (intent !== null) this.#input(node, { type: 'submit', id: SOCIAL_SUBMIT, intent }, node.index)
    this.#queue.push(this.now + this.#society.between(1, Math.ceil(120_000 / this.scenario.socialPerMinute)), { kind: 'social' })
  }

  #socialIntent(state: WorldState, self: Uint8Array): Intent | null {
    if (!this.scenario.society) return socialIntent(this.#society, state, self)
    return personalIntent(this.#society, state, self, key => {
      const node = this.nodes.find(({ signer }) => equalBytes(signer.publicKey, key))
      return node === undefined ? null : personalityAt(node.index)
    })
  }

  #transfer(): void {
    const from = this.#load.pick(this.nodes)
    const to = this.#load.pick(this.nodes)
    const intent = transferOf(to.signer.publicKey, BigInt(this.#load.between(1, 50)), BigInt(this.#load.below(4)))
    if (from !== to && awake(from, this.now)) this.#input(from, { type: 'submit', id: 0, intent }, to.index)
    this.#queue.push(this.now + this.#load.between(1, Math.ceil(120_000 / this.scenario.transfersPerMinute)), { kind: 'transfer' })
  }
}
