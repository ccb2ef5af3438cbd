/**
 * The service worker's policy. It stores one build's files and serves them only when the network
 * fails, so a visitor who is online always gets what the server has now. Nothing is stored while
 * browsing: only the build's own list of files is ever written to the cache. A server's rooms
 * serve the same files below their own paths, and share this one copy.
 */

/** What the build tells the worker about itself (scripts/build/offlineWorker.ts). */
export interface Build {
  id: string
  /** Maps each HTML file to the entry script that it names, which identifies its build. */
  documents: Record<string, string>
  /** The content-hashed files, relative to the scope. */
  assets: string[]
}

export interface WorkerEnvironment {
  /** The URL of the folder that holds the page, with a trailing slash. */
  scope: string
  scriptUrl: string
  caches: CacheStorage
  fetch: (request: Request | string, init?: RequestInit) => Promise<Response>
  unregister: () => Promise<unknown>
  /** Whether the site's server is running a class, whose Wi-Fi must be spared. Defaults to never. */
  isClassRunning?: () => Promise<boolean>
}

/** How long the network may take to start answering before the stored copy is used. */
export const NETWORK_TIMEOUT_MS = 4000
/**
 * After a failure, assets come from the stored copy for this long. Otherwise each level of imports
 * would wait for the timeout again.
 */
const OUTAGE_MS = 30_000
/** Few enough parallel downloads to leave connections free for the page. */
const PARALLEL_DOWNLOADS = 2
/** A class may start during a download, so the worker asks again after this many files. */
export const FILES_PER_CLASS_CHECK = 25

const MAIN_PAGE = 'index.html'
const EMBED_PAGE = 'embed.html'
/** Some static hosts serve embed.html without its extension. */
const DOCUMENT_ALIASES = new Map([
  ['', MAIN_PAGE],
  ['embed', EMBED_PAGE]
])
/** A room's folder within the scope, as `roomPath` in src/shared/rooms names it. */
const ROOM_FOLDER = /^r\/[^/]+\//
const FRAME_DESTINATIONS = ['iframe', 'frame']

const hasType = (response: Response, type: string): boolean =>
  response.headers.get('content-type')?.includes(type) === true

export class OfflineCopy {
  readonly #build: Build
  readonly #environment: WorkerEnvironment
  /** Caches belong to the origin, so the scope keeps two copies of the page apart. */
  readonly #cachePrefix: string
  readonly #cacheName: string
  #outageEndsAt = 0

  constructor(build: Build, environment: WorkerEnvironment) {
    this.#build = build
    this.#environment = environment
    this.#cachePrefix = `quorumble-offline ${environment.scope} `
    this.#cacheName = this.#cachePrefix + build.id
  }

