import 'fake-indexeddb/auto'
import { deleteDB, openDB } from 'idb'
import type { IDBPObjectStore } from 'idb'
import { expect, it } from 'vitest'
import { atomically } from './idbTransaction.ts'

type Rows = IDBPObjectStore<unknown, ['rows'], 'rows', 'readwrite'>

const FAILURES: [string, string, (rows: Rows) => unknown][] = [
  ['a request throws', 'DataCloneError', rows => rows.put(() => undefined, 2)],
  ['a request fails', 'ConstraintError', rows => rows.add('again', 1)],
  ['a request fails unobserved', 'ConstraintError', rows => void rows.add('again', 1).catch(() => undefined)],
  [
    'a request fails before the one that is awaited',
    'ConstraintError',
    rows => {
      rows.add('again', 1).catch(() => undefined)
      return rows.put('second', 2)
    }
  ],
  ['the work throws', 'RangeError', () => Promise.reject(new RangeError())]
]

it.each(FAILURES)('keeps nothing and names the cause if %s', async (_, name, fail) => {
  await deleteDB('atomically')
  const db = await openDB('atomically', 1, { upgrade: fresh => void fresh.createObjectStore('rows') })
  const writing = atomically(db.transaction('rows', 'readwrite'), async ({ store }) => {
    await store.put('first', 1)
    await fail(store)
  })
  const error = await writing.catch((cause: unknown) => cause)
  const rows = await db.getAll('rows').finally(() => db.close())
  expect(error).toMatchObject({ name })
  expect(rows).toEqual([])
})
