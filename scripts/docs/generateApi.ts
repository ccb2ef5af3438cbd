/**
 * `npm run api [-- --write]` documents the HTTP API with the responses of a real server. It prints
 * the page, or with `--write` writes it to docs/reference/api.md and the OpenAPI description to
 * docs/openapi.json.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { collectApiExamples, renderApiPage } from './apiPage.ts'
import { buildOpenApi } from './openApi.ts'
import { parseFlags } from '../build/parseFlags.ts'

const { values } = parseFlags({ options: { write: { type: 'boolean', default: false } } })
// The server that supplies the examples reads this file.
if (values.write)
  writeFileSync(new URL('../../docs/openapi.json', import.meta.url), `${JSON.stringify(buildOpenApi(), null, 2)}\n`)
const pageFile = new URL('../../docs/reference/api.md', import.meta.url)
const page = await renderApiPage(await collectApiExamples(), readFileSync(pageFile, 'utf8'))
if (values.write) writeFileSync(pageFile, page)
else console.log(page)
process.exit(0)
