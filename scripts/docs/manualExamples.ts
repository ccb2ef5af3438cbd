/** Finds the examples in a manual by their content, so that it reads any release's, wherever that kept its pages. */
import { existsSync, globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { findRelease } from '#e2e/support/release'
import { root } from '../build/runCommand.ts'

export interface Manual {
  /** The text of each page, by its path. */
  pages: Map<string, string>
  /** The lines of the shell blocks, without their comments. */
  commands: Set<string>
  /** The programs in code blocks and in docs/examples, and the agents, by the name under which a test saves them. */
  files: Map<string, string>
  /** The code blocks for the browser's console, in their order. */
  consoleExamples: string[]
  /** The code blocks that are none of these, each with its page. */
  unknownBlocks: string[]
}

/** Code blocks in these languages show output or configure other programs, so they are not run. */
const NON_EXECUTABLE_LANGUAGES = ['mermaid', 'json', 'text', 'nginx', 'ini']
const CONSOLE_CALL = /await quorumble\./
/** Names a block of JavaScript or HTML after the first pattern that it matches. */
const BLOCK_NAMES = Object.entries({
  'counter.mjs': /channel: 'counter'/,
  'pay.js': /function pay\(/,
  'payments.js': /node\.payments\(/,
  'wallet.html': /<!doctype html>[^]*Balance/,
  'auction.html': /<!doctype html>[^]*auction/,
  'auction.test.mjs': /net\.checkApp\(/,
  'vite.config.mjs': /defineConfig\(/,
  'partition.test.mjs': /net\.checkAgreement\(/,
  'protocol.js': /export const model/,
  'grade.mjs': /checkProtocol\(/,
  'agents/for-a-room.js': /function decide\(view\)/,
  'agents/for-a-match.js': /function decide\(\{ match/
})

function readManual(folder: string, otherPages: string[]): Manual {
  const find = (pattern: string) => globSync(pattern, { cwd: folder }).sort()
  const read = (path: string) => readFileSync(join(folder, path), 'utf8')
  // An installed package has the agents only in its built page.
  const site = existsSync(join(folder, 'public')) ? 'public' : 'dist'
  const manual: Manual = {
    pages: new Map(['README.md', ...otherPages, ...find('docs/**/*.md')].map(path => [path, read(path)])),
    commands: new Set(),
    files: new Map([
      ...find('docs/examples/*.mjs').map(path => [basename(path), read(path)] as const),
      ...find(`${site}/agents/*`).map(path => [`agents/${basename(path)}`, read(path)] as const)
    ]),
    consoleExamples: [],
    unknownBlocks: []
  }
  for (const [page, markdown] of manual.pages)
    for (const [, language = '', text = ''] of markdown.matchAll(/^```(.*)\n([^]*?)^```$/gm))
      if (!addBlock(manual, language, text)) manual.unknownBlocks.push(`${page}: ${text}`)
  return manual
}

/** @returns false if the block is unknown, or differs from another example of its name */
function addBlock({ commands, files, consoleExamples }: Manual, language: string, text: string): boolean {
  if (language === 'sh') {
    const lines = text.split('\n').map(line => line.replace(/^#!.*|\s+#.*/, ''))
    for (const line of lines.filter(Boolean)) commands.add(line.replace(/-[\d.]+\.tgz/, '-VERSION.tgz'))
    return true
  }
  if (language !== 'js' && language !== 'html') return NON_EXECUTABLE_LANGUAGES.includes(language)
  if (CONSOLE_CALL.test(text)) {
    consoleExamples.push(text)
    return true
  }
  const name = BLOCK_NAMES.find(([, pattern]) => pattern.test(text))?.[0]
  if (name === undefined) return false
  if (!files.has(name)) files.set(name, text)
  return files.get(name) === text
}

export const currentManual = (): Manual => readManual(root, ['CHANGELOG.md', 'CONTRIBUTING.md'])

/** Returns the manual of the release that `QUORUMBLE_RELEASE` names, or null if that is not set. */
export const releasedManual = (): Manual | null => findRelease() && readManual(process.env['QUORUMBLE_RELEASE']!, [])
