/** Turns an address or a link, as typed by the user, into the URL of the class. */
import { CODE_ALPHABET, CODE_LENGTH, normaliseCode } from '#shared/classroom/classCode'

/** Why the input does not lead to a class. `code` means that it is the class's code, which says nothing of its address. */
export type ClassAddressError = 'code' | 'no-address'

const CLASS_CODE = new RegExp(`^[${CODE_ALPHABET}]{${CODE_LENGTH}}$`)
/** A host with a dot, a port or a path, or anything after a scheme, without trailing punctuation. */
const ADDRESS = /^(?:https?:\/\/|[^\s/@]+[.:\]]|[^\s/@]+\/(?=\S+\/))[^\s@]*[^\s@.,;]/i

export function resolveClassAddress(typed: string): URL | ClassAddressError {
  // Chinese and Japanese keyboards produce full-width letters and punctuation.
  const text = typed.normalize('NFKC').trim()
  const address = ADDRESS.exec(text)?.[0]
  const url = address === undefined ? null : parseUrl(/^https?:/i.test(address) ? address : `http://${address}`)
  if (url !== null) return url
  return CLASS_CODE.test(normaliseCode(text)) ? 'code' : 'no-address'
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
