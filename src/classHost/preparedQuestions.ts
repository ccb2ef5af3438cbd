/** The questions that a teacher has prepared. They belong to the host, and outlast a class and its room. */
import {
  fingerprintOf,
  hasTooMuchCode,
  MAX_CODE_LINES,
  MAX_OPTION_LENGTH,
  MAX_OPTIONS,
  MAX_PREPARED_QUESTIONS,
  MAX_QUESTION_LENGTH,
  questionsBeyond
} from '#shared/classroom/classQuestions'
import type { ClassResults, OwnQuestion, PreparedList, TeacherCommand } from '#shared/classroom/classroom'
import { proseLength } from '#shared/classroom/questionParts'
import { sha256 } from '#core/crypto/hash'
import { toHex, utf8 } from '#core/encoding/bytes'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'

const isText = (value: string, maxLength: number): boolean => value.trim().length > 0 && value.length <= maxLength

/** Returns the question without surrounding spaces, if a class can be asked it. */
export function checkQuestion({ correct, options, text }: OwnQuestion): Result<OwnQuestion> {
  const fits = text.trim() !== '' && proseLength(text) <= MAX_QUESTION_LENGTH && !hasTooMuchCode(text)
  const isValid = fits && options.length > 1 && options.length <= MAX_OPTIONS
  if (!isValid || !options.every(option => isText(option, MAX_OPTION_LENGTH)))
    return fail(
      'bad-question',
      `a question must have at most ${MAX_QUESTION_LENGTH} characters and ${MAX_CODE_LINES} short lines of code, and 2 to ${MAX_OPTIONS} answers of at most ${MAX_OPTION_LENGTH} characters each`
    )
  if (correct !== null && !(correct in options))
    return fail('bad-question', `the correct answer must be a position from 0 to ${options.length - 1}`)
  return ok({ text: text.trim(), options: options.map(option => option.trim()), correct })
}

type Wording = Pick<OwnQuestion, 'text' | 'options'>

/** Whether two questions look the same to the class. Their correct answers may differ. */
export const isSameQuestion = (a: Wording, b: Wording): boolean =>
  a.text === b.text && a.options.length === b.options.length && a.options.every((option, i) => option === b.options[i])

const revisionOf = (questions: readonly OwnQuestion[]): string =>
  toHex(sha256(utf8(questions.map(fingerprintOf).join())))

function checkAll(questions: readonly OwnQuestion[]): Result<OwnQuestion[]> {
  const all: OwnQuestion[] = []
  for (const question of questions) {
    const checked = checkQuestion(question)
    if (!checked.ok) return checked
    all.push(checked.value)
  }
  return ok(all)
}

const TOO_MANY = fail('bad-question', `at most ${MAX_PREPARED_QUESTIONS} questions can be prepared`)
/** The unfinished uploads that are kept. A teacher saves from one or two screens. */
const MAX_UPLOADS = 8

export class PreparedQuestions {
  /** The parts of each save that have arrived so far. */
  readonly #uploads = new Map<string, OwnQuestion[]>()
  #questions: OwnQuestion[]
  #serial: number
  /** Which questions had been asked in the latest list. */
  #asked = ''

  /** @param now starts the serial numbers, so that a restarted host never reuses one */
  constructor(now: number, saved: readonly OwnQuestion[] = []) {
    this.#serial = now
    this.#questions = saved.slice(0, MAX_PREPARED_QUESTIONS)
  }

  get all(): OwnQuestion[] {
    return this.#questions
  }

  /** Takes one part of a save. The list changes only with the last, and saving the same again changes nothing. */
  save({ upload, from, total, questions, replaces }: Extract<TeacherCommand, { kind: 'save' }>): Result<null> {
    if (total > MAX_PREPARED_QUESTIONS) return TOO_MANY
    const earlier = this.#uploads.get(upload) ?? []
    this.#uploads.delete(upload)
    if (from !== earlier.length)
      return fail('bad-question', 'only a part of the questions has arrived, so none is saved. Save them again')
    const part = checkAll(questions)
    if (!part.ok) return part
    const received = [...earlier, ...part.value]
    if (received.length < total) {
      this.#uploads.set(upload, received)
      for (const old of [...this.#uploads.keys()].slice(0, -MAX_UPLOADS)) this.#uploads.delete(old)
      return ok(null)
    }
    if (replaces === undefined) return this.#set([...this.#questions, ...questionsBeyond(this.#questions, received)])
    if (![replaces, revisionOf(received)].includes(revisionOf(this.#questions)))
      return fail('questions-changed', 'another screen has changed the saved questions, so this edit is not saved')
    return this.#set(received)
  }

  #set(questions: OwnQuestion[]): Result<null> {
    if (questions.length > MAX_PREPARED_QUESTIONS) return TOO_MANY
    this.#questions = questions
    this.#serial++
    return ok(null)
  }

  /** Gives each of the prepared questions in the results the number that the teacher's screen shows. */
  numbered(results: ClassResults): ClassResults {
    const questions = results.questions.map(asked => {
      const position = this.#questions.findIndex(question => isSameQuestion(asked, question))
      return position < 0 || asked.isPrediction === true ? asked : { ...asked, number: position + 1 }
    })
    return { ...results, questions }
  }

  /**
   * A question counts as asked if the history has its text and options, so editing the list loses no marks.
   * @returns undefined if the list still has the serial number `since`
   */
  listFor(history: readonly Wording[], since?: number): PreparedList | undefined {
    const questions = this.#questions.map(question => ({
      ...question,
      isAsked: history.some(asked => isSameQuestion(asked, question))
    }))
    const asked = questions.map(({ isAsked }) => Number(isAsked)).join('')
    if (asked !== this.#asked) this.#serial++
    this.#asked = asked
    if (this.#serial === since) return undefined
    return { serial: this.#serial, revision: revisionOf(this.#questions), questions }
  }
}
