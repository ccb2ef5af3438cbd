/** Builds a React and a Svelte project from the installed package as the guide says, and tries each result. */
import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { appIn, openFile } from '../support/apps.ts'
import { buildWithVite, installBundlers } from '../support/bundlers.ts'
import { install } from '../support/installed.ts'
import type { Installed } from '../support/installed.ts'
import { viteSettings } from '../support/libraryGuide.ts'
import { openPage } from '../support/page.ts'
import { withoutServer } from '../support/withoutServer.ts'

const COUNTER = `import { startNode } from 'quorumble/browser'
const node = await startNode({ join: 'http://127.0.0.1:8080' })
export const counter = await node.app({
  channel: 'counter',
  initial: { count: 0 },
  apply(state) {
    state.count += state.count < 1 ? 1 : state.missing.step
  }
})`
const pageWith = (script: string) =>
  `<!doctype html>\n<link rel="icon" href="/vite.svg">\n<div id="root"></div>\n<script type="module" src="${script}"></script>`

const PROJECTS = {
  React: {
    'vite.config.mjs': viteSettings(),
    'index.html': pageWith('/main.jsx'),
    'main.jsx': `import { useSyncExternalStore } from 'react'
      import { createRoot } from 'react-dom/client'
      import { counter } from './counter.js'
      function App() {
        const { state } = useSyncExternalStore(counter.store.subscribe, counter.store.getSnapshot)
        return <button onClick={() => counter.send({})}>Count {state.count}</button>
      }
      createRoot(document.getElementById('root')).render(<App />)`
  },
  Svelte: {
    'vite.config.mjs': viteSettings()
      .replace("react from '@vitejs/plugin-react'", "{ svelte } from '@sveltejs/vite-plugin-svelte'")
      .replace('react()', 'svelte()'),
    'index.html': pageWith('/main.js'),
    'main.js': `import { mount } from 'svelte'
      import App from './App.svelte'
      mount(App, { target: document.getElementById('root') })`,
    'App.svelte': `<script>import { counter } from './counter.js'</script>
      <button onclick={() => counter.send({})}>Count {$counter.count}</button>`
  }
}

const visit = withoutServer()
let installed: Installed

beforeAll(async () => {
  installed = await install('npm pack')
  await installBundlers(installed.folder)
})
afterAll(() => installed?.remove())

const build = async (name: string, files: object) =>
  readFile(await buildWithVite(installed.folder, name, { ...files, 'counter.js': COUNTER }), 'utf8')

it.each(Object.entries(PROJECTS))('runs a %s project, and quotes the place of its mistake', async (name, files) => {
  const html = await build(name, files)
  await visit(name, async ({ url, context, pages }) => {
    const page = await openPage(context, `${url}#/apps`)
    pages.push(page)
    const region = (label: string) => page.getByRole('region', { name: label, exact: true })
    await openFile(page, html)
    await appIn(region('Ada')).getByText('Count 0').click()
    await appIn(region('Ben')).getByText('Count 1').click()
    const problems = region('Actions').getByRole('alert')
    await problems.filter({ hasText: /^Line \d+, column \d+:.*\.missing\.step/s }).waitFor()
    expect(await problems.count()).toBe(1)
  })
})

it('gives the remedy for an ordinary build, and for the project’s own page', async () => {
  const files = { 'index.html': pageWith('/counter.js') }
  const built = await build('ordinary', files)
  await visit('ordinary build', async ({ url, context, pages }) => {
    const page = await openPage(context, `${url}#/apps`)
    pages.push(page)
    await openFile(page, built)
    await page.getByText(/loads its code from \/assets\/.*vite-plugin-singlefile/).waitFor()
    await openFile(page, files['index.html'])
    await page.getByText('loads its code from /counter.js').waitFor()
    expect(page.frames()).toHaveLength(1)
  })
})
