/**
 * Runs real processes in a worker of node:cluster, as PM2 does, and on a terminal that Ctrl-S holds.
 * @module-tag slow
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished, vi } from 'vitest'
import { findFreePort } from '#platform/server/freePort'
import { which } from '#scripts/test/systemPackages'
import { scaledTimeout } from '#scripts/test/timeouts'
import { EVENTUALLY } from '../../testing/fullDisk.ts'
import { scratchFolder } from '../../testing/released.ts'

const LONG = { timeout: scaledTimeout(180_000) }
/** util-linux's `script` gives a command a terminal. */
const TERMINAL_PROGRAM = process.platform === 'linux' ? which(['script']) : undefined
const [CTRL_C, CTRL_Q, CTRL_S] = ['\x03', '\x11', '\x13']

it('a server runs and stops in a worker of a cluster', LONG, async () => {
  const [folder, port] = [scratchFolder(), await findFreePort()]
  const settings = {
    exec: fileURLToPath(new URL('../command.ts', import.meta.url)),
    // The worker would inherit the primary's `-e`.
    execArgv: [],
    args: ['--port', String(port), '--data', join(folder, 'data'), '--host', '127.0.0.1']
  }
  const primary = `const cluster = require('node:cluster')
    cluster.setupPrimary(${JSON.stringify(settings)})
    const worker = cluster.fork().on('exit', code => process.exit(code))
    process.stdin.on('end', () => worker.process.disconnect()).resume()`
  const manager = spawn(process.execPath, ['-e', primary], { stdio: ['pipe', 'ignore', 'inherit'] })
  const exit = once(manager, 'exit')
  onTestFinished(async () => {
    manager.stdin.end()
    await exit
  })
  await expect.poll(async () => (await fetch(`http://127.0.0.1:${port}/api/status`)).status, EVENTUALLY).toBe(200)
  manager.stdin.end()
  expect((await exit)[0]).toBe(0)
})

it.runIf(TERMINAL_PROGRAM)(
  'a service continues while its terminal is held, and its lines follow in order',
  LONG,
  async () => {
    const folder = scratchFolder()
    const [service, printed] = [join(folder, 'service.mjs'), join(folder, 'printed')]
    writeFileSync(
      service,
      `import { writeFileSync } from 'node:fs'
      const { runUntilShutdown } = await import('${new URL('shutdown.ts', import.meta.url).href}')
      await runUntilShutdown(async () => ({ stop: async () => undefined }))
      process.stdin.on('data', () => {
        for (let line = 0; line < 100; line++) console[line % 2 ? 'error' : 'log']('zählt ' + line)
        writeFileSync(${JSON.stringify(printed)}, '')
      })
      console.log('ready')`
    )
    const terminal = spawn(TERMINAL_PROGRAM!, ['-qec', `exec "${process.execPath}" "${service}"`, '/dev/null'])
    const exit = once(terminal, 'exit')
    onTestFinished(async () => {
      terminal.stdin.write(CTRL_Q + CTRL_C)
      await exit
    })
    let screen = ''
    terminal.stdout.setEncoding('utf8').on('data', (text: string) => (screen += text))
    await vi.waitFor(() => expect(screen).toContain('ready'), EVENTUALLY)

    terminal.stdin.write(`${CTRL_S}\n`)
    await expect.poll(() => existsSync(printed), EVENTUALLY).toBe(true)
    expect(screen).not.toContain('zählt')
    terminal.stdin.write(CTRL_Q)
    const lines = Array.from({ length: 100 }, (_, line) => `zählt ${line}`)
    await expect.poll(() => screen.match(/zählt \d+/g), EVENTUALLY).toEqual(lines)
  }
)
