/** Introduces this tab's key to the class, with whatever entitles it to a place. */
import type { NodeApi } from '#shared/api'
import type { ClassReply } from '#shared/classroom/classroom'
import type { SignedGreeting } from '#shared/classroom/classRequests'
import type { Hex } from '#shared/hex'
import { browserStorage } from '#app/session/browserStorage'
import { getNamedRoom, rememberNamedRoom } from '#app/session/namedRoom.svelte.js'
import { offeredCode } from '#app/session/offeredCode.svelte.js'
import { rejectionOf, request } from '../student/studentRequest.ts'
import { admission } from './admission.svelte.ts'
import { rememberClassName } from './className.ts'
import { isNamedKey } from './namedKeys.ts'
import { forgetStudent } from './ownPlace.ts'
import { getPlaceClaim, setPlaceClaim } from './placeClaim.ts'

/** Who greets which class. */
export interface Greeter {
  networkId: Hex
  /** How far the class's clock is ahead of this device's clock. */
  aheadMs: number
  name(): string
  /** Resolves to null if the node cannot sign yet. */
  sign(text: string): Promise<SignedGreeting | null>
}

/** Stands in for the reply to a greeting that is not sent, because the student has not asked to join again. */
const STAYS_OUTSIDE: ClassReply = { status: 403, body: { code: 'needs-code', message: '' } }

/** Reads a node's reply to the request to sign a greeting. */
export const signatureIn = (reply: Awaited<ReturnType<NodeApi['classroom']>> | undefined): SignedGreeting | null =>
  reply?.ok === true && reply.value !== null && 'text' in reply.value ? reply.value : null

/** @returns null if the greeting could not be signed */
async function greet(
  greeter: Greeter,
  fields: { code?: string | undefined; usesCookie?: true }
): Promise<ClassReply | null> {
  const text = JSON.stringify({ at: Date.now() + greeter.aheadMs, name: greeter.name(), ...getPlaceClaim(), ...fields })
  const signed = await greeter.sign(text)
  if (signed === null) return null
  const reply = await request({ kind: 'greeting', ...signed, brief: true })
  const refusal = rejectionOf(reply)?.code
  // A claim is made only once, so that the teacher can undo it.
  if (reply.status === 200 || refusal === 'return-refused') setPlaceClaim({})
  if (refusal === 'wrong-code') admission.discard(fields.code ?? '')
  if (reply.status === 200) {
    const isNewHere = admission.isEntering || getNamedRoom() !== greeter.networkId
    admission.wasRecognised ||= isNewHere && isNamedKey(browserStorage(), signed.publicKey)
    admission.settle()
  }
  return reply
}

/** Asks for a place under the name that the student has submitted. */
export const greetWithCode = (greeter: Greeter): Promise<ClassReply | null> =>
  greet(greeter, { code: admission.code || undefined })

async function greetWithCookie(greeter: Greeter): Promise<ClassReply | null> {
  const { name } = admission.student!
  const reply = await greet(greeter, { usesCookie: true })
  if (reply?.status === 200) {
    rememberClassName(name)
    rememberNamedRoom(greeter.networkId)
    admission.wasRecognised = true
  }
  return reply
}

/**
 * Unless the student has submitted a name, the key first greets without code or cookie. A code would bring back a
 * student whom the teacher has erased, and on a shared computer the cookie may be another student's.
 * @returns the last reply, or null if the greeting could not be signed
 */
export async function greetClass(greeter: Greeter, publicKey: Hex): Promise<ClassReply | null> {
  const hadPlace = isNamedKey(browserStorage(), publicKey)
  if (admission.isEntering || (getNamedRoom() === greeter.networkId && !hadPlace)) {
    const reply = await greetWithCode(greeter)
    if (rejectionOf(reply)?.code !== 'place-erased') return reply
    // The class says this once, and a student who has just typed their name need not do it again.
    return admission.isEntering ? greetWithCode(greeter) : acceptErasure(publicKey)
  }
  if (admission.wasErased) return STAYS_OUTSIDE

  const reply = await greet(greeter, {})
  const refusal = rejectionOf(reply)?.code
  if (refusal === 'place-erased') return acceptErasure(publicKey)
  if (refusal !== 'needs-code') return reply
  // A host that has restarted no longer knows that it has erased this key.
  if (hadPlace) forgetPlace(publicKey)
  if (admission.hasVacantPlace && admission.wantsCookiePlace) return greetWithCookie(greeter)
  // A student's second tab would become a second student, and take over the cookie.
  const isInvited = offeredCode() !== '' && admission.student === undefined
  return isInvited ? greetWithCode(greeter) : reply
}

function forgetPlace(publicKey: Hex): void {
  forgetStudent(publicKey)
  admission.forgetRemembered()
}

function acceptErasure(publicKey: Hex): ClassReply {
  forgetPlace(publicKey)
  admission.wasErased = true
  return STAYS_OUTSIDE
}
