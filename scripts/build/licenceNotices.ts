/** Collects the licence texts of bundled packages, which must be distributed with the code. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import type { Plugin, Rolldown } from 'vite'

/** The file that the build writes next to the bundled code. */
const NOTICES_FILE = 'licences.txt'

export type Notice = { name: string; version: string; licence: string; text: string }

/**
 * @param file the path of a module
 * @returns the folder of its package, or null for this project's own code
 */
function packageFolder(file: string): string | null {
  if (!file.includes('/node_modules/')) return null
  let folder = dirname(file.replace(/^\0/, ''))
  // Some packages contain nested package.json files without a name.
  while (!existsSync(join(folder, 'package.json')) || readManifest(folder).name === undefined) {
    if (folder === dirname(folder)) return null
    folder = dirname(folder)
  }
  return folder
}

const readManifest = (folder: string) =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    name?: string
    version?: string
    license?: string
  }

function readNotice(folder: string): Notice {
  const { name = '', version = '', license = '' } = readManifest(folder)
  const texts = readdirSync(folder).filter(file => /^(licen[cs]e|copying|notice)/i.test(file))
  return {
    name,
    version,
    licence: license,
    text: texts.map(file => readFileSync(join(folder, file), 'utf8').trim()).join('\n\n')
  }
}

/**
 * Returns two plugins, because workers are bundled separately and finish before the page. `collect`
 * gathers the workers' licences, and `write` adds those of the main bundle and emits the file.
 */
export function licenceNoticePlugins(): { collect: Plugin; write: Plugin } {
  const found: Map<string, Notice> = new Map()
  const collect = (bundle: Rolldown.OutputBundle) => {
    for (const part of Object.values(bundle)) {
      // Assets, such as the font, name their source files relative to the project.
      for (const id of part.type === 'chunk' ? part.moduleIds : part.originalFileNames.map(file => resolve(file))) {
        const folder = packageFolder(id.replaceAll('\\', '/'))
        if (folder !== null && !found.has(folder)) found.set(folder, readNotice(folder))
      }
    }
  }
  return {
    collect: { name: 'collect-notices', apply: 'build', generateBundle: (_, bundle) => collect(bundle) },
    write: {
      name: 'write-notices',
      apply: 'build',
      generateBundle(_, bundle) {
        collect(bundle)
        this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source: renderNotices([...found.values()]) })
      }
    }
  }
}

/** @returns each distinct licence text, below the packages that use it */
function renderNotices(all: Notice[]): string {
  const byText: Map<string, string[]> = new Map()
  for (const { name, version, licence, text } of all) {
    const title = `${name} ${version} (${licence})`
    byText.set(text, [...new Set([...(byText.get(text) ?? []), title])].sort())
  }
  const parts = [...byText].map(
    ([text, titles]) => `${titles.join('\n')}\n\n${text || 'The package includes no licence text.'}`
  )
  return `Quorumble is released under the MIT licence. It includes parts of the following packages, each under its own licence.\n\n${parts.sort().join(`\n\n${'-'.repeat(80)}\n\n`)}\n`
}
