/** Answers the teacher's screen, and carries out the commands that reach beyond the open lesson. */
import type { ApiResult } from '#shared/apiResult'
import type { CallOf } from '#shared/classroom/classCall'
import { questionsBeyond } from '#shared/classroom/classQuestions'
import type { ClassReply, ClassResults, ClassUpdate, TeacherCommand } from '#shared/classroom/classroom'
import type { TermResults } from '#shared/classroom/group'
import { resultsOfPast, roomOf } from '#shared/classroom/pastClass'
import type { Hex } from '#shared/hex'
import type { Result } from '#core/result'
import { HandledRequests, LessonSteps } from '../handledRequests.ts'
import type { HostNode } from '../roomSnapshot.ts'
import { termOf, withoutRemoved, withPresentKeys } from '../termResults.ts'
import type { ClassInit, HostControls } from './classInit.ts'
import { errorReply, NO_CLASS, notStored, refusalReply, reply } from './classMessages.ts'
import type { Lessons } from './lessons.ts'
import type { OpenLesson } from './openLesson.ts'
import { rulesChangeIntent } from './rulesChange.ts'

const refuse = (code: string, message: string): ClassReply => errorReply(409, code, message)

const OVERTAKEN = refuse('overtaken', 'This command arrived after a later one, so it was not carried out.')
const NOT_PAUSED = refuse('not-paused', 'The room is not paused, so it needs no restart.')
const NOT_OVER = refuse('not-over', 'This lesson is still running. End it before you start the next one.')
const NO_ADDRESSES = refuse('unknown-address', 'A class without a server has no address.')

/** The commands after which the past lessons could name a student otherwise than the roster does. */
const RENAMING = ['rename', 'remove', 'prune']

/** Null if the command has been carried out. */
type Refusal = ClassReply | null

const refusalOf = (result: Result<unknown>): Refusal => (result.ok ? null : refusalReply(409, result))

export class TeacherDesk {
  private readonly init: ClassInit
  private readonly lessons: Lessons
  readonly #steps = new LessonSteps()
  readonly #handled = new HandledRequests<Refusal>()

  constructor(init: ClassInit, lessons: Lessons) {
    this.init = init
    this.lessons = lessons
  }

  async answer(message: CallOf<'teacher'>, node: HostNode): Promise<ClassReply> {
    const { do: command, requestId } = message
    const { lessons } = this
    const lesson = lessons.keepOpen(node)
    // These need no write, because a download is the remedy while writes fail.
    if (command?.kind === 'results') return this.#reply(message, { results: this.#resultsOf(lesson, command.id) })
    if (command?.kind === 'term') return this.#reply(message, { term: this.#termOf(lesson, command.id) })
    if (command === undefined) {
      await lessons.codeWritten
      return this.#reply(message)
    }
    const refusal = await this.#handled.once(requestId, async () =>
      this.#steps.admit(message) ? this.#execute(lesson, command, node) : OVERTAKEN
    )
    lessons.open?.refresh()
    // A refused list of approvals can have been carried out in part.
    const isStored = await lessons.writes.commit()
    return refusal ?? (isStored ? this.#reply(message) : this.notStored())
  }

  notStored(): ClassReply {
    return notStored(`This has taken effect, but is not saved. ${this.init.file.failure ?? 'Try it again.'}`)
  }

