/**
 * Reads and manipulates a tab's IndexedDB database directly, using its documented layout and
 * bypassing the node that owns it.
 */
import type { Page } from 'playwright-core'

declare global {
  interface Window {
    /** Wraps an IndexedDB request in a promise. */
    settled?: <T>(request: IDBRequest<T>) => Promise<T>
  }
}

/** Defines `window.settled`. The code is a string so that the test runner does not transform it. */
export const SETTLED_SCRIPT = `window.settled = request => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result)
  request.onerror = () => reject(new Error(String(request.error)))
})`

/**
 * Returns the database name for one of the browser's stored identities, which are numbered by
 * `slot`.
 */
const databaseName = (networkId: string, slot: number): string => `quorumble/${networkId.slice(0, 16)}/${slot}`

export interface DatabaseReport {
  finalHeight: number
  /** The greatest height at which the key may have signed. */
  signedUpTo: number
  /**
   * The height of the newest state snapshot in the database. The node starts from this height, and
   * older blocks may have been pruned.
   */
  from: number
  blocks: number
  /** Inconsistencies that indicate a torn write. Empty if the database is consistent. */
  torn: string[]
}

/** Checks the database of one stored identity for consistency. */
export async function inspectDatabase(page: Page, networkId: string, slot: number): Promise<DatabaseReport> {
  await page.evaluate(SETTLED_SCRIPT)
  return page.evaluate(
    async name => {
      const db = await window.settled!(indexedDB.open(name))
      const tx = db.transaction(['meta', 'blocks', 'snapshots', 'chunks', 'votes'])
      const meta = tx.objectStore('meta')
      const final = ((await window.settled!(meta.get('final'))) as { height: number; hash: string } | undefined) ?? {
        height: 0,
        hash: ''
      }
      const watermark = ((await window.settled!(meta.get('watermark'))) as number | undefined) ?? 0
      const blocks = (await window.settled!(tx.objectStore('blocks').getAll())) as { height: number; hash: string }[]
      const snapshots = (await window.settled!(tx.objectStore('snapshots').getAll())) as {
        height: number
        hash: string
        chunkRoots: string[]
      }[]
      const chunks = new Set(await window.settled!(tx.objectStore('chunks').getAllKeys()))
      const votes = (await window.settled!(tx.objectStore('votes').getAll())) as { height: number }[]
      db.close()
      const torn: string[] = []
      const heights = new Set(blocks.map(block => block.height))
      const newest = snapshots.at(-1)
      for (let height = Math.max(1, newest?.height ?? 1); height <= final.height; height++)
        if (!heights.has(height)) torn.push(`the block at height ${height} is missing`)
      if (final.height > 0 && !blocks.some(block => block.hash === final.hash)) torn.push('the final block is missing')
      if (watermark < final.height) torn.push(`watermark ${watermark} is below the final height ${final.height}`)
      if (votes.some(vote => vote.height <= final.height)) torn.push('a vote is stored at or below the final height')
      for (const snapshot of snapshots)
        if (snapshot.chunkRoots.some(root => !chunks.has(root)))
          torn.push(`snapshot ${snapshot.height} is missing a chunk`)
      const signedUpTo = Math.max(watermark, ...votes.map(vote => vote.height))
      return { finalHeight: final.height, signedUpTo, from: newest?.height ?? 0, blocks: blocks.length, torn }
    },
    databaseName(networkId, slot)
  )
}

/**
 * Returns the stored identity record as JSON with bytes in hex. This is what an attacker with
 * access to the disk could read.
 */
export async function readStoredKey(page: Page, networkId: string, slot: number): Promise<string> {
  await page.evaluate(SETTLED_SCRIPT)
  return page.evaluate(
    async name => {
      const db = await window.settled!(indexedDB.open(name))
      const record: unknown = await window.settled!(db.transaction('meta').objectStore('meta').get('identity'))
      db.close()
      return JSON.stringify(record, (_key, value: unknown) =>
        value instanceof Uint8Array ? Array.from(value, byte => byte.toString(16).padStart(2, '0')).join('') : value
      )
    },
    databaseName(networkId, slot)
  )
}

/** Counts the state snapshot chunks in the database of one stored identity. */
export async function countStoredChunks(page: Page, networkId: string, slot: number): Promise<number> {
  await page.evaluate(SETTLED_SCRIPT)
  return page.evaluate(
    async name => {
      const db = await window.settled!(indexedDB.open(name))
      const count = await window.settled!(db.transaction('chunks').objectStore('chunks').count())
      db.close()
      return count
    },
    databaseName(networkId, slot)
  )
}

