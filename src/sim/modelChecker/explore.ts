/**
 * An exhaustive model checker for a small configuration: four replicas of which one is Byzantine,
 * up to two heights, and bounded time. The search is breadth-first and follows every choice until
 * it finds no new state or reaches a bound, so the first violation it finds has the fewest steps.
 *
 * Four reductions keep the search fast:
 * - A replica is deterministic and depends on others only through messages, so its own state graph
 *   is explored only once. Each edge runs the real code, and a replica is rebuilt when needed by
 *   replaying its steps. A room state is then three numbers, and following a choice is one lookup.
 * - Messages form a pool, and a sent message may arrive at any later time or never. The pool always
 *   contains two Byzantine blocks per parent and a Byzantine vote for every block.
 * - Votes arrive as whole quorums. No rule reacts to less than a quorum (R4), so the order in which
 *   single votes arrive does not matter.
 * - A block arrives at a replica only once its parent is notarised there or a certificate names it.
 *   No rule reads the block before then.
 */
import { toHex } from '#core/encoding/bytes'
import { assert } from '#core/result'
import { VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import { ADVERSARY, popcount, QUORUM, Replica, REPLICA_COUNT, SLOT_MS, START_MS, ModelContext } from './replica.ts'
import type { ReplicaRules, Step } from './replica.ts'

export interface ExploreOptions {
  /** Deliberate changes to the consensus rules. If omitted, the real rules apply. */
  rules?: ReplicaRules
  /**
   * The total vote weight that the model delivers to a replica in one step. Lower it for a
   * deliberate bug that reacts to less than a quorum.
   */
  quorum?: number
  heights: number
  /** The replicas' clocks advance at most this many slots from the start. */
  slots: number
  /** The maximum number of crashes in a schedule, summed over all replicas. */
  crashes: number
  /**
   * The maximum number of times that a schedule may deviate from the default one, in which the
   * network is fair and the Byzantine replica is silent. Taking any other step is a deviation, and
   * so is disconnecting or reconnecting a replica. If null, every choice is explored in every
   * state.
   */
  deviations: number | null
  maxSteps: number
  maxStates: number
  /**
   * Selects the states in which liveness is checked. The check requires that a fair network would
   * finalise a new block from that state. `drained` selects the states in which all messages are
   * delivered and all clocks have reached their limit. It can be used only together with
   * `deviations`.
   */
  progress: 'every' | 'drained' | 'none'
  /**
   * Continues past violations within a single replica, such as conflicting votes or an invalid
   * certificate (S2, S3, S5), to find out whether they lead to a fork.
   */
  onlyForks?: boolean
}

export type CheckedInvariant = 'S1' | 'S2' | 'S3' | 'S5' | 'L1'

export interface Counterexample {
  invariant: CheckedInvariant
  detail: string
  /** A description of each step that leads to the violation. */
  schedule: readonly string[]
}

export interface ExploreReport {
  /**
   * The number of distinct global states visited. A global (room) state combines the states of all
   * honest replicas.
   */
  states: number
  /** The number of distinct replica states, each reached by running the real code. */
  replicaStates: number
  /** The number of state transitions that the search followed. */
  transitions: number
  /** A lower bound on the number of schedules that end in a terminal state. */
  schedules: number
  depth: number
  /** True if the search covered everything within the bounds on heights, time and crashes. */
  exhausted: boolean
  /** The number of states in which liveness was checked. */
  progressChecked: number
  violation: Counterexample | null
  /**
   * The number of steps that were replayed to verify that merged replica histories behave
   * identically. See `AUDIT_EVERY`.
   */
  audited: number
}

/**
 * The number of extra heights, beyond those explored, within which a liveness check must finalise a
 * block.
 */
const MAX_FAIR_HEIGHTS = 8
/** A liveness check that needs more steps than this reports a stall. */
const MAX_FAIR_STEPS = 2000
/**
 * Number of replica objects that are cached so that their next step needs no replay. They take
 * about 200 MiB.
 */
const MAX_CACHED_REPLICAS = 20_000
/**
 * Limit on the states of one replica, so that three state ids fit into one key below 2^53. The
 * search ends at this limit.
 */
const MAX_REPLICA_STATES = 200_000
const HONEST = REPLICA_COUNT - 1
/**
 * The sampling interval for auditing merged states. The search merges two histories of a replica
 * when their digests are equal. At the end, one in this many merges is audited: both histories are
 * replayed, and must respond identically to every step that was taken from the merged state.
 */
const AUDIT_EVERY = 4
/** Number of steps that are reported for a stall. The later steps are only timers. */
const MAX_REPORTED_STEPS = 24

const STEP_CODES: readonly Step['do'][] = ['block', 'votes', 'timer', 'crash']

/** Packs a step's type, block, vote kind and voters into one number. */
function encodeStep(step: Step): number {
  const kind = STEP_CODES.indexOf(step.do)
  if (step.do === 'block') return kind + 4 * step.block
  if (step.do === 'votes') return kind + 4 * (step.who + 16 * (step.kind + 4 * step.block))
  return kind
}

function decodeStep(code: number): Step {
  const operands = Math.floor(code / 4)
  switch (STEP_CODES[code % 4]!) {
    case 'block':
      return { do: 'block', block: operands }
    case 'votes':
      return { do: 'votes', who: operands % 16, kind: Math.floor(operands / 16) % 4, block: Math.floor(operands / 64) }
    case 'timer':
      return { do: 'timer' }
    case 'crash':
      return { do: 'crash' }
  }
}

/** One state of one replica, with the properties that the search reads. */
interface ReplicaState {
  id: number
  number: number
  before: ReplicaState | null
  code: number
  next: Map<number, ReplicaState>
  wakeAt: number
  restarts: number
  round: number
  finals: readonly number[]
  /** The blocks that the replica has proposed. */
  made: readonly number[]
  /** The votes that the replica has signed, each encoded as `block * 2 + kind - 1`. */
  votes: readonly number[]
  /** The blocks in the replica's tree, from the final block upwards. */
  blocks: ReadonlySet<number>
  /** The blocks that can be extended: the final block and the notarised blocks above it. */
  parents: ReadonlySet<number>
  /** The certificates that the replica holds, encoded like `votes`. */
  certificates: ReadonlySet<number>
  problem: Replica['problem']
}

/** The state graphs of all honest replicas, discovered by running them. */
class ReplicaGraph {
  readonly table: ModelContext
  /** Indexed by replica number, then by state id. */
  readonly states: ReplicaState[][] = Array.from({ length: HONEST }, () => [])
  /** True once a replica has more than `MAX_REPLICA_STATES` states. The search must then end. */
  full = false
  readonly #byDigest = new Map<string, ReplicaState>()
  readonly #cachedReplicas = new Map<ReplicaState, Replica>()
  /** A sample of the transitions that reached a known state through a different history. */
  readonly #auditSamples: { state: ReplicaState; before: ReplicaState; code: number }[] = []
  #mergeCount = 0

  constructor(table: ModelContext) {
    this.table = table
  }

  start(number: number): ReplicaState {
    return this.#intern(new Replica(this.table, number), null, -1)
  }

  after(state: ReplicaState, code: number): ReplicaState {
    const known = state.next.get(code)
    if (known !== undefined) return known
    const replica = this.#replicaAt(state)
    replica.take(decodeStep(code))
    const next = this.#intern(replica, state, code)
    state.next.set(code, next)
    return next
  }

  /** Returns a replica in the given state. The caller owns it and may modify it. */
  #replicaAt(state: ReplicaState): Replica {
    const cached = this.#cachedReplicas.get(state)
    if (cached !== undefined) {
      this.#cachedReplicas.delete(state)
      return cached
    }
    return this.#replay(state, [])
  }

  /** Builds a new replica by replaying a state's history and then the `further` steps. */
  #replay(state: ReplicaState, further: readonly number[]): Replica {
    const codes = [...further].reverse()
    for (let at = state; at.before !== null; at = at.before) codes.push(at.code)
    const replica = new Replica(this.table, state.number)
    for (const code of codes.reverse()) replica.take(decodeStep(code))
    return replica
  }

  /**
   * Verifies that the sampled merged histories behave identically.
   * @returns the number of steps compared
   * @throws if two histories with the same digest diverge
   */
  audit(): number {
    let compared = 0
    for (const { state, before, code } of this.#auditSamples) {
      for (const further of state.next.keys()) {
        const known = this.#replay(state, [further]).digest()
        const other = this.#replay(before, [code, further]).digest()
        assert(known === other, 'replicas with the same digest must behave identically')
        compared++
      }
    }
    return compared
  }

  #intern(replica: Replica, before: ReplicaState | null, code: number): ReplicaState {
    const digest = `${replica.number} ${replica.digest()}`
    let state = this.#byDigest.get(digest)
    if (state === undefined) {
      state = this.#describe(replica, before, code)
      this.states[replica.number]!.push(state)
      this.full ||= state.id >= MAX_REPLICA_STATES
      this.#byDigest.set(digest, state)
    } else if (before !== null && this.#mergeCount++ % AUDIT_EVERY === 0)
      this.#auditSamples.push({ state, before, code })
    if (this.#cachedReplicas.size < MAX_CACHED_REPLICAS) this.#cachedReplicas.set(state, replica)
    return state
  }

  #describe(replica: Replica, before: ReplicaState | null, code: number): ReplicaState {
    const { table } = this
    const blocks = new Set<number>()
    const parents = new Set<number>()
    const certificates = new Set<number>()
    for (const entry of replica.tree.all()) {
      // Blocks below the final block are no longer part of the state.
      if (entry.height < replica.finals.length - 1) continue
      blocks.add(table.idOf(entry.hash))
      if (replica.rounds.isNotarised(entry)) parents.add(table.idOf(entry.hash))
    }
    for (let height = replica.finals.length; height <= table.topHeight; height++) {
      const record = replica.rounds.peek(height)
      if (record === undefined) continue
      for (const hash of record.notarisations.keys()) certificates.add(table.idOf(hash) * 2 + VOTE_NOTARISE - 1)
      if (record.finalisation !== null)
        certificates.add(table.idOf(toHex(record.finalisation.hash)) * 2 + VOTE_FINALISE - 1)
    }
    if (replica.finalProof !== null)
      certificates.add(table.idOf(toHex(replica.finalProof.hash)) * 2 + VOTE_FINALISE - 1)
    return {
      id: this.states[replica.number]!.length,
      number: replica.number,
      before,
      code,
      next: new Map(),
      wakeAt: replica.wakeAt,
      restarts: replica.restarts,
      round: replica.rounds.round,
      finals: [...replica.finals],
      made: replica.signed.filter(({ kind }) => kind === 'propose').map(({ hash }) => table.idOf(hash)),
      votes: replica.signed
        .filter(({ kind }) => kind !== 'propose')
        .map(({ hash, kind }) => table.idOf(hash) * 2 + (kind === 'finalise' ? VOTE_FINALISE : VOTE_NOTARISE) - 1),
      blocks,
      parents,
      certificates,
      problem: replica.problem
    }
  }
}

