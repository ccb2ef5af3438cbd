import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { FILES_PER_CLASS_CHECK, NETWORK_TIMEOUT_MS, OfflineCopy } from './offlineCopy.ts'

const SCOPE = 'https://school.example/lab/'

type Answer = () => Response | Promise<Response>
const typed = (body: string, type: string, status = 200) =>
  new Response(body, { status, headers: { 'content-type': type } })
const html = (body: string, status = 200) => typed(body, 'text/html', status)
const script = (body: string) => typed(body, 'text/javascript')
const offline: Answer = () => Promise.reject(new TypeError('Failed to fetch'))

/** The origin's caches, by name. */
let stores: Map<string, Map<string, Response>>
/** Replaces the site's answer to every request whose URL matches. */
let fault: { url: RegExp; answer: Answer } | null
let deployed: string
const unregister = vi.fn(async () => true)

const caches = {
  async open(name: string) {
    const files = stores.get(name) ?? new Map<string, Response>()
    stores.set(name, files)
    return {
      keys: async () => [...files.keys()].map(url => ({ url })),
      put: async (url: string, response: Response) => void files.set(url, response)
    }
  },
  match: async (url: string, { cacheName }: { cacheName: string }) => stores.get(cacheName)?.get(url)?.clone(),
  keys: async () => [...stores.keys()],
  delete: async (name: string) => stores.delete(name)
} as unknown as CacheStorage

async function site(request: Request | string): Promise<Response> {
  const url = typeof request === 'string' ? request : request.url
  if (fault?.url.test(url)) return fault.answer()
  if (url.endsWith('offline.worker.js') || url.endsWith(`assets/${deployed}.js`)) return script(deployed)
  return url.includes('assets/') ? html('not found', 404) : html(`page with assets/${deployed}.js`)
}

function copyOf(id: string, scope = SCOPE): OfflineCopy {
  const entry = `assets/${id}.js`
  return new OfflineCopy(
    { id, documents: { 'index.html': entry, 'embed.html': entry }, assets: [entry] },
    { scope, scriptUrl: `${scope}offline.worker.js`, caches, fetch: site, unregister }
  )
}

async function installed(id: string, scope = SCOPE): Promise<OfflineCopy> {
  deployed = id
  const copy = copyOf(id, scope)
  await copy.install()
  await copy.deleteOtherBuilds()
  return copy
}

const get = (path: string, fields: Partial<Request> = {}) =>
  ({ url: new URL(path, SCOPE).href, method: 'GET', mode: 'cors', destination: '', ...fields }) as Request
const visit = (path: string, fields: Partial<Request> = {}) => get(path, { mode: 'navigate', ...fields })
const textOf = async (response: Promise<Response> | null) => (await response)?.text()
const failAll = (answer: Answer) => (fault = { url: /./, answer })

beforeEach(() => {
  stores = new Map()
  fault = null
  unregister.mockClear()
})
afterEach(() => void vi.useRealTimers())

describe('a server’s rooms', () => {
  it('get their assets from the one stored copy, without a download', async () => {
    const copy = await installed('one')
    failAll(() => script('downloaded'))
    expect(await textOf(copy.respond(get('r/a/assets/one.js')))).toBe('one')
    expect([...stores.values()].map(files => files.size)).toEqual([3])
  })

  it('get the stored page only while the server is away, and never for a deleted room', async () => {
    const copy = await installed('one')
    failAll(() => html('no such room', 404))
    expect(await textOf(copy.respond(visit('r/a/')))).toBe('no such room')
    failAll(offline)
    expect(await textOf(copy.respond(visit('r/a/')))).toContain('one.js')
  })

  it('keep their API and their redirects, and a frame stays in its room', async () => {
    const copy = await installed('one')
    const requests = [get('r/a/api/room'), get('r/a/'), visit('r/a/api/status'), visit('r/a'), visit('r/')]
    expect(requests.map(request => copy.respond(request))).toEqual(requests.map(() => null))
    const framed = await copy.respond(visit('r/a/', { destination: 'iframe' }))
    expect(framed?.headers.get('location')).toBe(`${SCOPE}r/a/embed.html`)
  })
})

describe('serving', () => {
  it('prefers the server’s new build, and lets the page see that an old file is gone', async () => {
    const copy = await installed('old')
    deployed = 'new'
    expect(await textOf(copy.respond(visit('')))).toContain('new.js')
    expect((await copy.respond(get('assets/old.js')))?.status).toBe(404)
  })

  it.each([
    ['the network fails', offline],
    ['a proxy reports an error', () => html('bad gateway', 502)],
    ['a captive portal asks for a login', () => html('log in', 511)]
  ])('uses the stored build when %s', async (_, answer) => {
    const copy = await installed('a')
    failAll(answer)
    for (const path of ['', '?role=light', 'index.html', 'embed.html?theme=dark', 'embed'])
      expect(await textOf(copy.respond(visit(path)))).toBe('page with assets/a.js')
    expect(await textOf(copy.respond(get('assets/a.js')))).toBe('a')
  })

  it('waits for a silent network once, and not again for each asset', async () => {
    const copy = await installed('a')
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] })
    failAll(() => new Promise(() => undefined))
    const page = copy.respond(visit(''))
    await vi.advanceTimersByTimeAsync(NETWORK_TIMEOUT_MS)
    expect(await textOf(page)).toBe('page with assets/a.js')
    expect(await textOf(copy.respond(get('assets/a.js')))).toBe('a')
  })

  it('shows a login page but neither stores it nor runs it as a script', async () => {
    const copy = await installed('a')
    failAll(() => html('log in'))
    expect(await textOf(copy.respond(visit('')))).toBe('log in')
    expect(await textOf(copy.respond(get('assets/a.js')))).toBe('a')
    failAll(offline)
    expect(await textOf(copy.respond(visit('')))).toBe('page with assets/a.js')
  })

  it('leaves the API, other sites, other paths and a script’s request for the page to the browser', async () => {
    const copy = await installed('a')
    const requests = [
      get('api/bootstrap'),
      visit('api/status'),
      get(''),
      get('assets/other.js'),
      visit('', { method: 'POST' }),
      visit('second/'),
      visit('/'),
      get('https://other.example/lab/assets/a.js')
    ]
    expect(requests.filter(request => copy.respond(request) !== null)).toEqual([])
  })

  it('sends a frame from the main page to the embedded view', async () => {
    const response = await copyOf('a').respond(visit('?theme=dark', { destination: 'iframe' }))
    expect(response?.headers.get('location')).toBe(`${SCOPE}embed.html?theme=dark`)
  })
})

