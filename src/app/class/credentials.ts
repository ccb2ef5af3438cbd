/** Moves the teacher's secret or the projector's key from the address into the tab, because both screens get projected. */
import { browserStorage, loadJson, pageFolder, saveJson } from '../session/browserStorage.ts'
import { credentialKey, knownRoom } from '../session/knownRooms.ts'

const ADDRESSES = { teacher: '#/class/teacher', projector: '#/class' }

/** @returns the credential in this tab's address, or else in the browser's list of rooms, or else from before a reload, or '' */
export function takeCredential(view: keyof typeof ADDRESSES, path: string): string {
  const storage = browserStorage('sessionStorage')
  const storageKey = credentialKey(view)
  const given = new RegExp(`/${view}=([\\w-]+)`).exec(path)?.[1]
  const kept = view === 'teacher' ? knownRoom(pageFolder())?.secret : undefined
  const stored = kept ?? loadJson(storage, storageKey)
  if (given === undefined) return typeof stored === 'string' ? stored : ''
  saveJson(storage, storageKey, given)
  history.replaceState(history.state, '', ADDRESSES[view])
  return given
}
