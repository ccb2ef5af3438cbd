/**
 * Authenticates students. A page signs a greeting once with its node's key, and receives a session
 * token for its later messages.
 */
import { Greeting } from '#shared/classroom/classRequests'
import type { SignedGreeting } from '#shared/classroom/classRequests'
import type { ClassReply } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { parseJson } from '#shared/parse'
import { classMessageHash } from '../classSigning.ts'
import { checkDisplayName } from '#core/text/displayName'
import { verifyZip215 } from '#core/crypto/ed25519'
import { fromHex } from '#core/encoding/bytes'
import type { ClassArrival } from '#shared/classroom/group'
import type { ClassState } from '../classState.ts'
import { MAX_GROUP, MAX_STUDENTS } from '../roster.ts'
import type { Refusal, Roster } from '../roster.ts'
import { errorReply, malformed } from './classMessages.ts'

/**
 * How long a student's signed sign-in message (greeting) stays valid. The message includes the
 * server's time, which limits replay by another page.
 */
const MAX_GREETING_AGE_MS = 60_000

const BAD_GREETING = errorReply(
  403,
  'bad-signature',
  'The greeting has expired, was already used or is not validly signed for this room. Reload the page.'
)

const REFUSALS: Record<Refusal, ClassReply> = {
  'class-full': errorReply(
    429,
    'class-full',
    `The class is full. A lesson admits ${MAX_STUDENTS} students and a group ${MAX_GROUP}, so ask the teacher to remove or erase one.`
  ),
  'class-closed': errorReply(403, 'class-closed', 'The class is closed to new students. Ask the teacher to open it.'),
  'place-in-use': errorReply(
    403,
    'place-in-use',
    'Your place in the class is in use on another device or browser. If that is you, close this page. If not, tell the teacher.'
  ),
  'place-removed': errorReply(403, 'place-removed', 'The teacher has removed you from the class.')
}

const CODE_REFUSALS: Record<Exclude<ClassArrival['code'], 'accepted'>, ClassReply> = {
  missing: errorReply(403, 'needs-code', 'This class needs a code. Scan or type the one on the projector.'),
  wrong: errorReply(403, 'wrong-code', 'This is not the class’s code. Scan or type the one on the projector.'),
  rationed: errorReply(
    429,
    'code-rationed',
    'Too many wrong codes have been typed. Scan the QR code, or ask the teacher for the class’s link.'
  )
}

const ERASED = errorReply(403, 'place-erased', 'The teacher has erased your name and your results from the class.')
export const RETURN_WAITING = errorReply(403, 'return-waiting', 'Your request for your place waits for the teacher.')
const RETURN_REFUSED = errorReply(403, 'return-refused', 'The teacher has not given you that place.')

export const UNKNOWN_SESSION = errorReply(
  403,
  'unknown-pupil',
  'The class does not recognise this page. The page will join again automatically.'
)

export class StudentSessions {
  private readonly newToken: () => string
  private readonly checkCode: (given: string) => ClassArrival['code']
  /**
   * Each member's session token, and the time in the greeting that earned it. A later greeting
   * replaces the session, and the same or an earlier one is a replay. A key that has passed its place
   * on keeps its entry for that reason.
   */
  readonly #sessions = new Map<Hex, { token: string; greetedAt: number }>()
  readonly #keysByToken = new Map<string, Hex>()

  /** The erased students whose pages have yet to hear of it. They would otherwise join again under the erased name. */
  readonly #erased = new Set<Hex>()

  /**
   * @param newToken returns an unguessable session token
   * @param checkCode decides whether a key without a place is admitted
   */
  constructor(newToken: () => string, checkCode: (given: string) => ClassArrival['code']) {
    this.newToken = newToken
    this.checkCode = checkCode
  }

