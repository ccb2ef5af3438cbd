import { readFile } from 'node:fs/promises'
import { symlinkSync } from 'node:fs'
import { join, relative } from 'node:path'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { collectNotes, folderWith, protocol, rowsIn, saved, zipOf } from '#server/testing/submissions'
import { MAX_AGENT_FILE_BYTES, MAX_ENTRANTS } from '#shared/contest/contest'
import { readHandIns } from './handIns.ts'
import { readShipped } from './shippedAgents.ts'

vi.mock('node:fs/promises', async original => {
  const fs = await original<{ readFile: typeof readFile }>()
  return { ...fs, readFile: vi.fn(fs.readFile) }
})

const agent = (tag: string) => `function decide() { return { produce: true } } //${tag}`
/** Each row has the name, and then the problem or the tags of the script and the configuration. */
const rowsOf = async (...paths: string[]) =>
  (await readHandIns(paths)).entrants.map(({ name, program, problem }) => {
    const tags = [program.script?.split('//').at(-1), program.toml].filter(Boolean)
    return `${name}: ${problem?.message ?? tags.join(' + ')}`
  })
const passedOverIn = async (folder: string) =>
  (await readHandIns([folder])).passedOver.map(
    ({ path, reason }) => `${relative(folder, path).replaceAll('\\', '/')}: ${reason}`
  )
const row = (pattern: RegExp) => expect.stringMatching(pattern) as string

let notes: string[]
beforeEach(() => {
  notes = collectNotes()
})

describe('files that are named one by one', () => {
  it('are each entered once, paired by name, without notes', async () => {
    const folder = folderWith({ 'my.js': agent('m'), 'my.toml': 't', 'b.toml': 'b', 'utils.js': '//u' })
    const paths = ['my.toml', 'my.js', 'my.js', 'b.toml', 'utils.js'].map(name => join(folder, name))
    expect(await rowsOf(...paths)).toEqual(['b: b', 'my: m + t', 'utils: u'])
    expect(await rowsOf(join(folder, 'my.*'))).toEqual(['my: m + t'])
    expect(await readHandIns(paths)).toMatchObject({ isClass: false, passedOver: [] })
    expect(await readHandIns([])).toEqual({ entrants: [], passedOver: [], isClass: false })
    expect(notes).toEqual([])
  })

  it('join a class, from inside or outside its folder', async () => {
    const folder = folderWith({ 'a.js': agent('a'), 'a.toml': 't', 'bo/agent.js': agent('b'), 'utils.js': '//u' })
    expect(await rowsOf(folder, join(folder, 'a.js'), join(folder, 'utils.js'))).toEqual([
      'a: a + t',
      'bo: b',
      'utils: u'
    ])
    const mine = join(folderWith({ 'a.js': agent('mine') }), 'a.js')
    expect(await rowsOf(folder, mine)).toEqual(['a: a + t', 'a (2): mine', 'bo: b'])
  })
})

