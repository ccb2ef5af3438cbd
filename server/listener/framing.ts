/**
 * Decides what other sites may put into a frame. Only embed.html, which holds the lab and the
 * lessons, may be framed. The main page includes the teacher's screen, whose controls another site
 * could otherwise overlay with its own.
 */
import type { IncomingMessage } from 'node:http'

export const EMBED_PATH = '/embed.html'
const MAIN_PAGE_PATHS = ['/', '/index.html']
const FRAME_DESTINATIONS = ['iframe', 'frame', 'embed', 'object']

/**
 * Sends a frame that asks for the main page to the embedded view, so that it shows a lesson or an
 * explanation instead of the browser's refusal. The browser keeps the URL's hash. Browsers name the
 * destination of a request only on secure origins.
 * @returns a relative URL, which also works below a proxy's path, or null for any other request
 */
export function frameRedirect({ headers, url = '' }: IncomingMessage, path: string): string | null {
  const isFrame = FRAME_DESTINATIONS.includes(String(headers['sec-fetch-dest']))
  return isFrame && MAIN_PAGE_PATHS.includes(path) ? `.${EMBED_PATH}${/\?.*/.exec(url)?.[0] ?? ''}` : null
}
