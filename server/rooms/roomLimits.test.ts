/**
 * Takes rooms of a real server to their limits, and checks that the others do not notice.
 * @module-tag slow
 */
import { once } from 'node:events'
import { rmSync, truncateSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import type { IncomingMessage } from 'node:http'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { freeBytes } from '#platform/server/diskSpace'
import { readOptions } from '../cli/options/options.ts'
import { openNode } from '../room/openNode.ts'
import { POLL } from '../testing/inProcessServer.ts'
import { post, serveRooms } from '../testing/manyRooms.ts'
import { MIN_FREE_BYTES, REQUESTS_PER_DEVICE, ROOM_LIMITS } from './limits.ts'

vi.mock('#platform/server/diskSpace', { spy: true })
vi.mock('../room/openNode.ts', { spy: true })

const LONG = { timeout: scaledTimeout(180_000) }
const { maxDevices, maxSimulatedStudents } = ROOM_LIMITS.visitor

type Room = { address: string; get: (path: string) => Promise<Response> }

const read = async (room: Room, path: string) => (await room.get(path)).json()

async function openSocket({ address }: Room): Promise<WebSocket> {
  const socket = new WebSocket(`${address.replace('http', 'ws')}relay`)
  onTestFinished(() => socket.close())
  await once(socket, 'open')
  return socket
}

async function refusalOfSocket({ address }: Room) {
  const asked = request(`${address}relay`, { headers: { connection: 'upgrade', upgrade: 'websocket' } }).end()
  const [response] = (await once(asked, 'response')) as [IncomingMessage]
  return { status: response.statusCode, ...((await json(response)) as object) }
}

/** Adds a sparse file, which counts but takes no space. */
function ballast(folder: string, bytes: number): () => void {
  const file = join(folder, 'ballast')
  writeFileSync(file, '')
  truncateSync(file, bytes)
  return () => rmSync(file)
}

it('suspends only the room whose class pauses all nodes', LONG, async () => {
  const server = await serveRooms(['--block-interval', '500'])
  const room = await server.make()
  await room.finalises()
  const { controls } = await vi.mocked(openNode).mock.results.at(-1)!.value
  controls.setSuspended(true)
  for (let i = 0; i < 4; i++) await server.main.finalises()
  const { height } = await room.status()
  for (let i = 0; i < 4; i++) await server.main.finalises()
  expect((await room.status()).height).toBe(height)
  controls.setSuspended(false)
  await room.finalises()
})

it('refuses a device beyond a room’s limit with the reason, until another leaves', LONG, async () => {
  const server = await serveRooms(['--visitor-rooms'])
  const [full, other] = [await server.make({}, ''), await server.make({}, '')]
  const sockets = await Promise.all(Array.from({ length: maxDevices }, () => openSocket(full)))
  const refusal = { code: 'room-full', message: expect.stringContaining('60 devices') }
  expect(await refusalOfSocket(full)).toEqual({ status: 503, ...refusal })
  expect((await read(full, 'api/bootstrap')).refusal).toEqual(refusal)
  expect(await read(other, 'api/bootstrap')).not.toHaveProperty('refusal')
  await openSocket(other)
  sockets[0]!.close()
  await expect.poll(() => read(full, 'api/bootstrap'), POLL).not.toHaveProperty('refusal')
  await openSocket(full)
})

it('refuses requests and streams beyond a room’s limit, until some have ended', LONG, async () => {
  const server = await serveRooms(['--visitor-rooms'])
  const [full, other] = [await server.make({}, ''), await server.make({}, '')]
  const unfinished = Array.from({ length: REQUESTS_PER_DEVICE * maxDevices }, () =>
    request(`${full.address}api/transactions`, { method: 'POST', headers: { expect: '100-continue' }, agent: false })
  )
  await Promise.all(unfinished.map(each => once(each, 'continue')))

  const refused = await full.get('api/status')
  expect([refused.status, refused.headers.get('retry-after')]).toEqual([503, '5'])
  expect(await refused.json()).toMatchObject({ code: 'busy' })
  expect(await (await full.get('api/blocks/stream', { accept: 'text/event-stream' })).text()).toMatch(/^retry:/)
  // This server has no page, but it does not refuse a request for one of its files.
  expect((await full.get('assets/page.js')).status).toBe(404)
  await other.finalises()
  expect(await full.listing()).toMatchObject({ state: 'awake' })

  const answers = await Promise.all(unfinished.map(each => once(each.end('not hex'), 'response')))
  expect(new Set(answers.map(([response]) => response.resume().statusCode))).toEqual(new Set([400]))
  await full.finalises()
})

it('tells a teacher how many simulated students the room and the server allow', LONG, async () => {
  const server = await serveRooms(['--visitor-rooms'])
  const [room] = [await server.make({}, ''), await server.make()]
  const simulated = async () => (await room.teach()).board!.simulated
  expect(await simulated()).toMatchObject({ max: maxSimulatedStudents })
  expect(await simulated()).not.toHaveProperty('isServerBusy')
  expect(await room.teach({ kind: 'simulate', count: maxSimulatedStudents + 1 })).toMatchObject({ code: 'bad-count' })

  const { threads } = server.rooms.budget.of(server.rooms.main).students
  threads.add(100)
  await expect.poll(simulated, POLL).toMatchObject({ max: 0, isServerBusy: true })
  expect(await room.teach({ kind: 'simulate', count: 1 })).toMatchObject({ code: 'bad-count' })
  threads.add(-100)

  const { spare } = threads
  expect((await room.teach({ kind: 'simulate', count: 1 })).status).toBe(200)
  const { nodes } = server.rooms.budget.of(server.rooms.find(room.name)!).students
  expect(nodes.spare).toBe(2 * maxSimulatedStudents - 1)
  await room.own({ kind: 'delete' })
  expect([nodes.spare, threads.spare]).toEqual([2 * maxSimulatedStudents, spare])
})

describe('a room without disk space', LONG, () => {
  it('stops growing, can still be read, and continues with every block', async () => {
    const server = await serveRooms(['--room-disk', '20', '--block-interval', '500'])
    ballast(server.data, 30_000_000)
    const room = await server.make()
    await room.finalises()
    const closed = once(await openSocket(room), 'close')
    const remove = ballast(server.folderOf(room.name), 20_000_000)

    const refusal = { code: 'room-too-large', message: expect.stringContaining('20 MB') }
    await expect.poll(async () => (await read(room, 'api/bootstrap')).refusal, POLL).toEqual(refusal)
    await closed
    expect(await refusalOfSocket(room)).toEqual({ status: 507, ...refusal })
    for (const path of ['transactions', 'class/apps', 'practice-nodes'])
      expect(await post(`${room.address}api/${path}`, room.secret, {})).toEqual({ status: 507, body: refusal })
    expect(server.lines.filter(line => line.includes('"--room-disk"'))).toEqual([
      expect.stringMatching(/^\[test-.*"\.$/)
    ])

    for (let i = 0; i < 6; i++) await server.main.finalises()
    const { finalHash, finalHeight, height } = await room.status()
    for (let i = 0; i < 6; i++) await server.main.finalises()
    expect((await room.status()).height).toBe(height)
    expect((await room.teach({ kind: 'results' })).results).toBeDefined()
    expect(await read(room, 'healthz')).toMatchObject({ ok: true, storage: 'full' })
    expect(await room.listing()).toMatchObject({ maxBytes: 20_000_000, halt: null })

    remove()
    await room.finalises()
    expect((await read(room, `api/blocks/${finalHeight}`)).hash).toBe(finalHash)
    await openSocket(room)
  })

  it('wakes stopped, and continues once the operator has raised the limit', async () => {
    const first = await serveRooms(['--room-disk', '20'])
    const room = await first.make()
    await room.finalises()
    await first.rooms.find(room.name)!.whileClosed(async () => ballast(first.folderOf(room.name), 20_000_000))
    expect(await refusalOfSocket(room)).toMatchObject({ status: 507 })
    expect((await room.get('api/blocks/1')).status).toBe(200)
    await first.stop()
    const again = (await serveRooms(['--room-disk', '40'], first.data)).room(room)
    await again.finalises()
    await openSocket(again)
  })

  it('is a visitor’s first when the whole disk is nearly full, and can be deleted', async () => {
    const server = await serveRooms(['--visitor-rooms'])
    const [visitors, course] = [await server.make({}, ''), await server.make()]
    vi.mocked(freeBytes).mockReturnValue(MIN_FREE_BYTES - 1)
    onTestFinished(() => void vi.mocked(freeBytes).mockReset())
    expect(await refusalOfSocket(visitors)).toMatchObject({ status: 507, code: 'disk-low' })
    await openSocket(course)
    await course.finalises()
    expect((await visitors.own({ kind: 'delete' })).status).toBe(200)
  })

  it.each(['0', '1.5', '5GB'])('cannot be given the limit %s', text => {
    expect(() => readOptions(['--room-disk', text], {})).toThrow('Give a whole number of megabytes')
  })
})
