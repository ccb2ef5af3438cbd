/**
 * Builds the programs in the npm package: the `quorumble` command, the library and their worker
 * threads. Every dependency is bundled except the database, which contains native code, so users
 * install a few packages instead of hundreds.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { writeDeclarations } from './declarations.ts'
import { isStale } from './freshness.ts'
import { bundleForNode, bundleInBothFormats } from './nodeBundle.ts'
import { licenceNoticePlugins } from './licenceNotices.ts'
import { meteredInterpreterForNode } from './meteredInterpreter.ts'
import { ensurePageBuilt } from './buildPage.ts'
import { root } from './runCommand.ts'

/** The programs locate each other by file name, so each entry has a fixed name. */
const ENTRIES = {
  quorumble: 'server/cli/command.ts',
  libraryMain: 'server/library/library.ts',
  agentService: 'server/threads/agentService.ts',
  computeService: 'server/threads/computeService.ts',
  matchService: 'server/threads/matchService.ts',
  plotService: 'server/threads/plotService.ts',
  restoreService: 'server/rooms/backups/upload/restoreService.ts',
  studentService: 'server/threads/studentService.ts',
  workbenchService: 'server/threads/workbenchService.ts'
}

/** The globals that fake timers replace. The programs use the real ones from `realTime.ts` instead. */
const TIME_GLOBALS = [
  ...['setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate'],
  ...['Date', 'performance', 'queueMicrotask', 'process.nextTick']
]
const REAL_TIME = join(root, 'server/library/environment/realTime.ts')
const REAL_BUFFERS = join(root, 'server/library/environment/realBuffers.ts')

const realTimerPromisesPlugin: Plugin = {
  name: 'real-timer-promises',
  enforce: 'pre',
  resolveId: (id, importer) =>
    id === 'node:timers/promises' && !importer?.endsWith('/realTime.ts') ? '\0timers' : null,
  load: id =>
    id === '\0timers'
      ? `export { nextTurn as setImmediate, sleep as setTimeout } from ${JSON.stringify(REAL_TIME)}`
      : null
}

const SOURCES = ['src', 'server', 'scripts', 'package.json', 'package-lock.json']
const folder = join(root, 'program')

/**
 * Some user messages suggest `npm …` commands, which work only in a source checkout. This plugin
 * replaces them with the installed `quorumble` command.
 */
const installedCommandsPlugin: Plugin = {
  name: 'own-commands',
  transform: (code, id) =>
    id.includes('node_modules') || !/npm (?:start|run sim)/.test(code)
      ? null
      : {
          code: code
            .replaceAll('npm run sim --', 'quorumble sim')
            .replaceAll(/npm start(?: --)?(?= )|npm start(?=\W)/g, 'quorumble'),
          map: null
        }
}

/** A worker thread is started by the name of its source file, which the package has as JavaScript. */
const threadFilesPlugin: Plugin = {
  name: 'thread-files',
  transform: (code, id) =>
    !id.includes('node_modules') && code.includes('Service.ts')
      ? { code: code.replaceAll(/(new URL\(.\.\/\w+Service)\.ts/g, '$1.mjs'), map: null }
      : null
}

async function buildPackage() {
  // The output folder is flat, because the programs locate the page and each other by relative path.
  const chunks = '[name]-[hash].mjs'
  await bundleForNode(folder, ENTRIES, {
    plugins: [
      installedCommandsPlugin,
      threadFilesPlugin,
      meteredInterpreterForNode(),
      realTimerPromisesPlugin,
      licenceNoticePlugins().write
    ],
    external: ['classic-level'],
    chunks,
    inject: {
      ...Object.fromEntries(TIME_GLOBALS.map(name => [name, [REAL_TIME, name.replace('process.', '')]])),
      ArrayBuffer: [REAL_BUFFERS, 'ArrayBuffer']
    }
  })
  await bundleInBothFormats(folder, 'library', 'server/library/entry.ts')
  writeTypes()
}

/** The declarations count as CommonJS, because an ES module can import those, but not the reverse. */
function writeTypes() {
  const types = join(folder, 'types')
  writeDeclarations([join(root, ENTRIES.libraryMain), join(root, 'src/library/browser/browser.ts')], root, types)
  writeFileSync(join(types, 'package.json'), '{ "type": "commonjs" }\n')
  for (const file of ['library.d.mts', 'library.d.cts'])
    writeFileSync(join(folder, file), "export * from './types/server/library/library.js'\n")
  writeFileSync(join(folder, 'browser.d.mts'), "export * from './types/src/library/browser/browser.js'\n")
}

/** Builds the page and the programs if they are older than their sources. */
export async function ensurePackageBuilt() {
  ensurePageBuilt('npm pack')
  if (isStale(join(folder, 'quorumble.mjs'), SOURCES)) await buildPackage()
}
