/**
 * Runs the autograder in deploy/gradescope, in a folder that is arranged as Gradescope's documentation says.
 * @module-tag slow
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { programFile } from '#scripts/build/testPrograms'
import { scaledTimeout } from '#scripts/test/timeouts'
import { folderWith } from '../../testing/submissions.ts'

const TASK = `format = 1\ntitle = "T"\nmodel = "crash"\nnodes = 3\ngoal = "value"\nattacks = ["crash"]\nruns = 30\ntask = "T"\nstarter = "//"
stages = [{ name = "All", points = 5 }, { name = "Calm", points = 2, attacks = [] }]`
/** It fails only if node 0 crashes. */
const FRAGILE = `export const model = 'crash', nodes = 3, goal = 'value'
export const start = node => node.id ? node.setTimer('t', 900) : node.broadcast({ type: 'v', v: node.nextValue() })
export const receive = (node, from, { v }) => { node.clearTimer('t'); node.decide(0, v) }
export function timeout() {}`

async function autograder(task: string, protocol: string) {
  const folder = folderWith({
    'source/task.toml': task,
    'submission/my protocol.js': protocol,
    'results/stdout': '',
    'build/package/program/quorumble.mjs': `import ${JSON.stringify(await programFile('command'))}`
  })
  execFileSync('tar', ['-czf', 'source/quorumble-1.tgz', '-C', 'build', 'package'], { cwd: folder })
  const run = (script: string, env = {}) =>
    spawnSync(fileURLToPath(new URL(`../../../deploy/gradescope/${script}`, import.meta.url)), {
      env: { ...process.env, AUTOGRADER: folder, ...env },
      encoding: 'utf8'
    })
  return { folder, run, results: () => JSON.parse(readFileSync(join(folder, 'results/results.json'), 'utf8')) }
}

describe.runIf(process.platform === 'linux')('the autograder', { timeout: scaledTimeout(120_000) }, () => {
  it('grades an upload, with a seed that only the same upload gets again', async () => {
    const { folder, run, results } = await autograder(TASK, FRAGILE)
    expect(run('setup.sh')).toMatchObject({ status: 0 })
    const seedOfRun = () => {
      const { status, stdout, stderr } = run('run_autograder')
      expect(status, stderr).toBe(0)
      return /--seed (\d+)/.exec(stdout)![1]
    }
    const seed = seedOfRun()
    expect(results()).toMatchObject({ score: 2, tests: [{ status: 'failed' }, { status: 'passed' }] })
    expect(seedOfRun()).toBe(seed)
    writeFileSync(join(folder, 'submission/my protocol.js'), `${FRAGILE}\n// Changed.`)
    expect(seedOfRun()).not.toBe(seed)
  })

  it('installs the package’s version of Node and its library on an image with an older one', async () => {
    const { folder, run } = await autograder(TASK, FRAGILE)
    const older = `Object.defineProperty(process.versions, 'node', { value: '24.9.0' })`
    const tools = {
      node: `exec "${process.execPath}" -e "${older}; $2"`,
      'apt-get': 'echo apt-get "$@" >>requests',
      curl: 'echo curl "$@" >>requests; exit 22'
    }
    for (const [name, script] of Object.entries(tools)) {
      writeFileSync(join(folder, 'build', name), `#!/bin/sh\n${script}\n`)
      chmodSync(join(folder, 'build', name), 0o755)
    }
    run('setup.sh', { PATH: `${join(folder, 'build')}:${process.env.PATH}` })
    const { engines } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'))
    const requests = readFileSync(join(folder, 'requests'), 'utf8')
    expect(requests).toMatch(/^apt-get install .*libatomic1$/m)
    expect(requests).toContain(`/latest-v${/\d+/.exec(engines.node)[0]}.x/`)
  })

  it('is not built with a mistake in the assignment', async () => {
    const { run } = await autograder(TASK.replace('nodes', 'knots'), FRAGILE)
    expect(run('setup.sh')).toMatchObject({ status: 1, stderr: expect.stringContaining('Unknown key “knots”') })
  })

  it('leaves the points of the finished stages when it is killed', async () => {
    const slowAfterCrash = FRAGILE.replace(
      'timeout() {}',
      "timeout() { for (;;) 'a'.repeat(300_000).indexOf('a'.repeat(100_000) + 'b') }"
    )
    const { folder, results } = await autograder(TASK, slowAfterCrash)
    const args = 'check submission --assignment source/task.toml --seed 1 --gradescope results/results.json'.split(' ')
    const child = spawn(process.execPath, [await programFile('command'), ...args], { cwd: folder, stdio: 'ignore' })
    onTestFinished(() => void child.kill('SIGKILL'))
    await vi.waitFor(() => expect(results().score).toBe(2), { timeout: scaledTimeout(30_000) })
    child.kill('SIGKILL')
    await once(child, 'exit')
    expect(results()).toMatchObject({
      score: 2,
      tests: [{ output: 'This stage was not finished in time.' }, { score: 2 }]
    })
  })
})
