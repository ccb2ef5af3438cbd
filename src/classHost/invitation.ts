/** Draws a class's code, and checks the codes that pages present. */
import { CODE_ALPHABET, CODE_LENGTH, normaliseCode } from '#shared/classroom/classCode'
import type { ClassArrival, ClassInvitation } from '#shared/classroom/group'
import { sha256 } from '#core/crypto/hash'
import { toHex, utf8 } from '#core/encoding/bytes'

/** The letters of the secret in a class's link. They hold 86 bits, so guesses at it need no limit. */
const SECRET_LENGTH = 20
/** The wrong codes that a class checks in quick succession, which is two for each student of a full hall. */
export const MAX_WRONG_CODES = 640
/** After those, it checks one code in this time. A year of guessing then succeeds with a chance of 1 in 800. */
const WRONG_CODE_INTERVAL_MS = 1000
/** The teacher is told once fewer wrong codes than this remain. */
const FEW_WRONG_CODES = 10

export type Invitation = Pick<ClassInvitation, 'code' | 'secret'>

/** @param draw returns an unpredictable integer below its argument */
export function drawInvitation(draw: (below: number) => number): Invitation {
  const letters = (length: number): string =>
    Array.from({ length }, () => CODE_ALPHABET.charAt(draw(CODE_ALPHABET.length))).join('')
  return { code: letters(CODE_LENGTH), secret: letters(SECRET_LENGTH) }
}

/** Compares hashes, so that the time it takes tells nothing about a guess. */
const isSame = (a: string, b: string): boolean => toHex(sha256(utf8(a))) === toHex(sha256(utf8(b)))

/** A whole hall can share one IP address, and a guesser can have many, so all devices draw on one allowance. */
export class CodeCheck {
  #allowance = MAX_WRONG_CODES
  #refilledAt = -Infinity

  /** @param invitation undefined if the room has had no class */
  check(given: string, invitation: Invitation | undefined, now: number): ClassArrival['code'] {
    const letters = normaliseCode(given)
    if (letters === '') return 'missing'
    if (invitation === undefined) return 'wrong'
    if (letters.length !== CODE_LENGTH) return isSame(letters, invitation.secret) ? 'accepted' : 'wrong'
    // The right code is refused too, or the refusal would tell a guesser that the guess was wrong.
    if (this.#allowanceAt(now) < 1) return 'rationed'
    if (isSame(letters, invitation.code)) return 'accepted'
    this.#allowance--
    return 'wrong'
  }

  isRationed(now: number): boolean {
    return this.#allowanceAt(now) < FEW_WRONG_CODES
  }

  #allowanceAt(now: number): number {
    const earned = Math.max(0, now - this.#refilledAt) / WRONG_CODE_INTERVAL_MS
    this.#refilledAt = now
    return (this.#allowance = Math.min(MAX_WRONG_CODES, this.#allowance + earned))
  }
}
