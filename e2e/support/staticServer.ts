/** Serves dist/ as any static host does: files, and nothing that knows of nodes. */
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join, normalize, sep } from 'node:path'
import { fileURLToPath } from 'node:url'

const dist = fileURLToPath(new URL('../../dist', import.meta.url))

const PAGE = 'index.html'
/** What a module imports first runs first. */
const FIRST = 'runs-first.js'
/** Where a build has the files that are named by their content. */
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

export interface StaticServer {
  /** Address of the page, with a slash at the end. */
  readonly url: string
  readonly port: number
  /** Paths that were asked for and are not in dist/, in order: what the page wanted from a server that it does not have. */
  readonly missed: string[]
  /** From now on it has another build: the same page, whose files have other names. */
  renew(): void
  stop(): Promise<void>
}

/**
 * @param folder where on the host the page lies, such as `/~class/quorumble/`: the build must not care
 * @param first runs in each worker before anything of the page
 */
export async function startStaticServer(folder = '/', first = ''): Promise<StaticServer> {
  const missed: string[] = []
  let assets = ASSETS
  const server = createServer((request, response) => {
    void answer(request.url ?? '/', folder, assets, first).then(found => {
      if (!found) missed.push(request.url ?? '/')
      response.writeHead(found ? 200 : 404, { 'content-type': found?.type ?? 'text/plain', 'cache-control': 'no-store' })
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
  const renew = () => {
    assets = `newer-${assets}`
  }
  return { url: `http://127.0.0.1:${port}${folder}`, port, missed, renew, stop }
}

/** @param assets how this build calls the folder of its files; they name each other without it */
async function answer(url: string, folder: string, assets: string, first: string): Promise<{ type: string; body: Buffer } | null> {
  try {
    const path = decodeURIComponent(new URL(url, 'http://host').pathname)
    if (!path.startsWith(folder)) return null
    const asked = path.slice(folder.length) || PAGE
    if (asked.endsWith(FIRST)) return { type: CONTENT_TYPES['.js']!, body: Buffer.from(first) }
    const isAsset = asked.startsWith(assets)
    if (assets !== ASSETS && !isAsset && asked.startsWith(ASSETS)) return null
    const file = normalize(join(dist, isAsset ? ASSETS + asked.slice(assets.length) : asked))
    if (!file.startsWith(dist + sep)) return null
    const body = await readFile(file)
    return {
      type: CONTENT_TYPES[extname(file)] ?? 'application/octet-stream',
      body: edited(asked, body, assets, first)
    }
  } catch {
    // No such file, or no path at all: both are "not found".
    return null
  }
}

function edited(name: string, body: Buffer, assets: string, first: string): Buffer {
  if (name === PAGE) return Buffer.from(body.toString().replaceAll(`./${ASSETS}`, `./${assets}`))
  return first !== '' && name.includes('.worker-') ? Buffer.concat([Buffer.from(`import './${FIRST}';`), body]) : body
}
