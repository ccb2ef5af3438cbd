import { expect, it } from 'vitest'
import { makerUrl, operatorUrl } from '#shared/rooms/roomAddress'
import { pageKindOf } from '../session/navigation/pageKind.ts'
import { repairHash } from '../session/navigation/repairHash.ts'
import { parseRoomsRoute } from './roomsRoutes.ts'

it.each([
  ['#/rooms', 'mine', ''],
  ['#/rooms/elsewhere', 'mine', ''],
  ['#/rooms/new', 'new', ''],
  [makerUrl('', 'a-B_9'), 'new', 'a-B_9'],
  [operatorUrl('', 'a-B_9'), 'operator', 'a-B_9'],
  // A mail program has added the sentence's full stop, or encoded the link.
  [`${makerUrl('', 'abc')}.`, 'new', 'abc'],
  ['#%2Frooms%2Fnew%3Dabc', 'new', 'abc']
])('%s opens the view %s', (hash, view, secret) => {
  expect(pageKindOf(hash)).toBe('rooms')
  expect(parseRoomsRoute(repairHash(hash).path)).toEqual({ view, secret })
})

it('leaves a link to one room to the app', () => {
  expect(pageKindOf(`#/room/${'ab'.repeat(32)}`)).toBe('app')
})
