/**
 * Bundles the programs that end-to-end and documentation tests start. A bundled server loads a few
 * files instead of two thousand, and starts in a quarter of the CPU time.
 */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Plugin } from 'vite'
import { isStale } from './freshness.ts'
import { bundleForNode } from './nodeBundle.ts'
import { ensurePageBuilt } from './buildPage.ts'
import { root } from './runCommand.ts'

const ENTRIES = {
  server: 'server/cli/main.ts',
  command: 'server/cli/command.ts',
  library: 'server/library/library.ts',
  changingServer: 'scripts/test/fixtures/changingServer.ts',
  faultyServer: 'scripts/test/fixtures/faultyServer.ts',
  makeChain: 'scripts/test/fixtures/makeChain.ts',
  simulator: 'src/sim/cli/main.ts',
  relay: 'src/platform/contract/harness/relay.ts'
}

export type Program = keyof typeof ENTRIES

/** The programs are rebuilt when any of these changes. */
const SOURCES = ['src', 'server', 'scripts', 'package-lock.json']
const folder = join(root, '.cache', 'programs')

/**
 * Replaces `import.meta.url` with the URL of the source file, so that relative paths still resolve
 * in the bundle.
 */
const sourceUrlPlugin: Plugin = {
  name: 'own-addresses',
  transform: (code, id) =>
    code.includes('import.meta.url')
      ? { code: code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href)), map: null }
      : null
}

const buildPrograms = () =>
  bundleForNode(folder, ENTRIES, {
    plugins: [sourceUrlPlugin],
    external: ['classic-level', 'vite'],
    chunks: 'shared/[name]-[hash].mjs'
  })

let ready: Promise<void> | undefined

async function prepare() {
  ensurePageBuilt('npm run build')
  if (isStale(join(folder, 'server.mjs'), SOURCES)) await buildPrograms()
}

/**
 * Builds the page and the programs if they are older than their sources. The check runs once per
 * process.
 */
export const ensureBuilt = () => (ready ??= prepare())

/** @returns the path of the bundled program */
export async function programFile(name: Program): Promise<string> {
  await ensureBuilt()
  return join(folder, `${name}.mjs`)
}
