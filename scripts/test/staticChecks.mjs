// @ts-check
/** Defines and runs the static checks. */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { scaledTimeout } from './timeouts.mjs'
import { root, runCommand, toolCommand } from '../build/runCommand.mjs'

/** The timeout for one tool. The slowest normally needs a tenth of this time. */
const TOOL_TIMEOUT_MS = 300_000

const FOLDERS = ['src', 'workers', 'server', 'e2e', 'bench', 'scripts']

/**
 * The commands of each check. The slowest checks come first, so that none runs alone at the end.
 * The commands are built lazily because the tools may not be installed yet.
 * @type {Record<string, () => string[][]>}
 */
const CHECKS = {
  // ESLint and Prettier handle the Svelte files. The much faster oxlint and oxfmt handle everything
  // else.
  lint: () => [
    [...toolCommand('oxlint'), '-c', 'oxlint.config.js', '--type-aware', '--deny-warnings'],
    [...toolCommand('eslint'), '.', '--max-warnings', '0']
  ],
  components: () => {
    // svelte-check caches compiled components in this folder, and would keep checking deleted ones.
    rmSync(join(root, '.svelte-check'), { recursive: true, force: true })
    return [
      [
        ...toolCommand('svelte-check'),
        '--tsconfig',
        './tsconfig.app.json',
        '--fail-on-warnings',
        '--output',
        'human',
        '--tsgo'
      ]
    ]
  },
  format: () => [
    [...toolCommand('oxfmt'), '--check', '.'],
    [...toolCommand('prettier'), '--check', '**/*.svelte', '--log-level', 'warn']
  ],
  imports: () => [
    [...toolCommand('dependency-cruiser', 'depcruise'), ...FOLDERS.filter(folder => existsSync(join(root, folder)))]
  ],
  types: () => [[...toolCommand('@typescript/native', 'tsc'), '-b']],
  unused: () => [toolCommand('knip')],
  size: () => [toolCommand('size-limit')]
}

export const CHECK_NAMES = Object.keys(CHECKS)

/**
 * Runs the commands of a check, and stops at the first that fails.
 * @param {string} name one of CHECK_NAMES
 * @param {typeof runCommand} [run] runs one command
 * @returns {Promise<import('../build/runCommand.mjs').CommandResult>}
 */
export async function runCheck(name, run = runCommand) {
  const sum = { ok: true, seconds: 0, timedOut: false, output: '' }
  for (const command of CHECKS[name]?.() ?? []) {
    const { ok, seconds, timedOut, output } = await run(command, { timeoutMs: scaledTimeout(TOOL_TIMEOUT_MS) })
    sum.seconds += seconds
    sum.output += output
    if (!ok) return { ...sum, ok, timedOut }
  }
  return sum
}
