import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { ROOM_NAME } from '#shared/rooms/roomAddress'
import { scaledTimeout } from '#scripts/test/timeouts'
import { DAY_MS } from '../notices/roughDuration.ts'
import { POLL } from '../testing/inProcessServer.ts'
import { serveRooms } from '../testing/manyRooms.ts'
import { MAX_DAILY_ROOMS_PER_ADDRESS } from './limits.ts'
import { drawRoomName } from './stored/roomFolders.ts'

const LONG = { timeout: scaledTimeout(120_000) }
const SLOW = { ...LONG, tags: 'slow' }
const QUESTION = { text: 'How many faults do four validators tolerate?', options: ['One', 'Two'], correct: 0 }
const copy = (title: string) => ({ kind: 'copy', settings: { title }, requestId: crypto.randomUUID() })

it.each([
  ['Systèmes répartis, 2027', /^systemes-repartis-2027-\w{8}$/],
  ['Ada’s Größe', /^adas-grosse-\w{8}$/],
  ['分布式系统', /^room-\w{8}$/],
  ['../../etc', /^etc-\w{8}$/],
  ['a'.repeat(23) + ' b'.repeat(20), /^a{23}-\w{8}$/]
])('names a room after the title %s', (title, expected) => {
  expect(drawRoomName(title)).toMatch(expected)
  expect(drawRoomName(title)).toMatch(ROOM_NAME)
})

it('makes a room with the chosen rules and a chain of its own, at an address below /r/', LONG, async () => {
  const server = await serveRooms()
  expect(await (await server.main.get('api/room')).json()).toMatchObject({ name: null, hasOtherRooms: false })
  const room = await server.make({ title: ' Group  <b>A</b> ', family: 'vision', isAnchored: false })
  expect(await (await room.get('api/room')).json()).toMatchObject({ name: room.name, title: 'Group <b>A</b>' })
  expect(await room.listing()).toMatchObject({ state: 'asleep', usedAt: null, madeBy: { kind: 'operator' } })

  const status = await room.status()
  expect(status).toMatchObject({ family: 'vision', room: { blockIntervalMs: 1000, recovery: 'proven' } })
  expect(status.networkId).not.toBe(server.networkId)
  const { relays } = await (await room.get('api/bootstrap')).json()
  expect(relays[0]).toContain(`/ws/http-path/r%2F${room.name}%2Frelay/p2p/`)
  expect((await room.teach()).board.address).toBe(`127.0.0.1:${server.port}/r/${room.name}/`)

  const bare = await fetch(room.address.slice(0, -1), { redirect: 'manual' })
  expect(bare.headers.get('location')).toBe(`./${room.name}/`)
  expect((await fetch(`${server.url}proxy/path/r/${room.name}/api/room`)).status).toBe(200)
  for (const path of [
    'r/',
    `R/${room.name}/`,
    'r/other/',
    'r/other/api/status',
    'r/..%2F/api/status',
    `r/${room.name.toUpperCase()}/healthz`
  ])
    expect(await (await server.main.get(path)).json()).toMatchObject({ code: 'no-such-room' })
})

it('answers a repeated request with the same room, and refuses a title that is no text', LONG, async () => {
  const server = await serveRooms()
  const call = { kind: 'make', settings: { title: 'Once' }, requestId: 'the same request' }
  const [first, second] = await Promise.all([server.operate(call), server.operate(call)])
  expect(second).toEqual(first)
  for (const title of ['', ' \u200b', 'two\nlines', '\u001b[2J', 'x'.repeat(65)])
    expect(await server.order({ title })).toMatchObject({
      status: 400,
      body: { message: expect.stringMatching(/^A title /) }
    })
  expect((await server.order({ blockIntervalMs: 1 })).status).toBe(400)
  expect(readdirSync(join(server.data, 'rooms'))).toEqual([first.body.name])
})

