/** Answers the calls of students, and of the pages that want to become one. */
import type { CallOf } from '#shared/classroom/classCall'
import type { ClassReply, ClassUpdate, StudentCommand } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { ok } from '#core/result'
import type { Result } from '#core/result'
import type { ClassState } from '../classState.ts'
import type { HostNode } from '../roomSnapshot.ts'
import { readStudentReport } from '../studentReport.ts'
import { ownLessonsOf } from '../termResults.ts'
import type { ClassInit } from './classInit.ts'
import { errorReply, NO_CLASS, notStored, reply } from './classMessages.ts'
import type { Lessons } from './lessons.ts'
import type { OpenLesson } from './openLesson.ts'
import { placeOf, RETURN_WAITING, UNKNOWN_SESSION } from './studentSessions.ts'

export const STUDENT_NOT_STORED = notStored(
  'This has reached the class, but the class cannot save it at the moment. Keep this page open, and tell the teacher.'
)

export class StudentDesk {
  private readonly init: ClassInit
  private readonly lessons: Lessons

  constructor(init: ClassInit, lessons: Lessons) {
    this.init = init
    this.lessons = lessons
  }

  /** Returns the board that anyone may read, which is null while no lesson is open. */
  boardFor({ brief = false, since }: Pick<CallOf<'board'>, 'brief' | 'since'>): ClassUpdate {
    return this.lessons.open?.updateForVisitor(since, brief) ?? this.#withoutBoard
  }

  get #withoutBoard(): ClassUpdate {
    return { now: this.init.now(), board: null, signedCommand: null }
  }

  answerArrival({ code }: CallOf<'arrival'>, node: HostNode, cookieKey: Hex | null): ClassReply {
    const state = this.lessons.latestIn(node)?.state
    const place = state && placeOf(state.roster, cookieKey)
    const student = state &&
      place !== undefined && {
        name: state.roster.typedNameOf(place) ?? state.roster.publicNameOf(place),
        isPresent: !state.roster.isVacant(place, this.init.now())
      }
    const arrival = { code: this.lessons.checkCode(code, state), ...(student && { student }) }
    return reply({ ...this.boardFor({ brief: true, since: 0 }), arrival })
  }

  /** Leaves out a lesson that may continue, because its results would give away the correct answers. */
  answerOwnResults({ token }: CallOf<'own-results'>, node: HostNode, cookieKey: Hex | null): ClassReply {
    const { archive, open } = this.lessons
    const now = this.init.now()
    const latest = this.lessons.latestIn(node)
    if (latest === null) return UNKNOWN_SESSION
    const { state } = latest
    const key = token === '' ? cookieKey : (open?.sessions.checkIn(state, token, now) ?? null)
    const student = placeOf(state.roster, key)
    if (student === undefined) return UNKNOWN_SESSION
    const isOver = state.isOver || (open === null && archive.phaseOf(node.networkId, now) === 'over')
    const lessons = archive.lessonsOf(node.networkId, isOver ? this.lessons.asPast(latest) : null)
    return reply({ ...this.#withoutBoard, ownResults: ownLessonsOf(student, lessons, state.roster) })
  }

  /** Admits a student even if the write fails, because the page greets again after a restart. */
  async greet(lesson: OpenLesson, call: CallOf<'greeting'>, cookieKey: Hex | null): Promise<ClassReply> {
    const token = lesson.sessions.greet(lesson.state, call, cookieKey, this.init.now())
    if (token === RETURN_WAITING) await this.lessons.writes.commit()
    if (typeof token !== 'string') return token
    lesson.refresh()
    await this.lessons.writes.commit()
    if (lesson.isClosed) return NO_CLASS
    return reply({ ...lesson.updateForStudent(call.publicKey, 0, call.brief === true), token })
  }

  async answer(lesson: OpenLesson, message: CallOf<'student'>): Promise<ClassReply> {
    const { state } = lesson
    const { brief = false, do: command, since, token } = message
    const student = lesson.sessions.checkIn(state, token, this.init.now())
    if (student === null) return UNKNOWN_SESSION
    // A removed student's page keeps polling, so that it notices when the teacher brings it back.
    if (state.roster.isRemoved(student)) return reply(lesson.updateForStudent(student, since, brief))
    recordPresence(state, student, message, this.init.now())
    if (command !== undefined) {
      const result = execute(state, student, command)
      if (!result.ok) {
        const lead = result.code === 'name-locked' ? 'Your name was not changed' : 'Choose another name'
        return errorReply(400, result.code, `${lead}: ${result.detail}.`)
      }
      // In a large class, where hundreds answer within seconds, the board waits for the next poll.
      if (!state.isLarge) lesson.refresh()
      if (!(await this.commitFor(lesson, student))) return STUDENT_NOT_STORED
    }
    // The student may have passed the place to another device.
    if (lesson.isClosed || !state.roster.members.has(student)) return UNKNOWN_SESSION
    // A page takes `answer` and `ownEntry` as receipts, whichever request they come with.
    const isStored = this.lessons.writes.isStored(lesson.changes.get(student) ?? 0)
    const own = { ...state.privateUpdateOf(student), ...(!isStored && { answer: undefined, ownEntry: undefined }) }
    return reply({ ...lesson.updateForStudent(student, since, brief), ...own })
  }

  /** Resolves to whether the change that this student has just made is stored. */
  commitFor(lesson: OpenLesson, student: Hex): Promise<boolean> {
    lesson.changes.set(student, this.lessons.writes.upcoming)
    return this.lessons.writes.commit()
  }
}

function recordPresence(state: ClassState, student: Hex, message: CallOf<'student'>, now: number): void {
  const { appActions, appError, blocked, isAway, pendingActions = 0, report, wasAway } = message
  state.roster.recordBlock(student, blocked)
  state.roster.recordAway(student, isAway === true)
  if (wasAway === true || blocked !== undefined) state.overload.excuse(student, now)
  state.waitingActions.report(student, pendingActions, appActions)
  if (appError !== undefined) state.appErrors.report(student, appError)
  if (report !== undefined) state.report(student, readStudentReport(report))
}

/** Only a name can be refused. Any other command that comes too late changes nothing. */
function execute(state: ClassState, student: Hex, command: StudentCommand): Result<null> {
  switch (command.kind) {
    case 'name': {
      const renamed = state.roster.rename(student, command.name)
      if (renamed.ok) state.returns.offer(student, command.name)
      return renamed
    }
    case 'answer':
      state.answer(student, command.question, command.option)
      break
    case 'follow':
      state.setParticipation(student, command.follows)
      break
    case 'claim':
      state.returns.decide(student, command.isReturning)
      break
    case 'vouch':
      state.returns.vouch(student, command.who, command.isOwn)
  }
  return ok(null)
}
