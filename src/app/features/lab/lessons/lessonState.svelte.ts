/** A student's answers in one lesson, and the runs that checked them. */
import type { SimApi } from '../../../../bridge/api'
import { messageOf } from '../../../../bridge/errorMessage'
import type { QuestionText } from '../../../i18n/course/lessonText'
import { courseText } from '../../../i18n/course/screen'
import type { Experiment, Lesson, Outcome, Step } from './lesson'

export class Attempt {
  guess = $state<string | null>(null)
  outcome = $state.raw<Outcome | null>(null)

  constructor(
    readonly text: QuestionText,
    readonly experiment: Experiment
  ) {}

  get isCorrect(): boolean {
    return this.outcome !== null && this.outcome.answer === this.guess
  }

  /** @returns the cause if the run failed, or null */
  async run(api: SimApi): Promise<string | null> {
    try {
      const outcome = await this.experiment(api)
      if (outcome.answer !== this.text.expected) return courseText.unexpected
      this.outcome = outcome
      return null
    } catch (error) {
      return messageOf(error)
    }
  }

  clear(): void {
    this.guess = null
    this.outcome = null
  }
}

let latest: { lesson: Lesson; attempts: Record<Step, Attempt> } | null = null

/**
 * The attempts at the most recently opened lesson outlive its screen, so that a student can follow
 * a link into a run and come back.
 */
export function attemptsAt(lesson: Lesson): Record<Step, Attempt> {
  if (latest?.lesson !== lesson) {
    const attempt = (step: Step): Attempt => new Attempt(lesson.text[step], lesson[step])
    latest = { lesson, attempts: { prediction: attempt('prediction'), transfer: attempt('transfer') } }
  }
  return latest.attempts
}
