/** @module-tag slow */
/** Starts programs as npm does, ends their parents, and checks which of them stop. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { root } from '#scripts/build/runCommand'
import { scaledTimeout } from '#scripts/test/timeouts'

const eventually = { timeout: scaledTimeout(90_000), interval: 50 }
/** Prints its verdict after the watch has had a turn without the parent. */
const PROGRAM = `import { hasParentExited, onParentExit } from '${new URL('parentExit.ts', import.meta.url).href}'
const end = verdict => { console.log(verdict); process.exit() }
onParentExit(() => end('stopped'))
setInterval(() => hasParentExited() && setTimeout(end, 600, 'continued'), 50)
console.log('ready')`
const launcher = (isDetached: boolean): string =>
  `require('child_process').spawn(process.execPath, ['program.mjs'], { detached: ${isDetached}, stdio: 'inherit' })`

function project(files: Record<string, string>) {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-parent-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true })
  for (const [name, text] of Object.entries({ log: '', ...files }))
    writeFileSync(join(folder, name), text, { mode: 0o755 })
  const log = (): string => readFileSync(join(folder, 'log'), 'utf8')
  const logs = (text: string | RegExp) => vi.waitFor(() => expect(log()).toMatch(text), eventually)
  return { folder, log, logs }
}

describe.skipIf(process.platform === 'win32')('a command under npm', { timeout: scaledTimeout(240_000) }, () => {
  it.each([
    ['node program.mjs >log; true', 'stopped'],
    ['true && node program.mjs >log 2>&1; true', 'stopped'],
    ["node program.mjs 'http://host/?a&b' >log; true", 'stopped'],
    ['true & echo | node program.mjs >log; true', 'stopped'],
    ['exec node attached.cjs >log', 'stopped'],
    ['node program.mjs >log & wait', 'continued'],
    ['nohup node program.mjs >log 2>&1 & wait', 'continued'],
    ['exec sh -e background.sh', 'continued'],
    ['exec node detached.cjs >log', 'continued']
  ])('in the script "%s" has %s when its parent ends', async (script, verdict) => {
    const { folder, log, logs } = project({
      'program.mjs': PROGRAM,
      'background.sh': 'node program.mjs >log &\nwait\n',
      'attached.cjs': launcher(false),
      'detached.cjs': launcher(true)
    })
    const env = { PATH: process.env.PATH, npm_lifecycle_event: 'chain', npm_lifecycle_script: script }
    const parent = spawn('sh', ['-c', script], { cwd: folder, env, stdio: 'ignore' })
    await logs('ready').finally(() => parent.kill('SIGTERM'))
    await logs(/ready\n.+\n/)
    expect(log()).toBe(`ready\n${verdict}\n`)
  })

  const TESTNET = 'testnet --nodes 1 --accounts 0 --port 0 --json'
  const COMMAND = fileURLToPath(new URL('../command.ts', import.meta.url))

  /** Runs a command of npm in a project that has Quorumble installed, until its testnet is ready. */
  async function startTestnetWith(command: string) {
    const chain = `nohup quorumble ${TESTNET} >log 2>&1 & until [ -s log ]; do sleep 0.1; done`
    const { folder, log, logs } = project({
      'package.json': JSON.stringify({ name: 'other', scripts: { chain } }),
      'node_modules/.bin/quorumble': `#!/bin/sh\ncd "${root}" && exec node "${COMMAND}" "$@"\n`
    })
    const env = {
      PATH: process.env.PATH,
      HOME: folder,
      npm_config_offline: 'true',
      npm_config_update_notifier: 'false'
    }
    const npm = spawn('sh', ['-c', `exec ${command}`], { cwd: folder, env, stdio: 'ignore' })
    const exited = once(npm, 'exit')
    await logs(/\}\n/)
    const { url, pid } = JSON.parse(log().split('\n')[0]!) as { url: string; pid: number }
    const isUp = () =>
      fetch(`${url}/healthz`)
        .then(({ ok }) => ok)
        .catch(() => false)
    const stops = () => vi.waitFor(async () => expect(await isUp()).toBe(false), eventually)
    onTestFinished(async () => {
      if (await isUp()) process.kill(pid)
      await stops()
    })
    return { npm, exited, isUp, stops, log, logs }
  }

  it('keeps a testnet running after the script that put it in the background has returned', async () => {
    const { exited, isUp } = await startTestnetWith('npm run chain')
    await exited
    await sleep(2000)
    expect(await isUp()).toBe(true)
  })

  it('stops a testnet when npx is terminated, and says why and what to do', async () => {
    const { npm, stops, logs } = await startTestnetWith(`npm exec --call 'quorumble ${TESTNET} >log 2>&1; true'`)
    npm.kill('SIGTERM')
    await stops()
    await logs(/stopping, because npm .* has ended\. To keep it running, .*"&"/)
  })
})
