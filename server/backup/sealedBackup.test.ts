/** Checks what a passphrase hides in a backup, and who can open it again. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { verifyNodeFile } from '#tab/storage/nodeFiles'
import { DATA_FILE_NAMES } from '../data/dataFile.ts'
import { PASSPHRASE, RELEASE_E5E29C06 as samples } from '../testing/released.ts'
import { readOptions } from '../cli/options/options.ts'
import { framed, readFrames } from './backupFile.ts'
import { exportOrImport } from './exportImport.ts'

const PRIVATE_TEXTS = ['Zoë Ångström', 'Ngozi Ødegård', '<script', 'apps.json', 'class.json', 'results.json']
const RELEASED_FILES = ['apps.json', 'class.json', 'class-match.json', 'results.json']

const folder = mkdtempSync(join(tmpdir(), 'quorumble-sealed-'))
const path = (...names: string[]) => join(folder, ...names)
const run = (name: string, passphrase: string | undefined, ...flags: string[]) =>
  exportOrImport(readOptions(['--data', path(name), ...flags], { QUORUMBLE_PASSPHRASE: passphrase }))
const readableIn = (file: string, texts: string[]) => texts.filter(text => readFileSync(file).includes(text))
const dataFilesOf = (name: string) =>
  Object.fromEntries(
    DATA_FILE_NAMES.filter(file => existsSync(path(name, file))).map(file => [
      file,
      readFileSync(path(name, file), 'utf8')
    ])
  )
const sealed = path('sealed.node')
let summary = ''

beforeAll(async () => {
  await run('class', undefined, '--import', samples.path('files/class.node'))
  mkdirSync(path('class', 'offers'))
  writeFileSync(path('class', 'offers', 'waiting.json'), 'a waiting offer')
  writeFileSync(path('class', 'teacher'), 'the secret of the teacher')
  summary = await run('class', PASSPHRASE, '--export', sealed, '--with-key')
})
afterAll(() => rmSync(folder, { recursive: true }))

it('shows nothing private in a backup with a passphrase', () => {
  expect(readFileSync(sealed, 'latin1')).toMatch(/^quorumble-node-4\n/)
  expect(readableIn(sealed, [...PRIVATE_TEXTS, 'a waiting offer', 'the secret of the teacher'])).toEqual([])
  expect(summary).toContain('The passphrase encrypts all of this too.')
})

it('warns that a backup without a passphrase has readable names', async () => {
  const warning = await run('class', undefined, '--export', path('plain.node'), '--with-key')
  expect(warning).toMatch(/can read the students’ names.*set QUORUMBLE_PASSPHRASE/)
  expect(readableIn(path('plain.node'), PRIVATE_TEXTS)).toEqual(PRIVATE_TEXTS)
})

describe('an encrypted backup', { tags: 'slow' }, () => {
  it('restores every file and block, also if the passphrase is now in quotes', async () => {
    expect(await run('restored', `"${PASSPHRASE}"`, '--import', sealed)).toContain('up to final block 32')
    expect(dataFilesOf('restored')).toEqual(dataFilesOf('class'))
  })

  it.each([
    [undefined, /sealed\.node is encrypted\. Set QUORUMBLE_PASSPHRASE/],
    ['another passphrase', /passphrase is wrong for .*sealed\.node.* Set QUORUMBLE_PASSPHRASE/]
  ])('is refused with the passphrase %s, before the folder’s room is set aside', async (passphrase, message) => {
    const before = readdirSync(path('class'), { recursive: true })
    await expect(run('class', passphrase, '--import', sealed, '--new-network')).rejects.toThrow(message)
    expect(readdirSync(path('class'), { recursive: true })).toEqual(before)
  })

  it.each<[string, (frames: Uint8Array[]) => Uint8Array[]]>([
    ['changed', frames => frames.with(1, frames[1].with(40, frames[1][40] ^ 1))],
    ['shortened', frames => frames.with(1, frames[1].subarray(0, 5))],
    ['missing', frames => frames.slice(0, 1)]
  ])('is refused if its classes are %s, although the checksums match', async (_, edit) => {
    async function* edited() {
      yield* edit(await Array.fromAsync(readFrames(sealed)))
    }
    writeFileSync(path('edited.node'), Buffer.concat(await Array.fromAsync(framed(edited(), 4))))
    await expect(run('untouched', PASSPHRASE, '--import', path('edited.node'))).rejects.toThrow('has been modified')
    expect(existsSync(path('untouched'))).toBe(false)
  })

  it('gives a tab its node, but only with the passphrase', async () => {
    const open = (passphrase: string | null) => verifyNodeFile(new Uint8Array(readFileSync(sealed)), passphrase)
    expect(await open(null)).toMatchObject({ code: 'needs-passphrase' })
    expect(await open('another passphrase')).toMatchObject({ code: 'wrong-passphrase' })
    expect(await open(PASSPHRASE)).toMatchObject({ value: { final: { height: 32 } } })
  })
})

it(
  'opens the readable classes beside the encrypted key in a backup of release e5e29c06',
  { tags: 'slow' },
  async () => {
    const file = samples.path('files/class-passphrase.node')
    await expect(run('released', undefined, '--import', file)).rejects.toThrow('Set QUORUMBLE_PASSPHRASE')
    expect(await run('released', PASSPHRASE, '--import', file)).toMatch(/up to final block 32.*has the whole history/)
    expect(Object.keys(dataFilesOf('released'))).toEqual(RELEASED_FILES)
    expect(dataFilesOf('released')).toEqual(dataFilesOf('class'))
  }
)
