/** @module-tag slow */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { zipSync } from 'fflate'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { packText } from '#shared/text/packedText'
import { formatProtocolFile, parseProtocolFile } from '#shared/workbench/protocolFile'
import type { CheckResult } from '#shared/workbench/workbench'
import { checkProtocol } from '../../library/library.ts'
import { planSearch } from '../../grading/protocolOptions.ts'
import type { ProtocolOptions } from '../../grading/protocolOptions.ts'
import { runCheckCommand } from './checkCommand.ts'
import { findSubmissions } from '../../grading/protocolFiles/submissions.ts'
import { onDisk } from '../../submissions/submittedFiles.ts'
import { readProtocol } from '../../grading/protocolFiles/protocols.ts'

const manual = await readFile(new URL('../../../docs/guides/workbench.md', import.meta.url), 'utf8')
/** The manual's example. It survives restarts, and its forgetful version does not. */
const SOUND = /^```js\n([^]*?)^```$/m.exec(manual)![1]!
const FORGETFUL = SOUND.replaceAll('node.disk', 'node.state')
const RESTARTS = ['--attacks', 'restart', '--runs', '200']
const TASK = ['--require', 'model=crash,nodes=3,goal=value']
const startingWith = (code: string): string => SOUND.replace('start(node) {', `start(node) { ${code};`)
/** Each handler compares 10⁸ characters, which takes few steps and fits the fuel of one call. */
const STUCK = SOUND.replace(/(?:start|receive)\(node.*?\) \{/g, "$& 'a'.repeat(2e4).indexOf('a'.repeat(1e4) + 'b');")
const assignmentWith = (checks: string): string =>
  `format = 1\ntitle = "T"\nmodel = "crash"\nnodes = 3\ngoal = "value"\nattacks = ["delay"]\nruns = 5\ntask = "T"\nstarter = "//"\nchecks = '''\n${checks}'''`
const readSubmission = (path: string) => readProtocol(onDisk(path))
const rowsOf = (out: string) =>
  out
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as CheckResult)
const CONTROLS = /(?![\r\n])[\p{Cc}\p{Bidi_Control}]/u

async function folderWith(files: Record<string, string | Uint8Array>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-check-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  for (const [name, contents] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true })
    await writeFile(join(folder, name), contents)
  }
  return folder
}
const fileWith = async (contents: string | Uint8Array): Promise<string> =>
  join(await folderWith({ 'protocol.js': contents }), 'protocol.js')

async function check(...args: string[]) {
  const printed = { out: '', err: '' }
  const spies = [
    vi.spyOn(console, 'log').mockImplementation(line => (printed.out += `${line}\n`)),
    vi.spyOn(console, 'error').mockImplementation(line => (printed.err += `${line}\n`)),
    vi.spyOn(process.stdout, 'write').mockImplementation(text => Boolean((printed.out += String(text))))
  ]
  const code = await runCheckCommand(args).finally(() => spies.forEach(spy => spy.mockRestore()))
  return { code, ...printed }
}

