/**
 * `npm run catalogue [-- --write]` lists the fields and sizes of every message, transaction, block
 * and state record, as defined by the schemas.
 *
 * With `--write` it updates docs/reference/messages.md, docs/reference/limits.md, docs/reference/glossary.md
 * and the JSON file that the page displays, which also contains a real example of each entry. Run it
 * after changing a schema, a limit or a term; a test fails until you do.
 */
import { writeFileSync } from 'node:fs'
import { buildCatalogue } from './catalogue/buildCatalogue.ts'
import { buildExamples } from './catalogue/examples.ts'
import { renderCatalogueJson, renderMessagesPage } from './catalogue/renderCatalogue.ts'
import { renderGlossaryPage } from './glossaryPage.ts'
import { renderLimitsPage } from './limitsPage.ts'
import { parseFlags } from '../build/parseFlags.ts'
import { root } from '../build/runCommand.ts'

const { values } = parseFlags({ options: { write: { type: 'boolean', default: false } } })
const catalogue = buildCatalogue(buildExamples())
if (values.write) {
  writeFileSync(`${root}docs/reference/messages.md`, renderMessagesPage(catalogue))
  writeFileSync(`${root}src/app/course/learn/catalogue.json`, renderCatalogueJson(catalogue))
  writeFileSync(`${root}docs/reference/limits.md`, renderLimitsPage(root))
  writeFileSync(`${root}docs/reference/glossary.md`, renderGlossaryPage())
} else console.log(renderMessagesPage(catalogue))
