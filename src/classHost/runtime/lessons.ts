/** Opens, polls, stores and closes the lessons of a host, one at a time. */
import type { ClassResults } from '#shared/classroom/classroom'
import type { ClassArrival, ClassInvitation } from '#shared/classroom/group'
import { pastClassOf } from '#shared/classroom/pastClass'
import type { PastClass } from '#shared/classroom/pastClass'
import { AwakeClock } from '#node/awakeClock'
import { ClassState } from '../classState.ts'
import { CodeCheck, drawInvitation } from '../invitation.ts'
import { PreparedQuestions } from '../preparedQuestions.ts'
import { roomSnapshotOf } from '../roomSnapshot.ts'
import type { HostNode } from '../roomSnapshot.ts'
import { CLASS_IDLE_TIMEOUT_MS, ClassArchive, MAX_BREAK_MS } from './classArchive.ts'
import type { ClassInit } from './classInit.ts'
import type { ClassRecord } from './classRecord.ts'
import { OpenLesson } from './openLesson.ts'
import { SharedWrites } from './sharedWrites.ts'
import { StudentSessions } from './studentSessions.ts'

/** How often the host polls its node while a lesson is open. */
const POLL_INTERVAL_MS = 500
/** A longer time between two polls is sleep or a clock step. A hidden tab may poll once a minute. */
const MAX_POLL_GAP_MS = 65_000
/** How often the changes that no request has made are saved, such as the verdict on a prediction. */
const SAVE_INTERVAL_MS = 2000
/** The time of the teacher's last request is saved at this resolution, to avoid constant writes. */
const SAVED_TIME_RESOLUTION_MS = 60_000

/** A lesson whose students and results can be read, whether or not it is open. */
export type Lesson = Pick<OpenLesson, 'state' | 'startedAt'>

export class Lessons {
  private readonly init: ClassInit
  readonly archive: ClassArchive
  readonly prepared: PreparedQuestions
  readonly writes = new SharedWrites(() => {
    this.#record()
    return this.archive.write()
  })
  /** The write of the present code. No screen shows the code before that has ended, or a kill could change it. */
  codeWritten: Promise<unknown> = Promise.resolve()
  readonly #codes = new CodeCheck()
  #open: OpenLesson | null = null
  /** The latest lesson while it is closed, once a student has needed it. */
  #closed: Lesson | null = null
  /** The time of the last request from the teacher's screen or projector view. */
  #taughtAt = -Infinity
  #recordedAt = -Infinity
  /** The last time at which the open lesson had not ended. */
  #runningAt = -Infinity
  readonly #awake = new AwakeClock(MAX_POLL_GAP_MS)
  /** The wall clock minus `#awake`, as last read. It changes only with an interruption. */
  #wallOffset: number | null = null
  #stopPolling: (() => void) | null = null
  #hasPollFailed = false

  /** Reads the storage, and continues the lesson that was open in this room when the host stopped. */
  constructor(init: ClassInit, node: HostNode) {
    this.init = init
    const now = init.now()
    this.archive = new ClassArchive(init.file, now)
    const { latest } = this.archive
    this.prepared = new PreparedQuestions(now, latest?.prepared)
    if (this.archive.phaseOf(node.networkId, now) !== 'open') return
    this.#taughtAt = latest!.taughtAt
    this.#start(node, false)
  }

  get open(): OpenLesson | null {
    return this.#open
  }

  /** Returns the latest lesson in this node's room without opening it, or null if the room has had none. */
  latestIn(node: HostNode): Lesson | null {
    const record = this.archive.latest
    if (record?.class.networkId !== node.networkId) return null
    return this.#open ?? (this.#closed ??= { state: this.#stateOf(record, node), startedAt: record.startedAt })
  }