describe('storing', () => {
  it('deletes its own old builds, but not the caches of another copy or application', async () => {
    stores.set('another application', new Map())
    await installed('old')
    await installed('old', `${SCOPE}second/`)
    await installed('new')
    expect([...stores.keys()]).toEqual([
      'another application',
      `quorumble-offline ${SCOPE}second/ old`,
      `quorumble-offline ${SCOPE} new`
    ])
  })

  it.each<[string, RegExp, Answer]>([
    ['a portal’s page for an asset', /assets/, () => html('log in')],
    ['an error for an asset', /assets/, () => typed('busy', 'text/plain', 503)],
    ['a portal’s page for a document', /html$/, () => html('log in')],
    ['the document of another build', /html$/, () => html('page with assets/newer.js')],
    ['no answer', /embed/, offline]
  ])('keeps the previous build after %s', async (_, url, answer) => {
    await installed('old')
    fault = { url, answer }
    await expect(installed('new')).rejects.toThrow(/this build|Failed to fetch/)
    expect([...stores.keys()]).toEqual([`quorumble-offline ${SCOPE} old`])
  })

  it('refreshes a document that changed within its build', async () => {
    const copy = await installed('a')
    fault = { url: /index/, answer: () => html('another room, assets/a.js') }
    await copy.store()
    failAll(offline)
    expect(await textOf(copy.respond(visit('')))).toContain('another room')
  })

  it('restores a cache that was deleted', async () => {
    const copy = await installed('a')
    stores.clear()
    await copy.store()
    failAll(offline)
    expect(await textOf(copy.respond(visit('')))).toBe('page with assets/a.js')
  })
})

describe('during a class', () => {
  const assets = Array.from({ length: 4 * FILES_PER_CLASS_CHECK }, (_, index) => `assets/${index}.js`)

  /** The class starts once this many files have been requested. */
  function upgradeWithClassAfter(files: number) {
    const lesson = { isOver: false, requests: 0 }
    const fetch = async () => (lesson.requests++, script('assets/0.js'))
    const isClassRunning = async () => !lesson.isOver && lesson.requests >= files
    const build = { id: 'new', documents: { 'index.html': 'assets/0.js' }, assets }
    const copy = new OfflineCopy(build, { scope: SCOPE, scriptUrl: '', caches, fetch, unregister, isClassRunning })
    return { copy, lesson }
  }

  it('downloads nothing, keeps the previous build, and catches up afterwards', async () => {
    await installed('old')
    const { copy, lesson } = upgradeWithClassAfter(0)
    await expect(copy.install()).rejects.toThrow('A class is running')
    expect([...stores.keys()]).toEqual([`quorumble-offline ${SCOPE} old`])
    await expect(copy.store()).rejects.toThrow('A class is running')
    expect(lesson.requests).toBe(0)
    lesson.isOver = true
    await copy.install()
    expect(stores.get(`quorumble-offline ${SCOPE} new`)?.size).toBe(assets.length + 1)
  })

  it('stops a download that began before it', async () => {
    const { copy, lesson } = upgradeWithClassAfter(3)
    await expect(copy.install()).rejects.toThrow('A class is running')
    expect(lesson.requests).toBe(FILES_PER_CLASS_CHECK)
  })
})

describe('another application at the same address', () => {
  it('removes the copy if there is a page but no worker script', async () => {
    const copy = await installed('a')
    fault = { url: /[.]js$/, answer: () => html('not found', 404) }
    await copy.removeIfReplaced()
    expect([unregister.mock.calls.length, stores.size]).toEqual([1, 0])
  })

  it.each<[string, boolean, Answer]>([
    ['a 404, as for every other path', false, () => html('not found', 404)],
    ['a fallback page', true, () => html('another application')],
    ['the script', false, () => script('a')],
    ['a login prompt', false, () => html('log in', 401)],
    ['a redirect', false, () => Response.redirect('https://portal.example/')],
    ['a server error', false, () => html('bad gateway', 502)],
    ['no answer', false, offline]
  ])('after %s for the worker’s script, removal is %s', async (_, isRemoved, answer) => {
    const copy = await installed('a')
    failAll(answer)
    await copy.removeIfReplaced()
    expect([unregister.mock.calls.length, stores.size]).toEqual(isRemoved ? [1, 0] : [0, 1])
  })
})
