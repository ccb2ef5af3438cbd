/** Defines and runs the static checks. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { importsFingerprint, prepareCache, rememberSuccess } from './checkCache.ts'
import { MAX_LISTED_FILES, projectFiles, SOURCE_FOLDERS } from './projectFiles.ts'
import { scaledTimeout } from './timeouts.ts'
import { root, runCommand, toolCommand } from '../build/runCommand.ts'
import type { CommandResult } from '../build/runCommand.ts'

/** The timeout for one tool. */
const TOOL_TIMEOUT_MS = 60_000
/** The timeout for a tool's second start, in case the machine was only busy. */
const RESTART_TIMEOUT_MS = 180_000

const CACHES = join(root, '.cache', 'checks')
/**
 * Tests belong to no tsconfig file, so oxlint knows Node's types in them only if it also lints a test
 * whose imports refer to those types.
 */
const TEST_WITH_NODE_TYPES = 'scripts/test/testPlan.test.ts'

/** The files that a tool needs to see after a change. `affected` adds those that import a changed file. */
export type Scope = { changed: string[]; affected: string[] }

/** The options with which ESLint skips a file whose content has passed before. */
function eslintCache() {
  const folder = join(CACHES, 'eslint')
  prepareCache(folder, root)
  return ['--cache', '--cache-strategy', 'content', '--cache-location', join(folder, 'results')]
}

/**
 * The command of oxlint or oxfmt, or none if no file concerns it.
 * @param files undefined for the whole project
 */
function onFiles(command: string[], files: string[] | undefined) {
  if (files === undefined || files.length > MAX_LISTED_FILES) return [[...command, '.']]
  return files.length === 0 ? [] : [[...command, '--no-error-on-unmatched-pattern', ...files]]
}

export function componentCheckCommand() {
  const options = ['--tsconfig', './tsconfig.components.json', '--fail-on-warnings', '--output', 'human']
  return [...toolCommand('svelte-check'), ...options, '--tsgo', '--incremental']
}

/**
 * The commands of each check. The slowest checks come first, so that none runs alone at the end.
 * The commands are built lazily because the tools may not be installed yet.
 */
const CHECKS: Record<string, (scope?: Scope) => string[][]> = {
  // ESLint handles the Svelte files. The much faster oxlint handles everything else.
  lint: scope => [
    ...onFiles(
      [...toolCommand('oxlint'), '-c', 'oxlint.config.ts', '--type-aware', '--deny-warnings'],
      scope && [...scope.affected, TEST_WITH_NODE_TYPES]
    ),
    [...toolCommand('eslint'), '.', '--max-warnings', '0', ...eslintCache()]
  ],
  components: () => {
    const timed = projectFiles(root).filter(path => path.endsWith('.svelte'))
    prepareCache(join(root, '.svelte-check'), root, { timed })
    return [componentCheckCommand()]
  },
  format: scope => onFiles([...toolCommand('oxfmt'), '--check'], scope?.changed),
  imports: () => [
    [
      ...toolCommand('dependency-cruiser', 'depcruise'),
      '--config',
      'config/dependency-cruiser.ts',
      ...SOURCE_FOLDERS.filter(folder => existsSync(join(root, folder)))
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
 * @param options `run` runs one command. Without a
 * scope, the whole project is checked.
 */
export function runCheck(
  name: string,
  { run = runCommand, scope }: { run?: typeof runCommand; scope?: Scope } = {}
): Promise<CommandResult> {
  const runAll = async () => {
    const sum = { ok: true, seconds: 0, timedOut: false, output: '' }
    for (const command of CHECKS[name]?.(scope) ?? []) {
      const { ok, seconds, timedOut, output } = await runTool(run, command)
      sum.seconds += seconds
      sum.output += output
      if (!ok) return { ...sum, ok, timedOut }
    }
    return sum
  }
  // dependency-cruiser's own cache is void after any edit, although few edits change an import.
  return name === 'imports' ? rememberSuccess(join(CACHES, name), () => importsFingerprint(root), runAll) : runAll()
}
