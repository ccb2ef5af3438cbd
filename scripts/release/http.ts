/** HTTP requests to each route of the release's OpenAPI description, with valid and odd parameters. */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import fc from 'fast-check'
import { forBoth, sourceFile } from './checkouts'
import type { Pair } from './checkouts'
import { isRecord } from './driver'
import type { Kind } from './driver'
import { SAMPLE, startServer } from './servers'
import type { Server } from './servers'

/** How long a server may take to answer. */
const ANSWER_MS = 15_000
/** The wait after a request that met a rate limit. */
const RETRY_MS = 500
/** How often such a request is repeated. */
const RETRIES = 20

export interface HttpRequest {
  route: string
  method: string
  path: string
  headers: Record<string, string>
  body: string | null
}
interface Operation {
  parameters?: { name: string; in: string }[]
}

const HEADERS = [
  'content-type',
  'cache-control',
  'allow',
  'location',
  'www-authenticate',
  'access-control-allow-origin',
  'access-control-allow-methods',
  'access-control-allow-headers',
  'access-control-expose-headers',
  'content-security-policy',
  'x-content-type-options'
]
const ODD = ['', '0', '-1', '1.5', '007', '1e3', '9'.repeat(20), 'null', 'constructor', 'Zoë', 'a b', 'f'.repeat(64)]
const BODIES = ['{}', '', '[]', 'null', '{', '{"transaction":"00"}', '{"transaction":7}', '{"type":"start"}']
/** The routes whose answers come from the data folder alone. Of the others, only the shape and `STABLE_FIELDS` count. */
const STORED = /^\/api\/(?:apps|channels\/|custom\/|transactions\/|blocks\/(?!final))/
const STABLE_FIELDS = new Set(['networkId', 'genesis', 'rules', 'family', 'mode', 'publicKey', 'ok', 'code'])
/** The fields of a stored answer that follow the newest block. */
const MOVING_FIELDS = new Set(['finalHeight', 'confirmations'])

/** Replaces each value that depends on the moment by its type, and each such list by the shape of its first element. */
function steady(value: unknown, isStored: boolean): unknown {
  if (Array.isArray(value)) return (isStored ? value : value.slice(0, 1)).map(each => steady(each, isStored))
  if (!isRecord(value)) return isStored || value === null ? value : typeof value
  const isKept = (key: string): boolean => STABLE_FIELDS.has(key) || (isStored && !MOVING_FIELDS.has(key))
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, steady(each, isKept(key))]))
}

