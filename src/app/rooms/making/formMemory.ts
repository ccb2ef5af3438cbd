/**
 * Keeps the form's submission and its result in the tab's history entry. A reload or the Back button then shows the
 * same links, whereas following a link to the form gives an empty one.
 */
import type { RoomSettings } from '#shared/rooms/roomSettings'
import type { MadeRoom } from '#shared/rooms/roomsApi'
import { newRequestId } from '#app/session/repeatRequest'

export interface Result {
  room: MadeRoom
  url: string
  /** Whether the browser's list of rooms has it. */
  isRemembered: boolean
}

interface FormMemory {
  submission?: { settings: RoomSettings; requestId: string }
  result?: Result
}

export const recallForm = (): FormMemory => (history.state ?? {}) as FormMemory

export const rememberResult = (result: Result): void => history.replaceState({ result }, '')

/** Returns the same id for as long as the settings stay the same, so that a repeat makes no second room. */
export function requestIdFor(settings: RoomSettings): string {
  const { submission } = recallForm()
  if (submission !== undefined && JSON.stringify(submission.settings) === JSON.stringify(settings))
    return submission.requestId
  const requestId = newRequestId()
  history.replaceState({ submission: { settings, requestId } }, '')
  return requestId
}
