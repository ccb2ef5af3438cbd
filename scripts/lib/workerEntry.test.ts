import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'vite'
import { expect, it, onTestFinished } from 'vitest'
import { isolateWorkerEntry } from './workerEntry.mjs'

/** Builds a page whose worker shares a module with a chunk that it loads later. */
function buildWorker(plugin) {
  const root = mkdtempSync(join(tmpdir(), 'quorumble-worker-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const files = {
    'index.html': '<script type="module" src="./page.js"></script>',
    'page.js': "new Worker(new URL('./worker.js', import.meta.url), { type: 'module' })",
    'worker.js': "import { seen } from './shared.js'; seen.add(1); import('./lazy.js')",
    'lazy.js': "import { seen } from './shared.js'; postMessage(seen.size)",
    'shared.js': 'export const seen = new Set()'
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text)
  return build({ root, configFile: false, logLevel: 'silent', build: { write: false }, worker: { format: 'es', plugins: () => [plugin] } })
}

it('moves code that a lazy chunk shares with the worker out of the entry file', async () => {
  const { output } = await buildWorker(isolateWorkerEntry())
  const lazy = output.find(file => file.fileName.includes('lazy'))
  expect(lazy.source).toContain('import')
  expect(lazy.source).not.toContain('./worker-')
})

it('fails the build when a chunk imports the entry file', async () => {
  await expect(buildWorker({ ...isolateWorkerEntry(), options: undefined })).rejects.toThrow(/lazy.*imports the worker entry/)
})
