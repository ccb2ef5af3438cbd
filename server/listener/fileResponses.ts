/** Sends the files of the page, each with its content security policy. */
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http'
import { accepts } from '../http/compression.ts'
import {
  COMMON_POLICY,
  CONTENT_SECURITY_POLICY,
  FRAMEABLE_POLICY,
  INERT_POLICY,
  SECURITY_HEADERS,
  send
} from '../http/responses.ts'
import { EMBED_PATH } from './framing.ts'
import type { StaticFile } from './staticFiles.ts'

/**
 * The cache lifetime of files that never change. One year is the longest lifetime that caches
 * honour.
 */
const IMMUTABLE_MAX_AGE_S = 31_536_000

/**
 * Any page may frame the embedded view. In a sandboxed frame it starts its worker through a `data:`
 * URL (src/shared/workers/trustedWorker.ts).
 */
const EMBED_POLICY = [...COMMON_POLICY, "worker-src 'self' data:"].join('; ')

/** The browser library, which pages of any origin may import. */
const LIBRARY_PATH = '/quorumble.js'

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
