/** The shape of a lesson's text. */
import type { TermId } from '../learn/glossary.ts'
import type { SourceId } from './sources.ts'

export interface QuestionText {
  /** The situation, which the student reads before the question. */
  setup: string
  question: string
  /** The choices in display order, by key. */
  answers: Readonly<Record<string, string>>
  /**
   * The key of the answer that `reason` explains. The run decides the answer, and the lesson reports
   * an error instead of a verdict if the two ever differ.
   */
  expected: string
  reason: string
  /** The label of the link to the moment that shows the answer. */
  moment?: string
}

export interface LessonText {
  prediction: QuestionText
  /** The paragraphs that explain the idea after the first run. */
  explanation: readonly string[]
  terms: readonly TermId[]
  /** A question that applies the idea to a different situation. */
  transfer: QuestionText
  /** Where the idea appears in real protocols. */
  inPractice: string
  /** What a student needs beyond the lesson in order to read the published papers. */
  forPapers?: readonly string[]
  /** The primary sources of the lesson's idea. */
  sources: readonly [SourceId] | readonly [SourceId, SourceId]
  teacher: {
    /** Completes the sentence "Students can …". */
    goal: string
    misconception: string
    /** An activity of about five minutes that needs no device. */
    activity: string
    discussion: readonly [question: string, answer: string]
  }
}
