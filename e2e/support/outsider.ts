/** Collects what someone outside a class can read, and searches it for a text in any encoding. */
import type { Page } from 'playwright-core'
import { SETTLED_SCRIPT } from './database.ts'
import { logOf, status } from './node.ts'
import { consoleOf } from './page.ts'

/** Texts by where they came from. Binary data is in hex. */
export type Sources = Record<string, string>

interface Route {
  parameters?: { name: string; in: string }[]
  responses: { 200: { content: Record<string, unknown> } }
}

const EVENT_STREAM = 'text/event-stream'

/** @param word must be long enough that no hash contains it by chance */
function encodingsOf(word: string): string[] {
  const bytes = Buffer.from(word)
  const jsonEscaped = word.replaceAll(/[^ -~]/g, unit => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
  // Base64 depends on the word's offset, and its last characters on what follows.
  const base64 = [0, 1, 2].flatMap(offset => {
    const groups = bytes.subarray(offset, bytes.length - ((bytes.length - offset) % 3))
    return [groups.toString('base64'), groups.toString('base64url')]
  })
  return [word, bytes.toString('hex'), encodeURIComponent(word), jsonEscaped, ...base64]
}

/** Returns the names of the sources that contain any of these words. */
export function sourcesWith(words: readonly string[], sources: Sources): string[] {
  const needles = words.flatMap(encodingsOf).map(needle => needle.toLowerCase())
  return Object.keys(sources).filter(name => {
    const text = sources[name]!.toLowerCase()
    return needles.some(needle => text.includes(needle))
  })
}

/** The server generates this list from the table by which it routes requests. */
async function getRoutesOf(serverUrl: string): Promise<[string, Route][]> {
  const response = await fetch(`${serverUrl}/api/openapi.json`)
  const { paths } = (await response.json()) as { paths: Record<string, { get?: Route }> }
  return Object.entries(paths).flatMap(([path, { get }]): [string, Route][] => (get ? [[path, get]] : []))
}

/** Returns every combination of a route's query parameters. */
function queriesOf({ parameters = [] }: Route): string[] {
  let queries = ['']
  for (const { name } of parameters.filter(parameter => parameter.in === 'query'))
    queries = queries.flatMap(query => [query, `${query}${query === '' ? '?' : '&'}${name}=0`])
  return queries
}

/**
 * Requests every GET route that is not only a stream.
 * @param values the values of each route's path parameter. A route that has none here is an error.
 * @returns the replies, and the routes that never succeeded
 */
export async function readApi(
  serverUrl: string,
  values: Record<string, readonly (string | number)[]>
): Promise<{ replies: Sources; failed: string[] }> {
  const replies: Sources = {}
  const failed: string[] = []
  for (const [template, route] of await getRoutesOf(serverUrl)) {
    if (Object.keys(route.responses[200].content).join() === EVENT_STREAM) continue
    const paths = template.includes('{')
      ? values[template]?.map(value => template.replace(/\{\w+\}/, String(value)))
      : [template]
    if (paths === undefined) throw new Error(`${template} is not searched. Add values for its parameter.`)
    let hasSucceeded = false
    for (const url of paths.flatMap(path => queriesOf(route).map(query => path + query))) {
      const response = await fetch(serverUrl + url)
      replies[url] = await response.text()
      hasSucceeded ||= response.ok
    }
    if (!hasSucceeded) failed.push(template)
  }
  return { replies, failed }
}

/** Listens to every event stream of the server until `signal` aborts. The returned texts keep growing. */
export async function recordStreams(serverUrl: string, signal: AbortSignal): Promise<Sources> {
  const streams: Sources = {}
  for (const [path, route] of await getRoutesOf(serverUrl)) {
    if (!(EVENT_STREAM in route.responses[200].content)) continue
    const name = `stream ${path}`
    streams[name] = ''
    const { body } = await fetch(`${serverUrl}${path}?from=1`, { headers: { accept: EVENT_STREAM }, signal })
    const recorder = new WritableStream<string>({ write: text => void (streams[name] += text) })
    body!
      .pipeThrough(new TextDecoderStream())
      .pipeTo(recorder)
      .catch(() => undefined)
  }
  return streams
}

/** Returns what a tab's node gives to its user: its export, its blocks, its status and its logs. */
export async function readNode(page: Page): Promise<Sources> {
  const own = await status(page)
  const exported = await page.evaluate(async () => {
    const file = await window.quorumble!.exportNode({ withKey: false })
    if (!file.ok) throw new Error(file.message)
    return [...file.value]
  })
  const blocks = await page.evaluate(async finalHeight => {
    const found = []
    for (let height = 1; height <= finalHeight; height++) {
      const block = await window.quorumble!.block(height)
      if (!block.ok) throw new Error(block.message)
      found.push(block.value)
    }
    return JSON.stringify(found)
  }, own.finalHeight)
  return {
    'node export': Buffer.from(exported).toString('hex'),
    'node blocks': blocks,
    'node status': JSON.stringify(own),
    'node log': await logOf(page),
    'node console': consoleOf(page).join('\n')
  }
}

/** Returns all that a page's browser has stored for the site, which includes each block as the network sent it. */
export async function readBrowserStorage(page: Page): Promise<string> {
  await page.evaluate(SETTLED_SCRIPT)
  return page.evaluate(async () => {
    const records: unknown[] = [Object.entries(localStorage), Object.entries(sessionStorage)]
    for (const { name } of await indexedDB.databases()) {
      const database = await window.settled!(indexedDB.open(name!))
      for (const store of database.objectStoreNames)
        records.push(await window.settled!(database.transaction(store).objectStore(store).getAll()))
      database.close()
    }
    return JSON.stringify(records, (_key, value: unknown) => {
      if (typeof value === 'bigint') return String(value)
      const bytes = value instanceof ArrayBuffer ? new Uint8Array(value) : value
      return bytes instanceof Uint8Array
        ? Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('')
        : value
    })
  })
}