  #reply(message: CallOf<'teacher'>, requested: Partial<ClassUpdate> = {}): ClassReply {
    const { archive, invitation, open: lesson, prepared } = this.lessons
    // A tab replaces its room only after it has replied.
    if (lesson === null) return reply({ now: this.init.now(), board: null, signedCommand: null })
    const { appErrors, questions, returns, roster, snapshot } = lesson.state
    const serial = [lesson.openedAt, lesson.startedAt, roster.namesSerial, questions.serial].join()
    const { waiting } = returns
    const couldAnchor = this.init.controls()?.setSplit !== undefined
    // With a leak, the room resumes by itself without an anchor.
    const mayPause = snapshot.anchor === undefined && !snapshot.hasLeak
    return reply({
      ...lesson.update(lesson.board, message.since, lesson.allNames),
      ...requested,
      invitation,
      group: serial === message.groupSince ? undefined : { serial, students: roster.group, asked: questions.summaries },
      past: archive.listSince(message.pastSince),
      prepared: prepared.listFor(questions.asked, message.preparedSince),
      ...(waiting.length > 0 && { returns: waiting }),
      saveFailure: this.init.file.failure,
      appErrors: appErrors.summaryOf(lesson.board.app?.launch),
      ...(snapshot.draw !== undefined && { hasBacking: true }),
      ...(mayPause && couldAnchor && { lacksAnchor: true })
    } satisfies ClassUpdate)
  }

  /** @param id names a past lesson */
  #resultsOf(lesson: OpenLesson, id: string | undefined): ClassResults | undefined {
    if (id !== undefined) {
      const past = this.#termOf(lesson, id).lessons.find(each => each.id === id)
      return past && resultsOfPast(withoutRemoved(past))
    }
    const results = this.lessons.resultsOf(lesson)
    const isCounted = ({ publicKey }: { publicKey: Hex }): boolean => !lesson.state.roster.isRemoved(publicKey)
    const rounds = results.rounds?.map(places => places.filter(isCounted))
    return { ...results, students: results.students.filter(isCounted), ...(rounds && { rounds }) }
  }

  /** @param id names a past lesson, which can be in another room */
  #termOf(lesson: OpenLesson, id: string | undefined): TermResults {
    const { archive } = this.lessons
    const { roster, snapshot } = lesson.state
    if (id !== undefined && roomOf(id) !== roomOf(snapshot.networkId))
      return termOf(archive.lessonsOf(id).toReversed(), [])
    const lessons = archive.lessonsOf(snapshot.networkId, this.lessons.asPast(lesson)).toReversed()
    return termOf(
      lessons.map(each => withPresentKeys(each, roster)),
      roster.group
    )
  }

  async #execute(lesson: OpenLesson, command: TeacherCommand, node: HostNode): Promise<Refusal> {
    const { archive, prepared } = this.lessons
    const { state } = lesson
    const simulated = lesson.simulated.execute(state, lesson.board, command)
    if (simulated !== null) return refusalOf(simulated)
    switch (command.kind) {
      case 'lesson':
        if (!state.isOver) return NOT_OVER
        this.lessons.startNext(node)
        return null
      case 'next':
        return this.#startNewGroup(state.snapshot.networkId)
      case 'delete':
        archive.delete(command.id)
        return null
      case 'erase':
        return this.#erase(lesson, command.who)
      case 'replace-code':
        this.lessons.replaceCode()
        return null
      case 'address': {
        if (this.init.chooseAddress === undefined) return NO_ADDRESSES
        const failure = await this.init.chooseAddress(command.address)
        return failure && refuse(failure.code, failure.message)
      }
      case 'restart':
        // The teacher's screen may be out of date, and a forced restart of a working room can fork it.
        if (state.isRoomInterrupted || node.status().paused === null) return NOT_PAUSED
        return this.#control(lesson, controls => controls.forceRestart())
      case 'rules':
        return this.#control(lesson, controls => controls.submit(rulesChangeIntent(node.status(), command)))
      case 'save': {
        const before = prepared.all
        const saved = prepared.save(command)
        state.questions.correctKeys(questionsBeyond(before, prepared.all))
        return refusalOf(saved)
      }
      case 'wind': {
        // The projector would show the oldest frame under the time of an earlier one, such as one from before a restart.
        const to = command.to && Math.max(command.to, lesson.history.startsAt)
        return refusalOf(state.execute({ ...command, to }, this.init.now()))
      }
      default: {
        const result = state.execute(command, this.init.now())
        if (RENAMING.includes(command.kind)) archive.followRoster(state.snapshot.networkId, state.roster)
        return refusalOf(result)
      }
    }
  }

  /** If the offers cannot be erased, the student stays among the removed ones, and the teacher can try again. */
  async #erase({ state: { roster } }: OpenLesson, who: Hex): Promise<Refusal> {
    // A student of a room that is set aside has no place here.
    const holder = roster.holderOf(who) ?? who
    const keys = roster.allKeysOf(holder)
    // A removed student can neither offer another file nor pass the place on meanwhile.
    roster.remove(holder)
    const failure = await this.init.eraseOffers?.(keys)
    if (failure) return refuse(failure.code, failure.message)
    // Another screen may have started the next lesson.
    const { archive, open: lesson } = this.lessons
    if (lesson === null) return NO_CLASS
    archive.erase(keys)
    if (lesson.state.roster.members.has(holder))
      for (const key of lesson.state.erase(holder)) lesson.sessions.erase(key)
    return null
  }

  /** If the room cannot be replaced, the lesson resumes with its names and answers, as after a restart. */
  async #startNewGroup(networkId: string): Promise<Refusal> {
    this.lessons.close()
    const problem = await this.init.next()
    const node = this.init.node()
    if (node !== null && (problem || node.networkId !== networkId)) this.lessons.keepOpen(node)
    return problem ? refuse('room-unchanged', problem) : null
  }

  async #control(
    { state }: OpenLesson,
    call: (controls: HostControls) => Promise<ApiResult<unknown>>
  ): Promise<Refusal> {
    const controls = this.init.controls()
    if (controls === null) return refuse('stopped', 'The room is closing. Try again in a moment.')
    const result = await call(controls)
    if (!result.ok) return refuse(result.code, result.message)
    state.endReplay()
    return null
  }
}
