/** Serves dist/ like a static host, with no node and no API. */
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join, normalize, sep } from 'node:path'
import { serverHeaders } from './serverHeaders.ts'

const dist = join(import.meta.dirname, '../../dist')

const PAGE = 'index.html'
/** The files that name the assets folder. */
const NAMES_ASSETS = [PAGE, 'embed.html', 'offline.worker.js']
/** The file name of a test-supplied script that each worker imports before its own code. */
const PRELUDE_FILE = 'runs-first.js'
/** The folder of the build's content-hashed files. */
const ASSETS = 'assets/'

const CONTENT_TYPES: Record<string, string> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.woff2': 'font/woff2',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json'
}

export interface StaticServer extends AsyncDisposable {
  /** The URL of the page, with a trailing slash. */
  readonly url: string
  readonly port: number
  /**
   * The paths that the page requested but that do not exist in dist/, in request order. They show
   * what the page expected from a real server.
   */
  readonly missed: string[]
  /** Simulates deploying a new build: the page is the same, but its assets have different paths. */
  deployNewBuild(): void
  /** Simulates another application at this address, which answers every request with this page. */
  replaceWith(html: string): void
  stop(): Promise<void>
}

export interface HostOptions {
  /** The path under which the page is served, such as `/~class/quorumble/`. The build must work under any path. */
  folder?: string
  /** A script that runs in each worker before the worker's own code. */
  workerPrelude?: string
  /** Leaves out the real server's security headers. This is only for tests whose subject is such a host. */
  isBare?: boolean
}

export async function startStaticServer(options: HostOptions = {}): Promise<StaticServer> {
  const { folder = '/', workerPrelude = '', isBare = false } = options
  const missed: string[] = []
  let assets = ASSETS
  let otherPage: string | null = null
  const server = createServer((request, response) => {
    if (otherPage !== null) return void response.writeHead(200, { 'content-type': 'text/html' }).end(otherPage)
    void resolveRequest(request.url ?? '/', folder, assets, workerPrelude).then(found => {
      if (!found) missed.push(request.url ?? '/')
      response.writeHead(found ? 200 : 404, {
        ...(found && !isBare && serverHeaders(request, found.name, found.body)),
        'content-type': found?.type ?? 'text/plain',
        'cache-control': 'no-store'
      })
      response.end(found?.body ?? 'not found')
    })
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(0, '127.0.0.1', resolve)
  })
  const { port } = server.address() as AddressInfo
  const stop = async () => {
    server.closeAllConnections()
    await new Promise(resolve => server.close(resolve))
  }
  const deployNewBuild = () => {
    assets = `newer-${assets}`
  }
  const replaceWith = (html: string) => {
    otherPage = html
  }
  const url = `http://127.0.0.1:${port}${folder}`
  return { url, port, missed, deployNewBuild, replaceWith, stop, [Symbol.asyncDispose]: stop }
}

/**
 * Returns the file for a URL, or null if there is none.
 * @param assets the current name of the assets folder. Assets refer to each other without the
 *   folder name, so only `NAMES_ASSETS` need rewriting.
 */
async function resolveRequest(
  url: string,
  folder: string,
  assets: string,
  workerPrelude: string
): Promise<{ name: string; type: string; body: Buffer } | null> {
  try {
    const path = decodeURIComponent(new URL(url, 'http://host').pathname)
    if (!path.startsWith(folder)) return null
    const requested = path.slice(folder.length) || PAGE
    if (requested.endsWith(PRELUDE_FILE))
      return { name: requested, type: CONTENT_TYPES['.js']!, body: Buffer.from(workerPrelude) }
    const isAsset = requested.startsWith(assets)
    if (assets !== ASSETS && !isAsset && requested.startsWith(ASSETS)) return null
    const name = isAsset ? ASSETS + requested.slice(assets.length) : requested
    const file = normalize(join(dist, name))
    if (!file.startsWith(dist + sep)) return null
    const body = await readFile(file)
    return {
      name,
      type: CONTENT_TYPES[extname(file)] ?? 'application/octet-stream',
      body: rewriteFile(requested, body, assets, workerPrelude)
    }
  } catch {
    // A missing file and a malformed path both result in 404.
    return null
  }
}

function rewriteFile(name: string, body: Buffer, assets: string, workerPrelude: string): Buffer {
  if (NAMES_ASSETS.includes(name))
    return Buffer.from(body.toString().replaceAll(ASSETS, assets).replace('"id":"', `$&${assets}`))
  return workerPrelude !== '' && name.includes('.worker-')
    ? Buffer.concat([Buffer.from(`import './${PRELUDE_FILE}';`), body])
    : body
}
