/**
 * A six-letter code that identifies a room when spoken aloud. Consonants and vowels alternate to
 * make it pronounceable. It is used when the server's address does not fit into a join code (see
 * core/classroom/joinCode.ts).
 */
import type { Hex } from '#shared/hex'

const CONSONANTS = 'BDFGKLMNPRSTVWZ'
const VOWELS = 'AEIOU'
/**
 * The number of letters in a room code. Six letters are easy to remember and distinguish thousands
 * of rooms.
 */
const LENGTH = 6

/** @param networkId a hash, so its digits are effectively random */
export function pronounceableCodeOf(networkId: Hex): string {
  let number = Number.parseInt(networkId.slice(0, 12), 16)
  let letters = ''
  for (let i = 0; i < LENGTH; i++) {
    const alphabet = i % 2 === 0 ? CONSONANTS : VOWELS
    letters += alphabet.charAt(number % alphabet.length)
    number = Math.floor(number / alphabet.length)
  }
  return letters
}