async function bodyOf(response: Response, { route, path, method }: HttpRequest): Promise<unknown> {
  const type = response.headers.get('content-type') ?? ''
  if (type.includes('event-stream')) return response.body?.cancel()
  const text = await response.text()
  if (route === '/metrics' && response.ok)
    return Object.fromEntries([...text.matchAll(/^# TYPE (\S+) (\S+)/gm)].map(([, name, kind]) => [name, kind]))
  if (!type.includes('json') || method === 'HEAD') return text
  const json = JSON.parse(text) as Record<string, unknown>
  if (route === '/api/openapi.json' && response.ok)
    return Object.fromEntries(Object.keys(json['paths'] as object).map(name => [name, true]))
  // Whether a transaction is waiting depends on the moment.
  if (route === '/api/transactions' && response.ok && Array.isArray(json['items'])) json['items'] = []
  // A channel says at which height it was read.
  if (route.startsWith('/api/channels/') && response.ok) json['height'] = typeof json['height']
  return steady(json, response.ok && STORED.test(path))
}

async function answerOf({ url }: Pick<Server, 'url'>, request: HttpRequest, retries = RETRIES): Promise<unknown> {
  const { route, method, path, headers, body } = request
  const signal = AbortSignal.timeout(ANSWER_MS)
  const response = await fetch(url + path, { method, headers, body, signal, redirect: 'manual' })
  // Each server reaches a rate limit at a slightly different moment.
  if (response.status === 429 && retries > 0) {
    await response.body?.cancel()
    await sleep(RETRY_MS)
    return answerOf({ url }, request, retries - 1)
  }
  const kept = Object.fromEntries(HEADERS.map(name => [name, response.headers.get(name)]))
  return { [route]: { status: response.status, headers: kept, body: await bodyOf(response, request) } }
}

/** Collects the values that name something in the sample, by the name of their parameter. */
async function validValues({ url }: Server): Promise<Record<string, string[]>> {
  const textOf = async (path: string): Promise<string> => (await fetch(url + path)).text()
  const found = (text: string, field: string): string[] => [
    ...new Set([...text.matchAll(new RegExp(`"(?:${field})":\\s*"([^"]+)"`, 'g'))].flatMap(([, value]) => value ?? []))
  ]
  // The sample's last block is left out, because each server gives it another child.
  const heights = [...Array(SAMPLE.height).keys()].map(String)
  const blocks = (await Promise.all(heights.map(height => textOf(`/api/blocks/${height}`)))).join('')
  const apps = await textOf('/api/apps')
  const [agent, id] = [found(blocks, 'proposer|sender|from'), found(blocks, 'id')]
  const block = [...heights, ...found(blocks, 'hash')]
  return { agent, id, block, subject: [...agent, ...id], app: found(apps, 'id'), name: found(apps, 'channel') }
}

function requestsTo(route: string, method: string, { parameters = [] }: Operation, valid: Record<string, string[]>) {
  const values = parameters.map(({ name, in: place }) => {
    const known = fc.constantFrom(...(valid[name]?.length ? valid[name] : ['1', '2']))
    const inCapitals = known.map(text => text.toUpperCase())
    const value = fc.oneof(known, known, inCapitals, fc.constantFrom(...ODD))
    return place === 'path' ? value : fc.option(value, { freq: 2 })
  })
  return fc
    .record({
      given: fc.tuple(...values),
      verb: fc.oneof({ arbitrary: fc.constant(method), weight: 6 }, fc.constantFrom('HEAD', 'OPTIONS', 'PUT')),
      suffix: fc.oneof({ arbitrary: fc.constant(''), weight: 9 }, fc.constant('/')),
      extra: fc.constantFrom<Record<string, string>>(
        {},
        { 'content-type': 'application/json' },
        { 'content-type': 'application/json', origin: 'https://school.example' },
        { accept: 'text/event-stream' }
      ),
      body: fc.constantFrom(...BODIES)
    })
    .map(({ given, verb, suffix, extra, body }): HttpRequest => {
      const [query, headers] = [new URLSearchParams(), { ...extra }]
      let path = route + suffix
      for (const [i, { name, in: place }] of parameters.entries()) {
        const value = given[i] ?? null
        if (value === null) continue
        if (place === 'path') path = path.replace(`{${name}}`, encodeURIComponent(value))
        else if (place === 'query') query.set(name, value)
        else headers[name] = value
      }
      if (query.size > 0) path += `?${query.toString()}`
      return { route, method: verb, path, headers, body: verb === 'POST' ? body : null }
    })
}

export const http: Kind<HttpRequest> = {
  name: 'http',
  runs: 2000,
  async open(checkouts) {
    const description = readFileSync(sourceFile(checkouts[0], 'docs/openapi.json'), 'utf8')
    const { paths } = JSON.parse(description) as { paths: Record<string, Record<string, Operation>> }
    const starts = [startServer(checkouts[0]), startServer(checkouts[1])] as const
    const close = async (): Promise<void> => {
      await Promise.allSettled(starts.map(async start => (await start).stop()))
    }
    try {
      const servers: Pair<Server> = await Promise.all(starts)
      const valid = await validValues(servers[0])
      const requests = Object.entries(paths).flatMap(([route, methods]) =>
        Object.entries(methods).map(([method, operation]) => requestsTo(route, method.toUpperCase(), operation, valid))
      )
      return {
        inputs: fc.oneof(...requests),
        observe: async request => ({ results: await forBoth(servers, server => answerOf(server, request)) }),
        close
      }
    } catch (error) {
      await close()
      throw error
    }
  }
}
