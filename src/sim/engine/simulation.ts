/**
 * Runs many real nodes in one process under virtual time. Everything that could differ between two
 * runs (timing, order, loss, keys, faults) derives from the scenario's seed. The nodes use the same
 * class that runs in a browser tab.
 *
 * A node's effects become scheduled events, such as deliveries, writes and ticks. Each event
 * becomes an input to a node, and the checkers observe every step.
 *
 * This file holds the event loop. It passes messages to `SimTransport`, writes to `DiskEffects`,
 * faults to `NodeFaults` and every check to `RunMonitor`.
 */
import type { ProducerConfig } from '#agent/config/config'
import type { ChainRules } from '#core/chain/execute'
import type { ComputeThread } from '#core/crypto/computeThread'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import type { SyncFastVerifier } from '#core/crypto/verifier'
import { equalBytes } from '#core/encoding/bytes'
import type { Result } from '#core/result'
import { ABSTENTION_CALL } from '#core/schema'
import type { Genesis } from '#core/schema'
import type { CoreEvent, Effect, Input, Intent } from '#node/base/messages'
import type { Adversary } from '../adversaries/adversary.ts'
import type { Checkers } from '../checkers/checkers.ts'
import type { InclusionWatch } from '../checkers/liveness.ts'
import type { OutcomeChecks } from '../checkers/outcomeChecks.ts'
import type { RoomWatch } from '../checkers/roomWatch.ts'
import { RunMonitor, ROOM_CHECK_INTERVAL_MS } from '../checkers/runMonitor.ts'
import { Violation, violationFromError } from '../checkers/violation.ts'
import { FaultInjector } from '../faults/faultInjector.ts'
import type { Interrupt } from '../faults/faultInjector.ts'
import { planFaults } from '../faults/faultPlan.ts'
import type { FaultPlan, Writes } from '../faults/faultPlan.ts'
import { NodeFaults } from '../faults/nodeFaults.ts'
import { BackgroundLoad, SOCIAL_SUBMIT_ID } from '../workloads/backgroundLoad.ts'
import { DiskEffects } from './diskEffects.ts'
import { EventLog, idsOf } from './eventLog.ts'
import type { LogLine } from './eventLog.ts'
import { EventQueue } from './eventQueue.ts'
import { Random, streams } from './random.ts'
import type { Scenario } from './scenario.ts'
import type { SimEvent, PassInput } from './simEvent.ts'
import { SIM_EPOCH_MS } from './simGenesis.ts'
import { SimLinks } from './simLinks.ts'
import { SimNetwork } from './simNetwork.ts'
import { awake, describeNode } from './simNode.ts'
import type { SimNode } from './simNode.ts'
import { createEnvironment, createNodes, createRoom } from './simSetup.ts'
import type { NodePlatform } from './simSetup.ts'
import { SimTransport } from './simTransport.ts'
import type { Delivery, TransportHost, MessageInterceptor, SentObserver } from './simTransport.ts'

export { SIM_EPOCH_MS } from './simGenesis.ts'
export type { SimNode } from './simNode.ts'

/** Limit on events within one virtual millisecond. Exceeding it indicates a livelock. */
const MAX_EVENTS_PER_MS = 100_000
/** How often a crowd of free keys looks at the chain, which is several times in each round. */
const CROWD_STEP_MS = 200
/** The code of each input type in the event log's hash. */
const inputCodes: Record<Input['type'], number> = {
  feed: 0,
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
  announceAll: 13,
  finalBlock: 14,
  holdBack: 15,
  stepAside: 16,
  adopt: 17,
  reserveNonce: 18,
  scriptSpent: 19,
  holdRecovery: 20
}

/** Callbacks for observing a run. The app's first screen uses them to draw the run. */
export interface SimObserver extends SentObserver {
  event?(node: number, event: CoreEvent, now: number): void
  /**
   * Receives safety violations, which then do not end the run. The lab uses this when it breaks a
   * rule on purpose.
   */
  violation?(violation: Violation): void
  /** Receives what a server sends to the light nodes that follow it. */
  headerUpdate?(node: number, message: Extract<Effect, { type: 'broadcast' }>['message']): void
  /** Receives each line of the event log (eventLog.ts). */
  log?(line: LogLine): void
}

