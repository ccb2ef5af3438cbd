/**
 * Checks that `check` and `try` accept the files of earlier releases, and print what those printed.
 * @module-tag slow
 */
import { copyFileSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { runCheckCommand } from './cli/check/checkCommand.ts'
import { runTry } from './cli/agent/tryCommand.ts'
import { readTryOptions } from './cli/agent/tryOptions.ts'
import { verifyProofFile } from './cli/verifyCommand.ts'
import { checkProtocol } from './library/library.ts'
import {
  fieldsOf,
  RELEASE_3DEAA5F0,
  RELEASE_7D81F30B,
  RELEASE_83BDF80B as samples,
  RELEASE_A177DE3B,
  RELEASE_B312A0F4,
  scratchFolder
} from './testing/released.ts'

async function capture(run) {
  let out = ''
  const spies = [
    vi.spyOn(console, 'log').mockImplementation(line => (out += `${line}\n`)),
    vi.spyOn(console, 'error').mockImplementation(() => undefined),
    vi.spyOn(process.stdout, 'write').mockImplementation(text => Boolean((out += String(text))))
  ]
  const result = await run().finally(() => spies.forEach(spy => spy.mockRestore()))
  return { result, out }
}

/** The table of `check` has gained five columns at its end since 0.5.0. */
const withoutLaterColumns = table => table.replaceAll(/(?:,(?:"(?:[^"\r]|"")*"|[\d.]*)){5}\r\n/g, '\r\n')

/** Earlier releases graded with this seed, and their files depend on it. */
const RELEASED_SEED = ['--seed', '1']

/** A failed stage may show another run that breaks agreement, because it replays those of the easier stages first. */
const withAnyCounterexample = stage =>
  stage.status === 'failed' ? { ...stage, output: expect.stringMatching(/^Node \d decided .*, but .*decided/) } : stage

describe('quorumble check', () => {
  const check = (name, ...flags) => capture(() => runCheckCommand([samples.path(`workbench/${name}`), ...flags]))

  it.each([
    ['check-violation.json', [], 1],
    ['check-clean.json', ['--attacks', 'delay,loss,restart', '--runs', '200'], 0]
  ])('gives the result in %s', async (name, flags, exitCode) => {
    const { result, out } = await check('protocol.js', '--json', ...flags)
    expect(result).toBe(exitCode)
    const [now, then] = [JSON.parse(out), JSON.parse(samples.text(`workbench/${name}`))]
    expect(Object.keys(now)).toEqual(expect.arrayContaining(Object.keys(then)))
    // Which run fails first depends on the search, which may improve.
    const { seed, settings, attacks, violation, error, replayed, faults } = then
    expect(now).toMatchObject({ seed, settings, attacks, violation, error, replayed })
    expect(now.faults.map(Object.keys)).toEqual(faults.map(Object.keys))
    if (violation === null) expect(now).toMatchObject(then)
  })

  it.each([
    ['counterexample.js', { violation: 'termination' }],
    ['paxos-broken-promise.js', { violation: 'agreement', summary: 'Node 0 decided “b1”, but node 1 decided “a1”.' }]
  ])('replays the counterexample in %s', async (name, expected) => {
    const { out } = await check(name, '--json')
    expect(JSON.parse(out)).toMatchObject({ ...expected, replayed: 'failed' })
  })

  it('gives a folder of submissions the same grades', async () => {
    const file = join(scratchFolder(), 'grades.csv')
    const flags = ['--exercise', 'leader', '--runs', '100', ...RELEASED_SEED, '--out', file]
    expect((await check('submissions', ...flags)).result).toBe(2)
    const withoutPaths = table => table.replaceAll(/"[^"]*leader\.js"/g, '')
    expect(withoutPaths(withoutLaterColumns(readFileSync(file, 'utf8')))).toBe(
      withoutPaths(samples.text('workbench/grades.csv'))
    )
  })

  it('gives a protocol every member of `node` that the release had', async () => {
    const source = `export const model = 'byzantine', nodes = 4, goal = 'log'
      export function start(node) {
        const { id, n, f, now, state, disk } = node
        const signed = node.sign({ id })
        const types = [id, n, f, now, node.random(), signed.signer, state, disk, signed.data, node.nextValue()]
        const methods = [node.send, node.broadcast, node.setTimer, node.clearTimer, node.decide]
        throw new Error([...types, ...methods].map(each => (typeof each)[0]).join('') + ('signature' in signed) + node.verify(signed))
      }
      export function receive() {}`
    expect((await checkProtocol(source, { runs: 1 })).error.message).toContain('nnnnnnooosffffftruetrue')
  })
})

describe('quorumble check, given the files of a177de3b,', () => {
  const path = name => RELEASE_A177DE3B.path(`workbench/${name}`)
  const text = name => RELEASE_A177DE3B.text(`workbench/${name}`)
  const check = (name, ...flags) => capture(() => runCheckCommand([path(name), ...flags]))

  it('finds the store’s violation, and prints every field', async () => {
    const { result, out } = await check('protocol.js', '--attacks', 'duplicate', '--json')
    expect(result).toBe(1)
    const [now, then] = [JSON.parse(out), JSON.parse(text('check-violation.json'))]
    expect(fieldsOf(now)).toEqual(expect.arrayContaining(fieldsOf(then)))
    expect(now).toMatchObject({ settings: then.settings, violation: then.violation })
  })

  it('replays a protocol file of version 2', async () => {
    const { out } = await check('counterexample.js', '--attacks', 'duplicate', '--json')
    expect(JSON.parse(out)).toMatchObject({ violation: 'linearizability', replayed: 'failed' })
  })

  it.each([
    ['its file', path('assignment.toml')],
    ['its link', text('assignment-link.txt').trim()],
    ['a file with its link', path('assignment-link.txt')]
  ])('reads an assignment from %s', async (_, assignment) => {
    const { out } = await check('assignment-counterexample.js', '--assignment', assignment, '--json')
    expect(JSON.parse(out)).toMatchObject({
      replayed: 'failed',
      summary: expect.stringContaining('Node 0 has not decided, although the coordinator is up.')
    })
  })

  it('gives a zip archive of submissions the same grades', async () => {
    const file = join(scratchFolder(), 'grades.csv')
    const flags = ['--assignment', path('assignment.toml'), '--file', 'protocol.js', '--runs', '100', '--out', file]
    expect((await check('submissions.zip', ...flags, ...RELEASED_SEED)).result).toBe(2)
    const withoutFolders = table => table.replaceAll(/"[^"]*submissions\.zip/g, '"')
    expect(withoutFolders(withoutLaterColumns(readFileSync(file, 'utf8')))).toBe(withoutFolders(text('grades.csv')))
  })
})

describe('quorumble check, given the files of b312a0f4,', () => {
  const path = name => RELEASE_B312A0F4.path(`workbench/${name}`)
  const text = name => RELEASE_B312A0F4.text(`workbench/${name}`)
  const check = (file, assignment, ...flags) =>
    capture(() =>
      runCheckCommand([file, '--assignment', path(assignment), '--runs', '100', ...RELEASED_SEED, ...flags])
    )

  it.each(['assignment.toml', 'assignment-link.txt'])('scores the stages of %s as before', async assignment => {
    const { result, out } = await check(path('protocol.js'), assignment, '--json')
    expect(result).toBe(1)
    const [now, then] = [JSON.parse(out), JSON.parse(text('check-stages.json'))]
    expect(fieldsOf(now)).toEqual(expect.arrayContaining(fieldsOf(then)))
    expect(now).toMatchObject({ score: 2, maxScore: 10, violation: then.violation })
  })

  it('writes the same results for Gradescope', async () => {
    const file = join(scratchFolder(), 'results.json')
    await check(path('protocol.js'), 'assignment.toml', '--gradescope', file)
    const { score, tests } = JSON.parse(text('results.json'))
    expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ score, tests: tests.map(withAnyCounterexample) })
  })

  it('gives the submissions the same grades and feedback files, and replays the old counterexample', async () => {
    const folder = scratchFolder()
    const [grades, feedback] = [join(folder, 'grades.csv'), join(folder, 'feedback')]
    const graded = await check(path('submissions.zip'), 'assignment.toml', '--out', grades, '--feedback', feedback)
    expect(graded.result).toBe(2)
    const withoutFolders = table => table.replaceAll(/"[^"]*submissions\.zip/g, '"')
    // Cy handed in no protocol, so the release's 0 is now in doubt. It is in the last column, which the release lacked.
    const expected = text('grades.csv')
      .replace('"review"\r', '"review","provisional_score"\r')
      .replace(/("The submission has no .*?"),0,"103","",""/, '$1,,"","",$1,0')
      .replaceAll('""\r', '"",\r')
    expect(withoutFolders(readFileSync(grades, 'utf8'))).toBe(withoutFolders(expected))

    const released = join(RELEASE_B312A0F4.unpack('workbench/feedback.tar.gz'), 'feedback')
    expect(readdirSync(feedback).sort()).toEqual(readdirSync(released).sort())
    const { out } = await check(join(released, '002-Ben-Okafor-102.js'), 'assignment.toml', '--json')
    expect(JSON.parse(out)).toMatchObject({ violation: 'agreement', replayed: 'failed' })
  })
})

