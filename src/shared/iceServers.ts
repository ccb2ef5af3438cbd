/** The STUN and TURN servers that a server's operator names in `/api/bootstrap`. */

export interface IceServer {
  urls: string[]
  /** A TURN server needs both the user name and the credential. */
  username?: string
  credential?: string
}

/**
 * The maximum number of STUN and TURN servers. A browser queries all of them for every link, so a
 * longer list only delays connections.
 */
export const MAX_ICE_SERVERS = 16

/** Keeps the well-formed entries of an untrusted list. The browser checks the URLs themselves. */
export function parseIceServers(raw: unknown): IceServer[] {
  if (!Array.isArray(raw)) return []
  return raw.slice(0, MAX_ICE_SERVERS).flatMap((entry: unknown) => {
    const { urls, username, credential } = (entry ?? {}) as Record<string, unknown>
    if (!Array.isArray(urls) || !urls.every(url => typeof url === 'string')) return []
    return typeof username === 'string' && typeof credential === 'string' ? { urls, username, credential } : { urls }
  })
}
