/** Collects the licence texts of bundled packages, which must be distributed with the code. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Plugin, Rolldown } from 'vite'

/** The file that the build writes next to the bundled code. */
const NOTICES_FILE = 'licences.txt'

/** The folder of the innermost package in a module's path. */
const PACKAGE_FOLDER = /[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/

interface Notice {
  /** The package's name, version and licence. */
  title: string
  text: string
}

function readNotice(folder: string): Notice {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Partial<Record<string, string>>
  const texts = readdirSync(folder).filter(file => /^(licen[cs]e|copying|notice)/i.test(file))
  return {
    title: `${manifest.name} ${manifest.version} (${manifest.license ?? ''})`,
    text: texts.map(file => readFileSync(join(folder, file), 'utf8').trim()).join('\n\n')
  }
}

/**
 * Returns two plugins, because workers are bundled separately and finish before the page. `collect`
 * gathers the workers' licences, and `write` adds those of the main bundle and emits the file.
 */
export function licenceNoticePlugins(): { collect: Plugin; write: Plugin } {
  const folders = new Set<string>()
  const collect = (bundle: Rolldown.OutputBundle) => {
    for (const part of Object.values(bundle)) {
      // Assets, such as the font, name their source files relative to the project.
      for (const id of part.type === 'chunk' ? part.moduleIds : part.originalFileNames.map(file => resolve(file))) {
        const folder = PACKAGE_FOLDER.exec(id.replaceAll('\\', '/'))?.[0]
        if (folder !== undefined) folders.add(folder)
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
        this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source: renderNotices([...folders].map(readNotice)) })
      }
    }
  }
}

/** @returns each distinct licence text, below the packages that use it */
function renderNotices(all: Notice[]): string {
  const parts = [...Map.groupBy(all, ({ text }) => text)].map(([text, notices]) => {
    const titles = [...new Set(notices.map(({ title }) => title))].sort()
    return `${titles.join('\n')}\n\n${text || 'The package includes no licence text.'}`
  })
  return `Quorumble is released under the MIT licence. It includes parts of the following packages, each under its own licence.\n\n${parts.sort().join(`\n\n${'-'.repeat(80)}\n\n`)}\n`
}