describe('quorumble check, given the files of 7d81f30b,', () => {
  const path = name => RELEASE_7D81F30B.path(`workbench/${name}`)
  const text = name => RELEASE_7D81F30B.text(`workbench/${name}`)
  const check = (name, ...flags) =>
    capture(() =>
      runCheckCommand([
        path(name),
        '--assignment',
        path('assignment.toml'),
        '--runs',
        '100',
        ...RELEASED_SEED,
        ...flags
      ])
    )

  async function gradebookOf(platform, ...flags) {
    const folder = scratchFolder()
    copyFileSync(path(`${platform}.csv`), join(folder, 'course.csv'))
    expect((await check(`${platform}.zip`, '--gradebook', join(folder, 'course.csv'), ...flags)).result).toBe(1)
    return readFileSync(join(folder, 'course-graded.csv'), 'utf8')
  }

  it('writes the same results for Gradescope', async () => {
    const file = join(scratchFolder(), 'results.json')
    await check('protocol.js', '--gradescope', file)
    const { score, tests, extra_data } = JSON.parse(text('results.json'))
    expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({
      score,
      tests: tests.map(withAnyCounterexample),
      extra_data
    })
  })

  it('writes the same worksheet for Moodle', async () => {
    expect(await gradebookOf('moodle')).toBe(text('moodle-graded.csv'))
  })

  it('writes the same new grade for Canvas, and nothing that an upload would replace or restore', async () => {
    const graded = await gradebookOf('canvas', '--column', '72')
    expect(graded).toMatch(/Zoë.*,20\.00\r?$/m)
    expect(graded).not.toContain('Ben')
    expect(graded.match(/\(\d+\)/g)).toEqual(['(72)'])
  })

  it('writes the same file for Canvas as release 3deaa5f0 did, without Ben, who has a grade', async () => {
    const released = RELEASE_3DEAA5F0.text('workbench/canvas-graded.csv')
    expect(await gradebookOf('canvas', '--column', '72')).toBe(released.replace(/"Okafor, Ben".*\r?\n/, ''))
  })
})