export interface SimPlatform extends NodePlatform {
  fastVerify: SyncFastVerifier | null
  cache?: VerificationCache
  /**
   * Starts a thread that verifies signatures in parallel with the run (signatureAudit.ts). Returns
   * null if there is no second processor.
   */
  openVerifierThread?: () => ComputeThread | null
  /** Skips the checks of the invariants, for a run that studies agents rather than the protocol. */
  skipsChecks?: boolean
  /** Lets the lab drop, delay or alter individual messages. */
  interceptor?: MessageInterceptor
  /** Adds a delay to each delivery, by which a test can limit the network's speed. */
  delayOf?: (delivery: Delivery, now: number) => number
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

export class Simulation {
  readonly scenario: Scenario
  readonly platform: SimPlatform
  readonly observer: SimObserver
  readonly plan: FaultPlan
  readonly nodes: SimNode[] = []
  readonly genesis: Genesis
  readonly rules: ChainRules
  readonly checkers: Checkers
  readonly inclusion: InclusionWatch
  readonly outcomes: OutcomeChecks
  readonly network: SimNetwork
  readonly links: SimLinks
  readonly room: RoomWatch
  /** The virtual time, in ms since 1970. */
  now = SIM_EPOCH_MS
  events = 0
  /** How many checkpoints the authority has applied. */
  checkpoints = 0
  readonly #queue = new EventQueue<SimEvent>(SIM_EPOCH_MS)
  readonly #log: EventLog
  readonly #faults: FaultInjector
  readonly #transport: SimTransport
  readonly #cache: VerificationCache
  readonly #verifiedBefore: number
  readonly #monitor: RunMonitor
  readonly #disks: DiskEffects
  readonly #nodeFaults: NodeFaults
  readonly #load: BackgroundLoad
  #eventsThisMs = 0

  /** @param plan the faults to inject. Defaults to the plan derived from the scenario's seed. */
  constructor(
    scenario: Scenario,
    platform: SimPlatform,
    observer: SimObserver = {},
    plan: FaultPlan = planFaults(scenario)
  ) {
    this.scenario = scenario
    this.platform = platform
    this.observer = observer
    this.plan = plan
    this.#cache = platform.cache ?? new VerificationCache()
    this.#verifiedBefore = this.#cache.stats().misses
    this.#log = new EventLog(observer.log?.bind(observer) ?? null)
    this.network = new SimNetwork(scenario.nodes, scenario.latencyMs, new Random(scenario.seed, streams.network))
    this.links = new SimLinks(this.nodes, scenario)
    const { signers, rules } = createRoom(scenario, platform, this.#cache)
    this.genesis = rules.genesis
    this.rules = rules
    this.#monitor = new RunMonitor(
      this,
      plan,
      signers.map(({ publicKey }) => publicKey)
    )
    this.checkers = this.#monitor.checkers
    this.inclusion = this.#monitor.inclusion
    this.outcomes = this.#monitor.outcomes
    this.room = this.#monitor.room
    const environment = createEnvironment(scenario, platform, plan, rules, signers)
    const verifier = createSyncVerifier({ cache: this.#cache, fast: platform.fastVerify })
    this.#transport = new SimTransport(this.rules.networkId, this.network, verifier, this.#transportHost())
    this.nodes.push(...createNodes(environment, plan, signers))
    const input: PassInput = this.#input.bind(this)
    this.#disks = new DiskEffects(this, this.#queue, input, this.#monitor)
    this.#nodeFaults = new NodeFaults(this, this.#queue, input, this.#monitor, environment, node =>
      this.#planWake(node)
    )
    this.#faults = new FaultInjector(plan, this.#nodeFaults)
    this.#load = new BackgroundLoad(this, this.#queue, input)
    for (const node of this.nodes) this.#queue.push(this.now, { kind: 'links', node: node.index, life: 0 })
    plan.forEach((fault, index) => {
      this.#queue.push(SIM_EPOCH_MS + fault.at, { kind: 'begin', fault: index })
      if ('until' in fault) this.#queue.push(SIM_EPOCH_MS + fault.until, { kind: 'end', fault: index })
    })
    if (scenario.pauseLimitMs > 0 || scenario.keepsSeats) this.#queue.push(this.now, { kind: 'look' })
    this.#load.start()
  }

  #transportHost(): TransportHost {
    const { nodes, links, scenario, observer, platform } = this
    const now = (): number => this.now
    return {
      nodes,
      links,
      scenario,
      observer,
      platform,
      interceptor: platform.interceptor ?? null,
      get now() {
        return now()
      },
      onHonestPublish: (node, message) => this.#monitor.checkPublished(node, message),
      plan: (at, delivery, to) => this.#queue.push(at + (platform.delayOf?.(delivery, this.now) ?? 0), delivery, to),
      input: (node, input, word) => this.#input(node, input, word)
    }
  }

