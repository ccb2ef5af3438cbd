/**
 * Backs up and restores a real server whose chain is longer than a snapshot's interval.
 * @module-tag slow
 */
import { execFileSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { decodeTrusted } from '#core/encoding/codec'
import { Block } from '#core/schema'
import { EMPTY_BATCH } from '#node/ports'
import { writeOldRoom } from '#scripts/test/fixtures/oldRoom'
import { scaledTimeout } from '#scripts/test/timeouts'
import { startNode } from '../library/library.ts'
import { withStore } from './withStore.ts'
import { POLL, serve } from '../testing/inProcessServer.ts'
import { createSmallDisk, hasSmallDisks } from '#scripts/test/fixtures/smallDisk'
import { readOptions } from '../cli/options/options.ts'
import { framed, readFrames } from './backupFile.ts'
import { exportOrImport } from './exportImport.ts'

const folder = mkdtempSync(join(tmpdir(), 'quorumble-history-'))
const path = (name: string) => join(folder, name)
const options = (name: string, ...more: string[]) => readOptions(['--data', path(name), ...more], {})
const run = (name: string, ...more: string[]) => exportOrImport(options(name, ...more))
const heightsIn = (name: string) =>
  withStore(options(name), async store => {
    const heights = []
    for (let page; (page = await store.range((heights.at(-1) ?? 0) + 1, 256)).length > 0;)
      heights.push(...page.map(block => block.height))
    return heights
  })
const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => from + i)
const copyOfRoom = (name: string) => cpSync(path('room'), path(name), { recursive: true })
const removeBlocks = (name: string, from: number, to: number) =>
  withStore(options(name), async store => {
    const blocks = await store.range(from, to - from + 1)
    await store.commit({ ...EMPTY_BATCH, removeBlocks: blocks.map(({ hash }) => hash) })
  })
const backup = path('backup')
let height = 0

beforeAll(async () => {
  ;({ height } = await writeOldRoom(path('room'), { visitors: 0 }))
  expect(await run('room', '--export', backup, '--with-key')).toContain('The file has the whole history.')
})
afterAll(() => rmSync(folder, { recursive: true }))

it(
  'restores every block, receipt and state header of a server that has run, which then continues',
  { timeout: scaledTimeout(180_000) },
  async () => {
    vi.spyOn(console, 'log').mockReturnValue()
    onTestFinished(() => vi.restoreAllMocks())
    const server = await serve(options('live', '--block-interval', '100'))
    const visitor = await startNode({ join: server.url, role: 'light' })
    onTestFinished(() => visitor.stop())
    const sent = await visitor.submit({ kind: 'transfer', to: server.node.status().publicKey, amount: '5' })
    await visitor.waitForTransaction(sent.value.id)
    await visitor.stop()
    // A light node can follow the validators from the genesis only by the state headers of their changes.
    const voters = await Promise.all([1, 2, 3].map(() => startNode({ join: server.url })))
    for (const voter of voters) onTestFinished(() => voter.stop())
    await expect.poll(() => server.node.status().quorum.validators, POLL).toBe(4)
    for (const voter of voters) {
      await voter.stop()
      await server.finalises(10)
    }
    // The history then takes more than one page.
    await server.finalises(330 - server.node.status().finalHeight)
    const paths = [`/api/transactions/${sent.value.id}`, ...range(1, 260).map(at => `/api/blocks/${at}`)]
    const answersOf = async ({ get }) => {
      const answers = []
      for (const each of paths) answers.push(await (await get(each)).json())
      return answers
    }
    await server.stop()
    await run('live', '--export', path('live.file'), '--with-key')
    await run('restored', '--import', path('live.file'))
    const [original, copy] = await Promise.all(
      ['live', 'restored'].map(name => withStore(options(name), store => store.stateHeaders(0, 256)))
    )
    expect(original.length).toBeGreaterThan(0)
    expect(copy).toEqual(original)

    const restarted = await serve(options('live'))
    const before = await answersOf(restarted)
    await restarted.stop()
    const restored = await serve(options('restored', '--re-anchor'))
    expect(before[0]).toMatchObject({ status: 'final' })
    expect(await answersOf(restored)).toEqual(before)
    await restored.finalises(3)
  }
)

it('restores every block with its certificate', async () => {
  expect(await run('whole', '--import', backup)).toContain('The file has the whole history.')
  const historyOf = (name: string) => withStore(options(name), store => store.history(height + 1))
  expect(await historyOf('whole')).toEqual(await historyOf('room'))
})

it('says what --without-history leaves out, and writes a file that earlier releases read', async () => {
  const lack = `its history lacks the blocks before ${height}`
  expect(await run('room', '--export', path('small'), '--without-history')).toContain(lack)
  expect(readFileSync(path('small'), 'latin1')).toMatch(/^quorumble-node-1\n/)
  expect(await run('recent', '--import', path('small'))).toContain(lack)
  expect(await heightsIn('recent')).toEqual([height])
})

it('deletes none of an archive’s blocks when it imports a file without history', async () => {
  copyOfRoom('archive')
  await run('room', '--export', path('no history'), '--without-history')
  await run('archive', '--import', path('no history'))
  expect(await heightsIn('archive')).toEqual(range(1, height))
})

