/** Runs Vitest for a test command. */
import { runCommand, toolCommand } from '../build/runCommand.ts'
import { summaryOf } from './summary.ts'
import type { Summary } from './summary.ts'

/** Every test has a timeout of its own, so this only ends a Vitest that hangs. */
const TIMEOUT_MS = 6 * 60 * 60_000

interface Options {
  /** The command that replays the whole run. */
  replay?: string
  env?: Record<string, string>
  /** A command that wraps Vitest. */
  prefix?: string[]
}

export async function runVitest(args: string[], { replay, env, prefix = [] }: Options = {}): Promise<Summary> {
  const command = [...prefix, ...toolCommand('vitest'), 'run', ...args]
  const result = await runCommand(command, { timeoutMs: TIMEOUT_MS, env, live: true })
  return summaryOf(result, replay ?? `npx vitest run ${args.map(arg => `"${arg}"`).join(' ')}`)
}