describe('quorumble verify, given the proofs of b312a0f4,', () => {
  it.each([
    ['payment-with-names.json', /Zoë Ångström.* paid Ben 1\.5 in final block #23/],
    ['message.json', /6b6876f2.* posted .* in final block #12/s],
    ['agent.json', /Zoë Ångström.* has a balance of 98\.5 as of final block #25/]
  ])('accepts %s', async (name, claim) => {
    const verdict = await verifyProofFile([RELEASE_B312A0F4.path(`proofs/${name}`)])
    expect(verdict).toMatchObject({ exitCode: 0, output: expect.stringMatching(claim) })
  })
})

describe('quorumble try --family chaos', () => {
  const rank = format =>
    capture(async () => {
      const files = ['toml', 'js'].map(extension => samples.path(`agents/listener.${extension}`))
      return runTry(readTryOptions([...files, '--family', 'chaos', '--seeds', '2', '--blocks', '20', format]))
    })

  // The scores depend on the bots and presets, which may change.
  it('ranks the agent, and prints every field', async () => {
    const { result, out } = await rank('--json')
    expect(result).toBe(true)
    const [printed, released] = [JSON.parse(out), JSON.parse(samples.text('agents/try.json'))]
    expect(fieldsOf(printed)).toEqual(expect.arrayContaining(fieldsOf(released)))
    const listener = printed.ranking.find(({ name }) => name === 'listener')
    expect(listener).toMatchObject({ kind: 'file', problem: null })
    expect(listener.memes).toBeGreaterThan(0)
  })

  it('prints a table that starts with the same columns', async () => {
    const [header] = samples.text('agents/try.csv').split(/\r?\n/)
    expect((await rank('--csv')).out.slice(0, header.length)).toBe(header)
  })
})