/**
 * Copies a database into the page's memory, for a later `restoreDatabase` on the same page.
 * @returns the final height in the copy, which the node may already have passed
 */
export async function copyDatabase(page: Page, networkId: string, slot: number): Promise<number> {
  await page.evaluate(SETTLED_SCRIPT)
  return page.evaluate(
    async name => {
      const db = await window.settled!(indexedDB.open(name))
      const names = [...db.objectStoreNames]
      const tx = db.transaction(names)
      const final = window.settled!(tx.objectStore('meta').get('final')) as Promise<{ height: number } | undefined>
      const copy = names.map(async store => {
        const [keys, values] = await Promise.all([
          window.settled!(tx.objectStore(store).getAllKeys()),
          window.settled!(tx.objectStore(store).getAll())
        ])
        return { store, keys, values: values as unknown[] }
      })
      Object.assign(window, { databaseCopy: await Promise.all(copy) })
      db.close()
      return (await final)?.height ?? 0
    },
    databaseName(networkId, slot)
  )
}

/**
 * Replaces a database's contents with this page's copy. The node that owns the database must be
 * stopped.
 */
export async function restoreDatabase(page: Page, networkId: string, slot: number): Promise<void> {
  await page.evaluate(SETTLED_SCRIPT)
  await page.evaluate(
    async name => {
      const { databaseCopy } = window as unknown as {
        databaseCopy: { store: string; keys: IDBValidKey[]; values: unknown[] }[]
      }
      const db = await window.settled!(indexedDB.open(name))
      const tx = db.transaction(
        databaseCopy.map(({ store }) => store),
        'readwrite'
      )
      for (const { store, keys, values } of databaseCopy) {
        const target = tx.objectStore(store)
        target.clear()
        for (const [i, value] of values.entries()) target.put(value, target.keyPath === null ? keys[i] : undefined)
      }
      await new Promise<void>((resolve, reject) => {
        tx.oncomplete = () => resolve()
        tx.onabort = () => reject(new Error(String(tx.error)))
      })
      db.close()
    },
    databaseName(networkId, slot)
  )
}

/** The name of an unrelated database on the same origin, used to fill the quota. */
const FILLER_DATABASE = 'hoarder'

/**
 * Fills the origin's storage quota to the last KiB with unrelated data.
 *
 * Chromium caches the free space for up to 30 seconds. Writing at full speed until it refuses would
 * overshoot by hundreds of megabytes, which it is slow to release. This function therefore writes
 * only up to the quota, and then makes small writes until one fails.
 * @param quotaBytes the quota that the caller has set for the context
 */
export async function fillQuota(page: Page, quotaBytes: number): Promise<void> {
  await page.evaluate(
    async ([name, quota]) => {
      const opening = indexedDB.open(name)
      opening.onupgradeneeded = () => opening.result.createObjectStore('hoard', { autoIncrement: true })
      await new Promise(resolve => (opening.onsuccess = resolve))
      for (let size = quota / 20, taken = 0; size >= 1024;) {
        if (taken >= quota) {
          size = 1024
          await new Promise(resolve => setTimeout(resolve, 250))
        }
        const tx = opening.result.transaction('hoard', 'readwrite')
        tx.objectStore('hoard').add(crypto.getRandomValues(new Uint8Array(Math.min(size, 65536))))
        if (size > 65536)
          for (let i = 1; i < size / 65536; i++)
            tx.objectStore('hoard').add(crypto.getRandomValues(new Uint8Array(65536)))
        const committed = await new Promise(resolve => {
          tx.oncomplete = () => resolve(true)
          tx.onabort = () => resolve(false)
        })
        if (committed === true) taken += size
        else size /= 2
      }
      opening.result.close()
    },
    [FILLER_DATABASE, quotaBytes] as const
  )
}

/** Deletes the data that `fillQuota` wrote. */
export async function freeQuota(page: Page): Promise<void> {
  await eraseDatabase(page, FILLER_DATABASE)
}

/** Deletes the database of one stored identity. The node that owns it must be stopped. */
export async function wipeDatabase(page: Page, networkId: string, slot: number): Promise<void> {
  await eraseDatabase(page, databaseName(networkId, slot))
}

async function eraseDatabase(page: Page, name: string): Promise<void> {
  await page.evaluate(
    name =>
      new Promise<void>((resolve, reject) => {
        const erasing = indexedDB.deleteDatabase(name)
        erasing.onsuccess = () => resolve()
        erasing.onerror = () => reject(new Error(String(erasing.error)))
      }),
    name
  )
}
