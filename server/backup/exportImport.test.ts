import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { encode } from '#core/encoding/codec'
import { publicKeyOf } from '#core/crypto/ed25519'
import { Genesis } from '#core/schema'
import { firstGenesis } from '../room/firstGenesis.ts'
import { readOptions } from '../cli/options/options.ts'
import { StartError } from '../startError.ts'
import { replayRecording } from '../cli/replay.ts'
import { openStore } from '../data/openStore.ts'
import { freshServerIdentity } from '../data/serverKey.ts'
import { exportOrImport } from './exportImport.ts'
import { recordToFile } from '../room/recordingFile.ts'
import { consoleReporter } from '#platform/server/output'

const folder = mkdtempSync(join(tmpdir(), 'quorumble-transfer-'))
const path = (name: string) => join(folder, name)
const options = (name: string, ...more: string[]) => readOptions(['--data', path(name), ...more], {})!
const file = path('node.file')
afterAll(() => rmSync(folder, { recursive: true }))

/**
 * Creates the data folder of a server that has been started once.
 * @returns its secret key
 */
async function withRoom(name: string) {
  const store = await openStore(options(name), consoleReporter)
  const { secretKey } = await store.identity(freshServerIdentity)
  await store.init(
    encode(
      Genesis,
      firstGenesis({ publicKey: publicKeyOf(secretKey), name }, options(name), {
        time: Date.now(),
        salt: new Uint8Array(32).fill(name.length)
      })
    )
  )
  await store.close()
  return secretKey
}
const storedKey = async (name: string) => {
  const store = await openStore(options(name), consoleReporter)
  const { secretKey } = await store.identity(freshServerIdentity)
  await store.close()
  return secretKey
}

beforeAll(async () => {
  await withRoom('first')
  await exportOrImport(options('first', '--export', file, '--with-key'))
})

it('a backup with the key restores the applications and the class, but overwrites neither', async () => {
  await withRoom('host')
  const files = { 'apps.json': '{"apps":"Zoë’s"}', 'class.json': '{"class":1}' }
  for (const [name, text] of Object.entries(files)) writeFileSync(path(`host/${name}`), text)
  const exported = await exportOrImport(options('host', '--export', path('host.file'), '--with-key'))
  expect(exported).toContain('It also holds the hosted applications. It also holds the class')
  const restore = () => exportOrImport(options('restored', '--import', path('host.file')))
  const restored = (name: string) => readFileSync(path(`restored/${name}`), 'utf8')
  await restore()
  expect(Object.keys(files).map(restored)).toEqual(Object.values(files))
  writeFileSync(path('restored/class.json'), 'newer')
  expect(await restore()).toContain('keeps its own class.json')
  expect(restored('class.json')).toBe('newer')

  await exportOrImport(options('host', '--export', path('public.file')))
  expect(readFileSync(path('public.file'), 'latin1')).not.toMatch(/apps|class/)
})

it('--import keeps a key encrypted that the file has encrypted', { tags: 'slow' }, async () => {
  const withPassphrase = (name: string, ...more: string[]) =>
    readOptions(['--data', path(name), ...more], { QUORUMBLE_PASSPHRASE: 'correct horse battery' })!
  await exportOrImport(withPassphrase('first', '--export', path('sealed.file'), '--with-key'))
  await exportOrImport(withPassphrase('sealed', '--import', path('sealed.file')))
  const store = await openStore(options('sealed'), consoleReporter)
  expect(await store.sealedKey()).not.toBeNull()
  await store.close()
})

it('--import refuses to overwrite a different room and its key, unless --new-network archives the existing room first', async () => {
  const key = await withRoom('another')
  const rejection = await exportOrImport(options('another', '--import', file)).catch((error: unknown) => error)
  expect(rejection).toBeInstanceOf(StartError)
  expect((rejection as StartError).message).toMatch(/a different room and its key\. .*--data.*--new-network/)
  expect(await storedKey('another')).toEqual(key)

  expect(await exportOrImport(options('another', '--import', file, '--new-network'))).toMatch(/^Imported the node/)
  expect(await storedKey('another')).toEqual(await storedKey('first'))
  expect(readdirSync(path('another')).filter(name => name.startsWith('node-until-'))).toHaveLength(1)
})

it('export and import preserve the stored votes of a node that was stopped in the middle of a consensus round', async () => {
  const row = { kind: 'notarise', height: 1, hash: 'aa'.repeat(32), parent: 'bb'.repeat(32) } as const
  const store = await openStore(options('first'), consoleReporter)
  await store.castVote(row, [])
  await store.close()
  await exportOrImport(options('first', '--export', path('open.file'), '--with-key'))
  expect(await exportOrImport(options('moved', '--import', path('open.file')))).toContain('signs nothing')
  const moved = await openStore(options('moved'), consoleReporter)
  expect((await moved.load())!.votes).toEqual([row])
  expect(await moved.closedUpTo()).toBe(0)
  await moved.close()
})

it('--import rejects an invalid or oversized file before it archives the existing room', async () => {
  await withRoom('kept')
  const wrong = path('wrong')
  writeFileSync(wrong, 'no node')
  await expect(exportOrImport(options('kept', '--import', wrong, '--new-network'))).rejects.toThrow(
    'This is not a node export'
  )
  truncateSync(wrong, 2 ** 40)
  await expect(exportOrImport(options('kept', '--import', wrong, '--new-network'))).rejects.toThrow(
    /larger than 256 MiB/
  )
  await expect(replayRecording(options('kept'), wrong)).rejects.toThrow(
    /longer than 64 MiB\. Check that this is the right file/
  )
  writeFileSync(wrong, 'no recording\n')
  await expect(replayRecording(options('kept'), wrong)).rejects.toThrow(
    `${wrong}: Line 1 of the recording is not valid JSON.`
  )
  await expect(replayRecording(options('kept'), path('nowhere'))).rejects.toThrow(/cannot be read \(ENOENT\)/)
  expect(readdirSync(path('kept')).filter(name => name.startsWith('node-until-'))).toEqual([])
})

it('an export and a replay leave the room in place although a new network is requested', async () => {
  await withRoom('read')
  const exported = options('read', '--export', path('read.file'), '--new-network')
  expect(await exportOrImport(exported)).toContain('Exported the node')
  await expect(replayRecording(options('read', '--new-network'), path('nowhere'))).rejects.toThrow('ENOENT')
  expect(readdirSync(path('read')).filter(name => name.startsWith('node-until-'))).toEqual([])
})

it('--record creates the folder for its file, and fails immediately if the file cannot be created', () => {
  const recording = path('lives/today/server.jsonl')
  using _recording = recordToFile(recording, consoleReporter)
  expect(existsSync(recording)).toBe(true)
  expect(() => recordToFile(join(file, 'life'), consoleReporter)).toThrow(
    /The recording cannot be written to .*\. Give --record another file\./
  )
})
