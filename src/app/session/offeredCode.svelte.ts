/** Holds the code that this tab was given, in a link or in the class's form, until the tab has entered the class. */
import { INVITATION_PARAMETER } from '#shared/classroom/classCode'
import { browserStorage, loadJson, saveJson } from './browserStorage.ts'
import { repairHash } from './navigation/repairHash.ts'
import { openClass } from './openClass.svelte.ts'

const STORAGE_KEY = 'quorumble.class.offer'

const stored = loadJson(browserStorage('sessionStorage'), STORAGE_KEY)
let offered = $state(typeof stored === 'string' ? stored : '')

/** Returns '' if there is none. */
export const offeredCode = (): string => offered

export function setOfferedCode(code: string): void {
  offered = code
  saveJson(browserStorage('sessionStorage'), STORAGE_KEY, code)
}

/** Moves the secret of a class's link out of the address, where a bookmark or a shared link would pass it on. */
export function takeInvitation(): void {
  const { path, query } = repairHash(location.hash)
  const parameters = new URLSearchParams(query)
  const secret = path === '/' ? parameters.get(INVITATION_PARAMETER) : null
  if (secret !== null) {
    // A code travels in a request header, which cannot hold every character.
    setOfferedCode(secret.toUpperCase().replace(/[^A-Z]/g, ''))
    parameters.delete(INVITATION_PARAMETER)
    const others = parameters.toString()
    history.replaceState(history.state, '', others === '' ? '#/' : `#/?${others}`)
  }
  openClass.isAwaited ||= offered !== ''
}