/** The states of the three honest replicas. */
type RoomState = readonly ReplicaState[]

/** A step that one replica can take next. */
interface Choice {
  replica: number
  code: number
}

/**
 * The code of the choice that disconnects or reconnects a replica. It is not a step of the replica
 * itself.
 */
const TOGGLE_CUT = -1

/**
 * The visited room states in order of discovery. There can be millions, so they are stored in
 * typed-array columns rather than as objects.
 */
class RoomStateList {
  #columns = columnsFor(1024)
  length = 0

  /**
   * @param from the index of the predecessor, or -1 for the initial state
   * @param choice the choice that leads from the predecessor to this state
   */
  add(
    room: RoomState,
    cut: number,
    from: number,
    choice: Choice,
    depth: number,
    deviations: number,
    paths: number
  ): void {
    if (this.length === this.#columns.from.length) this.#grow()
    const { replicas, cuts, from: before, by, codes, depths, left, paths: counts } = this.#columns
    const at = this.length++
    for (let i = 0; i < HONEST; i++) replicas[at * HONEST + i] = room[i]!.id
    cuts[at] = cut
    before[at] = from
    by[at] = choice.replica
    codes[at] = choice.code
    depths[at] = depth
    left[at] = deviations
    counts[at] = paths
  }

  #grow(): void {
    const old = this.#columns
    this.#columns = columnsFor(old.from.length * 2)
    for (const name of Object.keys(old) as (keyof typeof old)[]) this.#columns[name].set(old[name])
  }

