/** @module-tag slow */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { MAX_UPLOAD_BYTES, UPLOAD_PART_BYTES } from '#shared/rooms/roomsApi'
import { writeOldRoom } from '#scripts/test/fixtures/oldRoom'
import { POLL } from '../../../testing/inProcessServer.ts'
import { serveRooms } from '../../../testing/manyRooms.ts'
import { PASSPHRASE, scratchFolder } from '../../../testing/released.ts'
import { saveDownload, transfer } from '../../../testing/roomBackups.ts'

type Server = Awaited<ReturnType<typeof serveRooms>>

const entriesOf = ({ data }: Server) => readdirSync(join(data, 'rooms'))
const download = async (server: Server, name: string | null) =>
  readFileSync(await saveDownload(server.url, await server.operate({ kind: 'download', name })))

async function sendPart(server: Server, id: string, offset: number, part: Buffer, secret = server.operatorSecret) {
  const init = { method: 'POST', body: new Uint8Array(part), headers: { [CREDENTIAL_HEADER]: secret } }
  return (await fetch(`${server.url}api/rooms/upload?id=${id}&offset=${offset}`, init)).status
}

async function upload(server: Server, bytes: Buffer): Promise<string> {
  const { id } = (await server.operate({ kind: 'begin-upload', bytes: bytes.length })).body
  const size = Math.min(UPLOAD_PART_BYTES, Math.ceil(bytes.length / 3))
  for (let offset = 0; offset < bytes.length; offset += size)
    expect(await sendPart(server, id, offset, bytes.subarray(offset, offset + size))).toBe(200)
  return id
}

/** Returns the room, or the refusal. */
async function restore(server: Server, id: string, passphrase = '') {
  await server.operate({ kind: 'restore', id, passphrase })
  return vi.waitUntil(async () => {
    const { body, status } = await server.operate({ kind: 'restore-progress', id })
    return status === 200 ? body.room : body
  }, POLL)
}

it.each(['restart', 'new-chain'])('moves a room to another server, where it continues by %s', async how => {
  const first = await serveRooms([], scratchFolder(), { QUORUMBLE_PASSPHRASE: PASSPHRASE })
  const original = await first.make({ title: 'Moving' })
  await original.finalises()
  const { networkId } = await original.status()
  const bytes = await download(first, original.name)
  await first.stop()

  const second = await serveRooms(
    [],
    scratchFolder(),
    how === 'restart' ? {} : { QUORUMBLE_PASSPHRASE: 'the second one' }
  )
  const id = await upload(second, bytes)
  expect((await restore(second, id)).code).toBe('needs-passphrase')
  expect((await restore(second, id, 'a wrong one')).code).toBe('wrong-passphrase')
  const made = await restore(second, id, PASSPHRASE)
  expect(made).toMatchObject({ name: original.name, title: 'Moving' })
  expect(await restore(second, id)).toEqual(made)
  expect(entriesOf(second)).toEqual([original.name])
  const room = second.room(made)
  expect(await room.listing()).toMatchObject({ state: 'asleep', halt: 'restored' })
  expect((await room.own({ kind: 'terms' })).status).toBe(200)

  expect((await second.operate({ kind: 'continue', name: made.name, how })).status).toBe(200)
  await room.finalises()
  expect((await room.status()).networkId === networkId).toBe(how === 'restart')
  expect(await room.listing()).toMatchObject({ halt: null })
})

it('makes no second copy of a room, whether it is awake, has never woken or is the main one', async () => {
  const server = await serveRooms()
  const [awake, unused] = [await server.make(), await server.make({ title: 'Unused' })]
  await awake.finalises()
  for (const name of [awake.name, null])
    expect((await restore(server, await upload(server, await download(server, name)))).code).toBe('room-exists')
  const id = await upload(server, await download(server, unused.name))
  expect((await restore(server, id)).message).toMatch(/already has this room, as “.?Unused.?”.*delete that room first/)
  await unused.own({ kind: 'delete' })
  expect((await restore(server, id)).name).toBe(unused.name)
})

it('gives a room another name if its own is taken, and restores an export that has no name or title', async () => {
  const server = await serveRooms()
  const room = await server.make({ title: 'Twice' })
  const bytes = await download(server, room.name)
  await server.rooms.find(room.name)!.use(opened => opened.continueWith('new-chain'))
  const { name } = await restore(server, await upload(server, bytes))
  expect(name).toMatch(/^twice-/)
  expect(name).not.toBe(room.name)

  const [data, file] = [scratchFolder(), join(scratchFolder(), 'old.node')]
  await writeOldRoom(data, { visitors: 0 })
  await transfer(data, ['--export', file])
  expect((await restore(server, await upload(server, readFileSync(file)))).message).toContain('lacks the key')
  await transfer(data, ['--export', file, '--with-key'])
  expect(await restore(server, await upload(server, readFileSync(file)))).toMatchObject({ title: 'Restored room' })
})

it('refuses a truncated file and one that is no backup, and leaves nothing of them', async () => {
  const server = await serveRooms()
  const bytes = await download(server, null)
  for (const [file, message] of [
    [bytes.subarray(0, -1), /^The file is truncated/],
    [Buffer.from('A letter'), /not a backup/],
    [Buffer.alloc(0), /not a backup/]
  ] as const) {
    const id = await upload(server, file)
    expect((await restore(server, id)).message).toMatch(message)
    await server.operate({ kind: 'discard-upload', id })
  }
  expect(entriesOf(server)).toEqual([])
})

it('accepts only the operator’s parts, in order and within the limits', async () => {
  const server = await serveRooms()
  expect((await server.ask(server.secret!, { kind: 'begin-upload', bytes: 1 })).status).toBe(403)
  expect((await server.ask(server.secret!, { kind: 'backup' })).status).toBe(403)
  expect((await server.operate({ kind: 'begin-upload', bytes: MAX_UPLOAD_BYTES + 1 })).status).toBe(413)
  const { id } = (await server.operate({ kind: 'begin-upload', bytes: 10 })).body
  const part = Buffer.alloc(5)
  expect(await sendPart(server, id, 0, part, server.secret!)).toBe(403)
  expect(await sendPart(server, 'unknown', 0, part)).toBe(404)
  expect(await sendPart(server, id, 0, Buffer.alloc(UPLOAD_PART_BYTES + 1))).toBe(413)
  for (const offset of [5, -1, Number.NaN]) expect(await sendPart(server, id, offset, part)).toBe(409)
  for (const offset of [0, 0]) expect(await sendPart(server, id, offset, part)).toBe(200)
  expect(await sendPart(server, id, 5, Buffer.alloc(6))).toBe(409)
  expect((await server.operate({ kind: 'restore', id })).status).toBe(409)
})

it('deletes an upload that is abandoned, displaced or being restored when the server stops', async () => {
  const server = await serveRooms()
  const timers = vi.spyOn(globalThis, 'setTimeout')
  onTestFinished(() => timers.mockRestore())
  await upload(server, Buffer.alloc(9))
  expect(entriesOf(server)).toHaveLength(1)
  for (const [expire, delay] of timers.mock.calls) if (delay === 15 * 60_000) expire()
  await expect.poll(() => entriesOf(server)).toEqual([])

  for (let count = 0; count < 6; count++) await upload(server, Buffer.alloc(9))
  await expect.poll(() => entriesOf(server)).toHaveLength(4)
  const room = await server.make()
  const id = await upload(server, await download(server, room.name))
  await room.own({ kind: 'delete' })
  await server.operate({ kind: 'restore', id })
  await server.stop()
  expect(entriesOf(server)).toEqual([])
})
