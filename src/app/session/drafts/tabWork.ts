/**
 * Stores work in progress for this browser tab, so that it outlives its screen and a reload. The next user of a shared
 * computer starts afresh.
 */
import { browserStorage } from '../browserStorage.ts'
import { loadDraft, saveDraft } from './draftStorage.ts'

const KEY_PREFIX = 'quorumble.work.'

type WorkName = 'addresses' | 'handMatch' | 'slowHandMatch' | 'matchLevel' | 'predictions' | 'splitGuide'

/** Returns the fields of the stored work, which the caller must validate. */
export const loadWork = (name: WorkName): Record<string, unknown> => ({
  ...(loadDraft(browserStorage('sessionStorage'), KEY_PREFIX + name) as object | null)
})

export function saveWork(name: WorkName, fields: object): void {
  saveDraft(browserStorage('sessionStorage'), KEY_PREFIX + name, fields, false)
}