  replicaStateId(at: number, replica: number): number {
    return this.#columns.replicas[at * HONEST + replica]!
  }

  cut(at: number): number {
    return this.#columns.cuts[at]!
  }

  from(at: number): number {
    return this.#columns.from[at]!
  }

  choice(at: number): Choice {
    return { replica: this.#columns.by[at]!, code: this.#columns.codes[at]! }
  }

  depth(at: number): number {
    return this.#columns.depths[at]!
  }

  deviations(at: number): number {
    return this.#columns.left[at]!
  }

  paths(at: number): number {
    return this.#columns.paths[at]!
  }

  /** Records that the schedule ends in this state. */
  setTerminal(at: number): void {
    this.#columns.ends[at] = 1
  }

  isTerminal(at: number): boolean {
    return this.#columns.ends[at] === 1
  }

  addPaths(at: number, paths: number): void {
    this.#columns.paths[at]! += paths
  }
}

function columnsFor(size: number) {
  return {
    replicas: new Int32Array(size * HONEST),
    cuts: new Uint8Array(size),
    from: new Int32Array(size),
    by: new Uint8Array(size),
    codes: new Int32Array(size),
    depths: new Uint16Array(size),
    left: new Uint8Array(size),
    paths: new Float64Array(size),
    ends: new Uint8Array(size)
  }
}

class Explorer {
  readonly options: ExploreOptions
  readonly #table: ModelContext
  readonly #graph: ReplicaGraph
  readonly #quorum: number
  readonly #rooms = new RoomStateList()
  /**
   * Maps a room state's key to its index in the list. There is one map for each set of disconnected
   * replicas.
   */
  readonly #indexByKey = Array.from({ length: 2 ** HONEST }, () => new Map<number, number>())
  readonly #knownToProgress = new Set<number>()
  #transitions = 0
  #progressChecked = 0

