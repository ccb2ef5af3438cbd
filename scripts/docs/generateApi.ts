/**
 * `npm run api [-- --write]` documents the HTTP API with the responses of a real server. It prints
 * the page, or writes it to docs/API.md with `--write`.
 */
import { writeFileSync } from 'node:fs'
import { collectApiExamples, renderApiPage } from './apiPage'
import { parseFlags } from '../build/parseFlags.mjs'

const { values } = parseFlags({ options: { write: { type: 'boolean', default: false } } })
const page = await renderApiPage(await collectApiExamples())
if (values.write) writeFileSync(new URL('../../docs/API.md', import.meta.url), page)
else console.log(page)
process.exit(0)
