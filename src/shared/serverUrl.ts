/**
 * Derives a server's addresses from the URL of its page. Behind a reverse proxy, only the client
 * knows the scheme, host, port and path at which it reaches the server.
 */

/** Returns the folder of a server's page. The URL may lack the closing slash or name the HTML file. */
export function serverFolder(page: string | URL): URL {
  const { origin, pathname } = new URL(page)
  return new URL(origin + pathname.replace(/\/[^/]*\.html?$|\/*$/i, '/'))
}

/** Returns the multiaddr of the relay of the server whose page is in `folder`, without a peer id. */
export function relayAddressAt({ protocol, hostname, port, pathname }: URL): string {
  const isSecure = protocol === 'https:'
  const kind = hostname.startsWith('[') ? 'ip6' : /^[\d.]+$/.test(hostname) ? 'ip4' : 'dns4'
  const endpoint = `/${kind}/${hostname.replace(/^\[|\]$/g, '')}/tcp/${port || (isSecure ? 443 : 80)}`
  return `${endpoint}${isSecure ? '/tls' : ''}/ws${relayPathOf(pathname.slice(1))}`
}

/**
 * Returns the part of a relay's multiaddr that names its page's folder, such as `class/`. It ends in `relay`, because
 * libp2p drops a closing slash and a proxy would answer the bare path with a redirect, which a WebSocket cannot follow.
 */
export const relayPathOf = (folder: string): string =>
  folder === '' ? '' : `/http-path/${encodeURIComponent(`${folder}relay`)}`

/**
 * Corrects the relays of a bootstrap response. The first is the server's own, at the address that
 * the server inferred from the request's headers, so only its peer id is kept.
 */
export function relaysSeenFrom(folder: URL, [own, ...others]: readonly string[]): string[] {
  return own === undefined ? [] : [relayAddressAt(folder) + (/\/p2p\/\w+$/.exec(own)?.[0] ?? ''), ...others]
}

/**
 * Whether an HTTP status means "try again": a server that is starting or busy, or a proxy whose
 * server is down. Cloudflare uses 520 to 530 for the latter.
 */
export const isTemporaryStatus = (status: number): boolean =>
  [408, 429, 502, 503, 504].includes(status) || (status >= 520 && status <= 530)

/**
 * Reads the two fields that the bootstrap response of every later release must keep.
 * @returns null if the response lacks them
 */
export function serverVersionOf(response: unknown): { version: string; rules: number } | null {
  const { version, rules } = (response ?? {}) as Record<string, unknown>
  const isVersion = typeof version === 'string' && /^\d+\.\d+\.\d[\w.+-]{0,40}$/.test(version)
  return isVersion && Number.isSafeInteger(rules) ? { version, rules: rules as number } : null
}

/** The `<meta>` element in which a copy of the page declares its server. */
export const SERVER_META_NAME = 'quorumble-server'
/** The declaration of a page that a server has delivered itself. */
export const OWN_SERVER = './'

/** Returns the page's HTML with its server declared as `OWN_SERVER` or as an absolute URL. */
export const declareServer = (html: string, server: string): string =>
  html.replace(
    new RegExp(`(<meta name="${SERVER_META_NAME}" content=")[^"]*`),
    (_, start: string) => start + server.replace(/[&"<>]/g, character => `&#${character.codePointAt(0)};`)
  )

/** The attribute of `<html>` with which a server tells its page that a class is running. */
export const CLASS_ATTRIBUTE = 'data-class'

export const declareClass = (html: string): string => html.replace('<html', `<html ${CLASS_ATTRIBUTE}`)

/** The attribute with which it tells its front page that a class's code may lead to another room. */
export const ROOMS_ATTRIBUTE = 'data-rooms'

export const declareRooms = (html: string): string => html.replace('<html', `<html ${ROOMS_ATTRIBUTE}`)
