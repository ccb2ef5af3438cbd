/** Remembers the password in a server's address, for the reverse proxy in front of it. Nothing else keeps or prints it. */

/** The `Authorization` headers, by origin. */
const authorizations = new Map<string, string>()

/** A WebSocket counts as the page's origin. */
const originOf = (url: URL): string => url.origin.replace(/^ws/, 'http')

/** Returns the bytes of a part of a URL, one per character. A `%` that starts no escape stands for itself. */
const bytesOf = (escaped: string): string =>
  escaped.replaceAll(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)))

/** Removes the user name and the password from `url`, and uses them for later requests to its origin. */
export function takePassword(url: URL): URL {
  if (url.username === '' && url.password === '') return url
  authorizations.set(originOf(url), `Basic ${btoa(bytesOf(`${url.username}:${url.password}`))}`)
  url.username = ''
  url.password = ''
  return url
}

/** Returns the headers that a request to `url` needs. */
export function passwordHeaders(url: string | URL): { authorization?: string } {
  const authorization = authorizations.get(originOf(new URL(url)))
  return authorization === undefined ? {} : { authorization }
}

/** Makes what was typed as an address safe to print, even if it is no valid URL. */
export const withoutPassword = (text: string): string => text.replace(/^(\s*[<"']*[a-z]+:\/\/)?.*:.*@/is, '$1')
