/** `npm run check` runs all static checks, several at a time. `--only <name>` runs a single check. */
import { CHECK_NAMES, runCheck } from './staticChecks.ts'
import { WORKERS } from './workers.ts'
import { ensureInstalled } from '../build/setup.ts'
import { printTable, drainJobs } from '../build/runCommand.ts'
import { parseFlags } from '../build/parseFlags.ts'

const { values } = parseFlags({ options: { only: { type: 'string' } } })
if (values.only !== undefined && !CHECK_NAMES.includes(values.only)) {
  console.error(`Unknown check "${values.only}". Use one of: ${CHECK_NAMES.join(', ')}.`)
  process.exit(2)
}
const names = values.only === undefined ? CHECK_NAMES : [values.only]

await ensureInstalled()

const results: Map<string, { name: string; ok: boolean; seconds: number; remark: string }> = new Map()
const jobs = names.map(name => async () => {
  const { ok, seconds, timedOut, output } = await runCheck(name)
  console.log(`\n── ${name}\n${output.trimEnd()}`)
  results.set(name, { name, ok, seconds, remark: timedOut ? 'timed out' : '' })
})
await Promise.all(Array.from({ length: WORKERS.total }, () => drainJobs(jobs)))

console.log('')
const table = names.flatMap(name => results.get(name) ?? [])
printTable(table)
const failed = table.filter(({ ok }) => !ok)
for (const { name } of failed) console.log(`To replay: npm run check -- --only ${name}`)
console.log(`${table.length - failed.length} passed, ${failed.length} failed`)
process.exit(failed.length === 0 ? 0 : 1)
