/** @module-tag slow */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { POLL } from '../testing/inProcessServer.ts'
import { serveRooms } from '../testing/manyRooms.ts'
import { PASSPHRASE, scratchFolder } from '../testing/released.ts'
import { accessToFolder } from './storeAccess.ts'
import { applyPassphraseToRooms } from './sleepingKeys.ts'

const SEALED = { QUORUMBLE_PASSPHRASE: PASSPHRASE }

/** Returns undefined if the key is not encrypted. */
async function saltIn(folder: string): Promise<string | undefined> {
  const key = await accessToFolder(folder)(store => store.sealedKey())
  return key === null ? undefined : toHex(key.sealed.subarray(0, 16))
}

it('encrypts and opens the keys of sleeping rooms, and opens no database at an ordinary start', async () => {
  const data = scratchFolder()
  const plain = await serveRooms([], data)
  const { name } = await plain.make()
  const folder = plain.folderOf(name)
  await plain.stop()

  for (let round = 0; round < 2; round++) {
    const sealing = await serveRooms([], data, SEALED)
    await expect.poll(() => sealing.lines.join('\n'), POLL).toMatch(/The key is now encrypted in \d other room/)
    const made = await sealing.make()
    expect(await sealing.room({ name, secret: '' }).listing()).toMatchObject({ state: 'asleep', usedAt: null })
    await sealing.stop()
    const folders = [data, folder, sealing.folderOf(made.name)]
    const salts = new Set(await Promise.all(folders.map(saltIn)))
    expect([...salts]).toEqual([expect.any(String)])

    // LevelDB starts a new log whenever it is opened.
    const filesOf = () => folders.slice(1).map(each => readdirSync(join(each, 'node')))
    const before = filesOf()
    const ordinary = await serveRooms([], data, SEALED)
    await applyPassphraseToRooms(ordinary.rooms)
    await ordinary.stop()
    expect(filesOf()).toEqual(before)

    await (await serveRooms(['--open-key'], data, SEALED)).stop()
    expect(await Promise.all(folders.map(saltIn))).toEqual([undefined, undefined, undefined])
  }
  await (await serveRooms([], data)).room({ name, secret: '' }).finalises()
})