  constructor(options: ExploreOptions) {
    this.options = options
    this.#table = new ModelContext(options.rules ?? {})
    this.#graph = new ReplicaGraph(this.#table)
    this.#quorum = options.quorum ?? QUORUM
  }

  run(): ExploreReport {
    const { deviations } = this.options
    const start: RoomState = Array.from({ length: HONEST }, (_, number) => this.#graph.start(number))
    this.#rooms.add(start, 0, -1, { replica: 0, code: 0 }, 0, 0, 1)
    this.#indexByKey[0]!.set(keyOf(start), 0)
    // Room states are grouped by the number of deviations that lead to them. Without a bound on
    // deviations there is only one group.
    const levels: number[][] = [[0]]
    for (let level = 0; level < levels.length; level++) {
      // New states are appended to this list during the iteration.
      for (const at of levels[level]!) {
        const verdict = this.#visit(at)
        if (verdict !== null) return verdict === 'stopped' ? this.#report(null, false) : this.#report(verdict, false)
        for (const { room, cut, choice, isDeviation } of this.#successors(at)) {
          const cost = level + (isDeviation && deviations !== null ? 1 : 0)
          if (cost > (deviations ?? 0)) continue
          const roomIndex = this.#intern(at, room, cut, choice, cost)
          if (roomIndex === null) return this.#report(null, false)
          if (roomIndex !== -1) (levels[cost] ??= []).push(roomIndex)
        }
      }
    }
    return this.#report(null, true)
  }

  /** Checks the invariants in one room state, and whether the search must stop. */
  #visit(at: number): Counterexample | 'stopped' | null {
    const room = this.#roomAt(at)
    const broken = this.#findViolation(room)
    if (broken !== null) return { ...broken, schedule: this.#scheduleTo(at) }
    const { progress } = this.options
    if (progress === 'every' || (progress === 'drained' && this.#fairStep(at, room) === null)) {
      const stalled = this.#findStall(room)
      if (stalled !== null) return { ...stalled.problem, schedule: [...this.#scheduleTo(at), ...stalled.trace] }
    }
    return this.#graph.full ? 'stopped' : null
  }

  /** Returns the next step of the fair schedule, or null if none remains within the bounds. */
  #fairStep(at: number, room: RoomState): Choice | null {
    const { heights, slots } = this.options
    return this.#fairChoice(room, heights, START_MS + slots * SLOT_MS, this.#rooms.cut(at))
  }

  #successors(at: number): { room: RoomState; cut: number; choice: Choice; isDeviation: boolean }[] {
    const { deviations, maxSteps } = this.options
    if (this.#rooms.depth(at) >= maxSteps) return []
    const room = this.#roomAt(at)
    const cut = this.#rooms.cut(at)
    const fairStep = deviations === null ? null : this.#fairStep(at, room)
    const successors: { room: RoomState; cut: number; choice: Choice; isDeviation: boolean }[] = []
    if (fairStep !== null)
      successors.push({ room: this.#follow(room, fairStep), cut, choice: fairStep, isDeviation: false })
    if (deviations !== null && fairStep === null) this.#rooms.setTerminal(at)
    if (deviations !== null && this.#rooms.deviations(at) >= deviations) return successors
    for (const choice of this.#choices(room)) {
      const after = this.#follow(room, choice)
      if (after !== room) successors.push({ room: after, cut, choice, isDeviation: true })
    }
    if (deviations === null && successors.length === 0) this.#rooms.setTerminal(at)
    if (deviations !== null) {
      for (let replica = 0; replica < HONEST; replica++)
        successors.push({ room, cut: cut ^ (1 << replica), choice: { replica, code: TOGGLE_CUT }, isDeviation: true })
    }
    return successors
  }

  /**
   * Adds a room state to the list.
   * @returns its index if it is new, -1 if it is known, or null if a limit on states has been
   *   reached
   */
  #intern(from: number, room: RoomState, cut: number, choice: Choice, deviations: number): number | null {
    this.#transitions++
    const depth = this.#rooms.depth(from) + 1
    const paths = this.#rooms.paths(from)
    const indexByKey = this.#indexByKey[cut]!
    const key = keyOf(room)
    const known = indexByKey.get(key)
    if (known !== undefined) {
      if (this.#rooms.depth(known) === depth) this.#rooms.addPaths(known, paths)
      return -1
    }
    if (this.#rooms.length >= this.options.maxStates || this.#graph.full) return null
    const roomIndex = this.#rooms.length
    indexByKey.set(key, roomIndex)
    this.#rooms.add(room, cut, from, choice, depth, deviations, paths)
    return roomIndex
  }

  #roomAt(at: number): RoomState {
    return Array.from(
      { length: HONEST },
      (_, replica) => this.#graph.states[replica]![this.#rooms.replicaStateId(at, replica)]!
    )
  }

  #report(violation: Counterexample | null, exhausted: boolean): ExploreReport {
    const { length } = this.#rooms
    let depth = 0
    for (let at = 0; at < length; at++) depth = Math.max(depth, this.#rooms.depth(at))
    let schedules = 0
    for (let at = 0; at < length; at++) if (this.#rooms.isTerminal(at)) schedules += this.#rooms.paths(at)
    return {
      states: length,
      replicaStates: this.#graph.states.reduce((sum, { length }) => sum + length, 0),
      transitions: this.#transitions,
      schedules,
      depth,
      exhausted: exhausted && depth < this.options.maxSteps,
      progressChecked: this.#progressChecked,
      violation,
      audited: this.#graph.audit()
    }
  }

  #scheduleTo(at: number): string[] {
    const steps: string[] = []
    for (let roomIndex = at; this.#rooms.from(roomIndex) !== -1; roomIndex = this.#rooms.from(roomIndex)) {
      const choice = this.#rooms.choice(roomIndex)
      if (choice.code !== TOGGLE_CUT) steps.push(this.#describeChoice(choice))
      else
        steps.push(
          `replica ${choice.replica} ${(this.#rooms.cut(roomIndex) >> choice.replica) & 1 ? 'is disconnected' : 'is reconnected'}`
        )
    }
    return steps.reverse()
  }

  /**
   * Applies a choice.
   * @returns the same object if the choice changes nothing
   */
  #follow(room: RoomState, { replica, code }: Choice): RoomState {
    const before = room[replica]!
    const after = this.#graph.after(before, code)
    return after === before ? room : room.map(state => (state === before ? after : state))
  }

  /**
   * Returns a violation that a single replica has recorded (S2, S3, S5), or a fork between two
   * replicas (S1), or null.
   */
  #findViolation(room: RoomState): { invariant: CheckedInvariant; detail: string } | null {
    if (this.options.onlyForks !== true) for (const { problem } of room) if (problem !== null) return problem
    for (const { number, finals } of room) {
      for (const other of room) {
        for (let height = 1; height < Math.min(finals.length, other.finals.length); height++) {
          if (finals[height] !== other.finals[height])
            return {
              invariant: 'S1',
              detail: `height ${height}: replica ${number} finalised block ${finals[height]}, but replica ${other.number} finalised block ${other.finals[height]}`
            }
        }
      }
    }
    return null
  }

  /** Returns every step that is possible in this room state within the bounds. */
  #choices(room: RoomState): Choice[] {
    const { heights, slots, crashes } = this.options
    const until = START_MS + slots * SLOT_MS
    const choices: Choice[] = []
    const votersByVote = this.#votesIn(room)
    const made = room.flatMap(state => state.made)
    const mayCrash = room.reduce((sum, { restarts }) => sum + restarts, 0) < crashes
    for (const state of room) {
      for (const block of this.#arrivals(
        state,
        [...made, ...[...state.blocks].flatMap(parent => this.#equivocations(parent, heights))],
        heights
      ))
        choices.push({ replica: state.number, code: encodeStep({ do: 'block', block }) })
      for (const [vote, who] of votersByVote) {
        const step = this.#quorumFor(state, vote, who | (1 << ADVERSARY), heights)
        if (step !== null) choices.push({ replica: state.number, code: encodeStep(step) })
      }
      // A replica that has passed the last explored height needs no more timers.
      if (state.wakeAt <= until && state.round <= heights)
        choices.push({ replica: state.number, code: encodeStep({ do: 'timer' }) })
      if (mayCrash) choices.push({ replica: state.number, code: encodeStep({ do: 'crash' }) })
    }
    return choices
  }

  #equivocations(parent: number, heights: number): readonly number[] {
    return this.#table.blocks[parent]!.height < heights ? this.#table.adversaryBlocks(parent) : []
  }

  /**
   * Returns the blocks that the replica lacks and that a consensus rule would act on if they
   * arrived now.
   */
  #arrivals(state: ReplicaState, blocks: readonly number[], heights: number): number[] {
    return blocks.filter(block => {
      const { height, parent } = this.#table.blocks[block]!
      if (height > heights || height < state.finals.length || state.blocks.has(block)) return false
      const below = this.#table.idOf(parent)
      if (state.parents.has(below)) return true
      return state.blocks.has(below) && (state.certificates.has(block * 2) || state.certificates.has(block * 2 + 1))
    })
  }

  /** Maps each encoded vote to the bitmask of honest replicas that have cast it. */
  #votesIn(room: RoomState): Map<number, number> {
    const votersByVote = new Map<number, number>()
    for (const { number, votes } of room)
      for (const vote of votes) votersByVote.set(vote, (votersByVote.get(vote) ?? 0) | (1 << number))
    return votersByVote
  }

  #quorumFor(state: ReplicaState, vote: number, who: number, heights: number): Step | null {
    const block = vote >> 1
    const { height } = this.#table.blocks[block]!
    if (
      height > heights ||
      height < state.finals.length ||
      state.certificates.has(vote) ||
      popcount(who) < this.#quorum
    )
      return null
    return { do: 'votes', kind: (vote & 1) + 1, block, who }
  }

  // -------------------------------------------------------------------------------------- liveness

  /**
   * Checks liveness from this state: a new block must be finalised if the Byzantine replica stays
   * silent and the network is fair. A fair network advances the clocks only after all replicas have
   * every message that any honest replica has sent or received.
   * @returns the violation and the steps that lead to it, or null
   */
  #findStall(room: RoomState): { problem: { invariant: CheckedInvariant; detail: string }; trace: string[] } | null {
    const path: number[] = []
    const taken: Choice[] = []
    const height = (of: RoomState): number => Math.min(...of.map(({ finals }) => finals.length))
    const goal = Math.max(...room.map(({ finals }) => finals.length)) + 1
    this.#progressChecked++
    for (let at = room; height(at) < goal;) {
      const key = keyOf(at)
      if (this.#graph.full) return null
      if (this.#knownToProgress.has(key)) break
      path.push(key)
      const choice =
        path.length > MAX_FAIR_STEPS ? null : this.#fairChoice(at, this.options.heights + MAX_FAIR_HEIGHTS, Infinity, 0)
      if (choice === null) {
        const trace = this.#describeFairSteps(taken.slice(0, MAX_REPORTED_STEPS))
        if (taken.length > trace.length) trace.push(`fair: ${taken.length - trace.length} more steps omitted`)
        return {
          problem: { invariant: 'L1', detail: `no block is finalised at height ${height(at)} on a fair network` },
          trace
        }
      }
      const after = this.#follow(at, choice)
      taken.push(choice)
      const broken = this.#findViolation(after)
      if (broken !== null) return { problem: broken, trace: this.#describeFairSteps(taken) }
      at = after
    }
    for (const key of path) this.#knownToProgress.add(key)
    return null
  }

  /**
   * Returns the next step of a fair schedule. Anything that one replica has is delivered to all
   * connected replicas. When nothing is left to deliver, the earliest timer fires.
   */
  #fairChoice(room: RoomState, heights: number, until: number, cut: number): Choice | null {
    const known = [...new Set(room.flatMap(({ blocks, made, finals }) => [...made, ...finals, ...blocks]))]
    const votersByVote = this.#votesIn(room)
    // A certificate that a replica holds may include the Byzantine vote as well as honest votes.
    for (const { certificates } of room)
      for (const vote of certificates) votersByVote.set(vote, (votersByVote.get(vote) ?? 0) | (1 << ADVERSARY))
    for (const state of room) {
      if ((cut >> state.number) & 1) continue
      const [block] = this.#arrivals(state, known, heights)
      if (block !== undefined) return { replica: state.number, code: encodeStep({ do: 'block', block }) }
      for (const [vote, who] of votersByVote) {
        const step = this.#quorumFor(state, vote, who, heights)
        if (step !== null) return { replica: state.number, code: encodeStep(step) }
      }
    }
    const waiting = room.filter(({ round, wakeAt }) => round <= heights && wakeAt < Infinity && wakeAt <= until)
    const first = waiting.reduce<ReplicaState | null>(
      (best, state) => (best === null || state.wakeAt < best.wakeAt ? state : best),
      null
    )
    return first === null ? null : { replica: first.number, code: encodeStep({ do: 'timer' }) }
  }

  #describeFairSteps(choices: readonly Choice[]): string[] {
    return choices.map(choice => `fair: ${this.#describeChoice(choice)}`)
  }

  #describeChoice({ replica, code }: Choice): string {
    const step = decodeStep(code)
    switch (step.do) {
      case 'block':
        return `replica ${replica} receives ${this.#table.describe(step.block)}`
      case 'votes': {
        const voters = Array.from({ length: REPLICA_COUNT }, (_, i) => i).filter(i => (step.who >> i) & 1)
        const names = voters.map(voter => (voter === ADVERSARY ? 'the Byzantine replica' : `replica ${voter}`))
        return `replica ${replica} receives votes to ${step.kind === VOTE_FINALISE ? 'finalise' : 'notarise'} block ${step.block} from ${names.join(', ')}`
      }
      case 'timer':
        return `replica ${replica}: the next timer fires`
      case 'crash':
        return `replica ${replica} crashes and restarts`
    }
  }
}

function keyOf(room: RoomState): number {
  return room.reduce((key, { id }) => key * MAX_REPLICA_STATES + id, 0)
}

/**
 * Explores the reachable room states. Checks safety (S1, S2, S3, S5) in each and, if requested,
 * liveness (L1). Stops at the first violation.
 */
export function explore(options: ExploreOptions): ExploreReport {
  return new Explorer(options).run()
}

/**
 * Formats a report for the terminal.
 * @param seconds the elapsed wall-clock time
 */
export function formatExploreReport({ violation, ...report }: ExploreReport, seconds: number): string[] {
  const { states, replicaStates, transitions, schedules, depth, exhausted, progressChecked, audited } = report
  const steps =
    violation === null
      ? []
      : [`${violation.invariant}: ${violation.detail}`, ...violation.schedule.map((step, i) => `  ${i + 1}. ${step}`)]
  return [
    ...steps,
    `${states} states (${replicaStates} replica states), ${transitions} transitions, ${schedules.toExponential(1)} schedules of up to ${depth} steps`,
    `${progressChecked} liveness checks, ${audited} steps of merged histories audited, ${seconds.toFixed(1)} s`,
    violation === null
      ? exhausted
        ? 'the search is complete within the bounds, no violation'
        : 'the search is incomplete, no violation so far'
      : 'violated'
  ]
}