describe('the options of quorumble check', () => {
  it.each([
    ['', 'Name a protocol file, a folder or a zip archive.'],
    ['p.js --runs 0', '--runs is 0. Give a whole number from 1 to 1000000.'],
    ['p.js --runs 1e3', "--runs is '1e3'"],
    ['p.js --seed 4294967296', '--seed is 4294967296'],
    ['p.js --time-limit 0.5', "--time-limit is '0.5'"],
    ['p.js --attacks delay,flood', 'one or more of delay, loss, crash, restart, twins, alter'],
    ['p.js --step-limit 0', '--step-limit is 0'],
    ['p.js --require goal=store --attacks twins', 'A store has no Byzantine nodes'],
    ['p.js --assignment none.toml', 'none.toml cannot be read'],
    ['p.js --assignment https://example.org/#/lab/assignment/AAAA', 'This link is damaged'],
    ['p.js --file=', '--file is empty'],
    ['none.zip --exercise leader', 'none.zip: The file cannot be read (ENOENT)'],
    ['p.js --exercise lok', 'Did you mean lock?'],
    ['p.js --require nodes=11', 'nodes to at most 10'],
    ['p.js --require goal=log\tnodes=11', 'nodes to at most 10'],
    ['p.js --rnus 5', 'Did you mean --runs?'],
    ['p.js --json --csv', 'either --json or --csv'],
    ['a.js b.js --save c.js', '--save applies to one protocol'],
    ['a.js b.js --trace', '--trace applies to one protocol'],
    ['p.js --json --trace', 'either --json or --trace'],
    ['--out a.js b.js --exercise leader', 'ends in .csv'],
    ['a.js b.js', 'Grading needs a task'],
    ['a.js b.js --require model=crash,goal=value', 'Grading needs a task'],
    ['p.js --gradebook g.csv', 'Grading needs a task'],
    ['p.js --gradescope r.json', 'Grading needs a task'],
    ['p.js --exercise leader --out no/such/folder.csv', 'cannot be written (ENOENT)']
  ])('refuse "%s" with a code that does not mean a violation', async (args, message) => {
    expect(await check(...args.split(' ').filter(Boolean))).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining(message)
    })
  })

  it('are all in the manual', async () => {
    const { code, out } = await check('--help')
    const flags = out.match(/(?<=^ {2})--(?!help)[\w-]+/gm)!
    expect([code, flags.length]).toEqual([0, 20])
    expect(flags.filter(flag => !manual.includes(flag))).toEqual([])
  })
})

describe('submissions', () => {
  it('are found in the folder of each student, once, and without clutter', async () => {
    const folder = await folderWith({
      '__MACOSX/export/Ada_1_file/raft.js': '',
      'export/Ada_1_file/raft.js': '',
      'export/Ada_1_file/._raft.js': '',
      'export/Ada_1_file/report.pdf': '',
      'export/Bo_2_file/project/src/RAFT.JS.txt': '',
      'export/Bo_2_file/project/node_modules/a/index.js': '',
      'export/Cy_3_file/raft.pdf': '',
      'export/di.mjs': '',
      'export/ed.pdf': '',
      'export/grades.csv': '',
      'export/.git/hook.js': ''
    })
    const found = await findSubmissions([folder, join(folder, 'export/di.mjs')])
    expect(found.map(({ student }) => student)).toEqual(['Ada_1_file', 'Bo_2_file', 'Cy_3_file', 'di', 'ed'])
    expect(found[2]!.file).toContain('has no .js file')
    expect(await check(join(folder, 'export/Cy_3_file'), ...TASK)).toMatchObject({
      code: 2,
      err: expect.stringContaining('has no .js files')
    })
  })

  const text = `// Zoë\n${SOUND}`
  it.each(
    Object.entries({
      CRLF: Buffer.from(text.replaceAll('\n', '\r\n')),
      'a byte order mark': Buffer.from(`\ufeff${text}`),
      'UTF-16LE': Buffer.from(`\ufeff${text}`, 'utf16le'),
      'UTF-16BE': Buffer.from(`\ufeff${text}`, 'utf16le').swap16()
    })
  )('can be saved with %s', async (_, bytes) => {
    expect(await readSubmission(await fileWith(bytes))).toMatchObject({ source: text })
  })

  it.each([
    ['', 'is empty'],
    ['\ufeff\r\n', 'is empty'],
    [String.raw`{\rtf1\ansi export const model}`, 'a document, a web page or an archive'],
    [Buffer.from('// Zoë', 'latin1'), 'Save the protocol as UTF-8'],
    [Buffer.from('// Zoe', 'utf16le'), 'Save the protocol as UTF-8'],
    ['%PDF-1.7', 'a document, a web page or an archive'],
    ['\n<!DOCTYPE html><title>protocol.js</title>', 'a document, a web page or an archive']
  ])('that hold %j are refused with the cause', async (contents, cause) => {
    expect(await readSubmission(await fileWith(contents))).toEqual(expect.stringContaining(cause))
  })

  it.skipIf(process.platform === 'win32')('are not read from a pipe or a broken link', async () => {
    const folder = await folderWith({})
    execFileSync('mkfifo', [join(folder, 'pipe.js')])
    await symlink('gone', join(folder, 'link.js'))
    const { code, out } = await check(folder, ...TASK)
    expect(code).toBe(2)
    expect(out).toMatch(/\n"link",.*cannot be read \(ENOENT\).*\r\n"pipe",.*not a regular file/)
  })

  it('that are missing still get a line of JSON', async () => {
    const { code, out } = await check('no-such-protocol.js', '--json', '--seed', '0')
    expect([code, JSON.parse(out)]).toMatchObject([
      2,
      { violation: null, error: { code: 'invalid' }, runs: 0, seed: 0 }
    ])
  })
})

