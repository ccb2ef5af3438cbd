import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { runCommand, toolCommand } from './runCommand.ts'

const TIMEOUT_MS = 20_000
const node = (code: string) => [process.execPath, '-e', code]

it('reports success for exit code 0, and failure for other codes or a command that cannot start', async () => {
  expect(await runCommand(node(''), { timeoutMs: TIMEOUT_MS })).toMatchObject({ ok: true, timedOut: false })
  expect(await runCommand(node('process.exit(3)'), { timeoutMs: TIMEOUT_MS })).toMatchObject({
    ok: false,
    timedOut: false
  })
  expect(await runCommand(['/nowhere/at/all'], { timeoutMs: TIMEOUT_MS })).toMatchObject({ ok: false, timedOut: false })
})

it('captures stdout, stderr and spawn errors', async () => {
  const { output } = await runCommand(node('console.log("one"); console.error("two"); console.log("three")'), {
    timeoutMs: TIMEOUT_MS
  })
  expect(output.trim().split('\n').sort()).toEqual(['one', 'three', 'two'])
  expect((await runCommand(['/nowhere/at/all'], { timeoutMs: TIMEOUT_MS })).output).toMatch(/ENOENT/)
})

it('passes environment variables to the command', async () => {
  const command = node('process.exit(process.env.STAGE_TEST === "given" ? 0 : 1)')
  expect(await runCommand(command, { timeoutMs: TIMEOUT_MS, env: { STAGE_TEST: 'given' } })).toMatchObject({ ok: true })
})

it('kills a command that times out, together with its descendants', { tags: 'slow' }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-stages-'))
  const pidFile = join(folder, 'pid')
  // The grandchild ignores SIGTERM, so only a SIGKILL to the group ends it.
  const grandchild = `process.on('SIGTERM', () => {}); require('fs').writeFileSync(${JSON.stringify(pidFile)}, String(process.pid)); setInterval(() => {}, 1000)`
  const parent = `require('child_process').spawn(process.execPath, ['-e', ${JSON.stringify(grandchild)}], { stdio: 'ignore' }); setInterval(() => {}, 1000)`
  const result = await runCommand(node(parent), { timeoutMs: 4_000 })
  expect(result).toMatchObject({ ok: false, timedOut: true })
  const pid = Number(readFileSync(pidFile, 'utf8'))
  await vi.waitFor(() => expect(isRunning(pid)).toBe(false), TIMEOUT_MS)
  rmSync(folder, { recursive: true })
})

it('finds the executable of an installed package, and throws an error that names a missing package or executable', () => {
  expect(toolCommand('typescript', 'tsc')[1]).toContain(join('typescript', 'bin', 'tsc'))
  expect(() => toolCommand('not-a-package-of-ours')).toThrow(/"not-a-package-of-ours" is not installed/)
  expect(() => toolCommand('typescript', 'nothing')).toThrow(/no program "nothing"/)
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
    // Only Linux has this file.
    return process.platform !== 'linux'
  }
}
