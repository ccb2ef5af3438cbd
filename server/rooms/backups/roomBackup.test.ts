/**
 * Downloads a room whose history takes several batches, while the room changes between them.
 * @module-tag slow
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { expect, it, vi } from 'vitest'
import { EMPTY_BATCH, StoreError } from '#node/ports'
import type { NodeStore } from '#node/ports'
import { writeOldRoom } from '#scripts/test/fixtures/oldRoom'
import { serveRooms } from '../../testing/manyRooms.ts'
import { scratchFolder } from '../../testing/released.ts'
import { transfer } from '../../testing/roomBackups.ts'
import { openRoomBackup } from './roomBackup.ts'
import { accessToRoom } from '../storeAccess.ts'

/** Each page of such a store uses up a batch's time. */
const slowed = (store: NodeStore): NodeStore =>
  new Proxy(store, {
    get: (target, name: keyof NodeStore) =>
      name === 'history' ? (below: number) => delay(210).then(() => target.history(below)) : target[name].bind(target)
  })

async function serveOldRoom() {
  const server = await serveRooms()
  await writeOldRoom(server.folderOf('old'), { visitors: 0, blockIntervalMs: 500 })
  const slot = server.rooms.find('old')!
  const begin = () =>
    openRoomBackup({
      name: 'old',
      access: work => accessToRoom(slot)(store => work(slowed(store))),
      stored: { dataDirectory: slot.folder, passphrase: null },
      passphraseKey: null
    })
  return { server, slot, begin, room: server.room({ name: 'old', secret: '' }) }
}

async function importAll(bytes: AsyncIterable<Uint8Array>): Promise<string> {
  const file = join(scratchFolder(), 'old.node')
  writeFileSync(file, Buffer.concat(await Array.fromAsync(bytes)))
  return transfer(scratchFolder(), ['--import', file])
}

it('lets the room wake and finalise while the reader stalls, and still has the whole history', async () => {
  const { begin, room } = await serveOldRoom()
  const bytes = await begin()
  await room.finalises()
  expect(await importAll(bytes)).toContain('The file has the whole history.')
})

it('gives a valid file if the history is pruned meanwhile', async () => {
  const { begin, slot } = await serveOldRoom()
  const bytes = await begin()
  await accessToRoom(slot)(store => store.commit({ ...EMPTY_BATCH, pruneBelow: Number.MAX_SAFE_INTEGER }))
  expect(await importAll(bytes)).toMatch(/has all balances, names and other state, but its history lacks/)
})

it('fails, and holds up nothing, if the room gets a new chain or is deleted, or the server stops', async () => {
  const { begin, server, slot } = await serveOldRoom()
  const [first, second] = [await begin(), await begin()]
  await slot.use(room => room.continueWith('new-chain'))
  await expect(Array.fromAsync(first)).rejects.toThrow('has started a new chain')
  expect((await server.operate({ kind: 'delete', name: 'old' })).status).toBe(200)
  await expect(Array.fromAsync(second)).rejects.toThrow('There is no room')

  const other = await serveOldRoom()
  const third = await other.begin()
  await other.server.stop()
  await expect(Array.fromAsync(third)).rejects.toThrow('The server is stopping')
})

it('breaks the connection if the store fails after the first bytes', async () => {
  const { room, server, slot } = await serveOldRoom()
  await room.status()
  const { withStore } = slot.room!
  vi.spyOn(slot.room!, 'withStore')
    .mockImplementationOnce(work => withStore(store => work(slowed(store))))
    .mockRejectedValue(new StoreError('damaged', 'A table is damaged.'))
  const { body } = await server.operate({ kind: 'download', name: 'old' })
  await expect(fetch(server.url + body.path).then(response => response.bytes())).rejects.toThrow()
  await expect.poll(() => server.lines).toContain('[old] The room cannot be backed up. A table is damaged.')
})