describe('quorumble check', { timeout: scaledTimeout(120_000) }, () => {
  it('exits with 0 if it finds no violation', async () => {
    expect(await check(await fileWith(SOUND), ...RESTARTS)).toMatchObject({
      code: 0,
      out: expect.stringContaining('No violation in 200 runs.')
    })
  })

  it('explains a violation, and prints a command that repeats it', async () => {
    const { code, out } = await check(await fileWith(FORGETFUL), '--attacks', 'restart')
    expect(code).toBe(1)
    expect(out).toMatch(
      /agreement is violated\. Node \d decided[^]*Faults:\n.*node 0 crashes[^]*node 0 restarts[^]*decides "a2"/
    )
    const replay = /^Replay: npm start -- check (.*)$/m.exec(out)![1]!
    expect((await check(...replay.replaceAll('"', '').split(' '))).out).toBe(out)
  })

  it('shows where each node stands in a run that stalled, and every step with --trace', async () => {
    const silent = startingWith("node.state.asked = true; console.log('hello', node.id)")
    const args = [await fileWith(silent), '--attacks', 'crash']
    const { out } = await check(...args)
    expect(out).toMatch(/termination is violated[^]*The steps that led to it[^]*add --trace/)
    expect(out).toMatch(
      /At the end:\n {2}node 0 is down and never decided\n[^]* {2}node 1 never decided\n {4}state\.asked = true/
    )
    expect((await check(...args, '--trace')).out).toMatch(
      /node 1 starts\n +state\.asked = true\n +sends {"type":"ask"} to node 0\n +sets the timer retry to 300 ms\n +logs hello 1\n/
    )
  })

  it('prints the result of the library as JSON, and saves a counterexample that it replays first', async () => {
    const path = await fileWith(FORGETFUL)
    const saved = join(dirname(path), 'saved.js')
    const { code, out } = await check(path, ...RESTARTS, '--seed', '5', '--json', '--save', saved)
    const result = JSON.parse(out) as CheckResult
    expect([code, result]).toMatchObject([1, { violation: 'agreement', seed: 5, faults: [{ kind: 'crash' }] }])
    expect(await checkProtocol(FORGETFUL, { attacks: ['restart'], runs: 200, seed: 5 })).toEqual(result)

    const text = await readFile(saved, 'utf8')
    expect(parseProtocolFile(text)).toMatchObject({ source: FORGETFUL, scenario: result.scenario })
    expect(await check(saved, '--runs', '1', '--save', path)).toMatchObject({
      out: expect.stringContaining('in the file still fails'),
      err: expect.stringContaining('is not a saved counterexample')
    })
    expect(await readFile(path, 'utf8')).toBe(FORGETFUL)
    await writeFile(saved, text.replaceAll('node.state', 'node.disk'))
    expect(await check(saved, ...RESTARTS)).toMatchObject({ code: 0, out: expect.stringContaining('no longer fails') })
  })

  it('takes the settings, attacks and runs of an exercise, or required settings', async () => {
    const path = await fileWith(SOUND)
    expect(JSON.parse((await check(path, '--exercise', 'leader', '--json')).out)).toMatchObject({
      violation: null,
      attacks: ['delay'],
      runs: 500
    })
    for (const args of [
      ['--exercise', 'lock'],
      ['--require', 'nodes=3,model=byzantine']
    ])
      expect(await check(path, ...args)).toMatchObject({
        code: 2,
        out: expect.stringContaining("needs model = 'byzantine'")
      })
  })

  it.each([[[]], [['--trace']], [['--json']], [['--csv']]])(
    'keeps control sequences off the terminal with %j',
    async format => {
      const text = String.raw`'\x1b[2J\x9b2J\u202e\x07'`
      const source = startingWith(`console.log(${text}); /* \u001b[2J */ throw new Error(${text})`)
      const { code, out, err } = await check(await fileWith(source), ...TASK, ...format)
      expect(code).toBe(2)
      expect(out).toContain('[2J')
      expect(out + err).not.toMatch(CONTROLS)
    }
  )

  it('grades every submission of a class, whatever the others contain', async () => {
    const folder = await folderWith({
      '=SUM(1)/p.js': startingWith('throw "=1+1"'),
      'binary/p.js': new Uint8Array([0x50, 0x4b, 3, 4, 0, 0, 0xff]),
      'endless/p.js': startingWith('for (;;);'),
      'forgetful/p.js': FORGETFUL,
      'huge/p.js': ' '.repeat(2 ** 20 + 1),
      'hungry/p.js': startingWith('const kept = []; for (;;) kept.push(Array(1e6).fill(0))'),
      'Zoë, "Z"/p.js': Buffer.from(`\ufeff${SOUND}`, 'utf16le')
    })
    const table = join(folder, 'grades.csv')
    const { code, err } = await check(folder, ...TASK, ...RESTARTS, '--seed', '1', '--out', table)
    expect([code, err]).toEqual([
      2,
      expect.stringContaining('1 without a violation, 1 with a violation, 5 that could not run')
    ])
    expect((await readFile(table, 'utf8')).split('\r\n')).toEqual([
      '\ufeff"student","file","result","model","nodes","goal","attacks","runs","seed","line","summary","score","id","passed_over","review","provisional_score"',
      expect.stringMatching(/^"'=SUM\(1\)",.*,"error",/),
      expect.stringMatching(
        /^"Zoë, ""Z""",.*,"no violation","crash",3,"value","restart",200,1,,"No violation in 200 runs.",100,"","","",$/
      ),
      expect.stringMatching(/^"binary",.*,"error",.*an archive/),
      expect.stringMatching(/^"endless",.*,"error",.*,6,.*never ends/),
      expect.stringMatching(/^"forgetful",.*,"agreement",.*decided/),
      expect.stringMatching(/^"huge",.*,"error",.*larger than 1 MiB/),
      expect.stringMatching(/^"hungry",.*,"error",.*MiB of memory/),
      ''
    ])
  })

  it('stops a submission at the time limit, even inside a built-in, and then checks the next one', async () => {
    const folder = await folderWith({ 'a.js': STUCK, 'b.js': '\0' })
    expect(rowsOf((await check(folder, ...TASK, '--time-limit', '1', '--json')).out)).toMatchObject([
      { student: 'a', error: { code: 'timeout' }, summary: expect.stringContaining('time limit of 1 s') },
      { student: 'b', error: { code: 'invalid' } }
    ])
  })

  it('says that a submission was not graded if a built-in uses up its processor time', async () => {
    let user = 0
    const clock = vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: (user += 70e6), system: 0 }))
    onTestFinished(() => clock.mockRestore())
    expect(await checkProtocol(STUCK)).toMatchObject({ runs: 0, summary: expect.stringContaining('was not graded') })
  })

  it('stops at the same step on a new thread and on a used one', async () => {
    const costly = startingWith('for (let i = 0; i < 50_000; i++)')
    const files = [costly, startingWith('for (;;);'), FORGETFUL, costly, SOUND, costly]
    const folder = await folderWith(Object.fromEntries(files.map((source, i) => [`${i}.js`, source])))
    const rows = rowsOf((await check(folder, ...TASK, ...RESTARTS, '--step-limit', '20000', '--json')).out)
    const { seed } = rows[0]!
    const { score, ...alone } = await checkProtocol(costly, {
      attacks: ['restart'],
      runs: 200,
      stepLimit: 20_000,
      seed
    })
    expect(alone).toMatchObject({ error: { code: 'timeout' }, summary: expect.stringContaining('step limit') })
    expect([rows[0], rows[3], rows[5]]).toMatchObject(
      ['0', '3', '5'].map(student => ({ ...alone, student, score: null, provisionalScore: score }))
    )
  })

  it('grades a zip archive, and names TypeScript as the trouble', async () => {
    const typed = SOUND.replace('start(node)', 'start(node: Node)')
    const zip = zipSync({ 'ada/protocol.js': Buffer.from(SOUND), 'bo/src/protocol.ts': Buffer.from(typed) })
    const path = join(await folderWith({ 'class.zip': zip }), 'class.zip')
    expect(rowsOf((await check(path, ...TASK, ...RESTARTS, '--file', 'protocol.js', '--json')).out)).toMatchObject([
      { student: 'ada', file: expect.stringMatching(/class\.zip\/ada\/protocol\.js$/), error: null },
      {
        student: 'bo',
        error: { code: 'syntax', line: 6 },
        summary: expect.stringContaining('is TypeScript'),
        score: null
      }
    ])
  })

  it('lets a scenario in a submission turn only a pass into a failure', async () => {
    const { scenario } = await checkProtocol(FORGETFUL, { attacks: ['restart'] })
    const stall = { seed: 1, twins: [], faults: [{ kind: 'crash' as const, node: 0, at: 0, until: null }] }
    const split = SOUND.replace('message.value)', 'node.nextValue())')
    const folder = await folderWith({
      'a.js': formatProtocolFile(split, stall),
      'b.js': formatProtocolFile(FORGETFUL, scenario)
    })
    expect(rowsOf((await check(folder, ...TASK, '--seed', '1', '--runs', '1', '--json')).out)).toMatchObject([
      { violation: 'agreement', replayed: null },
      { violation: 'agreement', replayed: 'failed' }
    ])
  })

  it('judges by an assignment from a file, a link or a text, and prints a command that repeats it', async () => {
    const text = assignmentWith("export const invariant = nodes => nodes[0].disk.value ? 'Node 0 chose.' : true")
    const folder = await folderWith({ 'p.js': SOUND, 'task.toml': text })
    const link = `https://example.org/#/lab/assignment/${await packText(text)}`
    const { out } = await check(join(folder, 'p.js'), '--assignment', join(folder, 'task.toml'), '--require', 'nodes=3')
    expect(out).toMatch(
      /an invariant is violated\. .*Node 0 chose[^]*node \d starts[^]*task\.toml"? --require nodes=3\n/
    )
    const linked = JSON.parse((await check(join(folder, 'p.js'), '--assignment', link, '--json')).out) as CheckResult
    expect(await checkProtocol(SOUND, { assignment: text, seed: 1 })).toEqual({
      ...linked,
      violation: 'invariant',
      provisionalScore: null
    })
  })

  it.each(['export function invariant( {', 'export const input = () => missing', "'''\nrnus = '''"])(
    'refuses an assignment with %j once, before any row',
    async checks => {
      const folder = await folderWith({ 'class/a.js': SOUND, 'class/b.js': SOUND, 't.toml': assignmentWith(checks) })
      expect(await check(join(folder, 'class'), '--assignment', join(folder, 't.toml'))).toEqual({
        code: 2,
        out: '',
        err: expect.stringMatching(/^The assignment.*\n$/)
      })
    }
  )

  it.each([
    ['a.js', 1, /^$/],
    ['.', 2, /^Found 2 students[^\n]*\nDrew the secret seed[^\n]*\n$/]
  ])('ends quietly and early if nobody reads its output for %s', async (name, code, printed) => {
    const command = fileURLToPath(new URL('../command.ts', import.meta.url))
    const path = join(await folderWith({ 'a.js': FORGETFUL, 'b.js': SOUND }), name)
    const args = ['check', path, ...TASK, '--attacks', 'restart', '--runs', '1000000']
    const child = spawn(process.execPath, [command, ...args])
    onTestFinished(() => void child.kill())
    child.stdout.destroy()
    const [errors] = await Promise.all([child.stderr.toArray(), once(child, 'exit')])
    expect([errors.join(''), child.exitCode]).toEqual([expect.stringMatching(printed), code])
  })
})

