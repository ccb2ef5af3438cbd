/** The applications that run inside the room's page: their limits, and what the page and the server say of them. */

/** The most bytes in an application's file. It leaves space for a framework, and a whole class downloads it at once. */
export const MAX_APP_BYTES = 256 * 1024
/** The most files that a server hosts besides the examples. It holds them all in memory. */
export const MAX_HOSTED_APPS = 32
/** The most channels that one running application may use, because the whole room has only a few hundred. */
export const MAX_APP_CHANNELS = 4
/** The most pending actions of one launch on a device. The next application waits for them, 16 per block. */
export const MAX_APP_PENDING_ACTIONS = 256

/** The header with the teacher's secret or a student's token, which the server checks before it reads a file. */
export const CREDENTIAL_HEADER = 'x-quorumble-credential'

export interface AppFile {
  fileName: string
  html: string
}

export interface AppSummary {
  id: string
  title: string
  /** The student who offered it, or null. */
  author: string | null
}

export interface RoomApp extends AppSummary {
  /** Its channels are called `<launch>.<name>` on the chain. A reset or an edited file gets a new launch. */
  launch: string
}

/** The application that the teacher shows to the class. */
export interface ShownApp extends RoomApp {
  /** During a split, the pending actions that the students' pages report in each half, and in neither. */
  waiting?: { left: number; right: number; neither: number }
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
