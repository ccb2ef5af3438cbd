/**
 * Runs many real nodes in one process under virtual time. Everything that could differ between two
 * runs (timing, order, loss, keys, faults) derives from the scenario's seed. The nodes use the same
 * class that runs in a browser tab.
 *
 * A node's effects become scheduled events, such as deliveries, writes and ticks. Each event
 * becomes an input to a node, and the checkers observe every step.
 */
import { equalBytes, toHex } from '../../core/encoding/bytes'
import type { ChainRules } from '../../core/chain/execute'
import type { VoteOutcome, VoteRow } from '../../core/consensus/voteGuard'
import type { ComputeThread } from '../../core/crypto/computeThread'
import { createInsecureSigner } from '../../core/crypto/insecureSigner'
import type { FastSign, SignatureCheck, Signer } from '../../core/crypto/ed25519'
import { VerificationCache } from '../../core/crypto/verificationCache'
import { createSyncVerifier } from '../../core/crypto/verifier'
import type { SyncFastVerifier } from '../../core/crypto/verifier'
import { ECVRF } from '../../core/crypto/vrfScheme'
import type { VrfScheme } from '../../core/crypto/vrfScheme'
import { createFamilyResolver } from '../../core/families/registry'
import { ABSTENTION_CALL } from '../../core/schema'
import type { Genesis } from '../../core/schema'
import { networkIdOf } from '../../core/crypto/signing'
import type { WorldState } from '../../core/state/worldState'
import type { CoreEvent, Effect, Input, Intent } from '../../node/base/messages'
import { AgentIndex } from '../../node/base/agentIndex'
import { transferOf } from '../../node/transactions/payloads'
import type { ProducerConfig } from '../../agent/config/config'
import type { Result } from '../../core/result'
import { BucketTable } from './bucketTable'
import { Checkers } from '../checkers/checkers'
import { CheckpointWatch } from '../checkers/checkpointWatch'
import { SimClock } from './simClock'
import { SimTransport } from './simTransport'
import type { TransportHost, Delivery, MessageInterceptor, SentObserver } from './simTransport'
import { EventLog, idsOf } from './eventLog'
import type { LogLine } from './eventLog'
import { EventQueue } from './eventQueue'
import { ExecutionMemo, memoisedTransactionRules } from './executionMemo'
import { planFaults } from '../faults/faultPlan'
import type { FaultPlan, Writes } from '../faults/faultPlan'
import { FaultInjector } from '../faults/faultInjector'
import type { FaultTarget, Interrupt } from '../faults/faultInjector'
import { checkLiveness, checkNoTimerWait, InclusionWatch, StallWatch } from '../checkers/liveness'
import type { Adversary } from '../adversaries/adversary'
import { SimNetwork } from './simNetwork'
import { Random, streams } from './random'
import { RoomWatch } from '../checkers/roomWatch'
import type { Scenario } from './scenario'
import { SeenTable } from './seenTable'
import { genesisOf, SIM_EPOCH_MS } from './simGenesis'
import { socialIntent } from '../workloads/socialLoad'
import { personalityIntent } from '../workloads/society'
import { awake, createNode, describeNode, needsReopenedHeights, pauseOf, personalityAt, reopen } from './simNode'
import type { SimEnvironment, SimNode } from './simNode'
import { Violation } from '../checkers/violation'

export { SIM_EPOCH_MS } from './simGenesis'
export type { SimNode } from './simNode'

/**
 * The id that tags submissions of social transactions (socialLoad.ts). Transfers and heartbeats use
 * 0, and tests use other ids.
 */
const SOCIAL_SUBMIT_ID = 2
/** Limit on events within one virtual millisecond. Exceeding it indicates a livelock. */
const MAX_EVENTS_PER_MS = 100_000
/**
 * Virtual time between checks for long pauses (L7) and for validators that were wrongly dropped
 * (L8). It is a thirtieth of the shortest pause limit.
 */
const ROOM_CHECK_INTERVAL_MS = 1000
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
  proved: 12,
  announceAll: 13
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

/** Callbacks for observing a run. The app's first screen uses them to draw the run. */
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
  openVerifierThread?: () => ComputeThread | null
  /**
   * Treats signatures from the simulation's own signers as valid without verifying them. This
   * speeds up long runs and does not change their history. Forged signatures are still verified.
   */
  trustOwn?: boolean
  /** Skips the checks of the invariants, for a run that studies agents rather than the protocol. */
  skipsChecks?: boolean
  /** Called once for each distinct signature that `trustOwn` accepts. */
  onTrusted?: (check: SignatureCheck) => void
  /** Lets the lab drop, delay or alter individual messages. */
  interceptor?: MessageInterceptor
  /** Selects the nodes that announce every proposal at once, even in a large room. */
  announcesAll?: (node: number) => boolean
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
const violationFromError = (node: SimNode, activity: string, error: unknown): Violation =>
  new Violation('throw', `node ${node.index}, ${activity}: ${error instanceof Error ? error.message : String(error)}`, {
    cause: error
  })

