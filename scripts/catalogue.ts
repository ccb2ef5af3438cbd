/**
 * `npm run catalogue [-- --write]` lists the fields and sizes of every message, transaction, block
 * and state record, as defined by the schemas.
 *
 * With `--write` it updates docs/MESSAGES.md, docs/LIMITS.md and the JSON file that the app
 * displays, which also contains a real example of each entry. Run it after changing a schema; a
 * test fails until you do.
 */
import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { makeCatalogue } from './lib/catalogue/catalogue'
import { makeExamples } from './lib/catalogue/examples'
import { dataOf, pageOf } from './lib/catalogue/page'
import { limitsPage } from './lib/limitsPage'

const root = fileURLToPath(new URL('..', import.meta.url))
const { values } = parseArgs({ options: { write: { type: 'boolean', default: false } } })
const catalogue = makeCatalogue(makeExamples())
if (values.write) {
  writeFileSync(`${root}docs/MESSAGES.md`, pageOf(catalogue))
  writeFileSync(`${root}src/app/screens/learn/catalogue.json`, dataOf(catalogue))
  writeFileSync(`${root}docs/LIMITS.md`, limitsPage(root))
} else console.log(pageOf(catalogue))