describe('a folder', () => {
  it.each([
    [{ 'ada.js': agent('a'), 'ada.toml.txt': 't', 'ben.toml': 'b', 'notes.txt': '' }, ['ada: a + t', 'ben: b']],
    [{ 'ada.js': agent('a'), 'package.json': '{}', 'tests/a.js': '' }, ['ada: a']],
    [{ 'ada.cjs.txt': agent('a'), 'agent.js': agent('b'), 'package.json': '{}' }, ['ada: a', 'agent: b']],
    [{ 'test.js': agent('t'), 'eslint.config.js': '' }, ['test: t']],
    [{ 'ada/mine.js': agent('a'), 'ada/config.toml': 't' }, ['ada: a + t']],
    [{ 'ada/x.js': agent('x'), 'ada/y.js': `export ${agent('y')}`, 'bo.js': agent('b') }, ['ada: y', 'bo: b']],
    [
      { 'ada.zip': zipOf({ 'p/src/a.js': agent('a'), 'p/Cargo.toml': 'x' }), 'bo/agent.mjs': '//b' },
      ['ada: a', 'bo: b']
    ]
  ])('gives the agents their students’ names, case %#', async (files, rows) => {
    expect(await rowsOf(folderWith(files))).toEqual(rows)
  })

  it.each([
    [{ 'ada/agent.ts': agent('a'), 'ada/agent.toml': 't' }, /is TypeScript, which is not run\. Remove the types/],
    [{ 'ada.js': ' \n' }, /is empty/],
    [{ 'ada.js': '{\\rtf1 decide}' }, /is formatted text/],
    [{ 'ada.js': '<!DOCTYPE html>' }, /is a web page/],
    [{ 'ada/a.js': Buffer.from(agent('ë'), 'latin1'), 'ada/b.toml': 't' }, /old encoding/],
    [{ 'ada.js': agent('a'.repeat(MAX_AGENT_FILE_BYTES)) }, /larger than 100 kB/],
    [{ 'ada.zip': 'cut short' }, /archive is damaged/],
    [{ 'ada.zip': zipOf({ 'in.zip': zipOf({}) }) }, /inside another archive/],
    [{ 'ada/report.pdf': '' }, /holds no agent\. It has report\.pdf\./]
  ])('keeps a row for a hand-in that cannot play, case %#', async (files, cause) => {
    const rows = await rowsOf(folderWith({ ...files, 'bo.js': agent('b') }))
    expect(rows).toEqual([row(new RegExp(`^ada: .*${cause.source}`)), 'bo: b'])
  })

  it('names every file that it leaves out', async () => {
    const folder = folderWith({
      'ada/agent.js': agent('a'),
      'ada/agent.ts': agent('ts'),
      'ada/agent.test.js': agent('test'),
      'ada/maths.js': 'const two = 2',
      'ada/old.zip': 'cut short',
      'bo.rar': ''
    })
    expect(await rowsOf(folder)).toEqual(['ada: a'])
    expect(await passedOverIn(folder)).toEqual([
      row(/^ada\/agent.test.js: Its name is that of a test/),
      row(/^ada\/agent.ts: .*TypeScript/),
      row(/^ada\/maths.js: It does not define decide/),
      row(/^ada\/old.zip: The archive is damaged/),
      'bo.rar: It is not a .js, .toml or .zip file.'
    ])
  })

  it.skipIf(process.platform === 'win32')('may link to a folder, but not to a classmate’s work', async () => {
    const both = (tag: string) => `${agent('')}\n${protocol(tag)}`
    const folder = folderWith({ 'ada/p.js': both('a'), 'mal/notes.txt': '', 'max/notes.txt': '' })
    symlinkSync(folderWith({ 'p.js': both('g') }), join(folder, 'greta'))
    symlinkSync('../greta/p.js', join(folder, 'mal/p.js'))
    symlinkSync('../ada', join(folder, 'max/src'))
    symlinkSync('ada', join(folder, 'mia'))
    symlinkSync('..', join(folder, 'up'))
    const unfollowed = ['max', 'mia', 'up'].map(name => row(new RegExp(`^${name}: .*was not followed`)))
    const rows = ['ada: a', 'greta: g', row(/^mal: .*link to another submission/), ...unfollowed]
    expect(await rowsOf(folder)).toEqual(rows)
    expect(await rowsIn([folder])).toEqual(rows)
  })
})

