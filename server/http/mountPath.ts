/**
 * Lets the server run below a path of a reverse proxy that does not strip that path. The server is
 * not told the path, so it removes leading segments until one of its own paths remains.
 */
import { ROOMS_SEGMENT } from '#shared/rooms/roomAddress'

/** A segment of the proxy's path. Dot segments and encoded dots or slashes are never part of it. */
const MOUNT_SEGMENT = /^(?!\.)(?!.*%(?:2e|2f|5c|00))[\w.~%@+-]+$/i
/** The maximum number of segments in the proxy's path. */
const MAX_MOUNT_DEPTH = 8
const OWN_PATH = /^\/(?:(?:api|assets|agents)(?:\/|$)|(?:healthz|relay)?$)/

/**
 * `/metrics` is deliberately not recognised below a path. Operators often block it in the proxy,
 * and any prefix would get round that rule.
 * @param isFile whether the page has a file at a path
 * @returns the path without the proxy's prefix, or unchanged if it ends in none of the server's
 */
export function ownPath(requested: string, isFile: (path: string) => boolean = () => false): string {
  // A proxy that replaces `/room` with `/` turns `/room/api` into `//api`.
  const path = requested.replace(/^\/\//, '/')
  const segments = path.split('/').slice(1)
  for (const [depth, segment] of segments.slice(0, MAX_MOUNT_DEPTH + 1).entries()) {
    const rest = `/${segments.slice(depth).join('/')}`
    if (OWN_PATH.test(rest) || isFile(rest)) return rest
    if (!MOUNT_SEGMENT.test(segment)) break
  }
  return path
}

/**
 * Finds the segments `r/<name>` at the start of a path, or after the proxy's prefix.
 * @returns null for a path of the main room. `rest` is empty if the name lacks its closing slash.
 */
export function splitAtRoomName(requested: string): { name: string; rest: string } | null {
  const segments = requested.replace(/^\/\//, '/').split('/').slice(1)
  for (const [depth, segment] of segments.slice(0, MAX_MOUNT_DEPTH + 1).entries()) {
    const [name, ...rest] = segments.slice(depth + 1)
    // An address in capitals names no room. It must not pass for a proxy's prefix, which leads to the main room.
    if (segment.toLowerCase() === ROOMS_SEGMENT && name !== undefined)
      return { name: segment === ROOMS_SEGMENT ? name : '', rest: rest.map(each => `/${each}`).join('') }
    if (OWN_PATH.test(`/${segment}/`) || !MOUNT_SEGMENT.test(segment)) break
  }
  return null
}

/**
 * Returns the relative URL that adds the closing slash to what may be the proxy's path, or null if
 * the path looks like that of a file or would not lead to the page.
 */
export function withClosingSlash(path: string): string | null {
  const name = path.slice(path.lastIndexOf('/') + 1)
  return name.includes('.') || ownPath(`${path}/`) !== '/' ? null : `./${name}/`
}
