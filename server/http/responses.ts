/** Helpers that send HTTP responses and add the security headers to each of them. */
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http'
import { finished } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type { ApiError } from './apiTypes.ts'
import { accepts, bodyPart, gzipOf, MIN_COMPRESSED_BYTES } from './compression.ts'
import type { BodyPart } from './compression.ts'
import type { Reporter } from '../reporter.ts'

/**
 * Allows the page to run only its own scripts. `ws:` and `wss:` are allowed because a room's relay
 * can be on any host, and WebAssembly is needed for the hash function.
 *
 * COOP and COEP are not set, because the page needs no shared memory and they would break embedding
 * and links from other sites.
 */
export const COMMON_POLICY = [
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
export const FRAMEABLE_POLICY = [...COMMON_POLICY, "worker-src 'self'"].join('; ')
export const CONTENT_SECURITY_POLICY = `${FRAMEABLE_POLICY}; frame-ancestors 'self'`
export const SECURITY_HEADERS: OutgoingHttpHeaders = {
  'content-security-policy': CONTENT_SECURITY_POLICY,
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer'
}

/**
 * For responses that run no code of their own: data, styles, and scripts that a page imports. It is
 * stricter than the page's policy, which would be larger than many of these responses.
 */
export const INERT_POLICY = "default-src 'none'"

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

/** Tells the operator why a request got status 500. */
export function logServerError({ method, url }: IncomingMessage, cause: unknown, report: Reporter): void {
  report.fault(cause, `${method} ${url} failed with an internal error:`)
}
