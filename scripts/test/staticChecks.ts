/** Defines and runs the static checks. */
import { runCommand, toolCommand } from '../build/runCommand.ts'
import type { CommandResult } from '../build/runCommand.ts'
import { scaledTimeout } from './timeouts.ts'

/** The timeout for one tool. */
const TOOL_TIMEOUT_MS = 60_000
/** The timeout for a tool's second start, in case the machine was only busy. */
const RESTART_TIMEOUT_MS = 180_000

const SOURCE_FOLDERS = ['src', 'workers', 'server', 'e2e', 'bench', 'scripts']
const ESLINT_CACHE = ['--cache', '--cache-strategy', 'content', '--cache-location', '.cache/eslint']

export function componentCheckCommand() {
  const options = ['--tsconfig', './tsconfig.components.json', '--fail-on-warnings', '--output', 'human']
  return [...toolCommand('svelte-check'), ...options, '--tsgo', '--incremental']
}

/**
 * The commands of each check. The slowest checks come first, so that none runs alone at the end.
 * The commands are built lazily because the tools may not be installed yet.
 */
const CHECKS: Record<string, () => string[][]> = {
  // ESLint handles the Svelte files. The much faster oxlint handles everything else.
  lint: () => [
    [...toolCommand('oxlint'), '-c', 'oxlint.config.ts', '--type-aware', '--deny-warnings', '.'],
    [...toolCommand('eslint'), '.', '--max-warnings', '0', ...ESLINT_CACHE]
  ],
  components: () => [componentCheckCommand()],
  format: () => [[...toolCommand('oxfmt'), '--check', '.']],
  imports: () => [
    [
      ...toolCommand('dependency-cruiser', 'depcruise'),
      '--config',
      'config/dependency-cruiser.ts',
      '--output-type=err-long',
      ...SOURCE_FOLDERS
    ]
  ],
  types: () => [[...toolCommand('@typescript/native', 'tsc'), '-b']],
  // knip's own cache is not used, because it trusts modification times.
  unused: () => [[...toolCommand('knip'), '--config', 'config/knip.jsonc']],
  size: () => [toolCommand('size-limit')]
}

export const CHECK_NAMES = Object.keys(CHECKS)

/**
 * Starts a tool once more if it gives no verdict. Node can deadlock while it exits
 * (nodejs/node#54918), which says nothing about the code. A tool that fails is never started again.
 */
async function runTool(run: typeof runCommand, command: string[]) {
  const first = await run(command, { timeoutMs: scaledTimeout(TOOL_TIMEOUT_MS) })
  if (!first.timedOut) return first
  console.log(`This command did not end within ${first.seconds.toFixed(0)} s, and starts again: ${command.join(' ')}`)
  const second = await run(command, { timeoutMs: scaledTimeout(RESTART_TIMEOUT_MS) })
  return { ...second, seconds: first.seconds + second.seconds }
}

/**
 * Runs the commands of a check, and stops at the first that fails.
 * @param name one of CHECK_NAMES
 */
export async function runCheck(name: string, run = runCommand): Promise<CommandResult> {
  const sum = { ok: true, seconds: 0, timedOut: false, output: '' }
  for (const command of CHECKS[name]?.() ?? []) {
    const { ok, seconds, timedOut, output } = await runTool(run, command)
    sum.seconds += seconds
    sum.output += output
    if (!ok) return { ...sum, ok, timedOut }
  }
  return sum
}
