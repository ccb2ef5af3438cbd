/** Turns the operator's STUN and TURN settings into the list that `/api/bootstrap` gives to pages. */
import { createHmac } from 'node:crypto'
import type { IceServer } from '#shared/iceServers'
import type { IceServerSetting } from '../serverOptions.ts'

/**
 * How long a TURN credential that is derived from a shared secret stays valid. It outlasts a day of
 * teaching, so that no link loses its credential during a class.
 */
const TURN_CREDENTIAL_LIFETIME_S = 12 * 60 * 60

/**
 * A shared secret never leaves the server. Pages get a credential of the "TURN REST API" scheme,
 * which coturn calls `use-auth-secret`: the user name holds the expiry, and the password signs it.
 */
export function issueIceServers(settings: readonly IceServerSetting[], nowMs: number): IceServer[] {
  return settings.map(({ url, ...login }) => {
    if (!('secret' in login)) return { urls: [url], ...login }
    const username = `${Math.floor(nowMs / 1000) + TURN_CREDENTIAL_LIFETIME_S}:quorumble`
    return { urls: [url], username, credential: createHmac('sha1', login.secret).update(username).digest('base64') }
  })
}

/** Returns the line that the server prints at start-up. The URLs contain no credentials. */
export const iceServerNotice = (settings: readonly IceServerSetting[]): string =>
  `Direct links use ${settings.map(({ url }) => url).join(', ')}`
