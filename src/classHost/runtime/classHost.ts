/**
 * Hosts a room's class, independently of the transport. It is used by a server's `/api/class` endpoint, and by the tab
 * that founded a room without a server. It checks who has made a call, and replies to a change only once that is stored.
 * "The class" in docs/internals/architecture.md gives an overview.
 */
import type { CallOf } from '#shared/classroom/classCall'
import type { ClassCall, ClassFrame, ClassReply, ClassStudent, ClassUpdate } from '#shared/classroom/classroom'
import type { NameOf } from '#shared/classroom/typedNames'
import type { Hex } from '#shared/hex'
import { NO_MATCHES } from '../classState.ts'
import type { MatchSender } from '../matchRequests.ts'
import { publicBoardOf, publicFrameOf } from '../publicBoard.ts'
import type { HostNode } from '../roomSnapshot.ts'
import type { ClassInit } from './classInit.ts'
import { NO_CLASS, NOT_TEACHER, refusalReply, reply } from './classMessages.ts'
import { Lessons } from './lessons.ts'
import type { OpenLesson } from './openLesson.ts'
import { STUDENT_NOT_STORED, StudentDesk } from './studentDesk.ts'
import { placeOf, UNKNOWN_SESSION } from './studentSessions.ts'
import { TeacherDesk } from './teacherDesk.ts'

interface Parts {
  lessons: Lessons
  students: StudentDesk
  teacher: TeacherDesk
}

export class ClassHost {
  readonly init: ClassInit
  /** Made at the first call, because a server locks its data folder after it has made the host. */
  #parts: Parts | null = null

  constructor(init: ClassInit) {
    this.init = init
  }

