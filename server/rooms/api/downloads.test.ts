/** @module-tag slow */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { serveRooms } from '../../testing/manyRooms.ts'
import { PASSPHRASE, scratchFolder } from '../../testing/released.ts'
import { saveDownload, transfer } from '../../testing/roomBackups.ts'
import { readRoomRecord } from '../stored/roomRecord.ts'

const DOWNLOAD = { kind: 'download' }
const importOf = (file: string, passphrase?: string) => transfer(scratchFolder(), ['--import', file], passphrase)

it('gives the owner of a finalising room a file that --import opens, with its title and settings', async () => {
  const server = await serveRooms(['--visitor-rooms'])
  const room = await server.make({ title: 'Zoë "A"; 分散', family: 'vision' }, '')
  await room.finalises()
  const { finalHeight } = await room.status()
  const answer = await room.own(DOWNLOAD)
  const { headers } = await fetch(server.url + answer.body.path, { method: 'HEAD' })
  expect(headers.get('content-disposition')).toMatch(
    /^attachment; filename="Zo_-A-__-[\d-]{10}\.node"; filename\*=UTF-8''Zo%C3%AB-A-%E5%88%86%E6%95%A3-[\d-]{10}\.node$/
  )
  const file = await saveDownload(server.url, answer)
  await room.finalises()

  const data = scratchFolder()
  const summary = await transfer(data, ['--import', file])
  expect(Number(/up to final block (\d+)/.exec(summary)![1])).toBeGreaterThanOrEqual(finalHeight)
  expect(summary).toContain('the server signs nothing')
  expect(readRoomRecord(data)).toMatchObject({
    title: 'Zoë "A"; 分散',
    family: 'vision',
    madeBy: { kind: 'operator' },
    expiresAt: null
  })
})

it('leaves a sleeping room asleep and unused, and does not take it for a copy afterwards', async () => {
  const server = await serveRooms()
  const room = await server.make()
  await room.finalises()
  await server.rooms.find(room.name)!.sleepIfUnusedFor(0)
  const { usedAt } = (await room.listing())!
  await importOf(await saveDownload(server.url, await room.own(DOWNLOAD)))
  expect(await room.listing()).toMatchObject({ state: 'asleep', usedAt, halt: null })
  await room.finalises()
})

it('encrypts the operator’s file with the server’s passphrase, and an owner’s only with their own', async () => {
  const server = await serveRooms([], scratchFolder(), { QUORUMBLE_PASSPHRASE: PASSPHRASE })
  const room = await server.make({ title: 'A private title' })
  const operators = await saveDownload(server.url, await server.operate({ ...DOWNLOAD, name: room.name }))
  expect(readFileSync(operators).includes('A private title')).toBe(false)
  await expect(importOf(operators)).rejects.toThrow('is encrypted')
  await importOf(operators, PASSPHRASE)

  const owners = await saveDownload(server.url, await room.own({ ...DOWNLOAD, passphrase: 'the owner’s words' }))
  await expect(importOf(owners, PASSPHRASE)).rejects.toThrow('passphrase is wrong')
  await importOf(owners, 'the owner’s words')
  await importOf(await saveDownload(server.url, await room.own(DOWNLOAD)))
  expect((await room.own({ ...DOWNLOAD, passphrase: 'short' })).body.code).toBe('weak-passphrase')
})

it('gives the main room to the operator alone', async () => {
  const server = await serveRooms()
  expect((await server.main.own(DOWNLOAD)).body.code).toBe('main-room')
  await importOf(await saveDownload(server.url, await server.operate({ ...DOWNLOAD, name: null })))
})

it('honours a ticket once, for a minute, and only while its room exists', async () => {
  const server = await serveRooms()
  const room = await server.make()
  const statusOf = async ({ body }: { body: { path: string } }, headers = {}) =>
    (await fetch(server.url + body.path, { headers })).status
  const used = await room.own(DOWNLOAD)
  await saveDownload(server.url, used)
  expect(await statusOf(used)).toBe(404)
  expect(await statusOf(used, { 'x-quorumble-next-server': '1' })).toBe(421)

  const timers = vi.spyOn(globalThis, 'setTimeout')
  onTestFinished(() => timers.mockRestore())
  const late = await room.own(DOWNLOAD)
  for (const [expire, delay] of timers.mock.calls) if (delay === 60_000) expire()
  expect(await statusOf(late)).toBe(404)

  const orphaned = await room.own(DOWNLOAD)
  expect((await room.own({ kind: 'delete' })).status).toBe(200)
  expect(await statusOf(orphaned)).toBe(404)
})

it('bounds the tickets of a room and of all visitors, and still serves the others', async () => {
  const server = await serveRooms(['--visitor-rooms'])
  for (let count = 0; count < 4; count++) {
    const room = await server.make({}, '')
    const answers = await Promise.all([1, 2, 3].map(() => room.own(DOWNLOAD)))
    expect(answers.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 200, 503])
  }
  const last = await server.make({}, '')
  expect((await last.own(DOWNLOAD)).body.code).toBe('busy')
  expect((await server.operate({ ...DOWNLOAD, name: last.name })).status).toBe(200)
  expect((await (await server.make()).own(DOWNLOAD)).status).toBe(200)
})

it('refuses a damaged room, and names the file only to the operator', async () => {
  const server = await serveRooms()
  const room = await server.make()
  writeFileSync(join(server.folderOf(room.name), 'class.json'), '{')
  const { body } = await room.own(DOWNLOAD)
  expect(body.code).toBe('room-damaged')
  expect(body.message).not.toContain(server.data)
  expect((await server.operate({ ...DOWNLOAD, name: room.name })).body.message).toContain('class.json')
})
