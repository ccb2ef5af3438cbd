/** Checks that the screens, the server's messages and the manual use the glossary's word for each thing. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from '../build/runCommand.ts'
import { manualPages } from './manual.ts'

const sources = globSync('{src/app/i18n,src/node/views,server}/**/*.ts', { cwd: root, exclude: ['**/*.test.ts'] })
const pages = manualPages(root).filter(page => page !== 'CHANGELOG.md')
const texts = [...pages, ...sources].map(path => ({ path, text: readFileSync(join(root, path), 'utf8') }))

// The patterns need a space, so that flags and fields may keep their legacy names.
it.each([
  ['commit vote', /\bfinalis(?:e|ation)\s+votes?\b/i],
  ['bot', /\bpractice\s+nodes?\b/i],
  ['proposer', /\bblock\s+producers?\b/i],
  ['validator', /\b(?:third of (?:the|its)|one of (?:the|its)|enough)\s+voters\b/i]
])('no text has another word for “%s”', (_, retired) => {
  expect(texts.filter(({ text }) => retired.test(text)).map(({ path }) => path)).toEqual([])
})
