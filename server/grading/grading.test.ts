import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { zipSync } from 'fflate'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { parseAssignment } from '#shared/workbench/assignment'
import { readBundledProtocols } from '../packageFiles.ts'
import { checkProtocol } from '../library/library.ts'
import { planSearch } from './protocolOptions.ts'
import { gradeOf } from './protocolGrade.ts'
import { zipOf } from '../testing/submissions.ts'
import { runCheckCommand } from '../cli/check/checkCommand.ts'
import { gradeRecord } from './checkOutput.ts'
import { writeFeedback } from './feedback.ts'

const example = name => fileURLToPath(new URL(`../../public/assignments/${name}.toml`, import.meta.url))
const solution = id => readBundledProtocols().get(`exercises/${id}.solution.js`)
const TASK = `format = 1\ntitle = "T"\nmodel = "crash"\nnodes = 3\ngoal = "value"\nattacks = ["delay", "crash"]\nruns = 30\ntask = "T"\nstarter = "//"\n`
const STAGED = `${TASK}stages = [{ name = "Calm", points = 2.5, attacks = [] }, { name = "All", points = 5 }]`
/** It fails only if node 0 crashes. */
const FRAGILE = `export const model = 'crash', nodes = 3, goal = 'value'
export const start = node => node.id || node.broadcast({ type: 'v', v: node.nextValue() })
export const receive = (node, from, { v }) => node.decide(0, v)`

/** A search samples, so a test of the score that it gives repeats the same one. */
const SEED = ['--seed', '1']