describe('who may make a room', () => {
  it('is by default only the operator, and colleagues until their link is revoked', LONG, async () => {
    const server = await serveRooms()
    expect(await server.order({}, '')).toMatchObject({ status: 403, body: { code: 'may-not-make-rooms' } })
    expect((await server.order({}, server.main.secret)).status).toBe(403)

    const { body: link } = await server.operate({ kind: 'add-maker-link', label: 'Dr Okafor' })
    const room = await server.make({}, link.secret)
    expect((await server.ask(link.secret, { kind: 'list' })).status).toBe(403)
    expect((await room.own(copy('Second'))).status).toBe(200)
    expect((await server.list()).makerLinks).toMatchObject([{ label: 'Dr Okafor', rooms: 2 }])

    await server.stop()
    const again = await serveRooms([], server.data)
    expect((await again.ask(link.secret, { kind: 'terms' })).body).toMatchObject({ lifetimeDays: null, roomsLeft: 98 })
    await again.operate({ kind: 'revoke-maker-link', id: link.id })
    expect((await again.order({}, link.secret)).body.code).toBe('unknown-link')
    expect((await again.room(room).own(copy('Third'))).body.code).toBe('may-not-make-rooms')
    const { body: renewed } = await again.operate({ kind: 'add-maker-link', label: 'Dr Okafor, again' })
    expect((await again.room(room).own({ ...copy('Third'), link: renewed.secret })).status).toBe(200)
    expect((await again.list()).makerLinks).toMatchObject([{ rooms: 1 }])
    expect(await again.room(room).listing()).toMatchObject({ madeBy: { kind: 'link', label: 'Dr Okafor' } })
  })

  it('is never a page of another site', LONG, async () => {
    const server = await serveRooms(['--visitor-rooms'])
    const body = JSON.stringify({ kind: 'make', settings: { title: 'Spam' }, requestId: 'from another site' })
    const headers = { origin: 'http://other.example' }
    expect((await fetch(`${server.url}api/rooms`, { method: 'POST', body, headers })).status).toBe(403)
    for (const path of ['api/rooms', 'api/room'])
      expect((await fetch(server.url + path, { method: 'OPTIONS', headers })).status).toBe(405)
  })

  it('is any visitor with --visitor-rooms, a few times a day, and their room expires', SLOW, async () => {
    const server = await serveRooms(['--visitor-rooms'])
    const from = (address: string) => ({ 'x-forwarded-for': address })
    const orders = Array.from({ length: MAX_DAILY_ROOMS_PER_ADDRESS + 3 }, (_, number) =>
      server.order({}, '', from(`2001:db8::${number + 1}`))
    )
    const statuses = (await Promise.all(orders)).map(({ status }) => status)
    expect(statuses.filter(status => status === 200)).toHaveLength(MAX_DAILY_ROOMS_PER_ADDRESS)
    expect(statuses.filter(status => status === 429)).toHaveLength(3)
    const { body: made } = await server.order({}, '', from('2001:db8:1::1'))
    expect(made.expiresAt).toBeGreaterThan(Date.now() + 29 * DAY_MS)
    const kept = await server.make()
    await server.stop()

    vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'], now: made.expiresAt, shouldAdvanceTime: true })
    onTestFinished(() => void vi.useRealTimers())
    const later = await serveRooms([], server.data)
    expect((await later.room(made).get('api/status')).status).toBe(404)
    vi.advanceTimersByTime(60_000)
    await expect.poll(() => readdirSync(join(server.data, 'rooms')), POLL).toEqual([kept.name])
  })
})

describe('an owner', () => {
  it('renames and deletes a room, also while it is in use', LONG, async () => {
    const server = await serveRooms()
    const room = await server.make()
    expect((await room.own({ kind: 'rename', title: 'Autumn' })).body.title).toBe('Autumn')
    expect((await server.main.own({ kind: 'rename', title: 'Main' })).body.title).toBe('Main')
    expect((await server.main.own({ kind: 'delete' })).body.code).toBe('main-room')

    const stream = await room.get('api/blocks/stream')
    expect(await room.own({ kind: 'delete' })).toEqual({ status: 200, body: null })
    expect(await stream.text()).toContain('stopped')
    expect((await room.get('api/status')).status).toBe(404)
    expect(existsSync(server.folderOf(room.name))).toBe(false)
    expect((await server.list()).rooms).toMatchObject([{ name: null, title: 'Main' }])
  })

  it('starts another room with the same questions, and with nothing else of the first', LONG, async () => {
    const server = await serveRooms()
    const save = { kind: 'save', upload: 'one', from: 0, total: 1, questions: [QUESTION] }
    expect((await server.main.teach(save)).status).toBe(200)
    await server.main.enter(1, 'Ada')

    const second = server.room((await server.main.own(copy('Group B'))).body)
    const [old, fresh] = [await server.main.teach(), await second.teach()]
    expect(fresh.prepared.questions).toEqual([{ ...QUESTION, isAsked: false }])
    expect(fresh).toMatchObject({ board: { isOver: false }, group: { students: [] }, past: { classes: [] } })
    expect(fresh.invitation.code).not.toBe(old.invitation.code)
    expect(old.group.students).toHaveLength(1)

    // The copies of one room share a limit, which is not the operator's.
    await second.own(copy('Group C'))
    expect((await server.main.own({ kind: 'terms' })).body.roomsLeft).toBe(98)
  })

  it('cannot replace a chain that works', LONG, async () => {
    const room = await (await serveRooms()).make()
    const { networkId } = await room.status()
    await room.enter(1, 'Ada')
    expect(await room.teach({ kind: 'next' })).toMatchObject({ status: 409, code: 'room-unchanged' })
    expect(await room.teach()).toMatchObject({ board: { networkId }, group: { students: [{ name: 'Ada' }] } })
  })

  it('loses the room when the operator replaces the link', LONG, async () => {
    const server = await serveRooms()
    const room = await server.make()
    await room.enter(1, 'Ada')
    const { body } = await server.operate({ kind: 'replace-owner-link', name: room.name })
    expect((await room.teach()).status).toBe(403)
    expect((await room.own({ kind: 'delete' })).status).toBe(403)
    expect((await server.room({ name: room.name, secret: body.secret }).teach()).group.students).toHaveLength(1)
  })
})
