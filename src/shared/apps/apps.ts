/** The applications that run inside the room's page: their limits, and what the page and the server say of them. */
import type { HalfAction } from '../classroom/halfActions.ts'

/** The most bytes in an application's file. Code shrinks to about a third on the way, so 100 phones fetch 35 MB at once. */
export const MAX_APP_BYTES = 1024 * 1024
/** The most files that a server hosts besides the examples. It holds them all in memory. */
export const MAX_HOSTED_APPS = 32
/** The most channels that one running application may use, because the whole room has only a few hundred. */
export const MAX_APP_CHANNELS = 4
/** The most pending actions of one launch on a device. They become final at 16 per block. */
export const MAX_APP_PENDING_ACTIONS = 256
/** The most characters in one launch's `localStorage`, counted as JSON. It is meant for secrets and settings. */
export const MAX_APP_STORE_LENGTH = 16_384
/** The most characters of an error that a student's page reports to the teacher. */
export const MAX_APP_ERROR_LENGTH = 300

/** The header with the teacher's secret or a student's token, which the server checks before it reads a file. */
export const CREDENTIAL_HEADER = 'x-quorumble-credential'

/** All that WebKit says of most errors in a sandboxed frame. */
export const HIDDEN_ERROR = 'Script error.'

export interface AppFile {
  fileName: string
  html: string
}

export interface AppSummary {
  id: string
  title: string
  /** The student who offered it, or null. */
  author: string | null
  /** Set on an offer: the title of the hosted application of which it seems to be a new version. */
  replaces?: string
}

/** The first error that an application has raised on a student's device. */
export interface AppError {
  launch: string
  text: string
}

/** The errors of the application on show. */
export interface AppErrors {
  devices: number
  first: string
}

export interface RoomApp extends AppSummary {
  /** Its channels are called `<launch>.<name>` on the chain. A reset or an edited file gets a new launch. */
  launch: string
}

/** The application that the teacher shows to the class. */
export interface ShownApp extends RoomApp {
  /** The key of the student who offered it. */
  authorKey?: string
  /**
   * During a split, the pending actions that the students' pages report in each half, and in neither.
   * `revision` changes whenever `halves` does.
   */
  waiting?: { left: number; right: number; neither: number; revision?: number }
  /** During a split, the actions of the left and the right half. Only the projector gets them. */
  halves?: [HalfAction[], HalfAction[]]
}

/** The reply to a command about a class's applications. A student gets empty lists. */
export interface ClassApps {
  hosted: RoomApp[]
  offers: AppSummary[]
  /** The file that a `read` command has asked for. */
  file?: AppFile
}

/** The files in `public/examples`, which every room has. */
export const EXAMPLE_APPS: readonly RoomApp[] = [
  { id: 'pixels', title: 'Pixel wall', author: null, launch: 'pixels' },
  { id: 'auction', title: 'Auction', author: null, launch: 'auction' },
  { id: 'dice', title: 'Fair dice', author: null, launch: 'dice' }
]

export const isExampleApp = (id: string): boolean => EXAMPLE_APPS.some(example => example.id === id)
