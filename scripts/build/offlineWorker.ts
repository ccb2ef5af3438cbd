/**
 * Builds the service worker, with the list of the page's files inside it. Its name never changes,
 * so the browser finds each new build by comparing the script's bytes.
 */
import { createHash } from 'node:crypto'
import type { Plugin } from 'vite'
import { APP_FRAME_FILE } from './appFrame.ts'
import { bundle as bundleScript } from './browserLibrary.ts'

/** It lies beside index.html, because a service worker controls only its own folder. */
const FILE_NAME = 'offline.worker.js'
const ENTRY_SCRIPT = /<script[^>]* src="\.\/(assets\/[^"]+)"/
/** Enough hex digits that two builds never share an id by chance. */
const BUILD_ID_LENGTH = 16

export function offlineWorker(): Plugin {
  return {
    name: 'offline-worker',
    apply: 'build',
    generateBundle: {
      // The HTML files are emitted last.
      order: 'post',
      async handler(_, bundle) {
        // A classic script, because Firefox 121 has no module service workers.
        const code = await bundleScript('workers/offline.worker.ts', 'iife')
        const assets = Object.keys(bundle)
          .filter(name => name.startsWith('assets/'))
          .sort()
        const hash = createHash('sha256').update(code).update(assets.join())
        const documents: Record<string, string> = {}
        for (const file of Object.values(bundle)) {
          if (file.type !== 'asset' || !file.fileName.endsWith('.html')) continue
          // Browsers do not ask a service worker for a sandboxed frame.
          if (file.fileName === APP_FRAME_FILE) continue
          hash.update(file.source)
          documents[file.fileName] =
            ENTRY_SCRIPT.exec(String(file.source))?.[1] ?? this.error(`${file.fileName} names no entry script.`)
        }
        const description = { id: hash.digest('hex').slice(0, BUILD_ID_LENGTH), documents, assets }
        const source = `const __BUILD__=${JSON.stringify(description)};\n${code}`
        this.emitFile({ type: 'asset', fileName: FILE_NAME, source })
      }
    }
  }
}
