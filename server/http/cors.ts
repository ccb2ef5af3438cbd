/** Opens the API to pages of any origin. It exposes only data that is public on the network. */
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http'
import { ROOM_PATH } from '#shared/rooms/roomsApi'
import { CLASS_PATH, POST_PATHS } from './endpoints.ts'

/** How long a browser may reuse a preflight response. Chromium allows at most two hours. */
const PREFLIGHT_MAX_AGE_S = 7200

export const CORS_HEADERS: OutgoingHttpHeaders = {
  'access-control-allow-origin': '*',
  'access-control-expose-headers': 'retry-after'
}

/**
 * Answers an OPTIONS request for the public API. The class and the management of rooms get no such answer, on which
 * their checks of the origin rely.
 * @returns false, without responding, for any other request
 */
export function answerPreflight(request: IncomingMessage, response: ServerResponse, path: string): boolean {
  const isPublic = path.startsWith('/api/') && ![CLASS_PATH, ROOM_PATH].some(start => path.startsWith(start))
  if (request.method !== 'OPTIONS' || !isPublic) return false
  const methods = POST_PATHS.includes(path) ? 'GET, HEAD, POST, OPTIONS' : 'GET, HEAD, OPTIONS'
  response.writeHead(204, {
    ...CORS_HEADERS,
    allow: methods,
    'access-control-allow-methods': methods,
    'access-control-allow-headers': request.headers['access-control-request-headers'] ?? 'content-type',
    'access-control-max-age': String(PREFLIGHT_MAX_AGE_S),
    vary: 'access-control-request-headers'
  })
  response.end()
  return true
}
