/** Runs the browser specs and slow unit tests of `npm run test:changed`. */
import { isSpec, secondsIn } from './durations.ts'
import { ensureChromium } from './chromium.ts'
import { BROAD_TESTS } from './features.ts'
import { selectSlowTests, takeWithin } from './slowSelection.ts'
import { runVitestStage } from './stages.ts'
import { installCoturn } from './systemPackages.ts'
import { scaledTimeout } from './timeouts.ts'

/** This timeout is generous, and exists only to end a stage that hangs. */
const STAGE_TIMEOUT_MS = 90 * 60_000
/** A message names at most this many files. */
const MAX_NAMED_FILES = 5

function nameSome(paths: string[]) {
  const more = paths.length - MAX_NAMED_FILES
  return paths.slice(0, MAX_NAMED_FILES).join(', ') + (more > 0 ? ` and ${more} more` : '')
}

/**
 * Chooses the tests, and says why.
 * @param changes the files of each change, newest first, or null if git cannot tell
 */
export function planSlowTests(changes: string[][] | null, minutes: number): string[] {
  const { features, tests, unknown } =
    changes === null ? { features: null, tests: BROAD_TESTS, unknown: [] } : selectSlowTests(changes)
  const { taken, leftOut, seconds } = takeWithin(tests, minutes * 60, secondsIn('all'))
  if (features !== null) console.log(`Changed features: ${features.join(', ') || 'none'}.`)
  if (unknown.length > 0) console.log(`Any feature may depend on ${nameSome(unknown)}, so the broad specs come first.`)
  for (const kind of ['browsers', 'networks'])
    if (changes?.flat().some(path => path.startsWith(`e2e/${kind}/`)))
      console.log(`This command runs no suite. For the changes in e2e/${kind}, run npm run test:${kind}.`)
  if (taken.length > 0) {
    const estimate = Math.ceil(seconds / 60)
    console.log([`These slow files take about ${estimate} min:`, ...taken].join('\n  '))
  }
  if (leftOut.length > 0) console.log(`The limit of --minutes ${minutes} leaves out ${nameSome(leftOut)}.`)
  return taken
}

export async function runSlowTests(tests: string[], { records }: { records: boolean }) {
  const stage = { tier: 'all' as const, timeoutMs: scaledTimeout(STAGE_TIMEOUT_MS), records }
  const unitTests = tests.filter(test => !isSpec(test))
  const specs = tests.filter(isSpec)
  if (unitTests.length > 0) await runVitestStage('unit', { ...stage, name: 'slow unit', options: unitTests })
  if (specs.length > 0) {
    process.env.CHROMIUM_PATH = await ensureChromium()
    // CI must not skip the TURN spec.
    if (process.env.CI) installCoturn()
    await runVitestStage('e2e', { ...stage, options: specs })
  }
}
