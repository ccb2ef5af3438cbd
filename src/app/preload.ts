/**
 * Runs before every dynamic `import()`, as the build's preload function (see vite.config.ts).
 * Chromium never retries a module that failed to load, but a fetch can be repeated. So the files
 * are downloaded into the HTTP cache first and imported only when all of them have arrived.
 *
 * If they do not arrive, an `{#await import(…)}` runs again once the server responds.
 */
import { createSubscriber } from 'svelte/reactivity'
import { LOAD_FAILURE_EVENT } from '#shared/workers/client'
import { pageLoadText } from './i18n/shell/pageLoad.ts'
import { fetchWithRetry } from './shell/fetchWithRetry.ts'
import { LOAD_RETRY_EVENT, whenServerReturns } from './session/serverReturn.ts'

/** Files that are loaded or loading, by URL. A failed file is removed, so it is tried again. */
const files = new Map<string, Promise<void>>()

async function addStylesheet(href: string): Promise<void> {
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href })
  await new Promise((resolve, reject) => {
    link.onload = resolve
    link.onerror = () => reject(new Error(pageLoadText.failed, { cause: href }))
    document.head.append(link)
  })
}

async function loadFile(url: string): Promise<void> {
  const isInDocument = [...document.querySelectorAll('link'), ...document.scripts].some(
    tag => ('href' in tag ? tag.href : tag.src) === url
  )
  if (isInDocument) return
  await fetchWithRetry(url)
  if (url.endsWith('.css')) await addStylesheet(url)
}

function loadOnce(url: string): Promise<void> {
  const loading = files.get(url) ?? loadFile(url)
  files.set(url, loading)
  loading.catch(() => files.delete(url))
  return loading
}

/** Runs the calling block or effect again after a failure, if there is one and it still exists. */
function repeatCallerAfterFailure(download: Promise<unknown>): void {
  const subscribe = createSubscriber(runAgain => {
    let isWanted = true
    const retry = (): void => {
      dispatchEvent(new Event(LOAD_RETRY_EVENT))
      if (isWanted) runAgain()
    }
    download.catch(() => whenServerReturns(retry))
    return () => (isWanted = false)
  })
  subscribe()
}

/** @param paths the chunk, its static imports and their stylesheets, relative to `importer` */
export async function preload<T>(load: () => Promise<T>, paths: readonly string[] = [], importer = ''): Promise<T> {
  const download = Promise.all(paths.map(path => loadOnce(new URL(path, importer).href)))
  repeatCallerAfterFailure(download)
  try {
    await download
    return await load()
  } catch (error) {
    dispatchEvent(new Event(LOAD_FAILURE_EVENT))
    throw error
  }
}

/** The build calls this for `import(…).then(callback)`. There, `load` resolves to a function that runs the callback. */
export async function preloadThen<T>(
  load: () => Promise<() => T>,
  paths?: readonly string[],
  importer?: string
): Promise<T> {
  const runCallback = await preload(load, paths, importer)
  return runCallback()
}