  erase(publicKey: Hex): void {
    if (this.#sessions.has(publicKey)) this.#end(publicKey)
    this.#erased.add(publicKey)
  }

  /**
   * Checks in the student who signed this greeting. The signature is verified last, because that is
   * the only expensive step.
   * @param cookieKey the key that the browser's cookie has proved
   * @returns the new session's token, or the reply that refuses the greeting
   */
  greet(state: ClassState, signed: SignedGreeting, cookieKey: Hex | null, now: number): string | ClassReply {
    const { publicKey, signature, text } = signed
    const { roster } = state
    const greeting = parseJson(Greeting, text)
    if (!greeting.ok) return malformed(`in "text", ${greeting.detail}`)
    const { at: greetedAt, code = '', formerToken = '', isReturning = false, name, usesCookie } = greeting.value
    if (Math.abs(greetedAt - now) >= MAX_GREETING_AGE_MS) return BAD_GREETING
    if (greetedAt <= (this.#sessions.get(publicKey)?.greetedAt ?? -Infinity)) return BAD_GREETING
    const isNew = roster.holderOf(publicKey) === undefined
    const cookiePlace = isNew && usesCookie === true ? placeOf(roster, cookieKey) : undefined
    const newcomer = { called: name, continues: this.#keysByToken.get(formerToken) ?? cookiePlace }
    // All tabs of a browser share the cookie, so it must not take the place from one of them.
    if (cookiePlace !== undefined && !roster.isVacant(cookiePlace, now)) return REFUSALS['place-in-use']
    const needsCode = isNew && !roster.hasPlace(publicKey, now, newcomer) && !this.#erased.has(publicKey)
    const verdict = needsCode ? this.checkCode(code) : 'accepted'
    if (verdict !== 'accepted') return CODE_REFUSALS[verdict]
    const checked = checkDisplayName(name ?? '')
    const asksFor = isReturning && isNew && checked.ok ? checked.value : null
    const refusal = roster.refusalOf(publicKey, now, newcomer)
    if (refusal !== null && asksFor === null && !this.#erased.has(publicKey)) return REFUSALS[refusal]
    const message = classMessageHash(state.snapshot.networkId, text)
    if (!verifyZip215({ publicKey: fromHex(publicKey)!, message, signature: fromHex(signature)! })) return BAD_GREETING
    if (this.#erased.delete(publicKey)) return ERASED
    if (refusal !== null) return askForPlace(state, publicKey, asksFor!)
    state.checkIn(publicKey, now, newcomer)
    if (isNew && checked.ok) state.returns.offer(publicKey, checked.value)
    if (asksFor !== null) state.returns.decide(publicKey, true)
    for (const former of this.#sessions.keys())
      if (former === publicKey || roster.holderOf(former) === undefined) this.#end(former)
    this.#keysByToken.delete(formerToken)
    const token = this.newToken()
    this.#sessions.set(publicKey, { token, greetedAt })
    this.#keysByToken.set(token, publicKey)
    return token
  }

  #end(publicKey: Hex): void {
    this.#keysByToken.delete(this.#sessions.get(publicKey)!.token)
    this.#sessions.delete(publicKey)
  }

  /**
   * Records that the student with this token is still present.
   * @returns the student's public key, or null if the token does not belong to a member
   */
  checkIn(state: ClassState, token: string, now: number): Hex | null {
    const publicKey = this.#keysByToken.get(token)
    if (publicKey === undefined || !state.roster.members.has(publicKey)) return null
    state.checkIn(publicKey, now)
    return publicKey
  }
}

/** Returns the member who holds or once held this key, unless the teacher has removed them. */
export function placeOf(roster: Roster, key: Hex | null): Hex | undefined {
  const holder = key === null ? undefined : roster.holderOf(key)
  return holder === undefined || roster.isRemoved(holder) ? undefined : holder
}

/** Answers a page that the class does not admit as a new student. It is told of a refusal once, and may then ask again. */
function askForPlace({ returns }: ClassState, publicKey: Hex, name: string): ClassReply {
  returns.ask(publicKey, name)
  if (returns.stateOf(publicKey) === 'waiting') return RETURN_WAITING
  returns.drop(publicKey)
  return RETURN_REFUSED
}
