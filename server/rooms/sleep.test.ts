/** @module-tag slow */
import { once } from 'node:events'
import { globSync, renameSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ROOM_FAMILIES } from '#shared/rooms/roomSettings'
import { scaledTimeout } from '#scripts/test/timeouts'
import { DAY_MS } from '../notices/roughDuration.ts'
import { startNode } from '../library/library.ts'
import { POLL } from '../testing/inProcessServer.ts'
import { serveRooms } from '../testing/manyRooms.ts'
import { RELEASE_E5E29C06, scratchFolder } from '../testing/released.ts'

vi.setConfig({ testTimeout: scaledTimeout(120_000) })

const SLEEPY = ['--sleep-after', '1', '--block-interval', '300']
/** Several times the delay after which these rooms sleep. */
const A_WHILE_MS = 3000

const filesOf = (folder: string) =>
  globSync('**', { cwd: folder }).map(name => `${name} ${statSync(join(folder, name)).mtimeMs}`)

function moveClock(ms: number) {
  const realNow = Date.now
  const spy = vi.spyOn(Date, 'now').mockImplementation(() => realNow() + ms)
  onTestFinished(() => spy.mockRestore())
}

it('falls asleep in every family, although the server keeps sending transactions of its own', async () => {
  const server = await serveRooms(['--sleep-after', '25'])
  const rooms = await Promise.all(ROOM_FAMILIES.map(family => server.make({ family })))
  await Promise.all(rooms.map(room => room.finalises()))
  for (const room of [server.main, ...rooms]) await room.fallsAsleep()
})

it('writes nothing while it is monitored, and wakes a month later without a warning', async () => {
  const state = scratchFolder()
  const server = await serveRooms(SLEEPY, scratchFolder(), { XDG_STATE_HOME: state })
  const rooms = [server.main, await server.make()]
  const { metricsToken } = await server.list()
  const monitor = async () => ({
    health: await Promise.all(rooms.map(async room => (await room.get('healthz')).json())),
    metrics: await (await server.main.get('metrics', { authorization: `Bearer ${metricsToken}` })).text(),
    info: await Promise.all(rooms.map(async room => (await room.get('api/room')).json())),
    states: (await server.list()).rooms.map(room => room.state)
  })
  for (const room of rooms) await room.finalises()
  await expect.poll(async () => (await monitor()).states, POLL).toEqual(['asleep', 'asleep'])
  for (const slot of server.rooms.all) await slot.exclusively(async () => undefined)

  const before = [server.data, state].map(filesOf)
  await wait(A_WHILE_MS)
  const { health, metrics, states } = await monitor()
  expect([server.data, state].map(filesOf)).toEqual(before)
  expect(states).toEqual(['asleep', 'asleep'])
  for (const each of health) expect(each).toMatchObject({ ok: true, asleep: true, paused: false })
  expect(metrics).toContain(`\nquorumble_paused 0\nquorumble_paused{room="${rooms[1].name}"} 0\n`)
  expect(metrics).toContain(`\nquorumble_final_height ${health[0].finalHeight}\n`)
  expect(metrics).toContain('\nquorumble_rooms_awake 0\n')

  moveClock(40 * DAY_MS)
  server.lines.length = 0
  for (const [index, room] of rooms.entries()) {
    const { finalHeight, paused } = await room.status()
    expect(finalHeight).toBeGreaterThanOrEqual(health[index].finalHeight)
    expect(paused).toBeNull()
    await room.finalises()
  }
  expect((await monitor()).metrics).toContain(
    `quorumble_mining_slot_distribution_bucket{room="${rooms[1].name}",le="0"}`
  )
  expect(server.lines).toEqual([])
})

it('does not take the age of a main room that has slept for a wrong clock at the next start', async () => {
  const server = await serveRooms(SLEEPY)
  await server.main.finalises()
  await server.main.fallsAsleep()
  await server.stop()
  moveClock(40 * DAY_MS)
  const later = await serveRooms(SLEEPY, server.data)
  await later.main.finalises()
  expect(later.lines).toEqual([])
})