  get #lesson(): OpenLesson | null {
    return this.#parts?.lessons.open ?? null
  }

  #partsFor(node: HostNode): Parts {
    if (this.#parts !== null) return this.#parts
    const { init } = this
    const lessons = new Lessons(init, node)
    return (this.#parts = {
      lessons,
      students: new StudentDesk(init, lessons),
      teacher: new TeacherDesk(init, lessons)
    })
  }

  /** Returns whether a lesson is open, including one that began before the host restarted. */
  isOpenIn(node: HostNode): boolean {
    return this.#partsFor(node).lessons.open !== null
  }

  /** Whether an experiment has suspended the host's node. */
  get isSuspended(): boolean {
    return this.#lesson?.isSuspended === true
  }

  /** Whether an experiment is the reason why no block becomes final. */
  get explainsStall(): boolean {
    return this.#lesson?.state.explainsStall(this.init.now()) === true
  }

  /** Stops the host's timer, and resolves when its last write has ended. */
  async end(): Promise<void> {
    await this.#parts?.lessons.stop()
  }

  /** Gives a simulated student a place. Only the host calls this, so no page can pose as one. */
  admitSimulated({ name, publicKey }: Pick<ClassStudent, 'name' | 'publicKey'>): void {
    const isAdmitted = this.#lesson?.state.roster.checkIn(publicKey, this.init.now(), {
      called: name,
      isSimulated: true
    })
    if (isAdmitted !== true) this.init.simulated?.()?.dismiss(publicKey)
  }

  /** Returns the typed name of a student of the open class. It is for the teacher alone. */
  readonly typedNameOf: NameOf = publicKey => this.#lesson?.allNames(publicKey)

  /** Returns the student whose page holds this session token, under the name on the chain, unless the teacher has removed them. */
  studentWith(token: string): ClassStudent | null {
    const lesson = this.#lesson
    const publicKey = lesson?.sessions.checkIn(lesson.state, token, this.init.now())
    return lesson?.board.pupils.find(student => student.publicKey === publicKey) ?? null
  }

  /** @param cookieKey the key for which the host has given this browser a cookie */
  async handle(call: ClassCall, node: HostNode, cookieKey: Hex | null = null): Promise<ClassReply> {
    const parts = this.#partsFor(node)
    const { lessons, students, teacher } = parts
    lessons.skipInterruption()
    const lesson = lessons.open
    switch (call.kind) {
      case 'board':
        return reply(students.boardFor(call))
      case 'history':
        return reply(lesson === null ? [] : this.#historyOf(lesson, call, cookieKey))
      case 'projector':
        return reply(await this.#answerProjector(parts, call, node))
      case 'arrival':
        return students.answerArrival(call, node, cookieKey)
      case 'own-results':
        return students.answerOwnResults(call, node, cookieKey)
      case 'teacher':
        return this.init.isTeacher(call.teacher) ? teacher.answer(call, node) : NOT_TEACHER
      case 'greeting':
        return lesson === null ? NO_CLASS : students.greet(lesson, call, cookieKey)
      case 'student':
        return lesson === null ? NO_CLASS : students.answer(lesson, call)
      case 'match':
        return lesson === null ? NO_CLASS : this.#answerMatch(parts, lesson, call)
    }
  }

  #historyOf(lesson: OpenLesson, call: CallOf<'history'>, cookieKey: Hex | null): ClassFrame[] {
    const frames = lesson.history.after(call.after, call.packed)
    const isInClass = this.init.isProjectorKey(call.key ?? '') || placeOf(lesson.state.roster, cookieKey) !== undefined
    return isInClass ? frames : frames.map(frame => publicFrameOf(frame))
  }

  /** Without the key, a projector view opens no lesson, and sees what any visitor does. */
  async #answerProjector(
    { lessons, students }: Parts,
    call: CallOf<'projector'>,
    node: HostNode
  ): Promise<ClassUpdate> {
    const isTeachers = this.init.isProjectorKey(call.key)
    const lesson = isTeachers ? lessons.keepOpen(node) : lessons.open
    if (lesson === null) return students.boardFor(call)
    if (isTeachers) await lessons.codeWritten
    const board = lesson.state.waitingActions.forProjector(lesson.board)
    if (!isTeachers) return lesson.update(publicBoardOf(board), call.since)
    return { ...lesson.update(board, call.since, lesson.projectedNames), invitation: lessons.invitation }
  }

  async #answerMatch(
    { lessons, students, teacher }: Parts,
    lesson: OpenLesson,
    call: CallOf<'match'>
  ): Promise<ClassReply> {
    const identity = this.#identify(lesson, call)
    if ('status' in identity) return identity
    const { nameOf, sender } = identity
    const { match } = lesson.state
    const answer = (match && this.init.matches?.answer(match, sender, call.match, nameOf)) ?? NO_MATCHES
    if (!answer.ok) return refusalReply(409, answer)
    // A request that returns nothing is a change, or repeats one whose write may not have ended.
    const isChange = answer.value === null && call.match.index + 1 === call.match.total
    if (isChange && sender !== null) {
      const isTeacher = sender === 'teacher'
      const isStored = await (isTeacher ? lessons.writes.commit() : students.commitFor(lesson, sender.key))
      if (!isStored) return isTeacher ? teacher.notStored() : STUDENT_NOT_STORED
    }
    return reply({ ...lesson.update(null, 0), matchReply: JSON.stringify(answer.value) })
  }

  /** Returns who has sent a request about the match and which typed names they may see, or the reply that refuses it. */
  #identify(lesson: OpenLesson, call: CallOf<'match'>): { sender: MatchSender; nameOf: NameOf } | ClassReply {
    const { credential, role } = call
    if (role === 'teacher')
      return this.init.isTeacher(credential) ? { sender: 'teacher', nameOf: lesson.allNames } : NOT_TEACHER
    if (role === 'projector')
      return { sender: null, nameOf: this.init.isProjectorKey(credential) ? lesson.projectedNames : () => undefined }
    const key = lesson.sessions.checkIn(lesson.state, credential, this.init.now())
    if (key === null || lesson.state.roster.isRemoved(key)) return UNKNOWN_SESSION
    return { sender: { key }, nameOf: lesson.namesSeenBy(key) }
  }
}
