import { randomBytes } from 'node:crypto'
import { appendFileSync, cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { describe, expect, it, onTestFinished } from 'vitest'
import { EMPTY_BATCH } from '#node/ports'
import { contentsOfFolder, FILE_FAULTS } from '#scripts/test/fixtures/fileFaults'
import { refuseDamagedDatabase } from './levelDamage.ts'
import { isSoundTable } from './levelFormat.ts'
import { openLevelStore } from './levelStore.ts'

function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-damage-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

/** Runs a store for one more block, and returns the name of its key with its final height. */
async function run(directory: string, nameIfNew = 'Stranger'): Promise<[string, number]> {
  const store = await openLevelStore(directory, null)
  try {
    const { name } = await store.identity(() => ({ secretKey: randomBytes(32), name: nameIfNew }))
    await store.init(Uint8Array.of(1))
    const height = (await store.load())!.final.height + 1
    const block = { hash: `a${height}`, height, bytes: randomBytes(500), subjects: [] }
    await store.commit({ ...EMPTY_BATCH, blocks: [block], final: { height, hash: block.hash } })
    return [name, height]
  } finally {
    await store.close()
  }
}

async function afterRuns(runs: number): Promise<string> {
  const directory = scratchFolder()
  for (let i = 0; i < runs; i++) await run(directory, 'Ada')
  return directory
}

const HOLDS_DATA = /^(CURRENT|MANIFEST-\d+|\d+\.(log|ldb))$/
const logIn = (directory: string): string =>
  join(
    directory,
    readdirSync(directory).find(name => name.endsWith('.log'))!
  )

describe.each([1, 2])('after %i runs, a store', runs => {
  it.each(Object.entries(FILE_FAULTS))(
    'opens whole or names a file that is %s, and changes nothing',
    async (_, harm) => {
      const original = await afterRuns(runs)
      for (const name of readdirSync(original)) {
        const directory = scratchFolder()
        cpSync(original, directory, { recursive: true })
        harm(join(directory, name))
        if (HOLDS_DATA.test(name)) {
          const before = contentsOfFolder(directory)
          await expect(run(directory), name).rejects.toMatchObject({
            code: 'damaged',
            message: expect.stringContaining(`${join(directory, name)} is `)
          })
          expect(contentsOfFolder(directory), name).toEqual(before)
          cpSync(join(original, name), join(directory, name))
        }
        expect(await run(directory), name).toEqual(['Ada', runs + 1])
      }
    }
  )

  it.each(['CURRENT', 'log'])('from release 0.9.0, which recorded no lengths, misses its %s', async file => {
    const directory = await afterRuns(runs)
    rmSync(join(directory, 'lengths'))
    rmSync(file === 'log' ? logIn(directory) : join(directory, file))
    await expect(run(directory)).rejects.toThrow(`${file} is missing`)
  })
})

describe('after a crash, a store', () => {
  it.each([
    ['its lock', { LOCK: '', LOG: '' }],
    ['a first manifest', { 'MANIFEST-000001': 'torn', '000001.dbtmp': 'MANIFEST-000001\n' }],
    ['a pointer to a manifest that was never flushed', { 'MANIFEST-000001': '', CURRENT: 'MANIFEST-000001\n' }],
    ['an empty log', { 'MANIFEST-000001': '', CURRENT: 'MANIFEST-000001\n', 'MANIFEST-000002': '', '000003.log': '' }]
  ])('is created if the first creation left only %s', async (_, files) => {
    const directory = scratchFolder()
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text)
    expect(await run(directory, 'Ada')).toEqual(['Ada', 1])
  })

  it('gets its key if its database was created but never written', async () => {
    const directory = scratchFolder()
    const db = new ClassicLevel(directory)
    await db.open()
    await db.close()
    expect(await run(directory, 'Ada')).toEqual(['Ada', 1])
  })

  it.each([
    ['cut short', Buffer.from([1, 2, 3, 4, 200, 0, 1, 9, 9])],
    ['filled with zeros', Buffer.alloc(40_000)],
    ['filled with other bytes', Buffer.from([1, 2, 3, 4, 2, 0, 1, 9, 9])]
  ])('opens although its last write is %s', async (_, tail) => {
    const directory = await afterRuns(1)
    appendFileSync(logIn(directory), tail)
    expect(await run(directory)).toEqual(['Ada', 2])
  })

  it('notices a broken record that others follow', async () => {
    const directory = await afterRuns(1)
    rmSync(join(directory, 'lengths'))
    const log = readFileSync(logIn(directory))
    log[10]! ^= 1
    writeFileSync(logIn(directory), log)
    await expect(run(directory)).rejects.toThrow('.log is damaged')
  })
})

it('finds no fault in a database with compacted tables, compressed indexes and records of many blocks', async () => {
  const directory = scratchFolder()
  const db = new ClassicLevel<string, Buffer>(directory, { valueEncoding: 'buffer', writeBufferSize: 200_000 })
  for (let round = 0; round < 12; round++) {
    const keys = Array.from({ length: 100 }, (_, i) => `${'amv'[i % 3]}/${'long'.repeat(20)}/${i}/${round}`)
    await db.batch(keys.map(key => ({ type: 'put', key, value: randomBytes(1500) })))
    if (round === 8) await db.compactRange('a', 'z')
  }
  await db.close()
  await expect(refuseDamagedDatabase(directory)).resolves.toBeUndefined()

  const tables = readdirSync(directory).filter(name => name.endsWith('.ldb'))
  const table = tables.map(name => readFileSync(join(directory, name))).sort((a, b) => b.length - a.length)[0]!
  // The footer's padding is the only part without a checksum.
  for (const at of [0, table.length >> 1, table.length - 60, table.length - 48, table.length - 1]) {
    table[at]! ^= 1
    expect(isSoundTable(table), `byte ${at}`).toBe(false)
    table[at]! ^= 1
  }
})
