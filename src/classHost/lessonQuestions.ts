/**
 * The questions of one lesson, with each student's answer. An answer is kept under the key that gave it, so that the
 * teacher can merge two entries and separate them again. Of a student's answers to one question, the latest counts.
 */
import type {
  AnsweredQuestion,
  ClassQuestion,
  ClassScore,
  ClassUpdate,
  ExperimentName,
  OwnQuestion,
  TeacherCommand
} from '#shared/classroom/classroom'
import type { AskedSummary } from '#shared/classroom/group'
import type { Hex } from '#shared/hex'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { checkQuestion, isSameQuestion } from './preparedQuestions.ts'
import type { Roster } from './roster.ts'
import type { SavedClass } from './savedClass.ts'

const UNKNOWN_QUESTION = fail('unknown-question', 'this lesson has no such question')

interface Question extends Omit<AnsweredQuestion, 'answers'> {
  /** In the order in which they were given. */
  answers: Map<Hex, number>
  isWithdrawn: boolean
}

/** The question that was asked last, until the lesson moves on. */
interface CurrentQuestion {
  question: Question
  /** The experiment whose result it asks for. */
  about: ExperimentName | null
  isRevealed: boolean
}

type SavedQuestions = Pick<SavedClass, 'question' | 'history' | 'withdrawn'>

export class LessonQuestions {
  private readonly roster: Roster
  private readonly experiment: () => ExperimentName | undefined
  readonly #byId = new Map<number, Question>()
  #current: CurrentQuestion | null = null
  #lastId: number
  /** Changes whenever `summaries` do. */
  serial = 0

  /**
   * @param experiment returns the experiment that is running, or whose result is on the screens
   * @param now starts the questions' ids, so that a restarted host never reuses one
   */
  constructor(roster: Roster, experiment: () => ExperimentName | undefined, now: number, saved: SavedClass | null) {
    this.roster = roster
    this.experiment = experiment
    this.#lastId = now
    if (saved === null) return
    const history = saved.history ?? historyOfFirstRelease(saved)
    for (const { answers, ...question } of history) {
      const isWithdrawn = saved.withdrawn?.includes(question.id) === true
      this.#byId.set(question.id, { ...question, answers: new Map(answers), isWithdrawn })
    }
    for (const key of new Set(history.flatMap(({ answers }) => answers.map(([each]) => each))))
      roster.keepForResults(key)
    const question = saved.question && this.#byId.get(saved.question.id)
    if (question == null) return
    // Releases without a history had other options, which today's verdicts cannot score.
    const about = saved.history === undefined ? null : saved.question!.about
    // A prediction whose experiment the class has seen must not open again.
    if (about === null || question.correct === null)
      this.#current = { question, about, isRevealed: saved.question!.isRevealed }
  }

  get saved(): SavedQuestions {
    const all = [...this.#byId.values()]
    const current = this.#current
    return {
      question: current && { ...wordingOf(current), isRevealed: current.isRevealed },
      history: all.map(({ answers, isWithdrawn: _, ...question }) => ({ ...question, answers: [...answers] })),
      withdrawn: all.flatMap(({ id, isWithdrawn }) => (isWithdrawn ? id : []))
    }
  }

  /** Whether a question takes answers. It stops when its results are shown, or the experiment that it predicts begins. */
  get isOpen(): boolean {
    const current = this.#current
    return current !== null && !current.isRevealed && current.about !== this.experiment()
  }

  /** The current question, unless the screens show an experiment that it does not predict. */
  get #shown(): CurrentQuestion | null {
    const experiment = this.experiment()
    return experiment === undefined || experiment === this.#current?.about ? this.#current : null
  }

