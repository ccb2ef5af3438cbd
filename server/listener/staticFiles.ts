/**
 * Loads the built page into memory. Only files found at start-up can be requested, by their exact
 * path, so path traversal is impossible.
 */
import { createHash } from 'node:crypto'
import { readdir, readFile, stat } from 'node:fs/promises'
import { extname, join, relative, sep } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress, constants, gzip } from 'node:zlib'
import { APP_FRAME_FILE, APP_POLICY, APP_SANDBOX } from '#shared/apps/appSandbox'
import { declareClass, declareRooms, declareServer, OWN_SERVER } from '#shared/serverUrl'
import { isHiddenFile } from '#platform/server/systemFiles'
import { MIN_COMPRESSED_BYTES } from '../http/compression.ts'

/**
 * The maximum number of files to load. The page has a few dozen, so a folder with more than this is
 * not a Quorumble build.
 */
const MAX_FILES = 2_000
/** Limits the total size of the files held in memory. The page is a few megabytes. */
const MAX_BYTES = 64 * 1024 * 1024
/** The first visitor waits for the compression. The next level saves 6 % more, but takes ten times as long. */
const BROTLI_QUALITY = 9

const COMPRESSORS = {
  gzip: (bytes: Buffer) => promisify(gzip)(bytes, { level: 9 }),
  br: (bytes: Buffer) =>
    promisify(brotliCompress)(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: BROTLI_QUALITY } })
}
type Encoding = keyof typeof COMPRESSORS

const CONTENT_TYPES: Record<string, string> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.wasm': 'application/wasm',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.webp': 'image/webp',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
  '.txt': 'text/plain; charset=utf-8'
}
/** These formats are already compressed. */
const COMPRESSED_EXTENSIONS = new Set(['.png', '.jpg', '.webp', '.woff2', '.ico'])
/** Vite puts a content hash into the name of every file under assets/. */
const HASHED_ASSET = /^\/assets\/.+-[\w-]{8,}\.\w+$/
/** A worker runs under the policy of its own response. Other assets run under that of the page. */
const INERT_ASSET = /^\/assets\/(?!.*\.worker).+\.(js|css|woff2)$/
const EXAMPLE = /^\/examples\/.+\.html$/

export interface StaticFile {
  bytes: Buffer
  type: string
  /** A strong ETag without quotes. A compressed variant adds a suffix. */
  etag: string
  /** True if the name contains a content hash, so the file can be cached indefinitely. */
  immutable: boolean
  /** The hashes of an HTML file's inline scripts, as sources for a content security policy. */
  scriptHashes?: string[]
  /** A content security policy that replaces the page's. */
  policy?: string
  /** True if the file needs no permissions from its own content security policy. */
  isInert: boolean
  /** The variant of the page that is served while a class is running. */
  duringClass?: StaticFile
  /** The variant that is otherwise served as the front page of several rooms. */
  withRooms?: StaticFile
  /** Returns a variant that is created on first use, or null if compression is not worthwhile. */
  compressed: (encoding: Encoding) => Promise<Buffer | null>
}

/**
 * @returns the files by URL path ('/' maps to index.html), or an empty map if the folder does not
 *   exist
 * @throws Error if the folder exceeds `MAX_FILES` or `MAX_BYTES`
 */
export async function loadStaticFiles(folder: string): Promise<ReadonlyMap<string, StaticFile>> {
  const files = new Map<string, StaticFile>()
  let bytes = 0
  for (const path of await listFiles(folder)) {
    const url = `/${relative(folder, path).split(sep).join('/')}`
    const content = await readFile(path)
    bytes += content.length
    if (files.size >= MAX_FILES || bytes > MAX_BYTES)
      throw new Error(
        `${folder} is too large to be the built page: it has over ${MAX_FILES} files or ${MAX_BYTES} bytes.`
      )
    files.set(url, fileAt(url, content))
  }
  const index = files.get('/index.html')
  if (index) files.set('/', index)
  return files
}

/**
 * Lists regular files recursively. Skips symbolic links and dotfiles, such as the build manifest,
 * which must not be served.
 */
async function listFiles(folder: string): Promise<string[]> {
  const stats = await stat(folder).catch(() => null)
  if (!stats?.isDirectory()) return []
  const entries = await readdir(folder, { withFileTypes: true })
  const visible = entries.filter(entry => !isHiddenFile(entry.name))
  const nested = await Promise.all(
    visible.filter(entry => entry.isDirectory()).map(entry => listFiles(join(folder, entry.name)))
  )
  return [...visible.filter(entry => entry.isFile()).map(entry => join(folder, entry.name)), ...nested.flat()]
}

/** Describes the file that is served at this URL path. */
export function fileAt(url: string, bytes: Buffer): StaticFile {
  if (url === '/index.html') return pageFile(url, bytes)
  if (url === `/${APP_FRAME_FILE}`)
    return { ...staticFile(url, bytes), policy: `sandbox ${APP_SANDBOX}; ${APP_POLICY}` }
  return EXAMPLE.test(url) ? exampleFile(url, bytes) : staticFile(url, bytes)
}

/** Marks the page as coming from a server, so that it waits for this server whenever it is away. */
function pageFile(url: string, bytes: Buffer): StaticFile {
  const html = declareServer(bytes.toString(), OWN_SERVER)
  const scriptHashes = hashesIn(html, /<script>(.*?)<\/script>/gs)
  const variant = (text: string) => ({ ...staticFile(url, Buffer.from(text)), scriptHashes })
  return { ...variant(html), duringClass: variant(declareClass(html)), withRooms: variant(declareRooms(html)) }
}

/** An example application is one file, with inline code and styles, that runs the browser library. */
function exampleFile(url: string, bytes: Buffer): StaticFile {
  const html = bytes.toString()
  const policy = [
    "default-src 'none'",
    `script-src 'self' 'wasm-unsafe-eval' ${hashesIn(html, /<script type="module">(.*?)<\/script>/gs).join(' ')}`,
    `style-src ${hashesIn(html, /<style>(.*?)<\/style>/gs).join(' ')}`,
    'worker-src blob:',
    'img-src data:',
    "connect-src 'self' ws: wss:",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'self'",
    'trusted-types quorumble-library',
    "require-trusted-types-for 'script'"
  ]
  return { ...staticFile(url, bytes), policy: policy.join('; ') }
}

/** Returns sources for a content security policy. Browsers hash an element after normalising its line endings. */
const hashesIn = (html: string, elements: RegExp): string[] =>
  [...html.replaceAll('\r\n', '\n').matchAll(elements)].map(
    ([, content]) => `'sha256-${createHash('sha256').update(content!).digest('base64')}'`
  )

function staticFile(url: string, bytes: Buffer): StaticFile {
  const extension = extname(url)
  const variants: Partial<Record<Encoding, Promise<Buffer>>> = {}
  const isCompressible = bytes.length >= MIN_COMPRESSED_BYTES && !COMPRESSED_EXTENSIONS.has(extension)
  return {
    bytes,
    type: CONTENT_TYPES[extension] ?? 'application/octet-stream',
    etag: createHash('sha256').update(bytes).digest('hex').slice(0, 32),
    immutable: HASHED_ASSET.test(url),
    isInert: INERT_ASSET.test(url),
    compressed: async encoding => (isCompressible ? (variants[encoding] ??= COMPRESSORS[encoding](bytes)) : null)
  }
}
