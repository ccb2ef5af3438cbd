/** What a host tells of a class's group: the students who belong to its room, over all of their lessons. */
import type { Hex } from '../hex.ts'

/** What admits a new device to the class. */
export interface ClassInvitation {
  /** The letters that students type. */
  code: string
  /** The longer form in the class's link and QR code, which works however many wrong codes others try. */
  secret: string
  /** Set while so many wrong codes arrive that the server checks only a few of those that are typed. */
  isRationed?: boolean
}

/** Whether a page that has not joined would be admitted. */
export interface ClassArrival {
  /** `rationed` means that the code was not checked, because too many wrong ones have arrived. A tab's class accepts any. */
  code: 'accepted' | 'missing' | 'wrong' | 'rationed'
  /** The student whom the browser's cookie identifies. `isPresent` means that another page has their place now. */
  student?: { name: string; isPresent: boolean }
}

export interface GroupStudent {
  publicKey: Hex
  name: string
  /** Whether the student has not been in this lesson, and so is not on the board. */
  isAbsent: boolean
  /** The number of keys from earlier lessons, besides the latest, that can take the place without approval. */
  formerKeys: number
}

/** A question of the present lesson. A withdrawn one counts for nobody. */
export interface AskedSummary {
  id: number
  text: string
  isWithdrawn: boolean
}

/** The teacher's lists. */
export interface GroupView {
  /** Changes whenever a list does. */
  serial: string
  /** Everyone but the removed and the simulated students. */
  students: GroupStudent[]
  /** Oldest first. */
  asked: AskedSummary[]
}

/** One lesson's results, in the compact form in which they are stored. */
export interface LessonResults {
  id: string
  /** Unix time in ms. */
  startedAt: number
  /** Those who attended. A removed student is in no download, but loses nothing if the teacher brings them back. */
  students: { publicKey: Hex; name: string; isRemoved?: boolean }[]
  /** `choices` has each student's option, in the order of `students`. A key for each would take thirty times the space. */
  questions: {
    id: number
    text: string
    options: string[]
    correct: number | null
    isPrediction?: boolean
    number?: number
    choices: (number | null)[]
  }[]
  /** The places in each round of the match, under the names with which the entries played. */
  rounds?: { publicKey: Hex; name: string; rank: number; score: number }[][]
}

/** The results of all lessons in one room. Each student has one key and one name throughout. */
export interface TermResults {
  /** Without the removed ones. */
  students: { publicKey: Hex; name: string }[]
  /** Oldest first. Each lists all who attended it, so that the teacher can erase a removed student too. */
  lessons: LessonResults[]
}

/** One student's results in a lesson that they attended and that has ended. */
export interface OwnLesson {
  /** Unix time in ms. */
  startedAt: number
  /** `chosen` and `correct` are positions in `options`, or null if there is none. */
  questions: { text: string; options: string[]; chosen: number | null; correct: number | null }[]
  /** The student's place in each round of the match that they played. */
  rounds: { round: number; rank: number; score: number }[]
}
