/** Where a student is in each lesson. The tab stores it, so the next user of a shared computer starts afresh. */
import { browserStorage, loadFields, saveFields } from '#app/session/browserStorage'
import type { LessonSlug } from '../../session/progress/outline.ts'

const PLACES_KEY = 'quorumble.lessonPlaces'

/** Runs have fixed seeds, so a place holds only the student's choices, and the runs are repeated. */
export interface QuestionPlace {
  guess: string | null
  hasRun: boolean
  /** The step of the question's story. */
  index: number
  isWatched: boolean
}

export interface LessonPlace {
  prediction: QuestionPlace
  transfer: QuestionPlace
  /** The option of the scene's control. */
  option: string | null
}

const fieldsOf = (stored: unknown): Record<string, unknown> => ({ ...(stored as object | null) })
const textOf = (stored: unknown): string | null => (typeof stored === 'string' ? stored : null)

function questionPlaceOf(stored: unknown): QuestionPlace {
  const { guess, hasRun, index, isWatched } = fieldsOf(stored)
  return {
    guess: textOf(guess),
    hasRun: hasRun === true,
    index: typeof index === 'number' && Number.isInteger(index) ? Math.max(0, index) : 0,
    isWatched: isWatched === true
  }
}

/** Returns the lesson's start if nothing usable is stored. */
export function loadPlace(slug: LessonSlug): LessonPlace {
  const { prediction, transfer, option } = fieldsOf(loadFields(browserStorage('sessionStorage'), PLACES_KEY)[slug])
  return { prediction: questionPlaceOf(prediction), transfer: questionPlaceOf(transfer), option: textOf(option) }
}

export const savePlace = (slug: LessonSlug, place: LessonPlace): void =>
  saveFields(browserStorage('sessionStorage'), PLACES_KEY, { [slug]: place })
