import { expect, it } from 'vitest'
import { databaseName } from '#platform/browser/databaseName'
import { StoredBots } from './storedBots.ts'

const [ROOM, OTHER_ROOM] = ['a', 'b'].map(digit => digit.repeat(64))
const TAB = databaseName(ROOM, 0)

function storageWith(value) {
  let text = JSON.stringify(value)
  return { getItem: () => text, setItem: (_key, next) => (text = next) }
}

it('gives a bot its own identity again, whatever has been added or stopped since', () => {
  const storage = storageWith(null)
  const bots = new StoredBots(storage, ROOM)
  const [giggle, diva] = ['GiggleBot', 'DivaBot'].map(name => bots.claim(name, TAB))
  bots.release(giggle.place)
  new StoredBots(storage, OTHER_ROOM).claim('GiggleBot', databaseName(OTHER_ROOM, 0))
  const nameless = [bots.claim(null, TAB), bots.claim(null, TAB)]
  expect(bots.list.filter(({ owner }) => owner === TAB)).toEqual([diva, ...nameless])
  expect(bots.claim('GiggleBot', TAB)).toEqual(giggle)
})

it('keeps bots apart from the identities that new tabs take', () => {
  const bots = new StoredBots(storageWith(null), ROOM)
  const places = ['GiggleBot', null].map(name => bots.claim(name, TAB).place)
  expect(places).toEqual([63, 62].map(slot => databaseName(ROOM, slot)))
})

it('keeps the bots that 0.10.0 has stored', () => {
  const places = [1, 2].map(slot => databaseName(ROOM, slot))
  const bots = new StoredBots(storageWith({ networkId: ROOM, count: 2, places, serverRoom: ROOM }), ROOM)
  bots.release(places[0])
  expect(bots.list.map(({ place, owner }) => [place, owner])).toEqual([
    [places[1], TAB],
    [places[0], null]
  ])
  expect(bots.hasAskedServer).toBe(true)
})

it('forgets only the bots of an erased room', () => {
  const storage = storageWith({ bots: 7 })
  const rooms = [ROOM, OTHER_ROOM].map(room => new StoredBots(storage, room))
  for (const bots of rooms) bots.claim('GiggleBot', TAB)
  rooms[0].forgetAll()
  expect(rooms.map(({ list }) => list.length)).toEqual([0, 1])
})
