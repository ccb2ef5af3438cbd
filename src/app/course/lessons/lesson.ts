/** What a lesson consists of: its text, its scene, and an experiment for each of its two questions. */
import type { SimApi } from '#shared/api'
import type { LessonText } from '#app/i18n/course/lessonText'
import type { LessonSlug } from '../../session/progress/outline.ts'
import type { Scene, Story } from './scenes/story.ts'

export const STEPS = ['prediction', 'transfer'] as const
export type Step = (typeof STEPS)[number]

export interface Outcome {
  /** The key of the answer that the runs support, or null if they support none. */
  answer: string | null
  /** Sentences that report what was measured. */
  facts: readonly string[]
}

/** The first question has the scene as its evidence. The second brings its own. */
export interface Evidence extends Outcome {
  /** Draws the runs. The story's link leads to the moment that shows the answer. */
  tell(): Story | Promise<Story>
}

/** Simulates a question's situation. It rejects if the simulator fails. */
export type Experiment<Result extends Outcome = Outcome> = (api: SimApi) => Promise<Result>

export interface Lesson {
  text: LessonText
  scene: Scene
  prediction: Experiment
  transfer: Experiment<Evidence>
}

export type Part = Partial<Record<LessonSlug, Lesson>>