describe('a hand-in with several candidates', () => {
  const source = `import { aim } from './aim.js'\n${agent('source')}`
  const copied = readShipped('forecaster.js').replaceAll('\n', '\r\n')
  const withClassmate = (files: Record<string, string>) =>
    folderWith({
      ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`ada/${name}`, text])),
      'bo/agent.js': agent('b')
    })

  it.each([
    [{ 'agent.js': agent('a'), 'agent_old.js': agent('old'), 'agent - Copy.js': agent('copy') }, 'a'],
    [{ 'mine.js': agent('a'), 'old.js': agent('old'), 'backup/agent.js': agent('backup') }, 'a'],
    [{ 'mine.js': agent('a'), 'try.js': agent('scratch') }, 'a'],
    [{ 'agent.js': 'function decide() {', 'v2.js': agent('v2') }, 'v2'],
    [{ 'v9.js': agent('9'), 'v10.js': agent('10') }, '10'],
    [{ 'src/a.js': agent('a'), 'forecaster.js': copied, 'agent.js': readShipped('starter.js') }, 'a'],
    [{ 'src/main.js': source, 'src/aim.js': 'export const aim = 1', 'dist/bundle.js': agent('built') }, 'built'],
    [{ 'agent.js': agent('a'), 'agent.toml': 't', 'x.js': agent('x'), 'x.toml': 'x', 'meme.toml': 'm' }, 'a + t'],
    [{ 'agent.js': agent('a'), 'x.js': agent('x'), 'x.toml': 'x' }, 'a'],
    [{ 'config.toml': 't', 'social.toml': 's' }, 't']
  ])('has one entry, case %#', async (files, tags) => {
    expect(await rowsOf(withClassmate(files))).toEqual([`ada: ${tags}`, 'bo: b'])
  })

  it('says which, and enters another that the teacher names', async () => {
    const folder = withClassmate({ 'agent.js': agent('a'), 'fast.js': agent('f'), 'agent-types.d.ts': '' })
    expect(await passedOverIn(folder)).toEqual([
      'ada/fast.js: Each student has one entry, and this one’s is agent.js. To enter this file instead, add its path to the command.'
    ])
    expect(await rowsOf(folder, join(folder, 'ada/fast.js'))).toEqual(['ada: f', 'bo: b'])
  })
})

describe('a platform’s export', () => {
  const roster = 'submission_1:\n  :submitters:\n  - :name: Ada\n    :email: a@x\n  - :name: Bo\n    :email: b@x\n'
  it.each([
    [
      {
        'Ada Li_1_assignsubmission_file/a.zip': zipOf({ 'a.js': agent('a') }),
        'Bo_2_assignsubmission_file/b.toml': 'b'
      },
      ['Ada Li: a', 'Bo: b']
    ],
    [
      { 'liada_12_9001_agent.js-1.txt': agent('a'), 'liada_12_9002_agent.toml': 't', 'bo_13_9003_a.js': agent('b') },
      ['bo: b', 'liada: a + t']
    ],
    [
      { '12-500 - Ada - Mar 2, 2026 911 PM/a.js': agent('old'), '12-500 - Ada - Mar 3, 2026 911 PM/a.toml': 'new' },
      ['Ada: new']
    ],
    [{ 'submission_1/a.js': agent('a'), 'submission_metadata.yml': roster }, ['Ada & Bo: a']]
  ])('has one entrant for each student or group, case %#', async (files, rows) => {
    expect(await rowsOf(saved(zipOf(files)))).toEqual(rows)
  })

  it('names the files of earlier attempts', async () => {
    const [early, late] = ['02', '03'].map(day => `Lab_ali_attempt_2026-03-${day}-21-11-00_a.js`) as [string, string]
    const folder = folderWith({ [early]: agent('old'), [late]: agent('new') })
    expect(await rowsOf(folder)).toEqual(['ali: new'])
    expect(await passedOverIn(folder)).toEqual([`${early}: Only the latest attempt with an agent is entered.`])
  })
})

describe('the paths', () => {
  it('are refused if they lead to no agent', async () => {
    await expect(readHandIns(['no-such-agent.js'])).rejects.toThrow('no-such-agent.js cannot be read (ENOENT)')
    await expect(readHandIns([join(folderWith({}), '*.js')])).rejects.toThrow('No file matches')
    await expect(readHandIns([folderWith({})])).rejects.toThrow('has no .toml or .js files')
    await expect(readHandIns([folderWith({ 'utils.js': '' })])).rejects.toThrow('has no agents')
  })

  it('are refused before any file is read if they hold too many', async () => {
    const folder = folderWith(
      Object.fromEntries(Array.from({ length: MAX_ENTRANTS + 1 }, (_, i) => [`${i}.js`, agent('')]))
    )
    vi.mocked(readFile).mockClear()
    await expect(readHandIns([folder])).rejects.toThrow('These are 101 agents, and the limit is 100')
    await expect(readHandIns([join(folder, '*.js')])).rejects.toThrow('the limit is 100')
    expect(readFile).not.toHaveBeenCalled()
    await readHandIns([join(folder, '1.js')])
    expect(readFile).toHaveBeenCalledOnce()
  })
})
