/**
 * Connects the checkers to a running simulation. The simulation reports each step here, and the
 * monitor decides which checks apply to it and where a violation goes.
 */
import type { ChainRules } from '#core/chain/execute'
import { anchorOf, hasSeat } from '#core/consensus/anchor'
import type { VoteRow } from '#core/consensus/voteGuard'
import { epochOf } from '#core/consensus/validatorSet'
import { cachedHex, equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { CheckpointPayload, Transaction } from '#core/schema'
import { validatorSet } from '#core/state/worldState'
import type { ValidatorSet } from '#core/state/worldState'
import type { CoreEvent, Effect, Input } from '#node/base/messages'
import { pendingCheckpoint } from '#node/ports'
import type { CommitBatch } from '#node/ports'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS } from '../engine/simGenesis.ts'
import type { SimNetwork } from '../engine/simNetwork.ts'
import { awake } from '../engine/simNode.ts'
import type { SimNode } from '../engine/simNode.ts'
import type { FaultPlan } from '../faults/faultPlan.ts'
import { Checkers } from './checkers.ts'
import { CheckpointWatch } from './checkpointWatch.ts'
import { checkLiveness, checkNoTimerWait, InclusionWatch, SETTLE_MS, StallWatch } from './liveness.ts'
import { OutcomeChecks } from './outcomeChecks.ts'
import { RoomWatch } from './roomWatch.ts'
import { TurnWatch } from './turnWatch.ts'
import { Violation } from './violation.ts'
import type { Invariant } from './violation.ts'

/**
 * Virtual time between checks for long pauses (L7) and for validators that were wrongly dropped
 * (L8). It is a thirtieth of the shortest pause limit.
 */
export const ROOM_CHECK_INTERVAL_MS = 1000

/** A hall that lacks validators counts as abandoned once it has stalled for this long after the last fault. */
const MAX_EXCUSED_STALL_MS = 15_000

/** The invariants that a third of the weight can break even in an anchored room. */
const FAIRNESS: readonly Invariant[] = ['T2', 'L5', 'L8']

const keysOf = (nodes: readonly SimNode[]): Set<string> =>
  new Set(nodes.map(({ signer }) => cachedHex(signer.publicKey)))

const weightIn = ({ weights }: ValidatorSet, keys: ReadonlySet<string>): number =>
  [...weights].reduce((sum, [key, weight]) => sum + (keys.has(key) ? weight : 0), 0)

type Published = Extract<Effect, { type: 'publish' }>['message']

/** What the monitor reads from a simulation. */
interface MonitoredRun {
  readonly now: number
  readonly nodes: readonly SimNode[]
  readonly network: SimNetwork
  readonly scenario: Scenario
  readonly rules: ChainRules
  readonly platform: { readonly skipsChecks?: boolean }
  readonly observer: { violation?(violation: Violation): void }
  indexOfKey(publicKey: Uint8Array): number
}

