/** @module-tag slow */
/** Stops and continues a real server process, as a laptop's sleep does. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import type { Status } from '#shared/views/status'
import { findFreePort } from '#platform/server/freePort'
import { startNode } from '../library/library.ts'
import { scratchFolder } from '../testing/released.ts'

const MAIN = fileURLToPath(new URL('../cli/main.ts', import.meta.url))
const SLEEP_MS = 3_600_000
/** Moves the process's clock when it continues, so that the test need not wait for the sleep. */
const CLOCK_HOOK = `const { now } = Date; let slept = 0; Date.now = () => now() + slept
process.on('SIGCONT', () => (slept = ${SLEEP_MS}))`
const EVENTUALLY = { timeout: scaledTimeout(60_000), interval: 250 }

it.skipIf(process.platform === 'win32')(
  'a server that wakes does not count its sleep as part of a pause',
  { timeout: scaledTimeout(150_000) },
  async () => {
    const port = await findFreePort()
    const url = `http://127.0.0.1:${port}`
    const hook = `data:text/javascript,${encodeURIComponent(CLOCK_HOOK)}`
    const flags = ['--data', scratchFolder(), '--recovery', 'none', '--block-interval', '500']
    const server = spawn(process.execPath, ['--import', hook, MAIN, ...flags], {
      env: { ...process.env, HOST: '127.0.0.1', PORT: String(port) },
      stdio: 'ignore'
    })
    const exited = once(server, 'exit')
    onTestFinished(async () => {
      server.kill('SIGKILL')
      await exited
    })
    const until = (condition: (status: Status) => boolean): Promise<Status> =>
      vi.waitFor(async () => {
        const status = (await (await fetch(`${url}/api/status`)).json()) as Status
        expect(condition(status), JSON.stringify([status.quorum, status.paused])).toBe(true)
        return status
      }, EVENTUALLY)
    const join = async () => {
      const node = await startNode({ join: url })
      onTestFinished(() => node.stop())
      return node
    }

    await until(({ finalHeight }) => finalHeight > 0)
    const members = await Promise.all([join(), join(), join()])
    await until(({ quorum }) => quorum.validators === 4)
    await Promise.all(members.map(member => member.stop()))
    await until(({ paused }) => paused !== null)
    await join()
    const before = await until(({ paused }) => paused?.newcomers === 1)

    server.kill('SIGSTOP')
    await expect(fetch(`${url}/api/status`, { signal: AbortSignal.timeout(500) })).rejects.toThrow(/timeout/)
    server.kill('SIGCONT')

    const wokeAt = before.at + SLEEP_MS
    const after = await until(({ at, paused }) => at > wokeAt && paused !== null)
    expect(after.paused!.since).toBeGreaterThanOrEqual(wokeAt)
  }
)