it('stays awake for a socket and for a stream of blocks, and a socket wakes it', async () => {
  const server = await serveRooms(SLEEPY)
  const room = await server.make()
  const stream = await server.main.get('api/blocks/stream')
  const socket = new WebSocket(`${room.address.replace('http', 'ws')}relay`)
  await once(socket, 'open')
  await wait(A_WHILE_MS)
  expect((await server.list()).rooms).toMatchObject([{ state: 'awake' }, { state: 'awake', connected: 1 }])
  socket.close()
  await stream.body.cancel()
  await room.fallsAsleep()
  await server.main.fallsAsleep()
})

it('keeps the main room’s folder locked, and does not repeat what the flags did at the start', async () => {
  const first = await serveRooms(SLEEPY)
  await first.stop()
  const server = await serveRooms([...SLEEPY, '--new-network', '--family', 'vision'], first.data)
  await server.main.fallsAsleep()
  await expect(serveRooms([], server.data)).rejects.toThrow('in use by another process')
  expect(await server.main.status()).toMatchObject({ networkId: server.networkId, family: 'vision' })
})

it('answers every request of a crowd that arrives while the room falls asleep and wakes', async () => {
  const server = await serveRooms(SLEEPY)
  const room = await server.make()
  const slot = server.rooms.find(room.name)
  for (let round = 0; round < 10; round++) {
    const closing = slot.sleepIfUnusedFor(0)
    const replies = await Promise.all(Array.from({ length: 20 }, () => room.get('api/status')))
    expect(replies.map(({ status }) => status)).toEqual(replies.map(() => 200))
    await closing
  }
})

it('lets a room without an anchor continue when its other validator returns', async () => {
  const server = await serveRooms(SLEEPY)
  const room = await server.make({ isAnchored: false })
  const options = { join: room.address, name: 'Ada', data: scratchFolder() }
  const member = await startNode(options)
  onTestFinished(() => member.stop())
  await member.until(({ registration }) => registration.registeredAt !== null)
  await wait(A_WHILE_MS)
  expect(await room.listing()).toMatchObject({ state: 'awake' })
  await member.stop()
  await room.fallsAsleep()

  const { finalHeight } = await (await room.get('healthz')).json()
  const returned = await startNode(options)
  onTestFinished(() => returned.stop())
  expect((await returned.until(status => status.finalHeight > finalHeight + 1)).paused).toBeNull()
})

it('serves a data folder of 0.10.0 that is moved in, and forgets one that is moved out', async () => {
  onTestFinished(RELEASE_E5E29C06.setClock())
  const server = await serveRooms(SLEEPY)
  await server.make()
  const folder = join(RELEASE_E5E29C06.unpack('server/class-match.tar.gz'), 'data')
  renameSync(folder, server.folderOf('old-course'))
  const room = server.room({ name: 'old-course', secret: '' })
  expect(await room.listing()).toMatchObject({ title: 'old-course', halt: 'restored', state: 'asleep' })
  expect((await room.listing()).students).toBeGreaterThan(0)
  const { networkId, finalHeight } = await room.status()
  expect(finalHeight).toBe(32)

  expect(await server.operate({ kind: 'continue', name: 'old-course', how: 'restart' })).toEqual({
    status: 200,
    body: null
  })
  await room.finalises()
  expect(await room.status()).toMatchObject({ networkId, paused: null })
  expect((await server.operate({ kind: 'continue', name: 'old-course', how: 'new-chain' })).body.code).toBe(
    'not-paused'
  )

  await room.fallsAsleep()
  await server.rooms.find('old-course').exclusively(async () => undefined)
  renameSync(server.folderOf('old-course'), folder)
  expect((await room.get('api/status')).status).toBe(404)
  expect(await room.listing()).toBeUndefined()
})
