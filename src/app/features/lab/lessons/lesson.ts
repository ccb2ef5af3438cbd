/** What a lesson consists of: its text, its scene, and an experiment for each of its two questions. */
import type { SimApi } from '#bridge/api'
import type { LessonText } from '#app/i18n/course/lessonText'
import type { Figure } from './figures/figure'
import type { LessonSlug } from './outline'
import type { Scene } from './scenes/story'

export const STEPS = ['prediction', 'transfer'] as const
export type Step = (typeof STEPS)[number]

export interface Outcome {
  /** The key of the answer that the runs support, or null if they support none. */
  answer: string | null
  /** Sentences that report what was measured. */
  facts: readonly string[]
  /** The second question has figures, and the address of the moment that shows the answer. The first has the scene. */
  figures?: readonly Figure[]
  href?: string
}

/** Simulates a question's situation. It rejects if the simulator fails. */
export type Experiment = (api: SimApi) => Promise<Outcome>

export interface Lesson extends Record<Step, Experiment> {
  text: LessonText
  scene: Scene
}

export type Part = Partial<Record<LessonSlug, Lesson>>