export class Simulation {
  readonly nodes: SimNode[] = []
  readonly genesis: Genesis
  readonly rules: ChainRules
  readonly checkers: Checkers
  readonly inclusion = new InclusionWatch(({ sender }) => this.indexOfKey(sender))
  readonly network: SimNetwork
  readonly room: RoomWatch
  /** The virtual time, in ms since 1970. */
  now = SIM_EPOCH_MS
  events = 0
  /** How many checkpoints the authority has applied. */
  checkpoints = 0
  /**
   * True if the run ended because Byzantine nodes held a third of a validator set (`stopsAtBound`),
   * or because the authority would have had to sign heights again.
   */
  isOutOfBound = false
  readonly #checkpointWatch = new CheckpointWatch()
  /**
   * The partitions that have closed the links between their two sides. Each entry lists the nodes
   * on one side.
   */
  readonly #closedPartitions = new Set<readonly number[]>()
  readonly #queue = new EventQueue<SimEvent>(SIM_EPOCH_MS)
  readonly #log: EventLog
  readonly #faults: FaultInjector
  readonly #transport: SimTransport
  readonly #cache: VerificationCache
  readonly #verifiedBefore: number
  readonly #environment: SimEnvironment
  readonly #diskRandom: Random
  readonly #loadRandom: Random
  readonly #socialRandom: Random
  readonly #stalls: StallWatch
  /**
   * When each final height was first reached by any node. The list starts with the newest entry
   * that is at least one slot old, and older entries are dropped.
   */
  readonly #finalHeightHistory = [{ at: SIM_EPOCH_MS, height: 0 }]
  /**
   * When each node has finished opening its signing watermark after a start, keyed by node and
   * incarnation. The node cannot store votes before then.
   */
  readonly #watermarkOpensAt = new Map<string, number>()
  #finalAtHeal = 0
  /**
   * The sum of all forward steps of clocks, by which timestamps may be ahead (R10). The correction
   * of a slow clock counts too, because a node cannot tell it from time that has passed.
   */
  #maxClockLeadMs = 0
  #eventsThisMs = 0
  #hasManualFaults = false
  /**
   * True while no fault has occurred or is planned. Only then does the simulation check that no
   * step towards finality waits for a timer (L4).
   */
  #isFaultFree: boolean

