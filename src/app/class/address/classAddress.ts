/** Turns a class code or an address, as typed by the user, into the URL of the class. */
import { addressOfJoinCode } from '#core/classroom/joinCode'

/**
 * Why the input does not lead to a class:
 * - `count`: it is not six letters.
 * - `named`: the code identifies a class but does not encode an address.
 * - `unknown`: no address has this code.
 */
export type ClassAddressError = 'count' | 'named' | 'unknown'

/** Spaces and punctuation that users type around and between the letters. */
const SEPARATORS = /[^\p{L}\p{N}]/gu
/** A host with a dot, a port or a path, or anything after a scheme, without trailing punctuation. */
const ADDRESS = /^(?:https?:\/\/|[^\s/@]+[.:\]]|[^\s/@]+\/(?=\S+\/))[^\s@]*[^\s@.,;]/i

export function resolveClassAddress(typed: string): URL | ClassAddressError {
  // Chinese and Japanese keyboards produce full-width letters and punctuation.
  const text = typed.normalize('NFKC').trim()
  const address = ADDRESS.exec(text)?.[0]
  const url = address === undefined ? null : parseUrl(/^https?:/i.test(address) ? address : `http://${address}`)
  if (url !== null) return url
  const letters = text
    .replace(/^class\b/i, '')
    .replace(SEPARATORS, '')
    .toUpperCase()
  if (!/^[A-Z]{6}$/.test(letters)) return 'count'
  if (/[AEIOU]/.test(letters)) return 'named'
  const host = addressOfJoinCode(letters)
  return host === null ? 'unknown' : new URL(`http://${host}/`)
}

/** Returns the URL of an address as the projector shows it, which leaves out `http://`. */
export const urlOfAddress = (address: string): string =>
  new URL(address.startsWith('https://') ? address : `http://${address}`).href

function parseUrl(text: string): URL | null {
  try {
    return new URL(text)
  } catch {
    return null
  }
}
