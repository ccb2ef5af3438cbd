/** The questions that a teacher has prepared. They belong to the host, and outlast a class and its room. */
import {
  MAX_OPTION_LENGTH,
  MAX_OPTIONS,
  MAX_PREPARED_QUESTIONS,
  MAX_QUESTION_LENGTH
} from '#bridge/classroom/classQuestions'
import type { AnsweredQuestion, OwnQuestion, PreparedList } from '#bridge/classroom/classroom'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'

const isText = (value: string, maxLength: number): boolean => value.trim().length > 0 && value.length <= maxLength

/** Returns the question without surrounding spaces, if a class can be asked it. */
export function checkQuestion({ correct, options, text }: OwnQuestion): Result<OwnQuestion> {
  const isValid = isText(text, MAX_QUESTION_LENGTH) && options.length > 1 && options.length <= MAX_OPTIONS
  if (!isValid || !options.every(option => isText(option, MAX_OPTION_LENGTH)))
    return fail(
      'bad-question',
      `a question must have at most ${MAX_QUESTION_LENGTH} characters, and 2 to ${MAX_OPTIONS} answers of at most ${MAX_OPTION_LENGTH} characters each`
    )
  if (correct !== null && !(correct in options))
    return fail('bad-question', `the correct answer must be a position from 0 to ${options.length - 1}`)
  return ok({ text: text.trim(), options: options.map(option => option.trim()), correct })
}

const isSameQuestion = (a: OwnQuestion, b: OwnQuestion): boolean =>
  a.text === b.text && a.options.length === b.options.length && a.options.every((option, i) => option === b.options[i])

export class PreparedQuestions {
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

  /** Keeps the questions before position `from`, and replaces the others. */
  replace(questions: readonly OwnQuestion[], from = 0): Result<null> {
    if (from < 0 || from > this.#questions.length)
      return fail('bad-question', 'the prepared questions have changed in the meantime, so save them again')
    if (from + questions.length > MAX_PREPARED_QUESTIONS)
      return fail('bad-question', `at most ${MAX_PREPARED_QUESTIONS} questions can be prepared`)
    const next = this.#questions.slice(0, from)
    for (const question of questions) {
      const checked = checkQuestion(question)
      if (!checked.ok) return checked
      next.push(checked.value)
    }
    this.#questions = next
    this.#serial++
    return ok(null)
  }

  /**
   * A question counts as asked if the history has its text and options, so editing the list loses no marks.
   * @returns undefined if the list still has the serial number `since`
   */
  listFor(history: readonly AnsweredQuestion[], since?: number): PreparedList | undefined {
    const questions = this.#questions.map(question => ({
      ...question,
      isAsked: history.some(asked => isSameQuestion(asked, question))
    }))
    const asked = questions.map(({ isAsked }) => Number(isAsked)).join('')
    if (asked !== this.#asked) this.#serial++
    this.#asked = asked
    return this.#serial === since ? undefined : { serial: this.#serial, questions }
  }
}