  /** True if the run ended early because it left the conditions under which the protocol is safe. */
  get isOutOfBound(): boolean {
    return this.#monitor.isOutOfBound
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
    this.#monitor.checkEndOfRun()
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
      case 'feed':
        return this.#transport.deliverFeed(event, this.#queue.node)
      case 'tick':
        return this.#tick(event.node, event.life)
      case 'request':
        return this.#transport.deliverRequest(event)
      case 'reply':
        return this.#transport.deliverReply(event)
      case 'stored':
      case 'opened':
      case 'links':
      case 'follow':
      case 'visibility':
      case 'disk':
        return this.#deliverLocal(event)
      case 'restart':
        if (this.nodes[event.node]!.life === event.life) this.restart(event.node)
        return
      case 'thaw': {
        const node = this.nodes[event.node]!
        if (node.online && node.frozenUntil <= this.now) this.#input(node, { type: 'tick' }, 0)
        return
      }
      case 'interrupt':
        return this.#nodeFaults.interrupt(event.fault)
      case 'crowd':
        return this.#runCrowd(event)
      case 'begin':
      case 'end':
        this.#log.sink?.({ t: this.now - SIM_EPOCH_MS, n: -1, k: event.kind, fault: event.fault })
        return event.kind === 'begin' ? this.#faults.begin(event.fault) : this.#faults.end(event.fault)
      case 'transfer':
        return this.#load.submitTransfer()
      case 'social':
        return this.#load.submitSocial()
      case 'user':
        return this.#load.submitUserRequests()
      case 'look':
        this.#monitor.checkRoom()
        return this.#queue.push(this.now + ROOM_CHECK_INTERVAL_MS, { kind: 'look' })
    }
  }