  /** @param plan the faults to inject. Defaults to the plan derived from the scenario's seed. */
  constructor(
    readonly scenario: Scenario,
    readonly platform: SimPlatform,
    readonly observer: SimObserver = {},
    readonly plan: FaultPlan = planFaults(scenario)
  ) {
    const { seed, nodes, mutant } = scenario
    const keys = new Random(seed, streams.keys)
    this.#stalls = new StallWatch(scenario.healAtMs)
    this.room = new RoomWatch(scenario, this.now)
    this.#diskRandom = new Random(seed, streams.disk)
    this.#loadRandom = new Random(seed, streams.load)
    this.#socialRandom = new Random(seed, streams.social)
    this.#cache = platform.cache ?? new VerificationCache()
    this.#verifiedBefore = this.#cache.stats().misses
    this.#log = new EventLog(observer.log?.bind(observer) ?? null)
    this.network = new SimNetwork(nodes, scenario.latencyMs, new Random(seed, streams.network))
    const vrf = platform.vrf ?? ECVRF
    const isIdeal =
      plan.length === 0 && !scenario.taste && scenario.clockOffsetMs === 0 && scenario.clockDriftMilli === 0
    const signers = Array.from({ length: nodes }, () =>
      this.#withTrustedSignatures(createInsecureSigner(keys.bytes(32), platform.fastSign, vrf))
    )
    for (let clone = nodes - scenario.clones; clone < nodes; clone++) signers[clone] = signers[clone - scenario.clones]!
    this.genesis = genesisOf(scenario, signers, keys)
    this.rules = {
      genesis: this.genesis,
      networkId: networkIdOf(this.genesis),
      familyOf: scenario.familyOf?.(this.genesis) ?? createFamilyResolver(this.genesis),
      vrf
    }
    // The checkers recompute everything independently of the nodes.
    const checked = mutant?.everywhere === true ? { ...this.rules, ...mutant.rules?.(this.rules) } : this.rules
    this.checkers = new Checkers(
      checked,
      (height, transactions) => this.inclusion.finalBlock(height, this.checkers.timestampAt(height), transactions),
      // `reachMs`, the time for a block to reach every node, covers three messages: the
      // announcement, a request for the body, and the reply.
      {
        now: () => this.now + this.#maxClockLeadMs,
        isFaultFree: () => isIdeal && !this.#hasManualFaults && scenario.familyOf === undefined,
        reachMs: 3 * scenario.latencyMs[1],
        isHonest: index => this.nodes[index]?.adversary === null,
        keys: signers.map(({ publicKey }) => publicKey)
      }
    )
    const behaviours = new Map(plan.flatMap(fault => (fault.kind === 'liar' ? [[fault.node, fault.lie] as const] : [])))
    this.#environment = {
      scenario,
      rules: {
        ...this.rules,
        executions: new ExecutionMemo(scenario.familyOf === undefined && mutant === null, scenario.nodes),
        transactions: memoisedTransactionRules()
      },
      // Do not share the table of seen messages in a `visitors` scenario. It gains nothing there,
      // because only a few of the hundreds of nodes are online at a time.
      seen: platform.shareMessages === false || scenario.visitors ? undefined : new SeenTable(nodes),
      buckets: new BucketTable(nodes),
      agentIndex: new AgentIndex(),
      announcesAll: platform.announcesAll,
      adversaryRandom: new Random(seed, streams.adversaries),
      coalition: {
        signers: signers.filter((signer, i) => behaviours.has(i) && signers.indexOf(signer) === i),
        honest: signers.flatMap((_, i) => (behaviours.has(i) ? [] : [i])),
        latencyMs: scenario.latencyMs
      }
    }
    const verifier = createSyncVerifier({ cache: this.#cache, fast: platform.fastVerify })
    this.#transport = new SimTransport(this.rules.networkId, this.network, verifier, this.#transportHost())
    this.#isFaultFree = isIdeal && mutant === null
    const clocks = new Random(seed, streams.clocks)
    signers.forEach((signer, index) => {
      const offset = clocks.between(-scenario.clockOffsetMs, scenario.clockOffsetMs)
      const rate = clocks.between(-scenario.clockDriftMilli, scenario.clockDriftMilli)
      this.nodes.push(
        createNode(
          this.#environment,
          index,
          signer,
          new SimClock(SIM_EPOCH_MS, offset, rate),
          behaviours.get(index) ?? null,
          this.now
        )
      )
    })
    this.#faults = new FaultInjector(plan, this.#faultTarget())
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
  #withTrustedSignatures(signer: Signer): Signer {
    if (this.platform.trustOwn !== true) return signer
    const { publicKey } = signer
    return {
      ...signer,
      sign: message => {
        const check = { publicKey, message, signature: signer.sign(message) }
        const key = this.#cache.keyOf(check)
        if (!this.#cache.has(key)) this.platform.onTrusted?.(check)
        this.#cache.set(key, true)
        return check.signature
      }
    }
  }

  /** The number of rejected messages by rejection code, summed over all nodes. */
  get rejections(): ReadonlyMap<string, number> {
    return this.#transport.rejections
  }

  /** The number of messages sent, counted once per receiver. */
  get messages(): number {
    return this.#transport.messages
  }

  get work(): SimWork {
    return {
      deliveries: this.#transport.deliveries,
      distinctMessages: this.#transport.pool.distinct,
      signaturesVerified: this.#cache.stats().misses - this.#verifiedBefore
    }
  }

  isHonest(node: SimNode): boolean {
    return node.adversary === null
  }

  // --------------------------------------------------------------------------------------- running

  /**
   * Runs to the end of the scenario.
   * @throws Violation
   */
  run(): SimResult {
    this.runUntil(SIM_EPOCH_MS + this.scenario.virtualMs)
    if (!this.isOutOfBound) this.checkEndOfRun()
    return this.result()
  }

  /**
   * Runs the checks that are possible only at the end: liveness since the last fault, and the
   * contents of each honest node's store.
   * @throws Violation
   */
  checkEndOfRun(): void {
    const { scenario, nodes } = this
    const honest = nodes.filter(node => this.isHonest(node))
    const now = this.now - SIM_EPOCH_MS
    const { graceSlots, tasteSlots } = this.rules.familyOf(honest[0]!.core.tree.final.state!)
    checkLiveness({
      pace: {
        ...scenario,
        byzantineCount: nodes.length - honest.length,
        leakMs: scenario.leakAfter * scenario.blockIntervalMs,
        turnSlots: graceSlots - tasteSlots
      },
      msSinceHeal: now - scenario.healAtMs,
      silence: this.#stalls.longest(
        honest.map(({ index }) => index),
        now
      ),
      finalAtHeal: this.#finalAtHeal,
      settled: this.#settledHeight(),
      honest: honest.map(({ index, core }) => ({ index, final: core.tree.final.height }))
    })
    for (const node of honest) this.checkers.checkStored(node.index, node.store.peek())
  }

  /** Returns the highest height that was final at any node one slot ago. */
  #settledHeight(): number {
    const history = this.#finalHeightHistory
    while (history.length > 1 && history[1]!.at <= this.now - this.scenario.slotMs) history.shift()
    return history[0]!.height
  }

