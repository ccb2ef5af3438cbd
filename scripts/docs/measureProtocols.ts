/**
 * Prints the latency and message counts of the workbench's reference protocols.
 *
 * Usage: `node scripts/docs/measureProtocols.ts [--write]`
 *
 * With `--write` it updates the table on the page that compares protocols. Run it after changing a
 * reference protocol or the workbench's network; a test fails until you do.
 */
import { writeFileSync } from 'node:fs'
import { parseFlags } from '../build/parseFlags.ts'
import { COSTS_FILE, measureCosts } from './protocolCosts.ts'

const { values } = parseFlags({ options: { write: { type: 'boolean', default: false } } })
const costs = measureCosts()
if (values.write) writeFileSync(COSTS_FILE, `${JSON.stringify(costs, null, 2)}\n`)
for (const { nodes, protocols } of costs.networks) console.table(protocols.map(row => ({ nodes, ...row })))
