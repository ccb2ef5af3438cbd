/** Moves the teacher's secret or the projector's key from the address into the tab, because both screens get projected. */
import { browserStorage, loadJson, saveJson } from '../session/browserStorage.ts'

const ADDRESSES = { teacher: '#/class/teacher', projector: '#/class' }

/** @returns the credential that this tab's address has, or has had before a reload, or '' */
export function takeCredential(view: keyof typeof ADDRESSES, path: string): string {
  const storage = browserStorage('sessionStorage')
  const storageKey = `quorumble.class.${view}`
  const given = new RegExp(`/${view}=([\\w-]+)`).exec(path)?.[1]
  const stored = loadJson(storage, storageKey)
  if (given === undefined) return typeof stored === 'string' ? stored : ''
  saveJson(storage, storageKey, given)
  history.replaceState(history.state, '', ADDRESSES[view])
  return given
}
