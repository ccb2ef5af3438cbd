/**
 * Keeps the form's result in the tab's history entry. A reload or the Back button then shows the same links, whereas
 * following a link to the form gives an empty one. An unanswered submission is in the tab's storage, because a quick
 * reload can lose the entry's latest state.
 */
import type { ApiResult } from '#shared/apiResult'
import type { RoomSettings } from '#shared/rooms/roomSettings'
import type { MadeRoom } from '#shared/rooms/roomsApi'
import { browserStorage, loadJson, pageFolder, saveJson } from '#app/session/browserStorage'
import { newRequestId } from '#app/session/repeatRequest'
import type { RoomMaker } from './roomMaker.ts'

export interface Result {
  room: MadeRoom
  url: string
  /** Whether the browser's list of rooms has it. */
  isRemembered: boolean
}

interface Submission {
  settings: RoomSettings
  requestId: string
  sentAt: number
}

/** After this long, the user has given up on an unanswered submission, and would be surprised by its room. */
const RESEND_WITHIN_MS = 60_000

const submissionKey = (): string => `quorumble.rooms.submission.${pageFolder()}`
const recallSubmission = () => loadJson(browserStorage('sessionStorage'), submissionKey()) as Submission | null

export const recallResult = (): Result | undefined => (history.state as { result?: Result } | null)?.result

export const rememberResult = (result: Result): void => history.replaceState({ result }, '')

/** Returns the settings of a room that the server may have made without this page hearing of it. */
export function interruptedSettings(): RoomSettings | undefined {
  const submission = recallSubmission()
  return submission !== null && Date.now() - submission.sentAt < RESEND_WITHIN_MS ? submission.settings : undefined
}

/** Repeats the id of an unanswered submission with the same settings, so that the server makes no second room. */
export async function submitOnce(settings: RoomSettings, maker: RoomMaker): Promise<ApiResult<MadeRoom>> {
  const storage = browserStorage('sessionStorage')
  const earlier = recallSubmission()
  const isRepeat = earlier !== null && JSON.stringify(earlier.settings) === JSON.stringify(settings)
  const requestId = isRepeat ? earlier.requestId : newRequestId()
  saveJson(storage, submissionKey(), { settings, requestId, sentAt: Date.now() } satisfies Submission)
  const reply = await maker.make(settings, requestId)
  if (reply.ok || reply.code !== 'server-unreachable') storage?.removeItem(submissionKey())
  return reply
}
