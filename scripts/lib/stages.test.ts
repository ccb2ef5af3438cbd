import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { runCommand, tool, workOff } from './stages.mjs'

const AMPLE_MS = 20_000
const node = (code: string) => [process.execPath, '-e', code]

it('reports success for exit code 0, and failure for other codes or a command that cannot start', async () => {
  expect(await runCommand(node(''), { timeoutMs: AMPLE_MS })).toMatchObject({ ok: true, timedOut: false })
  expect(await runCommand(node('process.exit(3)'), { timeoutMs: AMPLE_MS })).toMatchObject({ ok: false, timedOut: false })
  expect(await runCommand(['/nowhere/at/all'], { timeoutMs: AMPLE_MS })).toMatchObject({ ok: false, timedOut: false })
})

it('captures stdout, stderr and spawn errors', async () => {
  const { output } = await runCommand(node('console.log("one"); console.error("two"); console.log("three")'), { timeoutMs: AMPLE_MS })
  expect(output.trim().split('\n').sort()).toEqual(['one', 'three', 'two'])
  expect((await runCommand(['/nowhere/at/all'], { timeoutMs: AMPLE_MS })).output).toMatch(/ENOENT/)
})

it('runs each queued job once, with one job at a time per worker', async () => {
  const done: number[] = []
  let [busy, most] = [0, 0]
  const jobs = Array.from({ length: 7 }, (_, number) => async () => {
    most = Math.max(most, ++busy)
    await new Promise(resolve => setImmediate(resolve))
    busy--
    done.push(number)
  })
  await Promise.all([workOff(jobs), workOff(jobs)])
  expect(done.sort()).toEqual([0, 1, 2, 3, 4, 5, 6])
  expect(most).toBe(2)
})

it('passes environment variables to the command', async () => {
  const command = node('process.exit(process.env.STAGE_TEST === "given" ? 0 : 1)')
  expect(await runCommand(command, { timeoutMs: AMPLE_MS, env: { STAGE_TEST: 'given' } })).toMatchObject({ ok: true })
})

it('kills a command that times out, together with its descendants', { tags: 'slow' }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-stages-'))
  const pidFile = join(folder, 'pid')
  // The grandchild ignores SIGTERM, so only a SIGKILL to the group ends it.
  const stubborn = `process.on('SIGTERM', () => {}); require('fs').writeFileSync(${JSON.stringify(pidFile)}, String(process.pid)); setInterval(() => {}, 1000)`
  const parent = `require('child_process').spawn(process.execPath, ['-e', ${JSON.stringify(stubborn)}], { stdio: 'ignore' }); setInterval(() => {}, 1000)`
  const result = await runCommand(node(parent), { timeoutMs: 4_000 })
  expect(result).toMatchObject({ ok: false, timedOut: true })
  const pid = Number(readFileSync(pidFile, 'utf8'))
  await vi.waitFor(() => expect(isRunning(pid)).toBe(false), AMPLE_MS)
  rmSync(folder, { recursive: true })
})

it('finds the executable of an installed package, and names a missing package or executable', () => {
  expect(tool('typescript', 'tsc')[1]).toMatch(/typescript\/bin\/tsc$/)
  expect(() => tool('not-a-package-of-ours')).toThrow(/"not-a-package-of-ours" is not installed/)
  expect(() => tool('typescript', 'nothing')).toThrow(/no program "nothing"/)
})

/** Returns false for a zombie process, which has exited but has not been reaped yet. */
function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0)
  } catch {
    return false
  }
  try {
    return !/^\d+ \(.*\) Z/.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))
  } catch {
    return false
  }
}