  /** Records a request from the teacher's screen or projector view, and opens a lesson if necessary. */
  keepOpen(node: HostNode): OpenLesson {
    if (this.#open !== null && this.#open.state.snapshot.networkId !== node.networkId) this.close()
    this.#taughtAt = this.init.now()
    return this.#open ?? this.#start(node, this.archive.phaseOf(node.networkId, this.#taughtAt) === 'over')
  }

  /** Moves the open lesson to the past, and opens the group's next one. */
  startNext(node: HostNode): void {
    this.close()
    this.#start(node, true)
  }

  close(): void {
    this.#record()
    this.#open?.close()
    this.#open = null
    void this.#save()
  }

  /** Stops polling, and resolves when the last write has ended. */
  async stop(): Promise<void> {
    this.#stopPolling?.()
    this.#stopPolling = null
    await this.writes.commit()
  }

  resultsOf({ state }: Lesson): ClassResults {
    return this.prepared.numbered(state.results(this.init.now()))
  }

  /** Returns a lesson's results in the form of a past one, or null if it has none. */
  asPast(lesson: Lesson, networkId = lesson.state.snapshot.networkId): PastClass | null {
    return pastClassOf(networkId, lesson.startedAt, this.resultsOf(lesson))
  }

  checkCode(given: string, state: ClassState | undefined): ClassArrival['code'] {
    return this.init.needsCode ? this.#codes.check(given, state?.invitation, this.init.now()) : 'accepted'
  }

  replaceCode(): void {
    if (this.#open?.state.invitation === undefined) return
    this.#open.state.invitation = drawInvitation(this.init.draw)
    this.codeWritten = this.#save()
  }

  /** For the teacher's screen and projector view alone. */
  get invitation(): ClassInvitation | undefined {
    const invitation = this.#open?.state.invitation
    return invitation && { ...invitation, ...(this.#codes.isRationed(this.init.now()) && { isRationed: true }) }
  }

  /** Keeps sleep and clock steps from counting as the absence of the teacher or the students, unless they outlast any break. */
  skipInterruption(): void {
    const now = this.init.now()
    const offset = now - this.#awake.read(now)
    const skippedMs = offset - (this.#wallOffset ?? offset)
    this.#wallOffset = offset
    if (skippedMs === 0 || this.#open === null) return
    if (skippedMs > MAX_BREAK_MS) return this.close()
    this.#taughtAt += skippedMs
    this.#open.state.roster.shiftTimes(skippedMs)
  }

  /** @param isNew whether the stored lesson moves to the past. Otherwise it continues. */
  #start(node: HostNode, isNew: boolean): OpenLesson {
    const { init } = this
    const { latest } = this.archive
    const state = this.#stateOf(isNew ? { class: latest && this.#finish(latest, node) } : latest!, node)
    if (init.needsCode) state.invitation ??= drawInvitation(init.draw)
    const sessions = new StudentSessions(init.token, given => this.checkCode(given, state))
    // A lesson's start is part of its id, so two lessons must not share one.
    const startedAt = isNew ? Math.max(init.now(), (latest?.startedAt ?? 0) + 1) : latest!.startedAt
    this.#open = new OpenLesson(init, state, sessions, startedAt, node)
    this.#closed = null
    this.#runningAt = init.now()
    this.#stopPolling ??= init.every(POLL_INTERVAL_MS, () => this.#pollSafely())
    this.#record()
    this.codeWritten = this.#save()
    return this.#open
  }

  /** @returns the group of the node's room, if it has one */
  #finish(record: ClassRecord, node: HostNode): ClassRecord['class'] | null {
    const state = this.#stateOf(record, node)
    // The record can be from another room than the node's.
    const { networkId } = record.class
    const results = this.asPast({ state, startedAt: record.startedAt }, networkId)
    return this.archive.finish({ ...state.saved, networkId }, results, state.roster, node.networkId)
  }

  #stateOf(stored: { class: ClassRecord['class'] | null; match?: ClassRecord['match'] }, node: HostNode): ClassState {
    const { address, draw, matches, now } = this.init
    const snapshot = roomSnapshotOf(node, node.slices().agents, address(), 0)
    return new ClassState(snapshot, draw, now(), stored.class, roster =>
      matches?.open(roster, draw, now(), stored.match)
    )
  }

  #record(): void {
    if (this.#open === null) return
    const { startedAt, state } = this.#open
    this.#recordedAt = this.init.now()
    this.archive.record({
      startedAt,
      taughtAt: SAVED_TIME_RESOLUTION_MS * Math.floor(this.#taughtAt / SAVED_TIME_RESOLUTION_MS),
      class: state.saved,
      match: state.match?.saved,
      ...(this.prepared.all.length > 0 && { prepared: this.prepared.all })
    })
  }

  #save(): Promise<unknown> {
    return this.writes.commit().catch(this.init.onError)
  }

  /** Reports only the first of consecutive failures, which would otherwise flood the log. */
  #pollSafely(): void {
    try {
      this.#poll()
      this.#hasPollFailed = false
    } catch (error) {
      if (!this.#hasPollFailed) this.init.onError(error)
      this.#hasPollFailed = true
    }
  }

  #poll(): void {
    this.skipInterruption()
    const node = this.init.node()
    const now = this.init.now()
    if (node === null || this.#open === null) return
    if (now - this.#taughtAt > CLASS_IDLE_TIMEOUT_MS || node.networkId !== this.#open.state.snapshot.networkId) {
      this.close()
      return void this.stop().catch(this.init.onError)
    }
    if (!this.#open.state.isOver) this.#runningAt = now
    // A screen that is left open must not add next week's questions to a lesson that has ended.
    if (now - this.#runningAt > MAX_BREAK_MS) return this.startNext(node)
    this.#open.poll(node)
    if (Math.abs(now - this.#recordedAt) >= SAVE_INTERVAL_MS) void this.#save()
  }
}
