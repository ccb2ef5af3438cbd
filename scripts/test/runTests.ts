/**
 * `npm test` runs the unit tests that are not tagged `slow`, and one browser spec. `npm run test:all` runs
 * every unit test and spec. Both install and build what they need, and pass their arguments to Vitest.
 */
import { ensureInstalled } from '../build/setup.ts'
import { ensureBuilt } from '../build/testPrograms.ts'
import { ensureChromium } from './chromium.ts'
import { missingRequirements } from './requirements.ts'
import { runVitest } from './runVitest.ts'
import { printTotal } from './summary.ts'
import type { Summary } from './summary.ts'
import { installCoturn } from './systemPackages.ts'

const QUICK_UNIT_TESTS = ['--project=!e2e', '--tags-filter=!slow']
const QUICK_SPEC = 'e2e/mainJob.spec.ts'

async function runQuickTests(args: string[]): Promise<Summary[]> {
  if (args.length > 0) return [await runVitest([...QUICK_UNIT_TESTS, ...args])]
  // No quick unit test needs the build, so they use the processor while the browser waits for blocks.
  return Promise.all([runVitest([QUICK_SPEC]), runVitest(QUICK_UNIT_TESTS)])
}

async function runAllTests(args: string[]): Promise<Summary[]> {
  // One spec needs a TURN server, and is skipped without one.
  if (args.length === 0 || process.env.CI) installCoturn()
  const [missing] = missingRequirements()
  if (missing) throw new Error(missing.problem)
  // Some slow unit tests start the built programs, and would each try to build them.
  await ensureBuilt()
  return [await runVitest(args)]
}

ensureInstalled()
// Without a browser, the specs fail with this same error, but the unit tests can still run.
await ensureChromium().catch((error: unknown) => console.error((error as Error).message))

const args = process.argv.slice(2)
await printTotal(args[0] === '--all' ? runAllTests(args.slice(1)) : runQuickTests(args))
