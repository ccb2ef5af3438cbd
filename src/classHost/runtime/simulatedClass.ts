/**
 * The rules for a class's simulated students: how many there may be, when one volunteers to
 * equivocate, and when they leave. The host's `SimulatedNodes` runs their nodes.
 */
import { keepsSeat, VOLUNTEER_BLOCKS } from '#shared/classroom/hall'
import { needsVolunteer } from '#shared/classroom/readiness'
import type { ClassBoard, ClassStudent, TeacherCommand } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import type { SimulationView } from '#shared/classroom/simulatedStudents'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { ClassState } from '../classState.ts'
import { MAX_STUDENTS } from '../roster.ts'

/**
 * The maximum number of simulated students. It is enough for a teacher who rehearses a class of
 * thirty alone, which keeps two slow cores busy.
 */
export const MAX_SIMULATED_STUDENTS = 32

/** Runs the nodes of simulated students. */
export interface SimulatedNodes extends Pick<SimulationView, 'failure' | 'obstacle'> {
  /** The students who have been added and not dismissed, oldest first. */
  readonly keys: readonly Hex[]
  /** The most students that the host can run now, and whether its other rooms are why. If omitted, it has no limit of its own. */
  readonly capacity?: { max: number; isServerBusy: boolean }
  /** Whether the students behave like bots, including those who join later. */
  isSociable: boolean
  /** Starts a student with a new key. Returns false if too many dismissed nodes are still running. */
  add(): boolean
  /** Makes a student say goodbye and stop. */
  dismiss(publicKey: Hex): void
  /** Makes a student volunteer for the Byzantine experiment. */
  volunteer(publicKey: Hex): void
}

const OBSTACLES: Record<NonNullable<SimulationView['obstacle']>, string> = {
  'no-server': 'simulated students run on a server, so open more tabs instead',
  invited: 'simulated students cannot vote in a room for invited members',
  stake: 'simulated students cannot vote in a room where votes need a deposit',
  space: 'simulated students cannot vote in a room where votes need disk space',
  'no-recovery': 'simulated students need a room that this server founded and recovers automatically'
}

const BUSY = fail('busy', 'an experiment is still running, so end it first')

export class SimulatedClass {
  readonly pool: () => SimulatedNodes | null

  /** @param pool returns null if the host cannot run simulated students */
  constructor(pool: () => SimulatedNodes | null) {
    this.pool = pool
  }

  #has(publicKey: Hex): boolean {
    return this.pool()?.keys.includes(publicKey) === true
  }

  view({ roster }: ClassState): SimulationView {
    const pool = this.pool()
    if (pool === null) return { count: 0, max: 0, obstacle: 'no-server', failure: null }
    const { capacity, failure, isSociable, keys, obstacle } = pool
    const people = roster.attending.filter(key => !roster.members.get(key)!.isSimulated)
    const places = obstacle === null ? Math.max(0, Math.min(MAX_SIMULATED_STUDENTS, MAX_STUDENTS - people.length)) : 0
    const max = Math.min(places, capacity?.max ?? Infinity)
    const isServerBusy = capacity?.isServerBusy === true && max < places
    return { count: keys.length, max, obstacle, failure, isSociable, ...(isServerBusy && { isServerBusy }) }
  }

  /** Executes a teacher's command, or returns null if it does not concern simulated students. */
  execute(state: ClassState, board: ClassBoard, command: TeacherCommand): Result<null> | null {
    if (command.kind === 'simulate') return this.#resize(state, board, command.count)
    if (command.kind === 'sociable') return this.#setSociable(command.on)
    if (command.kind === 'volunteer') return this.#volunteer(state, board)
    const isRemoval = command.kind === 'erase' || (command.kind === 'remove' && !command.back)
    return isRemoval && this.#has(command.who) ? this.#remove(board, command.who) : null
  }

  /** Adds students, or dismisses the newest ones, until there are `count`. */
  #resize(state: ClassState, board: ClassBoard, count: number): Result<null> {
    const pool = this.pool()
    const { max, obstacle } = this.view(state)
    if (pool === null || obstacle !== null) return fail('cannot-simulate', OBSTACLES[obstacle ?? 'no-server'])
    if (!Number.isInteger(count) || count < 0 || count > Math.max(max, pool.keys.length))
      return fail('bad-count', `the number of simulated students must be a whole number from 0 to ${max}`)
    if (board.experiment !== null) return BUSY
    if (board.isOver && count > 0) return fail('class-over', 'the class has ended, so reopen it first')
    for (const publicKey of pool.keys.slice(count)) pool.dismiss(publicKey)
    while (pool.keys.length < count)
      if (!pool.add()) return fail('busy', 'earlier simulated students are still leaving, so try again in a moment')
    return ok(null)
  }

  #setSociable(on: boolean): Result<null> {
    const pool = this.pool()
    if (pool === null) return fail('cannot-simulate', OBSTACLES['no-server'])
    pool.isSociable = on
    return ok(null)
  }

  /** Dismisses one student. Cutting it off like a removed person would lose its goodbye. */
  #remove(board: ClassBoard, publicKey: Hex): Result<null> {
    if (board.experiment !== null) return BUSY
    this.pool()?.dismiss(publicKey)
    return ok(null)
  }

  /** The next class starts with quiet students again. */
  dismissAll(): void {
    const pool = this.pool()
    if (pool?.isSociable === true) pool.isSociable = false
    for (const publicKey of pool?.keys ?? []) pool?.dismiss(publicKey)
  }

  /** Makes a simulated student volunteer for the running Byzantine experiment. */
  #volunteer(state: ClassState, board: ClassBoard): Result<null> {
    if (!needsVolunteer(board)) return fail('no-volunteer-needed', 'no experiment is waiting for a volunteer')
    const chosen = candidatesOf(state, board).find(({ isSimulated }) => isSimulated)
    if (chosen === undefined) return fail('too-few', 'no simulated student votes yet')
    this.pool()?.volunteer(chosen.publicKey)
    return ok(null)
  }

  /** Reacts to the course of the lesson. Nobody joins or leaves while an experiment runs. */
  follow(state: ClassState, board: ClassBoard): void {
    const pool = this.pool()
    if (pool === null) return
    if (board.experiment !== null) {
      if (candidatesOf(state, board).every(({ isSimulated }) => isSimulated)) this.#volunteer(state, board)
    } else if (board.isOver) this.dismissAll()
    else for (const publicKey of pool.keys) if (isConvicted(state, publicKey) && pool.add()) pool.dismiss(publicKey)
  }

  /** Deletes the roster's entries for students who have been dismissed or have stopped. */
  forgetDeparted({ roster }: ClassState): void {
    for (const [publicKey, { isSimulated }] of roster.members)
      if (isSimulated && !this.#has(publicKey)) roster.forget(publicKey)
  }
}

const isConvicted = ({ snapshot }: ClassState, key: Hex): boolean => snapshot.convicted.includes(key)

/** Returns the students whose nodes could sign two blocks in one turn. */
const candidatesOf = (state: ClassState, { pupils }: ClassBoard): ClassStudent[] =>
  pupils.filter(
    student =>
      keepsSeat(student, state.finalHeight + VOLUNTEER_BLOCKS) &&
      student.state === 'here' &&
      !isConvicted(state, student.publicKey)
  )
