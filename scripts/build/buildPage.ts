/** Builds the page if it is older than its sources. */
import { spawnSync } from 'node:child_process'
import { isStale } from './freshness.ts'
import { root, toolCommand } from './runCommand.ts'

const SOURCES = [
  'src',
  'workers',
  'public',
  'index.html',
  'embed.html',
  'vite.config.ts',
  'scripts/build',
  'package.json',
  'package-lock.json'
]

/**
 * Exits the process if the build fails.
 * @param command the command that the error message asks the user to rerun
 */
export function ensurePageBuilt(command: string) {
  if (!isStale('dist/index.html', SOURCES)) return
  console.log('Building the page …')
  const [file = '', ...options] = toolCommand('vite')
  // Always build for production, even when called from a test runner that sets its own NODE_ENV.
  const env = { ...process.env, NODE_ENV: 'production' }
  const { status } = spawnSync(file, [...options, 'build', '--logLevel', 'warn'], { cwd: root, stdio: 'inherit', env })
  if (status === 0) return
  console.error(`The page could not be built (see above). Correct the error and run "${command}" again.`)
  process.exit(status ?? 1)
}