  /**
   * Delivers news from a node's own disk, connections or page. An event for an earlier incarnation is
   * dropped, and an event for a frozen tab is rescheduled for when it thaws.
   */
  #deliverLocal(
    event: Extract<SimEvent, { kind: 'stored' | 'opened' | 'links' | 'follow' | 'visibility' | 'disk' }>
  ): void {
    const node = this.nodes[event.node]!
    if (node.life !== event.life || !node.online) return
    if (!awake(node, this.now)) return this.#queue.push(node.frozenUntil, event)
    switch (event.kind) {
      case 'stored':
        return this.#disks.deliverStored(node, event)
      case 'opened':
        return this.#disks.store(node, event.effect)
      case 'links':
        return this.#nodeFaults.deliverLinks(node)
      case 'follow':
        return this.#nodeFaults.follow(node, event.feed)
      case 'visibility':
        return void this.#input(node, { type: 'stepAside', isAside: event.isHidden }, Number(event.isHidden))
      case 'disk':
        return this.#disks.deliverRead(node, event)
    }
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
    this.#monitor.checkInput(node, input, effects)
    for (const effect of effects) this.#perform(node, effect)
    if (node.adversary?.isActive === true) this.#runAdversary(node, node.adversary)
    this.#monitor.checkNode(node)
    return effects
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

  #runCrowd(event: Extract<SimEvent, { kind: 'crowd' }>): void {
    if (this.now >= event.until) return
    const to = [...this.nodes.keys()].filter(node => node !== event.node)
    const messages = event.crowd.act(this.nodes[0]!.core, this.now).map(message => ({ ...message, to }))
    this.#transport.sendAdversarial(this.nodes[event.node]!, messages)
    this.#queue.push(this.now + CROWD_STEP_MS, event)
  }

  #handle(node: SimNode, input: Input): Effect[] {
    try {
      return node.core.handle(input, node.clock.at(this.now))
    } catch (error) {
      throw violationFromError(node, input.type, error)
    }
  }

  #tick(index: number, life: number): void {
    const node = this.nodes[index]!
    if (node.life !== life || node.wakeAt > this.now || !awake(node, this.now)) return
    node.wakeAt = Infinity
    this.#input(node, { type: 'tick' }, 0)
  }

  // --------------------------------------------------------------------------------------- effects

  #perform(node: SimNode, effect: Effect): void {
    switch (effect.type) {
      case 'publish':
        if (node.index === 0) this.#watchAuthority(effect.message)
        return this.#transport.publish(node, effect.topic, effect.message)
      case 'follow':
        return this.#nodeFaults.planFollow(node, effect.feed)
      case 'broadcast':
        if (effect.feed === 'headers') this.observer.headerUpdate?.(node.index, effect.message)
        return this.#transport.broadcast(node, effect)
      case 'request':
        return this.#transport.sendRequest(node, effect)
      case 'store':
        return this.#disks.storeOnceOpen(node, effect)
      case 'commit':
        if (this.#monitor.recordRecoveryCheckpoint(node, effect.batch)) this.#planInterrupt('checkpoint')
        return this.#disks.commit(node, effect)
      case 'findChunks':
        return this.#disks.findChunks(node, effect.roots)
      case 'keepChunks':
        return this.#disks.keepChunks(node, effect)
      case 'keepJournal':
        this.#monitor.checkJournal(node)
        return node.store.keepJournal(effect.text, this.now)
      case 'findFinalBlock':
        return this.#disks.findFinalBlock(node, effect.height)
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
        if (effect.id !== SOCIAL_SUBMIT_ID && effect.result.ok)
          this.#monitor.trackInclusion(node, effect.result.value.id)
        return
      default:
        // 'reply' and 'serveRange' effects are handled by the code that delivered the request.
        // 'penalise' is not simulated.
        return
    }
  }

  #watchAuthority(message: Extract<Effect, { type: 'publish' }>['message']): void {
    if (message.kind === 'rest' && message.value.what === ABSTENTION_CALL) this.#planInterrupt('call')
    this.#monitor.checkAuthorityPublished(message)
  }

  #emitEvent(node: SimNode, event: CoreEvent): void {
    this.#monitor.checkEvent(node, event)
    if (event.kind === 'anchored' && equalBytes(node.signer.publicKey, this.genesis.authority)) this.checkpoints++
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

  // ---------------------------------------------------------------------------------------- faults

  #planInterrupt(on: Interrupt['on']): void {
    const fault = this.#faults.takeInterrupt(on)
    if (fault !== null) this.#queue.push(this.now + fault.afterMs, { kind: 'interrupt', fault })
  }

  /**
   * Partitions these nodes from all others.
   * @returns a handle for `heal`
   */
  partition(left: readonly number[], oneWay = false): number {
    this.#monitor.recordManualFault()
    return this.network.partition(left, oneWay)
  }

  heal(partitionId: number | 'all'): void {
    if (partitionId === 'all') this.network.healAll()
    else this.network.heal(partitionId)
  }

  /** Sets the extra latency of all later messages to and from this node. */
  slow(node: number, extraMs: number): void {
    this.#monitor.recordManualFault()
    this.network.slow(node, extraMs)
  }

  /** Sets the probability that a message is lost. */
  setLoss(permille: number): void {
    this.#monitor.recordManualFault()
    this.#faults.setLoss(permille)
  }

  /**
   * Cuts a node's power. Writes that the disk has not acknowledged may be lost. The node restarts
   * after `downMs` or, if that is null, when `restart` is called.
   */
  crash(index: number, downMs: number | null, writes: Writes = 'torn'): void {
    this.#monitor.recordManualFault()
    if (this.#nodeFaults.switchOff(index, writes) && downMs !== null) this.#nodeFaults.planRestart(index, downMs)
  }

  /** Starts an offline node. Does nothing if the node is online. */
  restart(index: number): void {
    this.#nodeFaults.switchOn(index)
  }

  // ---------------------------------------------------------------------------------------- inputs

  /**
   * Passes a transaction request (intent), an agent's configuration or decision, or a peer's message
   * directly to a node. If the node rejects a request, the failure is returned instead of thrown.
   */
  give(
    index: number,
    input:
      | { type: 'configure'; config: ProducerConfig }
      | { type: 'submit'; intent: Intent; byAgent?: true }
      | Extract<
          Input,
          { type: 'gossip' | 'request' | 'decide' | 'holdBack' | 'announceAll' | 'stepAside' | 'holdRecovery' }
        >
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
}
