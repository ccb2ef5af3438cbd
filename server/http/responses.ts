/** Helpers that send HTTP responses and add the security headers to each of them. */
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http'
import { finished } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type { ApiError } from './apiTypes.ts'
import { accepts, bodyPart, gzipOf, MIN_COMPRESSED_BYTES } from './compression.ts'
import type { BodyPart } from './compression.ts'
import { EMBED_PATH } from './framing.ts'
import type { StaticFile } from './staticFiles.ts'

/**
 * The cache lifetime of files that never change. One year is the longest lifetime that caches
 * honour.
 */
const IMMUTABLE_MAX_AGE_S = 31_536_000

/**
 * Allows the page to run only its own scripts. `ws:` and `wss:` are allowed because a room's relay
 * can be on any host, and WebAssembly is needed for the hash function.
 *
 * COOP and COEP are not set, because the page needs no shared memory and they would break embedding
 * and links from other sites.
 */
const COMMON_POLICY = [
  "default-src 'self'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "img-src 'self' blob: data:",
  "connect-src 'self' ws: wss:",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
  // The only two Trusted Types policies cover Svelte's templates and the URLs of the page's own
  // workers.
  'trusted-types svelte-trusted-html quorumble-worker',
  "require-trusted-types-for 'script'"
]
const FRAMEABLE_POLICY = [...COMMON_POLICY, "worker-src 'self'"].join('; ')
const CONTENT_SECURITY_POLICY = `${FRAMEABLE_POLICY}; frame-ancestors 'self'`
/**
 * Any page may frame the embedded view. In a sandboxed frame it starts its worker through a `data:`
 * URL (src/shared/workers/trustedWorker.ts).
 */
const EMBED_POLICY = [...COMMON_POLICY, "worker-src 'self' data:"].join('; ')

const SECURITY_HEADERS: OutgoingHttpHeaders = {
  'content-security-policy': CONTENT_SECURITY_POLICY,
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer'
}

/**
 * For responses that run no code of their own: data, styles, and scripts that a page imports. It is
 * stricter than the page's policy, which would be larger than many of these responses.
 */
const INERT_POLICY = "default-src 'none'"

/** The browser library, which pages of any origin may import. */
const LIBRARY_PATH = '/quorumble.js'

const JSON_HEADERS: OutgoingHttpHeaders = { 'content-type': 'application/json', 'cache-control': 'no-store' }

export function send(
  request: IncomingMessage,
  response: ServerResponse,
  status: number,
  headers: OutgoingHttpHeaders,
  body: Buffer | string
): void {
  const bytes = typeof body === 'string' ? Buffer.from(body) : body
  response.writeHead(status, { ...SECURITY_HEADERS, ...headers, 'content-length': bytes.length })
  if (request.method === 'HEAD') return void response.end()
  if (request.complete || request.method === 'GET') return void response.end(bytes)
  // Closing a connection with unread data resets it, and a client that is still sending then never sees the answer.
  // The server's request timeout ends an upload that never finishes.
  response.write(bytes)
  finished(request.resume(), () => response.end())
}

/** Compresses an answer of the API if the client accepts gzip and a part is large enough. */
function encodeAnswer(request: IncomingMessage, parts: readonly BodyPart[]) {
  const isCompressed = accepts(request, 'gzip') && parts.some(({ bytes }) => bytes.length >= MIN_COMPRESSED_BYTES)
  return {
    chunks: isCompressed ? gzipOf(parts) : parts.map(({ bytes }) => bytes),
    headers: {
      'content-security-policy': INERT_POLICY,
      ...JSON_HEADERS,
      vary: 'accept-encoding',
      ...(isCompressed && { 'content-encoding': 'gzip' })
    }
  }
}

/** Sends an answer of the API, which is JSON unless `headers` gives another type. */
export function sendParts(
  request: IncomingMessage,
  response: ServerResponse,
  status: number,
  parts: readonly BodyPart[],
  headers: OutgoingHttpHeaders = {}
): void {
  const answer = encodeAnswer(request, parts)
  send(request, response, status, { ...answer.headers, ...headers }, Buffer.concat(answer.chunks))
}

export function sendJson(
  request: IncomingMessage,
  response: ServerResponse,
  status: number,
  value: unknown,
  headers: OutgoingHttpHeaders = {}
): void {
  sendParts(request, response, status, [bodyPart(JSON.stringify(value))], headers)
}

const [OPENING, COMMA, CLOSING] = [bodyPart('['), bodyPart(','), bodyPart(']')]