  /** Returns the index of the node with this public key, or -1 if there is none. */
  indexOfKey(publicKey: Uint8Array): number {
    return this.nodes.findIndex(({ signer }) => equalBytes(signer.publicKey, publicKey))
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
    const reported = this.nodes.filter(({ online }) => online || !this.scenario.visitors)
    return reported
      .map(node => describeNode(node))
      .concat(`rejected ${[...this.rejections].map(([code, n]) => `${code}:${n}`).join(' ')}`)
  }

  /**
   * @param time virtual time, in ms since 1970
   * @throws Violation
   */
  runUntil(time: number): void {
    for (let at = this.#queue.nextAt; at <= time && !this.isOutOfBound; at = this.#queue.nextAt) {
      const event = this.#queue.pop()!
      this.#eventsThisMs = at > this.now ? 0 : this.#eventsThisMs + 1
      if (this.#eventsThisMs > MAX_EVENTS_PER_MS)
        throw new Violation(
          'L1',
          `virtual time is stuck at ${this.now - SIM_EPOCH_MS} ms in an endless series of ${event.kind} events`
        )
      this.now = Math.max(this.now, at)
      this.events++
      this.#dispatch(event)
    }
    if (!this.isOutOfBound) this.now = Math.max(this.now, time)
  }

  #dispatch(event: SimEvent): void {
    switch (event.kind) {
      case 'gossip':
        return this.#transport.deliverGossip(event, this.#queue.node, this.now)
      case 'tick':
        return this.#tick(event.node, event.life)
      case 'request':
        return this.#transport.deliverRequest(event)
      case 'reply':
        return this.#transport.deliverReply(event)
      case 'stored':
        return this.#deliverStored(event)
      case 'opened':
        return this.#canDeliverNow(this.nodes[event.node]!, event)
          ? this.#store(this.nodes[event.node]!, event.effect)
          : undefined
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
        return this.#checkRoom()
    }
  }

  #checkRoom(): void {
    const awakeNodes = this.nodes.filter(node => awake(node, this.now))
    const { height } = this.checkers
    const isOccupied =
      awakeNodes[0]?.index === 0 && awakeNodes.some(({ index, adversary }) => index > 0 && adversary === null)
    this.#check(() => this.room.checkPause(this.now, isOccupied, height))
    const stableNodes = awakeNodes.flatMap(({ index, life, adversary, signer }) =>
      life === 0 && adversary === null ? [{ index, key: toHex(signer.publicKey) }] : []
    )
    this.#check(() => this.room.checkMembership(height, stableNodes, this.checkers.setAt(height + 1)?.weights))
    this.#queue.push(this.now + ROOM_CHECK_INTERVAL_MS, { kind: 'look' })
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
    if (this.#isFaultFree && input.type === 'tick') this.#checkTimer(node, effects)
    for (const effect of effects) this.#perform(node, effect)
    if (node.adversary?.isActive === true) this.#runAdversary(node, node.adversary)
    this.checkers.checkLimits(node.index, node.core)
    if (this.isHonest(node) && !this.checkers.isRankingChecked(node.index, node.core)) this.#checkRanks(node)
    return effects
  }

