/** Connects each tab's frame to its store. The tests decide when a message or a `storage` event arrives. */
import { readFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { MAX_APP_STORE_LENGTH } from '#shared/apps/apps'
import { frameStorage } from '#library/frame/frameStorage'
import { StoreLink } from '#library/host/appStore'
import { deviceStore } from './deviceStore.ts'

const KEY = 'quorumble.appStores'
let item: string | null
let listeners: ((event: { key: string }) => void)[]
const page = { getItem: () => item, setItem: (_, value) => void (item = value) }

const player = (networkId, publicKey = 'ada') => ({ networkId, publicKey })
const announce = () => listeners.forEach(listener => listener({ key: KEY }))
const afterReload = (launch = 'game', room = 'room') =>
  Object.fromEntries(deviceStore(player(room), launch, page).read())

function openTab(launch = 'game', browser = page) {
  const store = deviceStore(player('room'), launch, browser)
  const changes = []
  const initial = store.read()
  const { storage, take } = frameStorage(initial, message => link.take(message))
  const link = new StoreLink(store, initial, message => changes.push(...take(message)))
  return { storage, changes, edit: async change => await change(storage) }
}

beforeEach(() => {
  item = null
  listeners = []
  vi.stubGlobal('addEventListener', (_, listener) => listeners.push(listener))
})
afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

it('opens the stores of release 0.8.0, and keeps their fields when it writes', () => {
  const sample = new URL('../../../vectors/released/3deaa5f0/browser/local-storage.json', import.meta.url)
  item = JSON.parse(readFileSync(sample, 'utf8'))[KEY]
  const [notes, dice] = JSON.parse(item)
  const [room, launch] = notes.owner.split('/')
  expect(afterReload(launch, room)).toEqual({ notes: '2', secret: 'Å <b>7</b> 🎲' })
  deviceStore(player(room), launch, page).write([['a', '1']], [])
  expect(JSON.parse(item)).toMatchObject([
    notes,
    dice,
    { owner: `${notes.owner}/ada`, entries: [...notes.entries, ['a', '1']] }
  ])
})

it('opens a store of release 0.9.0, and gives each player a copy', () => {
  const sample = new URL('../../../vectors/released/6670d1e3/browser/local-storage.json', import.meta.url)
  item = JSON.parse(readFileSync(sample, 'utf8'))[KEY]
  const [{ owner, entries, writers }] = JSON.parse(item)
  const [room, launch] = owner.split('/')
  expect(afterReload(launch, room)).toEqual({ 'last of Lin': 'constructor Å🎲', 'last of Maple-38': 'coffee Å🎲' })
  deviceStore(player(room), launch, page).write([['a', '1']], [])
  expect(JSON.parse(item)).toMatchObject([{ owner, entries, writers }, { entries: [...entries, ['a', '1']] }])
  deviceStore(player(room), launch, page).write([], [...entries, ['a', '1']])
  expect(afterReload(launch, room)).toEqual({})
  expect(deviceStore(player(room, 'lin'), launch, page).read()).toEqual(entries)
})

it('keeps two players of one launch apart', () => {
  const [ada, lin] = ['ada', 'lin'].map(key => () => deviceStore(player('room', key), 'game', page))
  ada().write([['secret', 'rock']], [])
  expect(lin().read()).toEqual([])
  lin().write([['secret', 'paper']], [])
  expect([ada().read(), lin().read()]).toEqual([[['secret', 'rock']], [['secret', 'paper']]])
})

it('lets further players push out no launch, up to a limit on all stores', () => {
  const write = (launch, key) => deviceStore(player('room', key), launch, page).write([['n', '1']], [])
  write('first', 'ada')
  for (let key = 1; key < 64; key++) write('game', `${key}`)
  expect(afterReload('first')).toEqual({ n: '1' })
  write('game', '64')
  expect([afterReload('first'), JSON.parse(item).length]).toEqual([{}, 64])
})

it('keeps the stores of the latest launches apart, also between rooms', () => {
  for (let launch = 0; launch <= 16; launch++)
    deviceStore(player('room'), `l${launch}`, page).write([['n', `${launch}`]], [])
  const stores = [afterReload('l0'), afterReload('l1'), afterReload('l16'), afterReload('l1', 'next')]
  expect(stores).toEqual([{}, { n: '1' }, { n: '16' }, {}])
})

it('stores only the keys that a tab has changed, even before it hears of the other tab', async () => {
  await openTab().edit(storage => Object.assign(storage, { old: 0, both: 0 }))
  const [first, second] = [openTab(), openTab()]
  await first.edit(storage => Object.assign(storage, { secret: 1, both: 1 }).removeItem('old'))
  await second.edit(storage => Object.assign(storage, { volume: 2, both: 2 }))
  announce()
  for (const contents of [afterReload(), first.storage, second.storage])
    expect(Object.fromEntries(Object.entries(contents))).toEqual({ secret: '1', volume: '2', both: '2' })
})

it('tells the other tab of a write and of clear(), which stays in force', async () => {
  const [first, second] = [openTab(), openTab()]
  await first.edit(storage => (storage.secret = 1))
  announce()
  await second.edit(storage => storage.clear())
  announce()
  expect(second.changes).toEqual([{ key: 'secret', oldValue: null, newValue: '1' }])
  expect(first.changes).toEqual([{ key: 'secret', oldValue: '1', newValue: null }])
  expect(afterReload()).toEqual({})
})

it.each(['game', 'other'])('repeats a write that a tab with the launch %s has overwritten unseen', async launch => {
  const [first, second] = [openTab(), openTab(launch)]
  await first.edit(storage => (storage.early = 1))
  const seenBySecond = item
  await first.edit(storage => (storage.secret = 1))
  item = seenBySecond
  await second.edit(storage => (storage.volume = 2))
  announce()
  expect([afterReload().early, afterReload().secret, afterReload(launch).volume]).toEqual(['1', '1', '2'])
  expect(first.changes.map(({ key }) => key)).not.toContain('secret')
})

it('takes back the later of two writes that do not fit together', async () => {
  const large = 'x'.repeat(MAX_APP_STORE_LENGTH / 2)
  const [first, second] = [openTab(), openTab()]
  await first.edit(storage => (storage.a = large))
  await second.edit(storage => (storage.b = large))
  expect([Object.keys(afterReload()), Object.keys(second.storage)]).toEqual([['a'], ['a']])
})

it('keeps an open tab’s store through an eviction and a full storage, and saves it with the next write', async () => {
  vi.useFakeTimers()
  let isFull = false
  const setItem = (key, value) => {
    if (isFull) throw new Error('Full.')
    page.setItem(key, value)
  }
  const tab = openTab('game', { ...page, setItem })
  await tab.edit(storage => (storage.a = 1))
  vi.advanceTimersByTime(60_000)
  for (let launch = 0; launch < 16; launch++) deviceStore(player('room'), `l${launch}`, page).write([['n', '1']], [])
  announce()
  isFull = true
  await tab.edit(storage => (storage.b = 2))
  expect(afterReload()).toEqual({})
  vi.advanceTimersByTime(60_000)
  await openTab().edit(storage => (storage.c = 3))
  isFull = false
  await tab.edit(storage => (storage.d = 4))
  expect(afterReload()).toEqual({ a: '1', b: '2', c: '3', d: '4' })
})

it('serves a tab whose browser denies storage', async () => {
  const tab = openTab('game', null)
  await tab.edit(storage => (storage.a = 1))
  await tab.edit(storage => (storage.b = 2))
  expect(Object.fromEntries(Object.entries(tab.storage))).toEqual({ a: '1', b: '2' })
})