function folderWith(files = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-grading-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  for (const [name, text] of Object.entries<string>(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return (name = '') => join(folder, name)
}

async function check(...args: string[]) {
  const printed = { out: '', err: '' }
  const spies = [
    vi.spyOn(console, 'log').mockImplementation(line => (printed.out += `${line}\n`)),
    vi.spyOn(console, 'error').mockImplementation(line => (printed.err += `${line}\n`))
  ]
  const code = await runCheckCommand(args).finally(() => spies.forEach(spy => spy.mockRestore()))
  return { code, ...printed }
}

describe('a grade', () => {
  const PASS = { violation: null, error: null, summary: '', attacks: [], scenario: null, settings: null }

  it('is marked for review with the suspicions of the search, and if the search was not finished', async () => {
    const whole = { ...PASS, error: { code: 'timeout' }, suspicions: ['It is odd.'] }
    expect(await gradeOf(null, '', await planSearch({}), whole)).toMatchObject({
      score: 0,
      review: ['It is odd.', expect.stringContaining('may be too low')]
    })
  })

  it.each([
    ['moodle', '7', 'Moodle 7'],
    ['moodle', '', ''],
    ['canvas', '7', '7']
  ])('writes a bare number only if it is a user id: %s, %j', (layout, platformId, id) => {
    const submission = { student: 'A', path: 'a.js', layout, platformId, passedOver: [] }
    expect(gradeRecord(submission, { ...PASS, review: [] }, true).id).toBe(id)
  })

  it('names only as many files passed over as a cell can hold', () => {
    const submission = { student: 'A', path: 'a.js', platformId: '7', passedOver: Array(500).fill('b\n.js') }
    expect(gradeRecord(submission, { ...PASS, review: [] }, true).passed_over).toMatch(/^.{99,300}and 480 more/)
  })

  it('goes into a file of its own, whatever the student is called', async () => {
    const at = folderWith()
    const names = ['../../x', 'CON', 'con', 'a/b', 'a\\b', '', '..', '𠮷'.repeat(300), '𠮷'.repeat(301), '\u202e\0:*']
    for (const [i, student] of names.entries())
      await writeFeedback(
        at(),
        i + 1,
        { student, platformId: '' },
        { stages: [], review: [] },
        { report: '', counterexample: null }
      )
    expect(readdirSync(at())).toEqual(names.map(() => expect.stringMatching(/^\d{3}[\p{L}-]*\.txt$/u)))
  })
})

describe('grading', { tags: 'slow', timeout: scaledTimeout(120_000) }, () => {
  it('gives a program a secret seed for each grading, unless it names one', async () => {
    const seedOf = async (options: object) => (await checkProtocol(FRAGILE, { runs: 1, ...options })).seed
    const drawn = [await seedOf({ assignment: TASK }), await seedOf({ assignment: TASK })]
    expect(new Set([1, ...drawn]).size).toBe(3)
    expect([await seedOf({ assignment: TASK, seed: 7 }), await seedOf({})]).toEqual([7, 1])
  })

  it.each([
    ['a copy', solution('majority'), 100],
    ['another file', 'Dear teacher,', 0]
  ])('gives a program only a provisional score for %s, as the table does', async (_, source, provisionalScore) => {
    const at = folderWith({ 't.toml': TASK, 'class/ada.js': source })
    const row = JSON.parse((await check(at('class'), '--assignment', at('t.toml'), '--json', ...SEED)).out)
    const grade = await checkProtocol(source, { assignment: TASK, seed: 1 })
    expect(grade).toMatchObject({ score: null, provisionalScore })
    expect(row).toMatchObject(grade)
  })

  it('gives all or nothing for an assignment without stages', async () => {
    const task = { assignment: TASK, seed: 1 }
    expect(await checkProtocol(FRAGILE, task)).toMatchObject({ score: 0, provisionalScore: null, maxScore: 100 })
    expect(await checkProtocol(FRAGILE, { ...task, attacks: ['delay'] })).toMatchObject({ score: 100 })
  })

  it.each([
    ['two-phase-commit', 2],
    ['reliable-broadcast', 2]
  ])('gives the starter of %s only its first stage', async (name, score) => {
    const assignment = readFileSync(example(name), 'utf8')
    const grade = await checkProtocol(parseAssignment(assignment).value.starter, { assignment, runs: 200, seed: 1 })
    expect(grade).toMatchObject({ score, maxScore: 10, review: [] })
  })

  it('gives each student one score, and feedback with a counterexample that replays', async () => {
    const at = folderWith({
      't.toml': STAGED,
      'class/Ada_11_assignsubmission_file/a.js': FRAGILE,
      'class/Ada_11_assignsubmission_file/b.js': solution('majority'),
      'class/Bo_12_assignsubmission_file/p.js': FRAGILE,
      'class/Cy_13_assignsubmission_file/p.pdf': ''
    })
    const task = ['--assignment', at('t.toml')]
    const args = [at('class'), ...task, '--seed', '4711', '--out', at('g.csv'), '--feedback', at('back')]
    expect((await check(...args)).err).toMatch(
      /out of 7.5[^]*in doubt.*\n {2}Ada: provisionally 7.5 of 7.5.*\n {2}Cy: /
    )
    const table = readFileSync(at('g.csv'), 'utf8')
    expect(table.trim().split('\r\n').slice(1)).toEqual([
      expect.stringMatching(/^"Ada",.*a\.js.*,,"","","",$/),
      expect.stringMatching(/^"Ada",.*b\.js.*,,"","",".*solution of “majority”.*has 2 protocols.*",7\.5$/),
      expect.stringMatching(/^"Bo",.*,2\.5,"Moodle 12","","",$/),
      expect.stringMatching(/^"Cy",.*,,"","",".*no \.js file.*",0$/)
    ])
    const files = readdirSync(at('back')).sort()
    expect(files).toEqual(['001-Ada-11.txt', '002-Bo-12.js', '002-Bo-12.txt', '003-Cy-13.txt'])
    const feedback = readFileSync(at(`back/${files[2]}`), 'utf8')
    expect(feedback).toMatch(/^Bo: 2.5 of 7.5 points\n {2}Calm: 2.5 of 2.5\n {2}All: 0 of 5\. [^]*\np\.js: termination/)
    expect(feedback).not.toContain('4711')
    expect(readFileSync(at(`back/${files[0]}`), 'utf8')).toMatch(
      /^Ada: your teacher will read[^\n]*\n\nb\.js: No violation/
    )
    expect((await check(at(`back/${files[1]}`), ...task)).out).toMatch(/still fails[^]*Score: 2.5 of 7.5/)

    expect(await check(...args)).toMatchObject({ code: 2, err: expect.stringContaining('is not empty') })
    expect(readFileSync(at('g.csv'), 'utf8')).toBe(table)
  })

  it('leaves every grade in doubt to the teacher, in the gradebook and in JSON', async () => {
    const split = FRAGILE.replace('decide(0, v)', 'decide(0, node.nextValue())')
    const handIns = {
      right: { 'p.js': FRAGILE, 'report.pdf': '%PDF' },
      wrong: { 'p.js': split },
      mistyped: { 'p.js': `${FRAGILE})` },
      entered: { 'p.js': split },
      damaged: { 'p.js': `${FRAGILE}//FLIP` },
      besideStarter: { 'mine.js': `${FRAGILE}//FLIP`, 'starter.js': split },
      besideArchive: { 'work.zip': zipOf({ 'p.js': FRAGILE }).subarray(0, -9), 'starter.js': split },
      busy: {
        'p.js': FRAGILE.replace(
          'node.id ||',
          "(Array(60).fill({ type: 'noise' }).forEach(noise => node.broadcast(noise)), node.id) ||"
        ).replace('=> node.decide', '=> v && node.decide')
      },
      copied: { 'p.js': readBundledProtocols().get('paxos.js') },
      twice: { 'a.js': FRAGILE, 'b.js': split },
      document: { 'p.pdf': '%PDF' },
      python: { 'p.py': 'def start(node): pass' },
      ansi: { 'p.js': Buffer.from(`// Zoë\n${FRAGILE}`, 'latin1') }
    }
    const names = Object.keys(handIns)
    const files = Object.entries(handIns).flatMap(([name, own], id) =>
      Object.entries(own).map(([file, data]) => [`${name.toLowerCase()}_${id + 1}_90${id}_${file}`, Buffer.from(data)])
    )
    const zip = Buffer.from(zipSync(Object.fromEntries(files), { level: 0 })).toString('latin1')
    const head = 'Student,ID,Section,Lab (7)\n    Points Possible,,,10\n'
    const at = folderWith({
      'class.zip': Buffer.from(zip.replaceAll('FLIP', 'FLOP'), 'latin1'),
      'book.csv': head + names.map((name, id) => `${name},${id + 1},S,${name === 'entered' ? 7 : ''}\n`).join('')
    })
    const search = ['--exercise', 'leader', '--runs', '20', '--step-limit', '2000']
    const { out, err } = await check(at('class.zip'), ...search, '--gradebook', at('book.csv'), '--json')

    expect(readFileSync(at('book-graded.csv'), 'utf8')).toBe(`${head}right,1,S,10\nwrong,2,S,0\nmistyped,3,S,0\n`)
    expect(err).toContain('entered (4): keeps 7; the search gives 0')
    expect(err.match(/(?<=: provisionally ).*/g)).toEqual(
      [
        '^0 of 10. The archive is damaged',
        '^0 of 10. mine.js was not read. The archive is damaged',
        '^0 of 10. Some files were not read. The archive is damaged',
        '^0 of 10. A search could not be finished',
        'a copy of the bundled reference paxos.js',
        '^10 of 10. The student has 2 protocols',
        '^0 of 10. The file is a document',
        '^0 of 10. The file does not look like a protocol',
        '^0 of 10. The file is saved in an old encoding'
      ].map(reason => expect.stringMatching(reason))
    )
    const rows = out
      .trim()
      .split('\n')
      .map(line => JSON.parse(line))
    const scored = rows.filter(({ score }) => score !== null).map(({ student }) => student)
    expect(scored).toEqual(['entered', 'mistyped', 'right', 'wrong'])
  })

  it('draws a new seed each time, records them all, and repeats a grading with its seed', async () => {
    const at = folderWith({ 't.toml': STAGED, 'ada.js': FRAGILE })
    const grade = async (...flags) => {
      const { err } = await check(at('ada.js'), '--assignment', at('t.toml'), '--out', at('g.csv'), ...flags)
      return { seed: /To regrade, give --seed (\d+)/.exec(err)?.[1], table: readFileSync(at('g.csv'), 'utf8') }
    }
    const [first, second] = [await grade(), await grade()]
    expect(new Set(['1', first.seed, second.seed]).size).toBe(3)
    expect(first.table).toContain(`,${first.seed},`)
    expect(await grade('--seed', first.seed)).toEqual({ seed: undefined, table: first.table })
    const record = readFileSync(at('grading-seeds.csv'), 'utf8').trim().split('\r\n')
    expect(record.map(row => row.split(',')[1])).toEqual(['"seed"', first.seed, second.seed])
  })

  it('gives Gradescope no points for a copy, and says when a score is not final', async () => {
    const copy = solution('majority')
    const at = folderWith({
      't.toml': STAGED,
      'copy/p.js': copy,
      'own/p.js': FRAGILE,
      'both/a.js': copy,
      'both/b.js': FRAGILE
    })
    const results = async (name, ...flags) => {
      await check(at(name), '--assignment', at('t.toml'), ...flags, '--gradescope', at('results.json'))
      return JSON.parse(readFileSync(at('results.json'), 'utf8'))
    }
    const notFinal = expect.stringMatching(/^This score is not final/)
    const marked = { review: expect.arrayContaining([expect.stringContaining('a copy')]) }
    const copied = await results('copy')
    expect(copied.extra_data.seed).toBeGreaterThan(1)
    expect(copied).toMatchObject({
      score: 0,
      tests: [{ score: 0 }, { score: 0 }],
      output: notFinal,
      extra_data: marked
    })
    expect(await results('both', ...SEED)).toMatchObject({ score: 2.5, output: notFinal, extra_data: marked })
    expect(await results('own', ...SEED)).toMatchObject({
      score: 2.5,
      output: expect.stringMatching(/^p\.js: termination/)
    })
  })

  it('fills in a gradebook for every member of a group, and never writes over it', async () => {
    const book = (grade = '') =>
      `Student,ID,SIS Login ID,Section,Lab (7)\n    Points Possible,,,,7.50\nA,1,a@x.edu,S,${grade}\nB,2,b@x.edu,S,${grade}\n`
    const at = folderWith({
      't.toml': STAGED,
      'book.csv': book(),
      'class/submission_1/p.js': FRAGILE,
      'class/submission_metadata.yml':
        'submission_1:\n  :submitters:\n  - :name: Ada\n    :email: a@x.edu\n  - :name: Bo\n    :email: b@x.edu\n'
    })
    const args = [at('class'), '--assignment', at('t.toml'), ...SEED, '--gradebook', at('book.csv'), '--out']
    expect((await check(...args, at('book.csv'))).err).toContain('would replace the gradebook')
    expect((await check(...args, at('table.csv'))).err).toContain('for 2 of 2 students')
    expect(readFileSync(at('book-graded.csv'), 'utf8')).toBe(book('2.50'))
  })

  it('fills in two assignments of one Canvas table, each into its own file', async () => {
    const at = folderWith({
      't.toml': STAGED,
      'book.csv': 'Student,ID,SIS Login ID,Section,One (7),Two (8)\n    Points Possible,,,,7.50,15.00\nA,1,ada,S,,\n',
      'class/ada.js': FRAGILE
    })
    const fill = (table, column, graded) =>
      check(
        at('class'),
        '--assignment',
        at('t.toml'),
        ...SEED,
        '--gradebook',
        at(table),
        '--column',
        column,
        '--graded',
        at(graded)
      )
    await fill('book.csv', 'One', 'one.csv')
    await fill('book.csv', 'Two', 'two.csv')
    expect(readFileSync(at('one.csv'), 'utf8')).toMatch(/Section,One \(7\)\n[^]*ada,S,2.50\n$/)
    expect(readFileSync(at('two.csv'), 'utf8')).toMatch(/Section,Two \(8\)\n[^]*ada,S,5.00\n$/)
    expect((await fill('one.csv', 'Two', 'both.csv')).err).toContain('the table that you downloaded, and --graded')
    expect((await fill('book.csv', 'Two', 'book.csv')).err).toContain('would replace the gradebook')
    expect((await fill('book.csv', 'Two', 'missing/two.csv')).err).toContain('does not exist')
  })

  it.each([
    ['PK\x03\x04\xff\0', 'is a Word or other office document'],
    ['{\\rtf1 format = 1}', 'is formatted text (RTF)'],
    ['%PDF-1.7\n\xe2', 'is a PDF'],
    ['\x89PNG\0', 'is not a text file']
  ])('names the kind of the assignment %j', async (bytes, cause) => {
    const at = folderWith({ task: Buffer.from(bytes, 'latin1') })
    expect((await check(at('p.js'), '--assignment', at('task'))).err).toContain(cause)
  })

  describe('on Gradescope, a rare bug', () => {
    const SEEDS = Array.from({ length: 12 }, (_, at) => at + 1)
    const RARE = FRAGILE.replace('decide(0, v)', 'decide(0, node.random() < 0.01 ? node.nextValue() : v)')
    const WITHOUT_CRASHES = TASK.replace(', "crash"]', ']')

    function student(task) {
      const at = folderWith({ 't.toml': task, 'submission/p.js': '', 'results/stdout': '' })
      async function upload(protocol, seed, earlier) {
        const uploads = earlier.map(results => ({ results }))
        writeFileSync(at('submission/p.js'), protocol)
        writeFileSync(at('submission_metadata.json'), JSON.stringify({ previous_submissions: uploads }))
        const out = at('results/results.json')
        await check(at('submission'), '--assignment', at('t.toml'), '--seed', String(seed), '--gradescope', out)
        return JSON.parse(readFileSync(out, 'utf8'))
      }
      return upload
    }

    it('stays found until it is fixed, whatever is uploaded meanwhile', async () => {
      const upload = student(WITHOUT_CRASHES)
      const seedsByScore = new Map()
      for (const seed of SEEDS) {
        const results = await upload(RARE, seed, [])
        seedsByScore.set(results.score, { seed, results })
        if (seedsByScore.size === 2) break
      }
      const [found, missed] = [seedsByScore.get(0), seedsByScore.get(100)]
      const unusable = [null, {}, { extra_data: { counterexamples: ['damaged'] } }]
      const fixed = await upload(FRAGILE, missed.seed, [...unusable, found.results])
      expect(fixed.score).toBe(100)
      const again = await upload(`// Another comment\n${RARE}`, missed.seed, [fixed])
      expect(again).toMatchObject({ score: 0, output: expect.stringContaining('add this line') })
      expect(again.extra_data.counterexamples).toEqual(found.results.extra_data.counterexamples)
    })

    it('costs only the stages that have its attacks', async () => {
      const upload = student(STAGED)
      const first = await upload(FRAGILE, 1, [])
      expect([first.score, (await upload(FRAGILE, 2, [first])).score]).toEqual([2.5, 2.5])
    })
  })

  it('writes results for Gradescope, even for an upload without a protocol', async () => {
    const at = folderWith({ 't.toml': STAGED, 'a/x.js': FRAGILE, 'a/y.js': FRAGILE, 'b/notes.pdf': '' })
    const results = async name => {
      await check(at(name), '--assignment', at('t.toml'), ...SEED, '--gradescope', at('results.json'))
      return JSON.parse(readFileSync(at('results.json'), 'utf8'))
    }
    const { output, ...rest } = await results('a')
    expect(rest).toMatchObject({
      score: 2.5,
      output_format: 'text',
      tests: [
        { name: 'Calm', score: 2.5 },
        { score: 0, max_score: 5, status: 'failed' }
      ],
      extra_data: { review: [expect.stringContaining('2 protocols')] }
    })
    const replayed = await checkProtocol(`${FRAGILE}\n${output.split('\n').at(-1)}`)
    expect(replayed.replayed).toBe('failed')
    expect(await results('a/x.js')).toMatchObject({ score: 2.5 })
    expect(await results('missing.js')).toMatchObject({ score: 0 })
    expect(await results('b')).toMatchObject({ score: 0, output: expect.stringContaining('no .js file') })
    expect((await check(at('a'), '--exercise', 'leader', '--gradescope', at('r.js'))).err).toContain('ends in .json')
    expect(existsSync(at('r.js'))).toBe(false)
  })
})
