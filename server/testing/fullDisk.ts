/** Helpers for the tests that fill a real disk, or that read what a command reports. */
import { spawn } from 'node:child_process'
import type { StdioOptions } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { createSmallDisk } from '#scripts/test/fixtures/smallDisk'
import type { SmallDisk } from '#scripts/test/fixtures/smallDisk'

const COMMAND = fileURLToPath(new URL('../cli/command.ts', import.meta.url))

export const EVENTUALLY = { timeout: scaledTimeout(90_000), interval: 50 }

/** Returns a disk that is removed when the test ends. */
export async function testDisk(megabytes: number): Promise<SmallDisk> {
  const disk = await createSmallDisk(megabytes)
  onTestFinished(() => disk.remove())
  return disk
}

/** Collects the lines that this process prints to standard error until the test ends. */
export function printedErrors(): string[] {
  const lines: string[] = []
  const spy = vi.spyOn(console, 'error').mockImplementation(line => void lines.push(String(line)))
  onTestFinished(() => spy.mockRestore())
  return lines
}

/** Runs `quorumble` as a process, at most until the test ends. `output` collects the streams that are pipes. */
export function startCommand(args: readonly string[], stdio: StdioOptions = 'pipe') {
  const child = spawn(process.execPath, [COMMAND, ...args], { stdio })
  const exitCode = once(child, 'close').then(([code]) => code as number | null)
  const command = {
    output: '',
    exitCode,
    prints: (text: string) => vi.waitFor(() => expect(command.output).toContain(text), EVENTUALLY),
    stop(signal: NodeJS.Signals = 'SIGTERM') {
      child.kill(signal)
      return exitCode
    }
  }
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', chunk => (command.output += String(chunk)))
  onTestFinished(async () => {
    await command.stop('SIGKILL')
  })
  return command
}
