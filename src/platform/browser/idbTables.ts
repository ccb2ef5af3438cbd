/**
 * Translates the store's queries and changes into IndexedDB requests. The object stores are defined
 * in idbSchema.ts.
 */
import type { IDBPTransaction } from 'idb'
import type { StoredCertificate } from '../../node/ports'
import { inOrder } from '../../node/store/transaction'
import type { Addition, Changes, Question, Removal } from '../../node/store/transaction'
import { copied } from '../copied'

/** An untyped transaction. Rows are validated when they are read. */
export type IdbTransaction = IDBPTransaction<unknown, string[], 'readwrite'>

const KINDS = ['finalise', 'notarise']

/** The range of all keys `[group, height, …]` with a height from `from` to `to`, inclusive. */
const within = (group: unknown, from: number, to: number): IDBKeyRange => IDBKeyRange.bound([group, from], [group, to, []])

export async function answer(tx: IdbTransaction, question: Question): Promise<unknown[]> {
  if ('roots' in question) return tx.objectStore(question.roots).getAllKeys()
  if ('get' in question) return Promise.all(question.keys.map(key => tx.objectStore(question.get).get(key) as Promise<unknown>))
  const { range, from = 0, to = Infinity, of, limit, newestFirst = false } = question
  const store = tx.objectStore(range)
  if (range === 'certificates') {
    const byKind = (await Promise.all(KINDS.map(kind => store.getAll(within(kind, from, to))))) as StoredCertificate[][]
    return byKind.flat().sort(inOrder)
  }
  if (range === 'blocks' && of !== undefined) {
    const touching = (await newest(tx.objectStore('subjects').openCursor(within(of, from, to), 'prev'), limit)) as { hash: string }[]
    return Promise.all(touching.map(({ hash }) => store.get(hash) as Promise<unknown>))
  }
  const heights = of === undefined ? IDBKeyRange.bound(from, to) : within(of, from, to)
  const source = range === 'blocks' || range === 'votes' ? store.index('height') : of === undefined ? store : store.index('epoch')
  // Votes at the same height are stored in the order in which they were cast.
  return newestFirst ? newest(source.openCursor(heights, 'prev'), limit) : (await source.getAll(heights, limit)).sort(inOrder)
}

interface Cursor {
  value: unknown
  continue(): Promise<Cursor | null>
}

async function newest(opened: Promise<Cursor | null>, limit = Infinity): Promise<unknown[]> {
  const rows: unknown[] = []
  for (let at = await opened; at !== null; at = rows.length < limit ? await at.continue() : null) rows.push(at.value)
  return rows
}

/**
 * Applies the removals and then the additions. Requests are not awaited one by one, because a
 * transaction executes them in order.
 */
export async function write(tx: IdbTransaction, { removals, additions }: Changes): Promise<void> {
  await Promise.all(removals.map(removal => ('row' in removal ? remove(tx, removal) : drop(tx, removal))))
  await Promise.all(additions.map(addition => add(tx, addition)))
}

async function add(tx: IdbTransaction, { table, row }: Addition): Promise<unknown> {
  const store = tx.objectStore(table)
  if (table === 'meta') return store.put(copied(row.value), row.name)
  if (table === 'ahead') return store.put(true, row.root)
  if (table !== 'blocks') return store.put(copied(row))
  const { hash, height, subjects } = row
  return Promise.all([store.put(copied(row)), ...subjects.map(subject => tx.objectStore('subjects').put({ subject, height, hash }))])
}

async function remove(tx: IdbTransaction, { table, row }: Extract<Removal, { row: unknown }>): Promise<unknown> {
  const store = tx.objectStore(table)
  const fields = row as unknown as Record<string, IDBValidKey>
  const key = Array.isArray(store.keyPath) ? store.keyPath.map(name => fields[name]!) : fields[store.keyPath ?? 'root']!
  if (table === 'blocks') await Promise.all(row.subjects.map(subject => tx.objectStore('subjects').delete([subject, row.height, row.hash])))
  return store.delete(key)
}

async function drop(tx: IdbTransaction, { table, from, to }: Exclude<Removal, { row: unknown }>): Promise<unknown> {
  if (table === 'certificates') return Promise.all(KINDS.map(kind => tx.objectStore(table).delete(within(kind, from, to))))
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