export class RunMonitor {
  readonly checkers: Checkers
  readonly inclusion = new InclusionWatch(({ sender }) => this.#host.indexOfKey(sender))
  readonly outcomes = new OutcomeChecks(height => this.checkers.hashAt(height))
  readonly room: RoomWatch
  /**
   * True if the run ended because Byzantine nodes held a third of a set without an anchor (`stopsAtBound`),
   * because the authority would have had to sign heights again, or because too much of a hall's
   * committee has left permanently.
   */
  isOutOfBound = false
  readonly #checkpointWatch = new CheckpointWatch()
  readonly #host: MonitoredRun
  readonly #stalls: StallWatch
  readonly #turns: TurnWatch
  /**
   * When each final height was first reached by any node. The list starts with the newest entry
   * that is at least one slot old, and older entries are dropped.
   */
  readonly #finalHeightHistory = [{ at: SIM_EPOCH_MS, height: 0 }]
  #finalAtHeal = 0
  /** The most Byzantine nodes that one validator set has had since the last fault. */
  #mostByzantineSeats = 0
  /**
   * The sum of all forward steps of clocks, by which timestamps may be ahead (R10). The correction
   * of a slow clock counts too, because a node cannot tell it from time that has passed.
   */
  #maxClockLeadMs = 0
  #hasManualFaults = false
  readonly #hasCrowd: boolean
  /**
   * Whether Byzantine nodes have held a third of an anchored set. Safety must still hold, and blocks must
   * still become final. But such nodes can censor, take honest members' seats and delay every block.
   */
  #isCaptured = false
  /**
   * True while no fault has occurred or is planned. Only then does the simulation check that no
   * step towards finality waits for a timer (L4).
   */
  #isFaultFree: boolean

  /** @param keys the public keys of all nodes, by node index */
  constructor(host: MonitoredRun, plan: FaultPlan, keys: readonly Uint8Array[]) {
    const { scenario, rules } = host
    const { mutant } = scenario
    this.#host = host
    this.#hasCrowd = plan.some(({ kind }) => kind === 'crowd')
    this.#stalls = new StallWatch(scenario.healAtMs)
    this.#turns = new TurnWatch(rules.genesis)
    this.room = new RoomWatch(scenario, this.#host.now)
    const isIdeal =
      plan.length === 0 && !scenario.taste && scenario.clockOffsetMs === 0 && scenario.clockDriftMilli === 0
    this.#isFaultFree = isIdeal && mutant === null
    // The checkers recompute everything independently of the nodes.
    const checked = mutant?.everywhere === true ? { ...rules, ...mutant.rules?.(rules) } : rules
    this.checkers = new Checkers(
      checked,
      (height, transactions) => {
        this.#check(() => this.outcomes.checkFinalBlock(height, transactions))
        if (this.#isCaptured) this.inclusion.forget()
        this.inclusion.finalBlock(height, this.checkers.timestampAt(height), transactions)
      },
      // `reachMs`, the time for a block to reach every node, covers three messages: the
      // announcement, a request for the body, and the reply.
      {
        now: () => this.#host.now + this.#maxClockLeadMs,
        isFaultFree: () => isIdeal && !this.#hasManualFaults && scenario.familyOf === undefined,
        reachMs: 3 * scenario.latencyMs[1],
        isHonest: index => this.#host.nodes[index]?.adversary === null,
        keys
      }
    )
    if (scenario.anchorAfterMs != null) this.checkers.allowForcedRestart()
  }

  /** Whether the last fault has ended. That is never known after a fault from outside the plan. */
  get #isHealed(): boolean {
    return !this.#hasManualFaults && this.#host.now >= SIM_EPOCH_MS + this.#host.scenario.healAtMs
  }

  #check(check: () => void): void {
    const { observer, platform } = this.#host
    if (platform.skipsChecks === true) return
    try {
      check()
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      if (this.#isCaptured && FAIRNESS.includes(error.invariant)) return
      if (observer.violation === undefined) throw error
      observer.violation(error)
    }
  }

  /** Checks the effects of an input, before they are performed. */
  checkInput({ index, core, clock }: SimNode, input: Input, effects: Effect[]): void {
    if (input.type === 'submit' && input.intent.kind === 'reanchor') this.checkers.allowForcedRestart()
    if (input.type === 'tick' && this.#isFaultFree)
      this.#check(() => checkNoTimerWait(index, core, effects, core.roomTime(clock.at(this.#host.now))))
  }

  /** Checks a node after it has handled an input. */
  checkNode({ index, core, adversary }: SimNode): void {
    this.checkers.checkLimits(index, core)
    if (adversary === null && !this.checkers.isRankingChecked(index, core)) this.#checkNewFinal(index, core)
  }

  checkEvent({ index, adversary }: SimNode, event: CoreEvent): void {
    if (adversary === null && event.kind === 'final') this.#check(() => this.checkers.checkReportedFinal(index, event))
    // An anchor's checkpoint can replace the notarised block on which a node has proposed (R23).
    if (event.kind === 'anchored' && this.#host.rules.genesis.anchored === 1) this.room.forgetProposals(index)
  }

  /** A restart and a downloaded state change the final block without an event. */
  #checkNewFinal(index: number, core: SimNode['core']): void {
    this.#check(() => this.checkers.checkReportedFinal(index, core.tree.final))
    this.#check(() => this.checkers.checkRanking(index, core))
  }

  checkPublished(node: SimNode, message: Published): void {
    this.#check(() => this.checkers.checkPublished(node.index, node.core.publicKey, message))
  }

  checkAuthorityPublished(message: Published): void {
    if (message.kind === 'transaction')
      this.#check(() => this.#checkpointWatch.checkPublished(message.value, this.#host.now))
  }

  checkProposal({ index, adversary, core: { rounds, tree } }: SimNode, { height, parent }: VoteRow): void {
    if (adversary !== null) return
    const entry = tree.get(parent)
    if (height === rounds.round && entry !== undefined && rounds.isNotarised(entry))
      this.#check(() => this.room.checkProposal(index, height, parent))
  }

  checkJournal({ index, adversary, core }: SimNode): void {
    if (adversary === null) this.#check(() => this.outcomes.checkJournal(`node ${index}`, core.journal))
  }

  checkSigningRecord(node: SimNode, row: VoteRow): void {
    if (node.adversary === null) this.#check(() => this.checkers.checkSigningRecord(node.index, row))
  }

  /**
   * Checks a batch before the node writes it.
   * @returns true if the batch extends the reference chain
   */
  checkCommit(node: SimNode, batch: CommitBatch): boolean {
    const before = this.checkers.height
    if (node.adversary === null) this.#check(() => this.checkers.checkCommit(node.index, batch, node.store))
    const { height } = this.checkers
    if (height > before)
      this.#check(() =>
        this.room.checkFinalised(this.#host.now, before, height, each =>
          this.#host.nodes.some(({ adversary }) => adversary?.disruptedHeights.has(each) === true)
        )
      )
    return height > before
  }

  /**
   * Records that a node is writing a final block, which is on its disk at `doneAt`.
   * @param hasGrown the result of `checkCommit` for the same batch
   */
  recordFinalWrite(node: SimNode, height: number, doneAt: number, hasGrown: boolean): void {
    if (node.index === 0) this.#checkpointWatch.recordWrite(height, this.#host.now, doneAt)
    if (hasGrown) this.#checkBound()
    if (node.adversary === null) this.#stalls.final(node.index, this.#host.now - SIM_EPOCH_MS)
    // Tentative blocks become final in a rush after a stall, and could not include anything newer.
    const isFresh = this.checkers.timestampAt(height) >= SIM_EPOCH_MS + this.#host.scenario.healAtMs
    if (node.adversary === null && this.#isHealed && isFresh && height >= this.checkers.height)
      this.#check(() => this.outcomes.checkProgress(`node ${node.index}`, node.core.journal))
    if (this.checkers.height > this.#finalHeightHistory.at(-1)!.height)
      this.#finalHeightHistory.push({ at: this.#host.now, height: this.checkers.height })
    this.#settledHeight()
    // Compare the heal time with the moment of finalisation, not with the block's timestamp. A
    // block may wait a while before it becomes final.
    if (this.#host.now < SIM_EPOCH_MS + this.#host.scenario.healAtMs) this.#finalAtHeal = this.checkers.height
  }

  /**
   * Registers the recovery checkpoint that the authority is about to write with its final block. The
   * checkpoint takes effect only after that write.
   * @returns false if the batch holds no new checkpoint of the authority
   */
  recordRecoveryCheckpoint(node: SimNode, { final }: CommitBatch): boolean {
    const { authority, epochLength } = this.#host.rules.genesis
    const hex = pendingCheckpoint(final)
    if (final === null || hex === undefined || !equalBytes(node.signer.publicKey, authority)) return false
    const { height, hash, validators } = CheckpointPayload.deserialize(Transaction.deserialize(fromHex(hex)!).payload)
    if (toHex(hash) !== final.hash) return false
    const set = validatorSet(epochOf(height + 1, epochLength), validators)
    this.checkers.recordRecoveryCheckpoint({ height, hash: final.hash, set })
    this.#checkBound()
    return true
  }

  /**
   * Detects when Byzantine nodes hold a third of the weight of an upcoming validator set. This can
   * happen because sets shrink when honest nodes are absent, or by the draw of a committee.
   */
  #checkBound(): void {
    const adversaries = keysOf(this.#host.nodes.filter(node => node.adversary !== null))
    if (!this.#isHealed) this.#mostByzantineSeats = 0
    for (const set of this.#upcomingSets()) {
      const seats = [...adversaries].filter(key => set.weights.has(key)).length
      this.#mostByzantineSeats = Math.max(this.#mostByzantineSeats, seats)
      if (3 * weightIn(set, adversaries) < set.total) continue
      if (hasSeat(anchorOf(this.#host.rules.genesis), set)) this.#isCaptured = true
      else if (this.#host.scenario.stopsAtBound) this.isOutOfBound = true
    }
  }

  #upcomingSets(): ValidatorSet[] {
    const { epochLength, lookahead } = this.#host.rules.genesis
    const heights = Array.from({ length: epochLength * lookahead }, (_, i) => this.checkers.height + 1 + i)
    return heights.flatMap(height => this.checkers.setAt(height) ?? [])
  }

  /**
   * Whether the honest nodes that can reach the authority are enough to finalise or recover in every
   * upcoming set. An anchor with a seat is enough by itself.
   */
  #canProgress(awakeNodes: readonly SimNode[]): boolean {
    const { network, rules } = this.#host
    const isCutOff = (index: number): boolean => network.isPartitioned(0, index) || network.isPartitioned(index, 0)
    const reachable = keysOf(
      awakeNodes.filter(({ index, adversary }) => adversary?.isActive !== true && !isCutOff(index))
    )
    const anchor = anchorOf(rules.genesis)
    return this.#upcomingSets().every(set =>
      hasSeat(anchor, set) ? reachable.has(anchor!) : 3 * weightIn(set, reachable) > 2 * set.total
    )
  }

  /**
   * Tracks a submitted transaction for the inclusion check (L2). Transactions with an already used
   * nonce are invalid and are skipped. A node that restarts from an old database submits such
   * transactions until it has caught up.
   */
  trackInclusion(node: SimNode, id: string): void {
    if (node.adversary !== null || !this.#isHealed) return
    const { core, signer, index } = node
    const nonce = core.mempool.get(id)?.nonce
    if (nonce === undefined || nonce < this.checkers.nonceOf(signer.publicKey)) return
    this.inclusion.submitted(
      id,
      index,
      nonce,
      Math.max(...this.#host.nodes.map(each => each.core.head().height)),
      this.#host.now
    )
  }

  recordCrash({ index, signer, store }: SimNode): void {
    if (equalBytes(signer.publicKey, this.#host.rules.genesis.authority))
      this.checkers.recordCrash(index, store.peek()?.final.height ?? 0)
  }

  /** Checks what a node has found in its store after a restart. */
  checkRestart(node: SimNode): void {
    if (node.adversary !== null) return
    const { index } = node
    this.checkJournal(node)
    const rows = node.store.peek()?.votes ?? []
    this.checkers.recordRestart(index, node.core.tree.final.height, rows)
    // Report the stored vote records to the checkers. This includes a record that was stored
    // but not acknowledged before the crash, because the node signs that vote after the restart.
    for (const row of rows) if (row.kind !== 'rest') this.#check(() => this.checkers.checkSigningRecord(index, row))
  }

  recordClockStep(ms: number): void {
    this.#maxClockLeadMs += Math.max(0, ms)
  }

  /**
   * Records a fault from outside the plan. The time at which the network heals is then unknown, so
   * the checks for transaction inclusion (L2) and for waiting on timers (L4) are turned off.
   */
  recordManualFault(): void {
    this.#isFaultFree = false
    this.#hasManualFaults = true
    this.inclusion.forget()
  }

  /** Checks for long pauses (L7), and for members that were wrongly dropped or never seated (L8). */
  checkRoom(): void {
    const { nodes, now, scenario } = this.#host
    const awakeNodes = nodes.filter(node => awake(node, now))
    const { committee, height, newestState } = this.checkers
    const isOccupied =
      awakeNodes[0]?.index === 0 && awakeNodes.some(({ index, adversary }) => index > 0 && adversary === null)
    const isExcused = scenario.hall && !this.#canProgress(awakeNodes)
    this.#check(() => this.room.checkPause(now, isOccupied && !isExcused, height))
    const msSinceHeal = now - SIM_EPOCH_MS - scenario.healAtMs
    const isStalled = this.checkers.timestampAt(height) < now - MAX_EXCUSED_STALL_MS
    if (isExcused && isStalled && msSinceHeal > MAX_EXCUSED_STALL_MS) this.isOutOfBound = true
    // In a hall, faults reach every node, so none counts as always present before they have ended.
    const isStable = ({ life }: SimNode): boolean => (scenario.hall ? msSinceHeal >= SETTLE_MS : life === 0)
    const stableNodes = awakeNodes
      .filter(node => node.adversary === null && isStable(node))
      .map(({ index, signer }) => ({ index, key: cachedHex(signer.publicKey) }))
    const voters = this.checkers.setAt(height + 1)?.weights
    this.#check(() => this.room.checkMembership(height, stableNodes, voters, committee.retired))
    if (scenario.keepsSeats) this.#check(() => this.#turns.check(newestState, stableNodes))
  }

  /**
   * Runs the checks that are possible only at the end: liveness since the last fault, and the
   * contents of each honest node's store.
   * @throws Violation
   */
  checkEndOfRun(): void {
    const { scenario, nodes, rules } = this.#host
    const honest = nodes.filter(({ adversary, online }) => adversary === null && (online || !scenario.hall))
    const byzantineCount = nodes.filter(({ adversary }) => adversary !== null).length
    const now = this.#host.now - SIM_EPOCH_MS
    const { graceSlots, tasteSlots } = rules.familyOf(honest[0]!.core.tree.final.state!)
    checkLiveness({
      pace: {
        ...scenario,
        // Only the committee proposes, so a Byzantine node without a seat wastes no round.
        byzantineCount: scenario.hall ? this.#mostByzantineSeats : byzantineCount,
        leakMs: scenario.leakAfter * scenario.blockIntervalMs,
        needsRecovery: this.#hasCrowd,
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
    while (history.length > 1 && history[1]!.at <= this.#host.now - this.#host.scenario.slotMs) history.shift()
    return history[0]!.height
  }
}
