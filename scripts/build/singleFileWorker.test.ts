import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'vite'
import { expect, it, onTestFinished } from 'vitest'
import { singleFileWorker } from './singleFileWorker.ts'

/** Builds a page whose worker shares a module with a lazily loaded chunk. */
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
  return build({
    root,
    configFile: false,
    logLevel: 'silent',
    build: { write: false },
    worker: { format: 'es', plugins: () => [plugin] }
  })
}

it('bundles a worker and its lazy imports into one file', async () => {
  const { output } = await buildWorker(singleFileWorker())
  expect(output.map(file => file.fileName).filter(name => name.includes('lazy'))).toEqual([])
  expect(output.find(file => file.fileName.includes('worker')).source).toContain('postMessage')
})

it('fails the build when a worker is split', async () => {
  await expect(buildWorker({ ...singleFileWorker(), outputOptions: undefined })).rejects.toThrow(
    /lazy.*was split from a worker/
  )
})
