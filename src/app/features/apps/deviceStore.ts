/** Keeps each launch's `localStorage` on this device, all within one item of the page's own storage. */
import * as v from 'valibot'
import { parse } from '#bridge/parse'
import { StoredEntriesSchema } from '#library/host/appStore'
import type { AppStore } from '#library/host/appStore'
import { browserStorage, loadJson, saveJson } from '../../session/browserStorage'

const STORAGE_KEY = 'quorumble.appStores'
/** The launches that wrote last keep their stores, so applications cannot fill the page's storage. */
const MAX_STORES = 16

/** The latest to write comes last. */
const Stores = v.array(v.object({ owner: v.string(), entries: StoredEntriesSchema }))

function loadStores(storage: Storage | null): v.InferOutput<typeof Stores> {
  const stores = parse(Stores, loadJson(storage, STORAGE_KEY))
  return stores.ok ? stores.value : []
}

export function deviceStore(networkId: string, launch: string, storage = browserStorage()): AppStore {
  // An example has the same launch in every room.
  const owner = `${networkId}/${launch}`
  /** It also serves when the browser stores nothing. */
  let latest = loadStores(storage).find(store => store.owner === owner)?.entries ?? []
  return {
    read: () => latest,
    write(entries) {
      latest = entries
      const others = loadStores(storage).filter(store => store.owner !== owner)
      saveJson(storage, STORAGE_KEY, [...others, { owner, entries }].slice(-MAX_STORES))
    }
  }
}