it('says that a folder keeps its later blocks, and warns of a fork in a new folder', async () => {
  vi.spyOn(console, 'log').mockReturnValue()
  onTestFinished(() => vi.restoreAllMocks())
  async function runServer(blocks: number) {
    const server = await serve(options('ahead', '--block-interval', '100'))
    await server.finalises(blocks)
    const { finalHeight, finalHash } = server.node.status()
    await server.stop()
    return { finalHeight, finalHash }
  }
  await runServer(3)
  await run('ahead', '--export', path('old.file'), '--with-key')
  const later = await runServer(10)
  expect(await run('ahead', '--import', path('old.file'))).toMatch(/keeps its own later blocks, up to final block \d+/)
  const restarted = await serve(options('ahead'))
  await expect.poll(() => restarted.node.status().finalHeight, POLL).toBeGreaterThan(later.finalHeight)
  expect(await (await restarted.get(`/api/blocks/${later.finalHeight}`)).json()).toMatchObject({
    hash: later.finalHash
  })
  expect(await run('elsewhere', '--import', path('old.file'))).toContain('can fork the room')
})

it('keeps the blocks on both sides of a gap, and names what the server lacked', async () => {
  copyOfRoom('gaps')
  await removeBlocks('gaps', 100, 119)
  await removeBlocks('gaps', 1, 9)
  const lack = 'lacks the blocks before 10 and 20 of the blocks from 100 to 119'
  expect(await run('gaps', '--export', path('gaps.file'))).toContain(lack)
  expect(await run('gaps restored', '--import', path('gaps.file'))).toContain(lack)
  expect(await heightsIn('gaps restored')).toEqual([...range(10, 99), ...range(120, height)])
})

it('saves a key that an import replaces, so that importing that file undoes it', async () => {
  const agentIn = (summary: string) => /as agent (\w+)/.exec(summary)[1]
  await run('room', '--export', path('keyless'))
  const own = agentIn(await run('second server', '--import', path('keyless')))
  const summary = await run('second server', '--import', backup)
  expect(agentIn(summary)).not.toBe(own)
  const saved = path(`second server/replaced-${own}.node`)
  expect(summary).toContain(saved)
  expect(agentIn(await run('second server', '--import', saved))).toBe(own)
})

it('exports neither over a file of the data folder nor from a folder that does not exist', async () => {
  copyOfRoom('own files')
  await expect(run('own files', '--export', path('own files/node/CURRENT'))).rejects.toThrow('would be overwritten')
  for (const time of ['first', 'second'])
    expect(await run('own files', '--export', path('own files/node.file')), time).toMatch(/^Exported/)
  await expect(run('typo', '--export', path('unused'))).rejects.toThrow('does not exist')
  expect(existsSync(path('typo'))).toBe(false)
})

describe.skipIf(process.platform === 'win32')('a path that is not an ordinary file', () => {
  it('is followed if it is a link', async () => {
    writeFileSync(path('target'), 'yesterday')
    symlinkSync(path('target'), path('link'))
    await run('room', '--export', path('link'), '--with-key')
    expect(lstatSync(path('link')).isSymbolicLink()).toBe(true)
    expect(readFileSync(path('target')).equals(readFileSync(backup))).toBe(true)
  })

  it('carries a backup from an export to an import if it is a pipe', async () => {
    execFileSync('mkfifo', [path('pipe')])
    await Promise.all([run('room', '--export', path('pipe')), run('piped', '--import', path('pipe'))])
    expect(lstatSync(path('pipe')).isFIFO()).toBe(true)
    expect(await heightsIn('piped')).toEqual(range(1, height))
  })
})

describe('a damaged backup is refused before anything is written', () => {
  const refuses = async (bytes: Uint8Array, message: RegExp) => {
    writeFileSync(path('damaged'), bytes)
    await expect(run('untouched', '--import', path('damaged'))).rejects.toThrow(message)
    expect(existsSync(path('untouched'))).toBe(false)
  }

  it('wherever it is cut or changed', async () => {
    const whole = readFileSync(backup)
    for (const at of [18, 30, whole.length >> 1, whole.length - 37, whole.length - 36, whole.length - 1]) {
      await refuses(whole.subarray(0, at), /truncated|not a node export/)
      await refuses(whole.with(at, whole[at] ^ 0x80), /truncated or has been modified/)
    }
  })

  it('if an old block was changed and the checksums were computed again', async () => {
    const { bytes } = (await withStore(options('room'), store => store.range(50, 1)))[0]
    async function* forged() {
      for await (const frame of readFrames(backup)) {
        const at = Buffer.from(frame).indexOf(bytes)
        const inHeader = at + Buffer.from(bytes).indexOf(decodeTrusted(Block, bytes).header.stateRoot)
        yield at < 0 ? frame : frame.with(inHeader, frame[inHeader] ^ 1)
      }
    }
    const parts = []
    for await (const part of framed(forged(), 2)) parts.push(part)
    await refuses(Buffer.concat(parts), /history in this file is invalid below block 51/)
  })
})

describe.runIf(hasSmallDisks())('on a full disk', () => {
  it('an export keeps the previous backup, and leaves nothing else behind', async () => {
    const disk = await createSmallDisk(8)
    onTestFinished(() => disk.remove())
    const file = join(disk.path, 'backup')
    writeFileSync(file, 'yesterday')
    disk.fill(20_000)
    await expect(run('room', '--export', file)).rejects.toThrow(/is full, so nothing was exported/)
    expect([readdirSync(disk.path), readFileSync(file, 'utf8')]).toEqual([['backup'], 'yesterday'])
  })

  it('an import says that it is incomplete, and succeeds when it is repeated', async () => {
    const disk = await createSmallDisk(8)
    onTestFinished(() => disk.remove())
    const onDisk = readOptions(['--data', disk.path, '--import', backup], {})
    disk.fill(80_000)
    await expect(exportOrImport(onDisk)).rejects.toThrow(/is full\. The import is incomplete/)
    disk.free()
    await expect(serve(readOptions(['--data', disk.path], {}))).rejects.toThrow('Import the file again')
    await exportOrImport(onDisk)
    expect(readdirSync(join(disk.path, 'node'))).not.toContain('import-unfinished')
    expect(await withStore(onDisk, async store => (await store.usage()).blocks)).toBe(height)
  })
})
