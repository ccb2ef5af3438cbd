/**
 * Keeps each player's `localStorage` for each launch on this device, all within one item of the page's own storage.
 *
 * A tab writes only the keys that it has changed. Browsers do not lock the item, so a tab can still overwrite a write
 * that has not reached it yet. Each store therefore names the last write of each tab that it includes, and a tab
 * repeats a recent write that is missing there.
 */
import * as v from 'valibot'
import { parse } from '#shared/parse'
import type { Status } from '#shared/views/status'
import { changesBetween, fitsStore, StoredEntriesSchema } from '#library/host/appStore'
import type { AppStore, StoreChange, StoredEntries } from '#library/host/appStore'
import { browserStorage, loadJson, onStorageChange, saveJson } from '../session/browserStorage.ts'

const STORAGE_KEY = 'quorumble.appStores'
/** The launches that wrote last keep their stores, so applications cannot fill the page's storage. */
const MAX_LAUNCHES = 16
/** The same for the stores of all their players together. */
const MAX_STORES = 64
/** The most tabs that a store names. Each reload counts as another tab. */
const MAX_WRITERS = 8
/** Which of its writes a tab can repeat. A write reaches the other tabs long before either limit. */
const RECENT = { writes: 64, ms: 5000 }

/** In both lists, the latest to write comes last. The stores that release 0.8.0 wrote lack `writers`. */
const Stores = v.array(
  v.object({
    owner: v.string(),
    entries: StoredEntriesSchema,
    writers: v.optional(v.array(v.object({ tab: v.number(), lastWrite: v.number() })))
  })
)
type Stores = v.InferOutput<typeof Stores>

function loadStores(storage: Storage | null): Stores {
  const stores = parse(Stores, loadJson(storage, STORAGE_KEY))
  return stores.ok ? stores.value : []
}

/** Returns null if the result would not fit, as when two tabs have each taken the last space. */
function withChanges(entries: StoredEntries, changes: readonly StoreChange[]): StoredEntries | null {
  const items = new Map(entries)
  for (const { key, newValue } of changes) {
    if (newValue === null) items.delete(key)
    else items.set(key, newValue)
  }
  return fitsStore([...items]) ? [...items] : null
}

/** An owner is `<room>/<launch>/<public key>`. Releases up to 0.10.0 stored one for all players, without the key. */
const launchOf = (owner: string): string => owner.split('/', 2).join('/')

function withinLimits(stores: Stores): Stores {
  const latestFirst = new Set(stores.map(({ owner }) => launchOf(owner)).reverse())
  const kept = [...latestFirst].slice(0, MAX_LAUNCHES)
  return stores.filter(({ owner }) => kept.includes(launchOf(owner))).slice(-MAX_STORES)
}

export function deviceStore(
  { networkId, publicKey }: Pick<Status, 'networkId' | 'publicKey'>,
  launch: string,
  storage = browserStorage()
): AppStore {
  // An example has the same launch in every room.
  const owner = `${networkId}/${launch}/${publicKey}`
  const tab = crypto.getRandomValues(new Uint32Array(1))[0]!
  /** What this tab last found in the browser's storage, or put there. */
  let saved: StoredEntries = []
  /** It also has what the browser has refused to store, and what it has evicted. */
  let latest: StoredEntries = []
  let recent: { number: number; time: number; changes: StoreChange[] }[] = []
  let lastWrite = 0

  /** Takes over what other tabs have stored. */
  function load(): { stores: Stores; hasLostWrites: boolean } {
    const stores = loadStores(storage)
    // A store without a key may hold the data of several players, so each of them starts with a copy.
    const own = stores.find(store => store.owner === owner) ?? stores.find(store => store.owner === launchOf(owner))
    const included = own?.writers?.find(writer => writer.tab === tab)?.lastWrite ?? 0
    recent = recent.filter(({ time }) => Date.now() - time < RECENT.ms).slice(-RECENT.writes)
    const lost = recent.filter(({ number }) => number > included)
    if (own !== undefined) {
      let merged = withChanges(latest, changesBetween(saved, own.entries)) ?? own.entries
      for (const { changes } of lost) merged = withChanges(merged, changes) ?? merged
      if (changesBetween(latest, merged).length > 0) latest = merged
    }
    saved = own?.entries ?? []
    return { stores, hasLostWrites: lost.length > 0 }
  }

  function save(stores: Stores): void {
    const earlierWriters = stores.find(store => store.owner === owner)?.writers ?? []
    const writers = [...earlierWriters.filter(writer => writer.tab !== tab), { tab, lastWrite }].slice(-MAX_WRITERS)
    const others = stores.filter(store => store.owner !== owner)
    const all = withinLimits([...others, { owner, entries: latest, writers }])
    if (saveJson(storage, STORAGE_KEY, all)) saved = latest
  }

  return {
    read() {
      load()
      return latest
    },
    write(entries, before) {
      const { stores } = load()
      const changes = changesBetween(before, entries)
      const changed = withChanges(latest, changes)
      if (changed === null) return
      latest = changed
      recent.push({ number: ++lastWrite, time: Date.now(), changes })
      save(stores)
    },
    subscribe(listener) {
      let announced = latest
      return onStorageChange(STORAGE_KEY, () => {
        const { stores, hasLostWrites } = load()
        if (hasLostWrites) save(stores)
        if (latest !== announced) listener()
        announced = latest
      })
    }
  }
}
