/** Fills a real disk under each file that is not a database, and frees it again. */
import {
  chmodSync,
  closeSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { NO_PAST } from '#classHost/runtime/classRecord'
import { writeAtomically, writeUserFile } from '#platform/server/atomicFile'
import { findFreePort } from '#platform/server/freePort'
import { scaledTimeout } from '#scripts/test/timeouts'
import { AdvertisedAddress } from './address/advertisedAddress.ts'
import { HostedApps, newApp } from './apps/hostedApps.ts'
import { ClassFile } from './classroom/classFile.ts'
import { teacherSecretIn } from './classroom/teacherSecret.ts'
import { TableFile } from './grading/tableFile.ts'
import { copyPage } from './cli/copyPage.ts'
import { startNode, startTestnet } from './library/library.ts'
import { recordToFile } from './room/recordingFile.ts'
import { adapter } from './testing/adapters.ts'
import { EVENTUALLY, printedErrors, startCommand, testDisk } from './testing/fullDisk.ts'
import { scratchFolder } from './testing/released.ts'
import { hasSmallDisks } from '#scripts/test/fixtures/smallDisk'
import { testnet } from './testing/testnet.ts'
import { consoleReporter } from '#platform/server/output'

const PAGE_BYTES = 4096
const SLOW = { tags: 'slow', timeout: scaledTimeout(240_000) }
const DISK_FULL = /because the (server’s )?disk is full/

const textOf = (...path: string[]): string => readFileSync(join(...path), 'utf8')
const namesIn = (folder: string): string[] => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()

describe.skipIf(!hasSmallDisks())('on a disk that fills and is freed', () => {
  it.each([
    ['writeAtomically', writeAtomically],
    ['writeUserFile', writeUserFile]
  ])('%s keeps the old contents and no draft, wherever the space ends', async (_, write) => {
    const disk = await testDisk(1)
    const path = join(disk.path, 'file')
    const long = 'x'.repeat(3 * PAGE_BYTES)
    await write(path, 'old')
    for (const pages of [2, 1, 0]) {
      disk.fill(pages * PAGE_BYTES)
      await expect(write(path, long)).rejects.toMatchObject({ code: 'ENOSPC' })
      expect([namesIn(disk.path), textOf(path)]).toEqual([['file'], 'old'])
    }
    disk.free()
    await write(path, long)
    expect([namesIn(disk.path), textOf(path)]).toEqual([['file'], long])
  })

  it('a user’s file keeps its link, its permissions and its neighbours', async () => {
    const folder = scratchFolder()
    const [file, link] = [join(folder, 'file'), join(folder, 'link')]
    for (const name of ['file', 'file.new', '.file.new']) writeFileSync(join(folder, name), 'old')
    chmodSync(file, 0o666)
    symlinkSync(file, link)
    await writeUserFile(link, 'new')
    expect([textOf(file), statSync(file).mode & 0o777, lstatSync(link).isSymbolicLink()]).toEqual(['new', 0o666, true])
    expect(namesIn(folder)).toEqual(['file', 'file.new', 'link'])
  })

  it('class.json keeps the last class, and names the cause once', async () => {
    const errors = printedErrors()
    const disk = await testDisk(1)
    const file = new ClassFile(disk.path, consoleReporter)
    const save = taughtAt => file.write({ taughtAt }, NO_PAST)
    const saved = () => [namesIn(disk.path), JSON.parse(textOf(disk.path, 'class.json')).taughtAt]
    await save(1)
    disk.fill()
    await save(2)
    await save(3)
    expect(saved()).toEqual([['class.json', 'required', 'required/class.json'], 1])
    expect([file.failure, ...errors]).toEqual([expect.stringMatching(DISK_FULL), expect.stringContaining(disk.path)])
    disk.free()
    await save(3)
    expect([file.failure, saved()]).toEqual([undefined, [['class.json', 'required', 'required/class.json'], 3]])
  })

  it('apps.json refuses a change, but accepts the operator’s unchanged file at a start', async () => {
    const errors = printedErrors()
    const disk = await testDisk(1)
    const appOf = (name: string) => newApp({ fileName: `${name}.html`, html: `<title>${name}</title>` }, null)
    await new HostedApps(disk.path, consoleReporter).add(appOf('Vote'))
    disk.fill()
    const hosted = new HostedApps(disk.path, consoleReporter)
    hosted.load()
    expect(await hosted.add(appOf('Vote'))).toBeNull()
    for (const name of ['Quiz', 'Poll']) expect((await hosted.add(appOf(name)))?.message).toMatch(DISK_FULL)
    expect([namesIn(disk.path), errors]).toEqual([
      ['apps.json', 'required', 'required/apps.json'],
      [expect.stringContaining(disk.path)]
    ])
    disk.free()
    expect(await hosted.add(appOf('Quiz'))).toBeNull()
    expect(JSON.parse(textOf(disk.path, 'apps.json')).apps).toMatchObject([{ title: 'Quiz' }, { title: 'Vote' }])
  })

  it('the teacher’s secret leaves no file that the next start would call damaged', async () => {
    const errors = printedErrors()
    const disk = await testDisk(1)
    disk.fill()
    await expect(teacherSecretIn(disk.path).loadOrCreate()).rejects.toThrow(DISK_FULL)
    disk.free()
    expect(await teacherSecretIn(disk.path).loadOrCreate()).toBe(textOf(disk.path, 'teacher').trim())
    expect(errors).toEqual([])
  })

  it('the chosen address keeps its last value, and a new one is refused until there is space', async () => {
    const errors = printedErrors()
    const disk = await testDisk(1)
    const adapters = { eth0: adapter('192.168.50.7'), wlan0: adapter('192.168.60.7') }
    const address = new AdvertisedAddress(
      { host: '0.0.0.0', port: 0, dataDirectory: disk.path },
      { adapters: () => adapters, routing: async () => ({ defaults: [], shortLived: [] }) }
    )
    await address.start(8080)
    onTestFinished(() => address.stop())
    await address.choose('192.168.50.7:8080')
    disk.fill()
    expect((await address.choose('192.168.60.7:8080'))?.message).toMatch(DISK_FULL)
    expect([textOf(disk.path, 'address'), errors]).toEqual(['192.168.50.7\n', [expect.stringMatching(DISK_FULL)]])
    expect(address.current.url).toBe('http://192.168.50.7:8080/')
    disk.free()
    expect(await address.choose('192.168.60.7:8080')).toBeNull()
    expect(textOf(disk.path, 'address')).toBe('192.168.60.7\n')
  })

  it.each([
    ['every step', Infinity, false],
    ['the first steps, if too many have to wait', 2 * PAGE_BYTES, true]
  ])('a recording gets %s, in order and whole', SLOW, async (_, maxWaitingBytes, stops) => {
    const errors = printedErrors()
    const disk = await testDisk(1)
    const file = join(disk.path, 'recording')
    const { record } = recordToFile(file, consoleReporter, maxWaitingBytes)
    const times = Array.from({ length: 1000 }, (_, i) => i)
    disk.fill(PAGE_BYTES)
    for (const time of times.slice(0, -1)) record({ type: 'tick' }, time, [])
    disk.free()
    await vi.waitFor(() => expect(errors.at(-1)).toContain('have been written'), EVENTUALLY)
    record({ type: 'tick' }, times.at(-1)!, [])
    const lines = textOf(file).trimEnd().split('\n')
    expect(lines.map(line => JSON.parse(line).t)).toEqual(stops ? times.slice(0, lines.length) : times)
    expect(errors.filter(line => DISK_FULL.test(line))).toHaveLength(1)
    expect(errors.some(line => line.includes('has stopped'))).toBe(stops)
  })

  it('`page` leaves an earlier copy whole, and nothing that refuses a later one', async () => {
    const disk = await testDisk(1)
    const [built, site] = [scratchFolder(), join(disk.path, 'site')]
    mkdirSync(join(built, 'assets'))
    for (const version of ['1', '2']) {
      const page = `<title>Quorumble</title>${version.repeat(2 * PAGE_BYTES)}`
      writeFileSync(join(built, 'index.html'), page)
      writeFileSync(join(built, 'assets', 'main.js'), version.repeat(2 * PAGE_BYTES))
      mkdirSync(site, { recursive: true })
      const contents = () => namesIn(site).map(name => (name === 'assets' ? name : textOf(site, name)))
      const before = contents()
      for (const pages of [4, 3, 1, 0]) {
        disk.fill(pages * PAGE_BYTES)
        await expect(copyPage(built, site)).rejects.toThrow(DISK_FULL)
        expect(contents()).toEqual(before)
      }
      disk.free()
      await copyPage(built, site)
      expect(contents()).toEqual(['assets', version.repeat(2 * PAGE_BYTES), page])
    }
  })

  it('the table of `check` keeps the earlier one, and then gets every row', async () => {
    const errors = printedErrors()
    const disk = await testDisk(1)
    const path = join(disk.path, 'grades.csv')
    writeFileSync(path, 'earlier\n')
    disk.fill()
    const failing = await TableFile.open(path)
    await failing.add('ada\n')
    await expect(failing.close()).rejects.toThrow(DISK_FULL)
    expect([namesIn(disk.path), textOf(path), errors.length]).toEqual([['grades.csv'], 'earlier\n', 1])

    const table = await TableFile.open(path)
    await table.add('ada\n')
    disk.free()
    await table.add('ben\n')
    await table.close()
    expect(textOf(path)).toBe('ada\nben\n')
  })

  it('a testnet names the cause, and starts in the same folder later', SLOW, async () => {
    const disk = await testDisk(16)
    disk.fill()
    await expect(startTestnet({ nodes: 1, data: disk.path })).rejects.toThrow(DISK_FULL)
    expect(namesIn(disk.path).filter(name => name.startsWith('testnet'))).toEqual([])
    disk.free()
    await testnet({ nodes: 1, data: disk.path })
    expect(JSON.parse(textOf(disk.path, 'testnet.json'))).toHaveProperty('genesis')
  })

  it('a command whose output is cut short fails with the cause', SLOW, async () => {
    const disk = await testDisk(1)
    const output = openSync(join(disk.path, 'output'), 'w')
    onTestFinished(() => closeSync(output))
    // The help is one write, of which only the first byte fits.
    writeFileSync(output, 'x'.repeat(PAGE_BYTES - 1))
    disk.fill()
    const command = startCommand(['mine', '--help'], ['ignore', output, 'pipe'])
    expect(await command.exitCode).toBe(2)
    expect(command.output).toMatch(/^The output is incomplete, because the disk .* is full\.[^\n]*\n$/)
  })

  it('a server keeps running, and its log gets the lines that had to wait', SLOW, async () => {
    const disk = await testDisk(1)
    const log = join(disk.path, 'log')
    const output = openSync(log, 'w')
    onTestFinished(() => closeSync(output))
    writeFileSync(output, `${'x'.repeat(PAGE_BYTES - 10)}\n`)
    disk.fill()
    const port = String(await findFreePort())
    const args = ['--host', '127.0.0.1', '--port', port, '--data', scratchFolder(), '--block-interval', '500']
    const server = startCommand([...args, '--log', 'info'], ['ignore', output, output])
    const status = async () => (await fetch(`http://127.0.0.1:${port}/api/status`)).json()
    await vi.waitFor(async () => expect((await status()).finalHeight).toBeGreaterThan(1), EVENTUALLY)
    disk.free()
    expect(await server.stop()).toBe(0)
    const lines = textOf(log).split('\n')
    expect(lines[1]).toMatch(/^\d{4}-\S+Z INFO +node +started at final height 0/)
    expect(lines.filter(line => DISK_FULL.test(line))).toHaveLength(1)
    expect(textOf(log)).toContain('is running at')
  })

  it('a node’s outbox sends each action once and in order, also after a restart', SLOW, async () => {
    const errors = printedErrors()
    const disk = await testDisk(16)
    const list = { channel: 'list', initial: [], apply: (items, item) => [...items, item] }
    const options = { data: disk.path, role: 'light', join: (await testnet({ nodes: 1 })).url } as const
    const first = await startNode(options)
    onTestFinished(() => first.stop())
    const app = await first.app(list)
    await app.send('before')
    disk.fill()
    const sent = ['a', 'b', 'c'].map(item => app.send(item))
    const failures = () => errors.filter(line => line.includes(`the disk that holds ${disk.path} is full`))
    await vi.waitFor(() => expect(failures()).not.toEqual([]), EVENTUALLY)
    expect(namesIn(disk.path).filter(name => name.endsWith('.new'))).toEqual([])
    disk.free()
    expect(await Promise.all(sent)).toMatchObject([{ ok: true }, { ok: true }, { ok: true }])
    expect(failures()).toHaveLength(1)
    await first.stop()

    const second = await startNode(options)
    onTestFinished(() => second.stop())
    const again = await second.app(list)
    await again.send('after')
    expect(again.state).toEqual(['before', 'a', 'b', 'c', 'after'])
  })
})
