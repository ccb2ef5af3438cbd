/** `npm run check` runs all static checks, several at a time. `--only <name>` runs a single check. */
import { parseFlags } from '../build/parseFlags.ts'
import { ensureInstalled } from '../build/setup.ts'
import { CHECK_NAMES, runCheck } from './staticChecks.ts'
import { printTotal } from './summary.ts'
import type { Summary } from './summary.ts'
import { WORKERS } from './workers.ts'

const { values } = parseFlags({ options: { only: { type: 'string' } } })
if (values.only !== undefined && !CHECK_NAMES.includes(values.only)) {
  console.error(`Unknown check "${values.only}". Use one of: ${CHECK_NAMES.join(', ')}.`)
  process.exit(2)
}
const waiting = values.only === undefined ? [...CHECK_NAMES] : [values.only]

async function runWaitingChecks(): Promise<Summary[]> {
  const summaries: Summary[] = []
  for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
    const { ok, seconds, timedOut, output } = await runCheck(name)
    console.log(`── ${name}: ${ok ? 'ok' : 'FAIL'} (${seconds.toFixed(0)} s${timedOut ? ', timed out' : ''})`)
    console.log(output.trimEnd())
    const replays = ok ? [] : [`npm run check -- --only ${name}`]
    summaries.push({ passed: ok ? 1 : 0, failed: replays.length, replays })
  }
  return summaries
}

ensureInstalled()
await printTotal(Promise.all(Array.from({ length: WORKERS }, runWaitingChecks)).then(lanes => lanes.flat()))