/**
 * Sends a JSON array of items that are already encoded. It writes only as fast as the client reads,
 * so a long array costs almost no memory per client.
 */
export async function sendJsonArray(
  request: IncomingMessage,
  response: ServerResponse,
  items: readonly BodyPart[]
): Promise<void> {
  const parts = [OPENING, ...items.flatMap((item, index) => (index === 0 ? [item] : [COMMA, item])), CLOSING]
  const { chunks, headers } = encodeAnswer(request, parts)
  const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0)
  response.writeHead(200, { ...SECURITY_HEADERS, ...headers, 'content-length': length })
  await pipeline(request.method === 'HEAD' ? [] : chunks, response)
}

export function sendError(
  request: IncomingMessage,
  response: ServerResponse,
  status: number,
  error: ApiError,
  headers: OutgoingHttpHeaders = {}
): void {
  sendJson(request, response, status, { code: error.code, message: error.message }, headers)
}

function policyOf(request: IncomingMessage, path: string, { scriptHashes, policy, isInert }: StaticFile): string {
  if (path === EMBED_PATH) return EMBED_POLICY
  if (scriptHashes === undefined) return policy ?? (isInert ? INERT_POLICY : CONTENT_SECURITY_POLICY)
  // On plain http a browser does not say whether a frame is asking, so the server cannot redirect
  // it. The page must then be allowed to load, and it moves to the embedded view by itself.
  const pagePolicy = 'sec-fetch-dest' in request.headers ? CONTENT_SECURITY_POLICY : FRAMEABLE_POLICY
  return pagePolicy.replace(/script-src[^;]*/, sources => [sources, ...scriptHashes].join(' '))
}

/** Returns the headers that decide what a file of the page may do, and who may load it. */
export function securityHeadersOf(request: IncomingMessage, path: string, file: StaticFile): OutgoingHttpHeaders {
  return {
    ...SECURITY_HEADERS,
    'content-security-policy': policyOf(request, path, file),
    // A sandboxed frame has no origin, so all of its requests for assets are cross-origin.
    ...(file.immutable || path === LIBRARY_PATH ? { 'access-control-allow-origin': '*' } : {})
  }
}

/**
 * Sends a static file with its ETag, compressed if the client accepts that. Responds with 304 if
 * the client's copy is current.
 */
export async function sendFile(
  request: IncomingMessage,
  response: ServerResponse,
  path: string,
  file: StaticFile
): Promise<void> {
  // Browsers offer Brotli only to secure origins.
  const accepted = (['br', 'gzip'] as const).find(each => accepts(request, each))
  const compressed = accepted === undefined ? null : await file.compressed(accepted)
  const etag = `"${file.etag}${compressed === null ? '' : accepted === 'br' ? '-br' : '-gz'}"`
  const headers: OutgoingHttpHeaders = {
    ...securityHeadersOf(request, path, file),
    etag,
    vary: 'accept-encoding',
    'cache-control': file.immutable ? `public, max-age=${IMMUTABLE_MAX_AGE_S}, immutable` : 'no-cache'
  }
  if (matchesEtag(request.headers['if-none-match'], etag)) {
    response.writeHead(304, headers)
    response.end()
    return
  }
  const encoding = compressed ? { 'content-encoding': accepted } : {}
  send(request, response, 200, { ...headers, ...encoding, 'content-type': file.type }, compressed ?? file.bytes)
}

/** Sends the HTML 404 page. Its link is relative, because the server may be below a path. */
export function sendNotFoundPage(
  request: IncomingMessage,
  response: ServerResponse,
  path: string,
  pageIsBuilt: boolean
): void {
  const home = '../'.repeat(Math.max(0, path.split('/').length - 2)) || './'
  const explanation = pageIsBuilt
    ? `<p>There is nothing at this address.</p><p><a href="${home}">Open Quorumble</a></p>`
    : '<p>The server is running, but the page is not built yet. Run <code>npm run build</code>, or start with <code>npm start</code>.</p>'
  const html = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Not found · Quorumble</title><h1>Not found</h1>${explanation}</html>`
  send(request, response, 404, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }, html)
}

const matchesEtag = (header: string | undefined, etag: string): boolean =>
  header !== undefined && header.split(',').some(tag => tag.trim() === '*' || tag.trim().replace(/^W\//, '') === etag)

/** Tells the operator why a request got status 500. */
export function logServerError({ method, url }: IncomingMessage, cause: unknown): void {
  console.error('%s %s failed with an internal error:', method, url, cause)
}