  /**
   * Downloads the assets that the cache lacks, and then the documents, so that a page is only ever
   * served from a complete copy. Documents are always refreshed, because they name the site's room,
   * which can change within a build. Rejects if a response is not the expected file, and during a class.
   */
  async store(): Promise<void> {
    const { caches, fetch, scope } = this.#environment
    const cache = await caches.open(this.#cacheName)
    const stored = new Set((await cache.keys()).map(({ url }) => url))
    const pending = this.#build.assets.map(name => scope + name).filter(url => !stored.has(url))
    await this.#refuseDuringClass()
    while (pending.length > 0) {
      await this.#storeAssets(cache, pending.splice(0, FILES_PER_CLASS_CHECK))
      await this.#refuseDuringClass()
    }
    for (const [name, entry] of Object.entries(this.#build.documents)) {
      const response = await fetch(scope + name, { cache: 'no-cache' })
      const html = await response.text()
      if (!response.ok || !html.includes(entry)) throw new Error(`${scope}${name} is not the page of this build.`)
      // A new response, because a navigation rejects one that was redirected.
      await cache.put(scope + name, new Response(html, { headers: response.headers }))
    }
  }

  /** Stores the build, or leaves nothing of it behind. */
  async install(): Promise<void> {
    try {
      await this.store()
    } catch (error) {
      await this.#environment.caches.delete(this.#cacheName)
      throw error
    }
  }

  deleteOtherBuilds(): Promise<void> {
    return this.#deleteCaches(name => name !== this.#cacheName)
  }

  /**
   * @returns null for a request that the worker leaves to the browser. That includes the API, and a
   *   script's request for the page, which is how a tab detects a newer build.
   */
  respond(request: Request): Promise<Response> | null {
    const { scope } = this.#environment
    const { origin, pathname, search } = new URL(request.url)
    if (request.method !== 'GET' || !(origin + pathname).startsWith(scope)) return null
    const inScope = (origin + pathname).slice(scope.length)
    const room = ROOM_FOLDER.exec(inScope)?.[0] ?? ''
    const path = inScope.slice(room.length)
    if (request.mode !== 'navigate') {
      if (!this.#build.assets.includes(path)) return null
      return room === '' ? this.#asset(request, path) : this.#assetOfRoom(request, path)
    }
    const name = DOCUMENT_ALIASES.get(path) ?? path
    if (!Object.hasOwn(this.#build.documents, name)) return null
    // The server redirects frames too, but cannot recognise one whose request a worker forwards.
    if (name === MAIN_PAGE && FRAME_DESTINATIONS.includes(request.destination))
      return Promise.resolve(Response.redirect(scope + room + EMBED_PAGE + search))
    return this.#networkFirst(request, name, ({ status }) => status < 500)
  }

  /**
   * Unregisters the worker and deletes its caches if the server no longer has the worker's script,
   * which means that another application uses this address. A browser would keep the worker for
   * ever. Redirects, login prompts and server errors prove nothing, so they leave it in place.
   */
  async removeIfReplaced(): Promise<void> {
    const { fetch, scope, scriptUrl, unregister } = this.#environment
    const probe = async (url: string): Promise<Response | null> => {
      const answer = await fetch(url, { cache: 'no-cache', redirect: 'manual' }).catch(() => null)
      await answer?.body?.cancel()
      return answer
    }
    const response = await probe(scriptUrl)
    if (response === null) return
    // Some proxies answer every request with 404 while the server behind them is down.
    const hasPage = async () => ![undefined, 404].includes((await probe(scope))?.status)
    const isGone = response.ok ? !hasType(response, 'javascript') : isMissing(response) && (await hasPage())
    if (!isGone) return
    await unregister()
    await this.#deleteCaches(() => true)
  }

  /** After a failed installation, the browser keeps the old worker and tries again at the next visit. */
  async #refuseDuringClass(): Promise<void> {
    if ((await this.#environment.isClassRunning?.()) === true)
      throw new Error('A class is running, so the page will be stored for offline use after it.')
  }

  async #storeAssets(cache: Cache, pending: string[]): Promise<void> {
    const { fetch } = this.#environment
    const storeInTurn = async () => {
      for (let url = pending.pop(); url !== undefined; url = pending.pop()) {
        const response = await fetch(url, { cache: 'force-cache', priority: 'low' }).then(first =>
          // The HTTP cache may hold an error page from an earlier attempt.
          isAsset(first) ? first : fetch(url, { cache: 'reload' })
        )
        if (!isAsset(response)) throw new Error(`${url} is not a file of this build (HTTP ${response.status}).`)
        await cache.put(url, response)
      }
    }
    await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, storeInTurn))
  }

  async #asset(request: Request, name: string): Promise<Response> {
    const stored = Date.now() < this.#outageEndsAt ? await this.#stored(name) : undefined
    // A 404 reaches the page, which then tells the user that there is a newer version.
    return stored ?? this.#networkFirst(request, name, response => isAsset(response) || isMissing(response))
  }

  /** An asset's name is the hash of its contents, so a room need not download what is stored. */
  async #assetOfRoom(request: Request, name: string): Promise<Response> {
    const stored = await this.#stored(name)
    // A stored response has the main room's URL, against which a module would resolve its imports.
    return stored ? new Response(stored.body, { headers: stored.headers }) : this.#environment.fetch(request)
  }

  async #networkFirst(request: Request, name: string, isUsable: (response: Response) => boolean): Promise<Response> {
    const fromNetwork = this.#environment.fetch(request)
    let timer: ReturnType<typeof setTimeout> | undefined
    const timeout = new Promise<null>(resolve => (timer = setTimeout(resolve, NETWORK_TIMEOUT_MS, null)))
    const response = await Promise.race([fromNetwork.catch(() => null), timeout])
    clearTimeout(timer)
    const isOnline = response !== null && isUsable(response)
    this.#outageEndsAt = isOnline ? 0 : Date.now() + OUTAGE_MS
    return isOnline ? response : ((await this.#stored(name)) ?? fromNetwork)
  }

  /** A storage failure counts as a missing file, so that it cannot break a slow request. */
  #stored(name: string): Promise<Response | undefined> {
    const { caches, scope } = this.#environment
    return caches.match(scope + name, { cacheName: this.#cacheName, ignoreVary: true }).catch(() => undefined)
  }

  async #deleteCaches(shouldDelete: (name: string) => boolean): Promise<void> {
    const { caches } = this.#environment
    const names = (await caches.keys()).filter(name => name.startsWith(this.#cachePrefix) && shouldDelete(name))
    await Promise.all(names.map(name => caches.delete(name)))
  }
}

/** No asset is HTML, so an HTML response is a captive portal or a host's fallback page. */
const isAsset = (response: Response): boolean => response.status === 200 && !hasType(response, 'text/html')
const isMissing = ({ status }: Response): boolean => status === 404 || status === 410