describe('checkProtocol', () => {
  it.each([
    [{ run: 5 }, "Unknown option 'run'"],
    [{ runs: 1.5 }, 'The option runs is 1.5'],
    [{ runs: '5' }, "The option runs is '5'"],
    [{ seed: -1 }, 'The option seed is -1'],
    [{ attacks: 'delay' }, 'Give a list'],
    [{ attacks: [] }, 'Give a list'],
    [{ require: { node: 3 } }, 'The option require'],
    [{ assignment: 'task.toml' }, 'neither a link nor the text'],
    [{ assignment: assignmentWith('//'), exercise: 'lock' }, 'not both'],
    [{ replay: {} }, 'The option replay'],
    [{ onProgress: true }, 'Give a function'],
    [null, 'must be an object']
  ])('refuses the options %j', async (options, message) => {
    await expect(checkProtocol(SOUND, options as object)).rejects.toThrow(message)
  })

  it.each([
    [{}, 6_000_000],
    [{ runs: 20_000 }, 60_000_000],
    [{ timeLimit: 5 }, undefined],
    [{ timeLimit: 5, stepLimit: 7 }, 7]
  ])('limits a search with %j to %s steps', async (given: ProtocolOptions, stepLimit) => {
    const { options, timeLimit } = await planSearch(given)
    expect([options.stepLimit, timeLimit]).toEqual([stepLimit, given.timeLimit])
  })

  it('refuses a source that was read without an encoding', async () => {
    await expect(checkProtocol(Buffer.from(SOUND) as never)).rejects.toThrow("readFile(path, 'utf8')")
  })

  it('reports progress, and rejects if the listener throws', async () => {
    const onProgress = vi.fn(() => {
      throw new Error('Enough')
    })
    await expect(checkProtocol(SOUND, { runs: 1_000_000, attacks: ['delay'], onProgress })).rejects.toThrow('Enough')
    expect(onProgress.mock.calls).toEqual([[{ phase: 'search', runs: 1, of: 1_000_000 }]])
  })
})

it('grades the files that a wildcard matches, into a feedback folder that Explorer has visited', async () => {
  const folder = await folderWith({ 'ada.js': SOUND, 'ben.js': SOUND, '._ada.js': '\0', 'back/desktop.ini': '' })
  const { code, out } = await check(
    join(folder, '*.js'),
    '--exercise',
    'leader',
    '--runs',
    '1',
    '--json',
    '--feedback',
    join(folder, 'back')
  )
  expect(rowsOf(out)).toMatchObject([{ student: 'ada' }, { student: 'ben' }])
  expect(code).toBe(0)
  expect(await readSubmission(join(folder, '*.mjs'))).toMatch(/No file matches this pattern/)
})
