import 'fake-indexeddb/auto'
import { expect, it, onTestFinished } from 'vitest'
import { EMPTY_HEAD, randomId } from '../outbox/outboxStore.ts'
import type { OutboxEntry } from '../outbox/outboxStore.ts'
import { IdbOutboxStore } from './idbOutboxStore.ts'

const queued = (number: number): OutboxEntry => ({
  owner: 'a',
  number,
  tab: 'a',
  acceptedAt: 1,
  action: { channel: 'list', text: String(number) },
  signed: null,
  outcome: null
})
const signed = (number: number, nonce: number): OutboxEntry => ({
  ...queued(number),
  signed: { id: `${number}@${nonce}`, nonce, bytes: '' }
})

function openStore(name = randomId()): IdbOutboxStore {
  const store = new IdbOutboxStore(name)
  onTestFinished(() => store.close())
  return store
}

it.each([1, 2])('keeps nothing of a commit that comes after %i of another tab', async revisions => {
  const name = randomId()
  const [winner, loser] = [openStore(name), openStore(name)]
  await winner.add([queued(0)])
  for (let revision = 1; revision <= revisions; revision++)
    expect(await winner.commit({ revision, nextNonce: 8 }, [signed(0, 7)])).toBe(true)
  expect(await loser.commit({ revision: 1, nextNonce: 10 }, [signed(0, 8), signed(1, 9)])).toBe(false)
  expect(await loser.read()).toEqual({ head: { revision: revisions, nextNonce: 8 }, open: [signed(0, 7)] })
})

it.each([0, 1, 2])('adds the other entries if it has entry %i, and leaves that one as it is', async known => {
  const store = openStore()
  await store.add([signed(known, 7)])
  await store.add([0, 1, 2].map(queued))
  const { open } = await store.read()
  expect(open).toEqual([0, 1, 2].map(number => (number === known ? signed(number, 7) : queued(number))))
})

it('adds an entry once if it is listed twice', async () => {
  const store = openStore()
  await store.add([queued(0), queued(0)])
  expect((await store.read()).open).toEqual([queued(0)])
})

it.each([
  ['DataError', { ...queued(1), number: NaN }],
  ['DataCloneError', { ...queued(1), uncloneable: () => undefined }]
])('keeps nothing of a write whose second request throws a %s', async (name, broken) => {
  const store = openStore()
  await expect(store.add([queued(0), broken])).rejects.toMatchObject({ name })
  await expect(store.commit({ revision: 1, nextNonce: 1 }, [signed(0, 0), broken])).rejects.toMatchObject({ name })
  expect(await store.read()).toEqual({ head: EMPTY_HEAD, open: [] })
})
