/**
 * Translates the store's queries and changes into IndexedDB requests. The object stores are defined
 * in idbSchema.ts.
 */
import type { IDBPTransaction } from 'idb'
import { CERTIFICATE_KINDS } from '#node/ports'
import type { StoredCertificate } from '#node/ports'
import { compareRows } from '#node/storage/store/transaction'
import type { Addition, Changes, StoreQuery, Removal } from '#node/storage/store/transaction'
import { deepCopy } from '../deepCopy.ts'

/** An untyped transaction. Rows are validated when they are read. */
export type IdbTransaction = IDBPTransaction<unknown, string[], 'readwrite'>

/** The range of all keys `[group, height, …]` with a height from `from` to `to`, inclusive. */
const groupRange = (group: unknown, from: number, to: number): IDBKeyRange =>
  IDBKeyRange.bound([group, from], [group, to, []])

export async function runQuery(tx: IdbTransaction, query: StoreQuery): Promise<unknown[]> {
  if ('roots' in query) return tx.objectStore(query.roots).getAllKeys()
  if ('get' in query) return Promise.all(query.keys.map(key => tx.objectStore(query.get).get(key) as Promise<unknown>))
  const { range, from = 0, to = Infinity, of, limit, newestFirst = false } = query
  const store = tx.objectStore(range)
  if (range === 'certificates') {
    const byKind = (await Promise.all(
      CERTIFICATE_KINDS.map(kind => store.getAll(groupRange(kind, from, to)))
    )) as StoredCertificate[][]
    return byKind.flat().sort(compareRows)
  }
  if (range === 'blocks' && of !== undefined) {
    const subjectRows = (await readCursor(
      tx.objectStore('subjects').openCursor(groupRange(of, from, to), 'prev'),
      limit
    )) as { hash: string }[]
    return Promise.all(subjectRows.map(({ hash }) => store.get(hash) as Promise<unknown>))
  }
  const heights = of === undefined ? IDBKeyRange.bound(from, to) : groupRange(of, from, to)
  const source =
    range === 'blocks' || range === 'votes' ? store.index('height') : of === undefined ? store : store.index('epoch')
  // Votes at the same height are stored in the order in which they were cast.
  return newestFirst
    ? readCursor(source.openCursor(heights, 'prev'), limit)
    : (await source.getAll(heights, limit)).sort(compareRows)
}

interface Cursor {
  value: unknown
  continue(): Promise<Cursor | null>
}

async function readCursor(opened: Promise<Cursor | null>, limit = Infinity): Promise<unknown[]> {
  const rows: unknown[] = []
  for (let cursor = await opened; cursor !== null; cursor = rows.length < limit ? await cursor.continue() : null)
    rows.push(cursor.value)
  return rows
}

/**
 * Applies the removals and then the additions. Requests are not awaited one by one, because a
 * transaction executes them in order.
 */
export async function applyChanges(tx: IdbTransaction, { removals, additions }: Changes): Promise<void> {
  await Promise.all(removals.map(removal => ('row' in removal ? removeRow(tx, removal) : removeRange(tx, removal))))
  await Promise.all(additions.map(addition => addRow(tx, addition)))
  // This copy in another object store reveals a loss of the vote records.
  if ([...removals, ...additions].some(({ table }) => table === 'votes'))
    await tx.objectStore('meta').put(await highestVote(tx), 'voted')
}

/** Returns the greatest height of a vote record, or 0 if there is none. */
export async function highestVote(tx: IdbTransaction): Promise<number> {
  return ((await tx.objectStore('votes').index('height').openKeyCursor(null, 'prev'))?.key as number | undefined) ?? 0
}

async function addRow(tx: IdbTransaction, { table, row }: Addition): Promise<unknown> {
  const store = tx.objectStore(table)
  if (table === 'meta') return store.put(deepCopy(row.value), row.name)
  if (table === 'ahead') return store.put(true, row.root)
  if (table !== 'blocks') return store.put(deepCopy(row))
  const { hash, height, subjects } = row
  return Promise.all([
    store.put(deepCopy(row)),
    ...subjects.map(subject => tx.objectStore('subjects').put({ subject, height, hash }))
  ])
}

async function removeRow(tx: IdbTransaction, { table, row }: Extract<Removal, { row: unknown }>): Promise<unknown> {
  const store = tx.objectStore(table)
  const fields = row as unknown as Record<string, IDBValidKey>
  const key = Array.isArray(store.keyPath) ? store.keyPath.map(name => fields[name]!) : fields[store.keyPath ?? 'root']!
  if (table === 'blocks')
    await Promise.all(row.subjects.map(subject => tx.objectStore('subjects').delete([subject, row.height, row.hash])))
  return store.delete(key)
}

async function removeRange(
  tx: IdbTransaction,
  { table, from, to }: Exclude<Removal, { row: unknown }>
): Promise<unknown> {
  if (table === 'certificates')
    return Promise.all(CERTIFICATE_KINDS.map(kind => tx.objectStore(table).delete(groupRange(kind, from, to))))
  const heights = IDBKeyRange.bound(from, to)
  if (table === 'snapshots') return tx.objectStore(table).delete(heights)
  // Removing blocks also removes their rows from the 'subjects' object store.
  return Promise.all(
    (table === 'blocks' ? [table, 'subjects'] : [table]).map(async name => {
      const store = tx.objectStore(name)
      return Promise.all((await store.index('height').getAllKeys(heights)).map(key => store.delete(key)))
    })
  )
}