  ask({ about, correct, keepsAnswers, options, text }: Extract<TeacherCommand, { kind: 'ask' }>): Result<null> {
    // Only its experiment decides a prediction.
    const checked = checkQuestion({ text, options, correct: about === null ? (correct ?? null) : null })
    if (!checked.ok) return checked
    const open = this.isOpen ? this.#current : null
    if (keepsAnswers === true && open?.about === about && isSameQuestion(open.question, checked.value)) {
      open.question.correct = checked.value.correct
      return ok(null)
    }
    const kind = about !== null && { isPrediction: true }
    const question = { id: ++this.#lastId, ...checked.value, ...kind, answers: new Map(), isWithdrawn: false }
    this.#byId.set(question.id, question)
    this.#moveOn({ question, about, isRevealed: false })
    return ok(null)
  }

  answer(publicKey: Hex, id: number, option: number): void {
    const question = this.isOpen ? this.#current!.question : null
    if (question?.id !== id || !(option in question.options)) return
    question.answers.delete(publicKey)
    question.answers.set(publicKey, option)
    this.roster.keepForResults(publicKey)
  }

  reveal(): void {
    if (this.#shown !== null) this.#shown.isRevealed = true
  }

  /** Takes the question off the screens, if they show one. */
  clear(): void {
    if (this.#shown !== null) this.#moveOn(null)
  }

  /** Call this before an experiment begins. Any other question waits for its end if it is still open, and is otherwise done. */
  makeWayFor(experiment: ExperimentName): void {
    if (this.#current?.about !== experiment && !this.isOpen) this.#moveOn(null)
  }

  /** Marks the option that the experiment has shown to be correct, if the current question predicts it. */
  decide(option: number): void {
    const current = this.#current
    if (current !== null && current.about === this.experiment() && option in current.question.options)
      current.question.correct = option
  }

  setWithdrawn(id: number, isWithdrawn: boolean): Result<null> {
    const question = this.#byId.get(id)
    if (question === undefined) return UNKNOWN_QUESTION
    question.isWithdrawn = isWithdrawn
    if (isWithdrawn && question === this.#current?.question) this.#moveOn(null)
    this.serial++
    return ok(null)
  }

  /** Gives each of the teacher's questions that the class has been asked the correct answer that it has in `saved`. */
  correctKeys(saved: readonly OwnQuestion[]): void {
    for (const question of this.#byId.values())
      question.correct = (saved.findLast(each => isSameQuestion(each, question)) ?? question).correct
  }

  erase(keys: readonly Hex[]): void {
    for (const { answers } of this.#byId.values()) for (const key of keys) answers.delete(key)
  }

  #moveOn(next: CurrentQuestion | null): void {
    if (this.#unused !== null) this.#byId.delete(this.#unused.id)
    this.#current = next
    this.serial++
  }

  /** The current question while nothing has come of it. If the lesson moves on now, it was opened by mistake. */
  get #unused(): Question | null {
    if (this.#current === null) return null
    const { about, isRevealed, question } = this.#current
    const isDecided = about !== null && question.correct !== null
    return question.answers.size === 0 && !isRevealed && !isDecided ? question : null
  }

  /** The questions that the class has been asked, including the current one, but no withdrawn ones. Oldest first. */
  get asked(): Question[] {
    return [...this.#byId.values()].filter(({ isWithdrawn }) => !isWithdrawn)
  }

  get #counted(): Question[] {
    const unused = this.#unused
    return this.asked.filter(question => question !== unused)
  }

  get summaries(): AskedSummary[] {
    return [...this.#byId.values()].map(({ id, isWithdrawn, text }) => ({ id, text, isWithdrawn }))
  }

  /** The questions that count, with one answer for each student, under the student's present key. */
  get results(): AnsweredQuestion[] {
    return this.#counted.map(({ answers, isWithdrawn: _, ...question }) => ({
      ...question,
      answers: [...new Map([...answers].map(([key, option]) => [this.roster.holderOf(key) ?? key, option]))]
    }))
  }

  /** Returns what the screens show of the current question, counting these students' answers. */
  view(students: readonly Hex[]): ClassQuestion | null {
    const shown = this.#shown
    if (shown === null) return null
    const { about, isRevealed, question } = shown
    const chosen = students.flatMap(student => this.#optionOf(student, question) ?? [])
    const countOf = (option: number): number => chosen.filter(each => each === option).length
    return {
      ...wordingOf(shown),
      ...(isRevealed && about === null && question.correct !== null && { correct: question.correct }),
      answers: chosen.length,
      counts: isRevealed ? question.options.map((_, option) => countOf(option)) : null
    }
  }

  /** Returns a student's answer to the current question. */
  answerOf(student: Hex): ClassUpdate['answer'] {
    const question = this.#current?.question
    const option = question && this.#optionOf(student, question)
    return option === undefined ? undefined : { question: question!.id, option }
  }

  scoreOf(student: Hex): ClassScore {
    const scored = this.#counted.filter(({ correct }) => correct !== null)
    const marks = scored.flatMap(question => {
      const option = this.#optionOf(student, question)
      return option === undefined ? [] : [option === question.correct]
    })
    const missed = scored.length - marks.length
    return { right: marks.filter(Boolean).length, all: marks.length, ...(missed > 0 && { missed }) }
  }

  #optionOf(student: Hex, { answers }: Question): number | undefined {
    const keys = this.roster.keysOf(student).filter(key => answers.has(key))
    const latest = keys.length > 1 ? [...answers.keys()].findLast(key => keys.includes(key)) : keys[0]
    return latest === undefined ? undefined : answers.get(latest)
  }
}

const wordingOf = ({ about, question: { id, options, text } }: CurrentQuestion) => ({ id, about, text, options })

/** The first release stored only the open question, and each answer to it with its student. */
function historyOfFirstRelease({ members, question }: SavedClass): AnsweredQuestion[] {
  if (question === null) return []
  const { correct = null, id, options, text } = question
  const answers = members.flatMap(([key, { option }]): [Hex, number][] =>
    option != null && option in options ? [[key, option]] : []
  )
  return [{ id, text, options, correct, answers }]
}
