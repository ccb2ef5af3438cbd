/**
 * The cookie that gives a student their place back. Safari deletes what a script has stored, and so the student's key,
 * after seven days without a visit, but keeps a cookie that a server has set. The cookie names a key, and is worth only
 * what that key is in the roster, so the server stores nothing for it.
 */
import type { IncomingHttpHeaders } from 'node:http'
import { parseCookie, stringifySetCookie } from 'cookie'
import type { Hex } from '#shared/hex'
import { isSameSecret } from '../data/secretFile.ts'
import { requestedAddress } from '../http/requestAddress.ts'
import { derivedSecret } from './teacherSecret.ts'

/** 400 days, which is the longest that browsers keep a cookie. Each greeting renews it. */
const COOKIE_LIFETIME_SECONDS = 400 * 24 * 3600

/** A browser sends a host's cookies to all of its ports, so each server needs a name of its own. */
const nameFor = (secret: string): string => `quorumble-${derivedSecret(secret, 'cookie name').slice(0, 8)}`

const proofFor = (secret: string, publicKey: Hex): string => derivedSecret(secret, `student ${publicKey}`)

/**
 * Returns the Set-Cookie header for a student's key. It has no path, so the browser uses that of the API as it sees it,
 * also behind a proxy.
 * @param secret the teacher's
 */
export const studentCookie = (secret: string, publicKey: Hex, headers: IncomingHttpHeaders): string =>
  stringifySetCookie({
    name: nameFor(secret),
    value: `${publicKey}.${proofFor(secret, publicKey)}`,
    maxAge: COOKIE_LIFETIME_SECONDS,
    httpOnly: true,
    sameSite: 'strict',
    secure: requestedAddress(headers)?.secure === true
  })

/** Returns the key that a request's cookie proves, or null. */
export function keyInCookie(secret: string, headers: IncomingHttpHeaders): Hex | null {
  const [publicKey = '', proof] = parseCookie(headers.cookie ?? '')[nameFor(secret)]?.split('.') ?? []
  return isSameSecret(proofFor(secret, publicKey), proof) ? publicKey : null
}