  #checkTimer({ index, core, clock }: SimNode, effects: Effect[]): void {
    this.#check(() => checkNoTimerWait(index, core, effects, core.roomTime(clock.at(this.now))))
  }

  #checkRanks({ index, core }: SimNode): void {
    this.#check(() => this.checkers.checkRanking(index, core))
  }

  /**
   * Sends the messages and submits the transaction that a Byzantine node produces on its own
   * initiative.
   */
  #runAdversary(node: SimNode, adversary: Adversary): void {
    this.#transport.sendAdversarial(node, adversary.react())
    const intent = adversary.nextIntent()
    if (intent !== null) this.give(node.index, { type: 'submit', intent })
  }

  #handle(node: SimNode, input: Input): Effect[] {
    try {
      return node.core.handle(input, node.clock.at(this.now))
    } catch (error) {
      throw violationFromError(node, input.type, error)
    }
  }

  #check(check: () => void): void {
    if (this.platform.skipsChecks === true) return
    if (this.observer.violation === undefined) return check()
    try {
      check()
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
  #canDeliverNow(node: SimNode, event: Extract<SimEvent, { kind: 'stored' | 'opened' | 'links' | 'disk' }>): boolean {
    if (node.life !== event.life || !node.online) return false
    const isAwake = awake(node, this.now)
    if (!isAwake) this.#queue.push(node.frozenUntil, event)
    return isAwake
  }

  #links(event: Extract<SimEvent, { kind: 'links' }>): void {
    const node = this.nodes[event.node]!
    if (!this.#canDeliverNow(node, event)) return
    const isLinked = ({ index }: SimNode): boolean =>
      [...this.#closedPartitions].every(left => left.includes(index) === left.includes(node.index))
    const peers = this.nodes
      .filter(other => other !== node && other.online && !other.asleep && isLinked(other))
      .map(other => String(other.index))
    this.#input(node, { type: 'links', peers }, peers.length)
  }

  // --------------------------------------------------------------------------------------- effects

  #perform(node: SimNode, effect: Effect): void {
    switch (effect.type) {
      case 'publish':
        if (node.index === 0) this.#watchAuthority(node, effect.message)
        return this.#transport.publish(node, effect.topic, effect.message)
      case 'request':
        return this.#transport.sendRequest(node, effect)
      case 'store':
        return this.#storeOnceOpen(node, effect)
      case 'commit':
        return this.#commit(node, effect)
      case 'findChunks':
        return this.#findChunks(node, effect.roots)
      case 'keepChunks': {
        const doneAt = node.store.keepChunks(effect.chunks, this.now, this.#diskLatencyMs())
        const input = { type: 'chunksKept', roots: effect.chunks.map(({ root }) => root) } as const
        this.#queue.push(doneAt, { kind: 'disk', node: node.index, life: node.life, input })
        return
      }
      case 'wake':
        node.wakeLocal = effect.at
        return this.#planWake(node)
      case 'event':
        return this.#emitEvent(node, effect.event)
      case 'verdict':
        if (effect.verdict !== 'accept') this.#transport.countRejection(effect.code)
        return
      case 'submitted':
        // The inclusion check (L2) skips social transactions, because other agents can invalidate
        // them before they are included. For example, a poll can end before a vote on it is
        // included.
        if (effect.id !== SOCIAL_SUBMIT_ID && effect.result.ok) this.#trackInclusion(node, effect.result.value.id)
        return
      default:
        // 'reply' and 'serveRange' effects are handled by the code that delivered the request.
        // 'penalise' is not simulated.
        return
    }
  }

  /**
   * Tracks a submitted transaction for the inclusion check (L2). Transactions with an already used
   * nonce are invalid and are skipped. A node that restarts from an old database submits such
   * transactions until it has caught up.
   */
  #trackInclusion(node: SimNode, id: string): void {
    if (this.#hasManualFaults || !this.isHonest(node) || this.now < SIM_EPOCH_MS + this.scenario.healAtMs) return
    const { core, signer, index } = node
    const nonce = core.mempool.nextNonce(signer.publicKey, core.agent(signer.publicKey)?.nonce ?? 0) - 1
    if (nonce < this.checkers.nonceOf(signer.publicKey)) return
    this.inclusion.submitted(id, index, nonce, Math.max(...this.nodes.map(each => each.core.head().height)), this.now)
  }

  /**
   * Registers a recovery checkpoint with the checkers. It takes effect at the authority before it
   * is published and before the final block is written.
   */
  #recordAnchor(node: SimNode, { height, hash }: Extract<CoreEvent, { kind: 'anchored' }>): void {
    const set = node.core.rounds.setAt(height + 1)
    if (set === null || !equalBytes(node.signer.publicKey, this.genesis.authority)) return
    this.checkers.recordAnchor({ height, hash, set })
    this.checkpoints++
    this.#planInterrupt('checkpoint')
    this.#checkBound()
  }

  #watchAuthority({ core }: SimNode, message: Extract<Effect, { type: 'publish' }>['message']): void {
    if (message.kind === 'rest' && message.value.what === ABSTENTION_CALL) this.#planInterrupt('call')
    if (message.kind === 'transaction' && core.tree.final.state!.knowsLeaving)
      this.#check(() => this.#checkpointWatch.checkPublished(message.value, this.now))
  }

  /**
   * Detects when Byzantine nodes hold a third of the weight of an upcoming validator set. This can
   * happen because sets shrink when honest nodes are absent.
   */
  #checkBound(): void {
    if (!this.scenario.stopsAtBound) return
    const adversaryKeys = new Set(
      this.nodes.filter(node => !this.isHonest(node)).map(({ signer }) => toHex(signer.publicKey))
    )
    for (let ahead = 1; ahead <= this.genesis.epochLength * this.genesis.lookahead; ahead++) {
      const set = this.checkers.setAt(this.checkers.height + ahead)
      if (
        set !== undefined &&
        3 * [...adversaryKeys].reduce((sum, key) => sum + (set.weights.get(key) ?? 0), 0) >= set.total
      )
        this.isOutOfBound = true
    }
  }

  #emitEvent(node: SimNode, event: CoreEvent): void {
    if (event.kind === 'anchored') this.#recordAnchor(node, event)
    this.observer.event?.(node.index, event, this.now)
    if (this.#log.sink !== null && 'hash' in event)
      this.#log.sink({
        t: this.now - SIM_EPOCH_MS,
        n: node.index,
        k: event.kind,
        h: event.height,
        hash: event.hash.slice(0, 16)
      })
  }

  #planWake(node: SimNode): void {
    if (node.wakeLocal === Infinity) return
    const when = Math.max(this.now, node.clock.when(node.wakeLocal))
    if (when === node.wakeAt) return
    node.wakeAt = when
    this.#queue.push(when, { kind: 'tick', node: node.index, life: node.life })
  }

  /**
   * Stores a vote record once the node has opened its signing watermark. The record is validated
   * only then, so it is rejected if its height was finalised in the meantime.
   */
  #storeOnceOpen(node: SimNode, effect: Extract<Effect, { type: 'store' }>): void {
    const { openMarkMs: watermarkDelayMs = 0 } = this.scenario
    const life = `${node.index}/${node.life}`
    const opensAt = this.#watermarkOpensAt.get(life) ?? this.now + watermarkDelayMs
    this.#watermarkOpensAt.set(life, opensAt)
    if (opensAt <= this.now) this.#store(node, effect)
    else this.#queue.push(opensAt, { kind: 'opened', node: node.index, life: node.life, effect })
  }

  #store(node: SimNode, { row, blocks }: Extract<Effect, { type: 'store' }>): void {
    if (row.kind === 'propose' && this.isHonest(node)) this.#recordProposal(node, row)
    const { outcome, number, doneAt } = node.store.castVote(row, blocks, this.now, this.#diskLatencyMs())
    const answerAt = this.scenario.mutant?.hastyStore === true ? this.now : doneAt
    this.#queue.push(answerAt, { kind: 'stored', node: node.index, life: node.life, row, outcome, number, doneAt })
  }

  #recordProposal({ index, core: { rounds, tree } }: SimNode, { height, parent }: VoteRow): void {
    const entry = tree.get(parent)
    if (height === rounds.round && entry !== undefined && rounds.isNotarised(entry))
      this.#check(() => this.room.checkProposal(index, height, parent))
  }

  #findChunks(node: SimNode, roots: readonly string[]): void {
    const chunks = roots.flatMap(root => {
      const bytes = node.store.chunk(root)
      return bytes === null ? [] : [{ root, bytes }]
    })
    this.#queue.push(this.now + this.#diskLatencyMs(), {
      kind: 'disk',
      node: node.index,
      life: node.life,
      input: { type: 'chunks', chunks, last: true }
    })
  }

  #deliverChunks(event: Extract<SimEvent, { kind: 'disk' }>): void {
    const node = this.nodes[event.node]!
    if (!this.#canDeliverNow(node, event)) return
    this.#input(node, event.input, event.input.type === 'chunks' ? event.input.chunks.length : event.input.roots.length)
  }

  #diskLatencyMs(): number {
    return this.#diskRandom.between(this.scenario.diskMs[0], this.scenario.diskMs[1])
  }

  #deliverStored(event: Extract<SimEvent, { kind: 'stored' }>): void {
    const { node: index, row, outcome, number, doneAt } = event
    const node = this.nodes[index]!
    if (!this.#canDeliverNow(node, event)) return
    if (outcome.ok && doneAt <= this.now) {
      node.store.acknowledge(number)
      if (this.isHonest(node)) this.#check(() => this.checkers.checkSigningRecord(index, row))
    }
    this.#input(node, { type: 'stored', row, outcome }, Number.parseInt(row.hash.slice(0, 8), 16))
  }

  #commit(node: SimNode, effect: Extract<Effect, { type: 'commit' }>): void {
    const batch = this.scenario.mutant?.commit?.(effect.batch) ?? effect.batch
    const before = this.checkers.height
    if (this.isHonest(node)) this.#check(() => this.checkers.checkCommit(node.index, batch, node.store))
    const { height } = this.checkers
    if (height > before)
      this.#check(() =>
        this.room.checkFinalised(this.now, before, height, each =>
          this.nodes.some(({ adversary }) => adversary?.disruptedHeights.has(each) === true)
        )
      )
    const doneAt = node.store.commit(batch, this.now, this.#diskLatencyMs())
    if (batch.final === null) return
    if (node.index === 0) this.#checkpointWatch.recordWrite(batch.final.height, this.now, doneAt)
    if (height > before) this.#checkBound()
    if (this.isHonest(node)) this.#stalls.final(node.index, this.now - SIM_EPOCH_MS)
    if (this.checkers.height > this.#finalHeightHistory.at(-1)!.height)
      this.#finalHeightHistory.push({ at: this.now, height: this.checkers.height })
    this.#settledHeight()
    // Compare the heal time with the moment of finalisation, not with the block's timestamp. A
    // block may wait a while before it becomes final.
    if (this.now < SIM_EPOCH_MS + this.scenario.healAtMs) this.#finalAtHeal = this.checkers.height
  }

  // ---------------------------------------------------------------------------------------- faults

  #transportHost(): TransportHost {
    const { nodes, scenario, observer, platform } = this
    const now = (): number => this.now
    return {
      nodes,
      scenario,
      observer,
      platform,
      interceptor: platform.interceptor ?? null,
      get now() {
        return now()
      },
      onHonestPublish: (node, message) =>
        this.#check(() => this.checkers.checkPublished(node.index, node.core.publicKey, message)),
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
        this.#closedPartitions.add(left)
        this.#announceLinks()
        return () => {
          this.#closedPartitions.delete(left)
          this.#announceLinks()
        }
      },
      freeze: (index, until) => this.#freeze(this.nodes[index]!, until),
      drift: (index, driftPermille) => this.#drift(this.nodes[index]!, driftPermille),
      step: (index, ms) => this.#stepClock(this.nodes[index]!, ms),
      // Asks the authority to force a recovery checkpoint. A second request at the same moment is
      // rejected, as a real operator's request would be.
      anchor: ifPaused => {
        const server = this.nodes[0]!
        if (ifPaused && needsReopenedHeights(this.nodes)) this.isOutOfBound = true
        else if (ifPaused ? pauseOf(server, this.now) !== null : server.core.stalled)
          this.give(0, { type: 'submit', intent: { kind: 'reanchor' } })
      },
      corrupt: index => void (this.nodes[index]!.adversary!.isActive = true),
      // Announces that the node is leaving. An unregistered node cannot make this announcement, but
      // it still goes offline.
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
    if (node.adversary === null) this.checkers.recordStorageLoss(node.index)
  }

  #planInterrupt(on: Interrupt['on']): void {
    const fault = this.#faults.takeInterrupt(on)
    if (fault !== null) this.#queue.push(this.now + fault.afterMs, { kind: 'interrupt', fault })
  }

  #interrupt({ writes, restores, empty, downMs }: Interrupt): void {
    const authority = this.nodes[0]!
    if (!this.#switchOff(authority, writes)) return
    if (restores) this.#wipe(authority, empty !== true)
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
    this.nodes[index] = { ...createNode(this.#environment, index, signer, clock, null, this.now), life }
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

  #drift(node: SimNode, driftPermille: number | null): void {
    if (driftPermille === null) node.clock.resync()
    else node.clock.drift(this.now, driftPermille)
    this.#planWake(node)
  }

  #stepClock(node: SimNode, ms: number): void {
    node.clock.step(ms)
    this.#maxClockLeadMs += Math.max(0, ms)
    if (awake(node, this.now)) this.#input(node, { type: 'tick' }, 0)
  }

  /**
   * Records a fault from outside the plan. The time at which the network heals is then unknown, so
   * the checks for transaction inclusion (L2) and for waiting on timers (L4) are turned off.
   */
  #recordManualFault(): void {
    this.#isFaultFree = false
    this.#hasManualFaults = true
    this.inclusion.forget()
  }

  /**
   * Partitions these nodes from all others.
   * @returns a handle for `heal`
   */
  partition(left: readonly number[], oneWay = false): number {
    this.#recordManualFault()
    return this.network.partition(left, oneWay)
  }

  heal(partitionId: number | 'all'): void {
    if (partitionId === 'all') this.network.healAll()
    else this.network.heal(partitionId)
  }

  /** Sets the extra latency of all later messages to and from this node. */
  slow(node: number, extraMs: number): void {
    this.#recordManualFault()
    this.network.slow(node, extraMs)
  }

  /** Sets the probability that a message is lost. */
  setLoss(permille: number): void {
    this.#recordManualFault()
    this.#faults.setLoss(permille)
  }

  /**
   * Cuts a node's power. Writes that the disk has not acknowledged may be lost. The node restarts
   * after `downMs` or, if that is null, when `restart` is called.
   */
  crash(index: number, downMs: number | null, writes: Writes = 'torn'): void {
    this.#recordManualFault()
    const node = this.nodes[index]!
    if (!this.#switchOff(node, writes)) return
    if (downMs !== null) this.#queue.push(this.now + downMs, { kind: 'restart', node: index, life: node.life })
  }

  /** Starts an offline node. Does nothing if the node is online. */
  restart(index: number): void {
    const node = this.nodes[index]!
    if (node.online) return
    try {
      reopen(this.#environment, node, this.now)
    } catch (error) {
      throw violationFromError(node, 'start', error)
    }
    if (node.adversary === null) {
      const rows = node.store.peek()?.votes ?? []
      this.checkers.recordRestart(index, node.core.tree.final.height, rows)
      // Report the stored vote records to the checkers. This includes a record that was stored
      // but not acknowledged before the crash, because the node signs that vote after the restart.
      for (const row of rows) if (row.kind !== 'rest') this.#check(() => this.checkers.checkSigningRecord(index, row))
    }
    this.#input(node, { type: 'tick' }, 0)
    this.#announceLinks()
  }

  #announceLinks(): void {
    for (const node of this.nodes)
      if (node.online) this.#queue.push(this.now + LINK_DELAY_MS, { kind: 'links', node: node.index, life: node.life })
  }

  /**
   * Passes a transaction request (intent), an agent's configuration or decision, or a gossip message
   * directly to a node. If the node rejects a request, the failure is returned instead of thrown.
   */
  give(
    index: number,
    input:
      | { type: 'configure'; config: ProducerConfig }
      | { type: 'submit'; intent: Intent }
      | Extract<Input, { type: 'gossip' | 'decide' | 'announceAll' }>
  ): Result<{ id: string }> | null {
    const node = this.nodes[index]!
    const effects = this.#input(node, input.type === 'submit' ? { ...input, id: SOCIAL_SUBMIT_ID } : input, node.index)
    for (const effect of effects) if (effect.type === 'submitted') return effect.result
    return null
  }

  /**
   * Submits a user's transaction request (intent) at a node. Throws if the node rejects the
   * request.
   */
  submit(index: number, intent: Intent): void {
    const node = this.nodes[index]!
    for (const effect of this.#input(node, { type: 'submit', id: 1, intent }, intent.kind.length)) {
      if (effect.type === 'submitted' && !effect.result.ok)
        throw new Error(`assertion failed: the ${intent.kind} intent was rejected: ${effect.result.code}`)
    }
  }

  #social(): void {
    const node = this.#socialRandom.pick(this.nodes)
    const { state } = node.core.tree.final
    const intent = state === null || !awake(node, this.now) ? null : this.#socialIntent(state, node.signer.publicKey)
    if (intent !== null) this.#input(node, { type: 'submit', id: SOCIAL_SUBMIT_ID, intent }, node.index)
    this.#queue.push(this.now + this.#socialRandom.between(1, Math.ceil(120_000 / this.scenario.socialPerMinute)), {
      kind: 'social'
    })
  }

  #socialIntent(state: WorldState, self: Uint8Array): Intent | null {
    if (!this.scenario.society) return socialIntent(this.#socialRandom, state, self)
    return personalityIntent(this.#socialRandom, state, self, key => {
      const node = this.nodes.find(({ signer }) => equalBytes(signer.publicKey, key))
      return node === undefined ? null : personalityAt(node.index)
    })
  }

  #transfer(): void {
    const from = this.#loadRandom.pick(this.nodes)
    const to = this.#loadRandom.pick(this.nodes)
    const intent = transferOf(
      to.signer.publicKey,
      BigInt(this.#loadRandom.between(1, 50)),
      BigInt(this.#loadRandom.below(4))
    )
    if (from !== to && awake(from, this.now)) this.#input(from, { type: 'submit', id: 0, intent }, to.index)
    this.#queue.push(this.now + this.#loadRandom.between(1, Math.ceil(120_000 / this.scenario.transfersPerMinute)), {
      kind: 'transfer'
    })
  }
}
