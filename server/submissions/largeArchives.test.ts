import { realpath } from 'node:fs/promises'
import { beforeEach, expect, it, vi } from 'vitest'
import { collectNotes, protocol, rowsIn, saved, zipOf } from '#server/testing/submissions'
import { readHandIns } from '../cli/agent/handIns.ts'
import { listZip } from './zipArchive.ts'

vi.mock('node:fs/promises', async original => {
  const fs = await original<{ realpath: typeof realpath }>()
  return { ...fs, realpath: vi.fn(fs.realpath) }
})

const AGENT = 'export function decide() {}'
const filesOf = (count: number, name: (i: number) => string, text: string) =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [name(i), text]))

beforeEach(() => void collectNotes())

it('refuses a crowd without asking the disk about each student', { tags: 'slow' }, async () => {
  const archive = saved(zipOf(filesOf(20_000, i => `s${i}.js`, AGENT)))
  vi.mocked(realpath).mockClear()
  await expect(readHandIns([archive])).rejects.toThrow('These are 20000 agents, and the limit is 100')
  expect(realpath).not.toHaveBeenCalled()
})

/** Writes a Zip64 directory that lists the archive's only entry again and again. */
function withRepeatedEntry(zip: Buffer, count: number): Buffer {
  const end = Buffer.from(zip.subarray(-22))
  const start = end.readUInt32LE(16)
  const header = zip.subarray(start, -22)
  const directory = Buffer.alloc(count * header.length, header)
  const end64 = Buffer.alloc(76)
  end64.writeUInt32LE(0x06064b50, 0)
  end64.writeUInt32LE(0x07064b50, 56)
  end64.writeUInt32LE(1, 72)
  const fields = { 4: 44, 24: count, 32: count, 40: directory.length, 48: start, 64: start + directory.length }
  for (const [offset, value] of Object.entries(fields)) end64.writeBigUInt64LE(BigInt(value), Number(offset))
  return Buffer.concat([zip.subarray(0, start), directory, end64, end.fill(0xff, 8, 20)])
}

it('refuses an archive with too many entries before it lists one', async () => {
  const firstOf = (count: number) => listZip(withRepeatedEntry(zipOf({ a: '' }), count)).next()
  expect((await firstOf(500_000)).value).toMatchObject({ name: 'a' })
  await expect(firstOf(500_001)).rejects.toThrow('more than the limit of 500000 entries')
})

it('searches an archive only as deep as a folder, and says so', async () => {
  const deep = 'd/'.repeat(30_000)
  const allDeep = saved(zipOf({ [`${deep}a.js`]: AGENT, [`${deep}b.js`]: AGENT }))
  await expect(readHandIns([allDeep])).rejects.toThrow(/lab\.zip(\/d){12}: The folder is deeper than the limit of 12/)

  const oneDeep = saved(zipOf({ [`ada/${deep}p.js`]: protocol('a'), [`bo/${'d/'.repeat(10)}p.js`]: protocol('b') }))
  expect(await rowsIn([oneDeep])).toEqual([expect.stringMatching(/^ada: .*deeper than the limit/), 'bo: b'])
})

it('reports thousands of scripts in a few lines, and still finds the agent', { tags: 'slow' }, async () => {
  const files = { 'a.js': AGENT, 'c/agent.js': AGENT, ...filesOf(5000, i => `c/${i}.js`, 'let a') }
  const { entrants, passedOver } = await readHandIns([saved(zipOf(files))])
  expect(entrants.map(({ program }) => program.script)).toEqual([AGENT, AGENT])
  expect(passedOver.map(({ reason }) => reason)).toEqual([
    expect.stringMatching(/does not define decide.* 198 more files\.$/),
    expect.stringMatching(/more than 200 scripts.* 4800 more files\.$/)
  ])
})
