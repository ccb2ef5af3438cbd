/** @module-tag slow */
import { existsSync, readdirSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { hasSmallDisks } from '#scripts/test/fixtures/smallDisk'
import { writeOldRoom } from '#scripts/test/fixtures/oldRoom'
import { readOptions } from '../options/options.ts'
import { withRecordedAddress } from '../../listener/serverContact.ts'
import { startCommand, testDisk } from '../../testing/fullDisk.ts'
import { serveRooms } from '../../testing/manyRooms.ts'
import { PASSPHRASE, scratchFolder } from '../../testing/released.ts'
import { transfer } from '../../testing/roomBackups.ts'
import { backUpServer } from './backupCommand.ts'

const SEALED = { QUORUMBLE_PASSPHRASE: PASSPHRASE }
const backUp = async (data: string, target: string, env = {}) =>
  backUpServer(await withRecordedAddress(readOptions(['--data', data], env)!, []), target)
const secretOf = (folder: string) => readFileSync(join(folder, 'teacher'), 'utf8').trim()

it('saves a running server, wakes no room, and restores its rooms and links into an empty folder', async () => {
  const server = await serveRooms([], scratchFolder(), SEALED)
  const link = (await server.operate({ kind: 'add-maker-link', label: 'Ngozi' })).body
  const awake = await server.make({ title: 'Awake' }, link.secret)
  const asleep = await server.make({ title: 'Asleep' })
  await awake.finalises()
  const owner = { name: awake.name, secret: secretOf(server.folderOf(awake.name)) }
  const target = join(scratchFolder(), 'new', 'backup')
  expect(await backUp(server.data, target)).toMatch(/^3 of 3 rooms are backed up.*with the server’s passphrase\.$/)
  expect(await asleep.listing()).toMatchObject({ state: 'asleep', usedAt: null })
  for (const file of ['links.encrypted', 'backup.json', 'main.node', `rooms/${awake.name}.node`])
    for (const secret of [owner.secret, link.secret, server.operatorSecret, 'Ngozi'])
      expect(readFileSync(join(target, file)).includes(secret)).toBe(false)
  await server.stop()

  const data = scratchFolder()
  await expect(transfer(data, ['--import', target])).rejects.toThrow('is encrypted')
  await expect(transfer(data, ['--import', target], 'another passphrase')).rejects.toThrow('passphrase is wrong')
  expect(readdirSync(data)).toEqual([])
  expect(await transfer(data, ['--import', target], PASSPHRASE)).toContain('3 of 3 rooms are restored')
  await expect(transfer(data, ['--import', target], PASSPHRASE)).rejects.toThrow('already holds a room')

  const restored = await serveRooms([], data, SEALED)
  expect((await restored.list()).rooms.map(({ halt }) => halt)).toEqual(['restored', 'restored', 'restored'])
  expect(restored.secret).toBe(server.secret)
  const room = restored.room(owner)
  expect(await room.listing()).toMatchObject({ title: 'Awake', madeBy: { kind: 'link', label: 'Ngozi' } })
  expect((await room.own({ kind: 'terms' })).status).toBe(200)
  await restored.make({}, link.secret)
  expect((await restored.operate({ kind: 'continue', name: owner.name, how: 'restart' })).status).toBe(200)
  await room.finalises()
  await expect(backUp(data, target)).rejects.toThrow('holds the rooms of another data folder')
})

it('reports a damaged room, keeps its earlier file, saves the rest and exits with 1', async () => {
  const server = await serveRooms()
  const [damaged, deleted] = [await server.make(), await server.make()]
  const target = scratchFolder()
  expect(await backUp(server.data, target)).toContain('links are therefore left out')
  expect(existsSync(join(target, 'links.encrypted'))).toBe(false)
  const earlier = readFileSync(join(target, 'rooms', `${damaged.name}.node`))
  rmSync(join(server.folderOf(damaged.name), 'node'), { recursive: true })
  await deleted.own({ kind: 'delete' })
  const added = await server.make()

  const command = startCommand(['--backup', target, '--data', server.data])
  expect(await command.exitCode).toBe(1)
  expect(command.output).toContain(`The room ${damaged.name} cannot be backed up. The database`)
  expect(command.output).toContain('2 of 3 rooms are backed up')
  expect(readFileSync(join(target, 'rooms', `${damaged.name}.node`))).toEqual(earlier)
  expect(readdirSync(join(target, 'rooms')).toSorted()).toEqual(
    [`${added.name}.node`, `${damaged.name}.node`].toSorted()
  )
  expect(readdirSync(join(target, 'deleted'))).toEqual([`${deleted.name}.node`])

  truncateSync(join(target, 'rooms', `${damaged.name}.node`), 100)
  const data = scratchFolder()
  await expect(transfer(data, ['--import', target])).rejects.toThrow(/^2 of 3 rooms are restored.*has no links/)
  expect(readdirSync(join(data, 'rooms'))).toEqual([added.name])
})

it('runs one backup of a server at a time', async () => {
  const server = await serveRooms()
  const target = scratchFolder()
  const outcomes = await Promise.all([1, 2].map(() => backUp(server.data, target).catch(String)))
  expect(outcomes.toSorted()).toEqual([expect.stringContaining('1 of 1'), expect.stringContaining('Another backup')])
})

it('uses the command’s passphrase if the running server has none', async () => {
  const server = await serveRooms()
  const target = scratchFolder()
  expect(await backUp(server.data, target, SEALED)).toContain('encrypted with the passphrase.')
  await expect(transfer(scratchFolder(), ['--import', join(target, 'main.node')])).rejects.toThrow('is encrypted')
})

it('saves a stopped server, for which it needs the passphrase, and --export says what it leaves out', async () => {
  const server = await serveRooms([], scratchFolder(), SEALED)
  await server.make()
  const target = scratchFolder()
  await backUp(server.data, target)
  await server.stop()
  await expect(backUp(server.data, target)).rejects.toThrow('Set QUORUMBLE_PASSPHRASE')
  expect(existsSync(join(target, 'links.encrypted'))).toBe(true)
  expect(await backUp(server.data, target, SEALED)).toContain('2 of 2 rooms are backed up')
  expect(await transfer(scratchFolder(), ['--import', target], PASSPHRASE)).toContain('2 of 2 rooms are restored')
  expect(await transfer(server.data, ['--export', join(scratchFolder(), 'main.node')], PASSPHRASE)).toContain(
    'holds the main room only, and not the server’s 1 other room'
  )
})

it('refuses a target in the data folder, another data folder as its target, a file, and a folder without rooms', async () => {
  const server = await serveRooms()
  await server.make()
  const other = scratchFolder()
  symlinkSync(server.data, join(other, 'link'), 'junction')
  writeFileSync(join(other, 'file'), '')
  for (const target of [server.data, join(server.data, 'new'), join(other, 'link', 'new')])
    await expect(backUp(server.data, target)).rejects.toThrow("is in the server's data folder")
  await expect(backUp(server.data, join(other, 'file'))).rejects.toThrow('cannot be')
  await expect(backUp(join(other, 'missing'), scratchFolder())).rejects.toThrow('nothing to back up')
  await writeOldRoom(join(other, 'data'), { visitors: 0 })
  await expect(backUp(join(other, 'data'), server.data)).rejects.toThrow('holds the rooms of another data folder')
})

it.runIf(hasSmallDisks())('keeps the earlier files if the target’s disk is full', async () => {
  const data = scratchFolder()
  await writeOldRoom(data, { visitors: 0 })
  const disk = await testDisk(8)
  const target = join(disk.path, 'backup')
  await backUp(data, target)
  const earlier = readFileSync(join(target, 'main.node'))
  disk.fill()
  await expect(backUp(data, target)).rejects.toThrow(/disk.* is full/)
  expect(readFileSync(join(target, 'main.node')).equals(earlier)).toBe(true)
})
