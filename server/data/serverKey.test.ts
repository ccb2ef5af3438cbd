import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { openLevelStore } from '#platform/server/levelStore'
import { readOptions } from '../cli/options/options.ts'
import { contentsOfFolder } from '#scripts/test/fixtures/fileFaults'
import { StartError } from '../startError.ts'
import { freshServerIdentity, identityFactory, openServerKey } from './serverKey.ts'
import { consoleReporter } from '#platform/server/output'

let root = ''
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'quorumble-key-'))
  vi.spyOn(console, 'log').mockImplementation(() => undefined)
})
afterEach(async () => {
  vi.restoreAllMocks()
  await rm(root, { recursive: true, force: true })
})

/**
 * Runs only the key handling of a server start.
 * @returns the secret key that the server would use, in hex
 */
async function start(passphrase: string | null, openKey = false, legacyPassphrases: string[] = []): Promise<string> {
  const store = await openLevelStore(join(root, 'node'), null)
  try {
    await openServerKey(store, { dataDirectory: root, passphrase, openKey, legacyPassphrases }, consoleReporter)
    return Buffer.from((await store.identity(freshServerIdentity)).secretKey).toString('hex')
  } finally {
    await store.close()
  }
}

describe('server key', () => {
  it('opens whether the passphrase’s variable keeps, loses or gains quotes', { tags: 'slow' }, async () => {
    vi.spyOn(console, 'error').mockImplementation(() => undefined)
    const startWith = (QUORUMBLE_PASSPHRASE: string): Promise<string> => {
      const { passphrase, legacyPassphrases = [] } = readOptions([], { QUORUMBLE_PASSPHRASE })!
      return start(passphrase, false, [...legacyPassphrases])
    }
    const key = await start('"correct horse"')
    for (const text of ['"correct horse"', 'correct horse', "'correct horse'"]) expect(await startWith(text)).toBe(key)
    await expect(startWith('"another horse"')).rejects.toThrow(StartError)
  })

  it(
    'stays the same key when a start with a passphrase encrypts it and --open-key later decrypts it',
    { tags: 'slow' },
    async () => {
      const key = await start(null)
      expect(await start('correct horse')).toBe(key)
      await expect(start(null)).rejects.toThrow(/Lighthouse is protected by a passphrase.*QUORUMBLE_PASSPHRASE/)
      await expect(start('wrong horse')).rejects.toBeInstanceOf(StartError)
      expect(await start('correct horse')).toBe(key)
      expect(await start('correct horse', true)).toBe(key)
      expect(await start(null)).toBe(key)
    }
  )

  it.each([
    [[], {}, /^Lighthouse$/],
    [['--join', 'http://127.0.0.1:1'], {}, /^Harbour-\d{3}$/],
    [['--join', 'http://127.0.0.1:1'], { QUORUMBLE_PASSPHRASE: 'correct horse' }, /^Harbour-\d{3}$/]
  ])('is named Lighthouse only if the server creates the room (%j, %j)', { tags: 'slow' }, async (args, env, name) => {
    const options = readOptions(args, env)!
    const store = await openLevelStore(join(root, 'node'), null)
    await openServerKey(store, options, consoleReporter)
    const identity = await store.identity(identityFactory(options))
    await store.close()
    expect(identity.name).toMatch(name)
  })

  it('leaves no plain copy behind when a later start encrypts it', { tags: 'slow' }, async () => {
    const key = await start(null)
    await start(null)
    await start('correct horse')
    // Compression may interrupt the text, but not each of its parts.
    for (const [name, text] of Object.entries(contentsOfFolder(root)))
      expect(
        key.match(/.{16}/g)!.filter(part => text.includes(part)),
        name
      ).toEqual([])
  })

  it('is never written in plain text if the server’s first start has a passphrase', async () => {
    const key = await start('correct horse')
    for (const name of await readdir(join(root, 'node'))) {
      const bytes = await readFile(join(root, 'node', name))
      expect(bytes.includes(key) || bytes.includes(Buffer.from(key, 'hex')), name).toBe(false)
    }
  })

  it(
    'unlocks with a passphrase file in any Unicode encoding, even if an earlier release misread that file',
    { tags: 'slow' },
    async () => {
      const file = join(root, 'secret')
      const read = () => readOptions([], { QUORUMBLE_PASSPHRASE_FILE: file })!
      for (const saved of ['\ufeffGrüße an alle\n', Buffer.from('\ufeffGrüße an alle\r\n', 'utf16le')]) {
        await writeFile(file, saved)
        const { legacyPassphrases = [], passphrase } = read()
        expect(passphrase).toBe('Grüße an alle')
        // This is how release 9e61ab7 read the passphrase.
        const earlier = (await readFile(file, 'utf8')).split(/\r?\n/, 1)[0]!
        const key = await start(earlier)
        expect(await start(passphrase, false, [...legacyPassphrases])).toBe(key)
        expect(await start('Grüße an alle'), 'the key is now encrypted with the correct passphrase').toBe(key)
        expect(await start('Grüße an alle', true)).toBe(key)
      }
      await writeFile(file, 'Grüße an alle\n', 'latin1')
      expect(read).toThrow(/old encoding.*save it as UTF-8/)
      const key = await start((await readFile(file, 'utf8')).split('\n', 1)[0]!)
      await writeFile(file, 'Grüße an alle\n')
      expect(await start('Grüße an alle', false, [...read().legacyPassphrases!])).toBe(key)
    }
  )

  it('takes its passphrase from the environment or from a file but not from both, and rejects an unusable passphrase', async () => {
    const file = join(root, 'secret')
    await writeFile(file, 'correct horse\nnot this\n')
    expect(readOptions([], { QUORUMBLE_PASSPHRASE_FILE: file })).toMatchObject({
      passphrase: 'correct horse',
      openKey: false
    })
    expect(readOptions(['--open-key'], { QUORUMBLE_PASSPHRASE: 'correct horse' })).toMatchObject({
      passphrase: 'correct horse',
      openKey: true
    })
    expect(() => readOptions([], { QUORUMBLE_PASSPHRASE_FILE: file, QUORUMBLE_PASSPHRASE: 'x' })).toThrow(/both set/)
    expect(() => readOptions([], { QUORUMBLE_PASSPHRASE_FILE: join(root, 'nowhere') })).toThrow(
      /ENOENT.*QUORUMBLE_PASSPHRASE_FILE/
    )
    await writeFile(file, '\n')
    expect(() => readOptions([], { QUORUMBLE_PASSPHRASE_FILE: file })).toThrow(/empty/)
    await expect(start('short')).rejects.toThrow(/at least 8/)
  })
})
