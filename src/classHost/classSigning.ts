/**
 * Returns the hash to sign for a classroom message, which is a student's join request or a command
 * from the class server. It has its own domain tag, so no signature on a chain message can pass as
 * a classroom signature.
 */
import { fromHex, utf8 } from '#core/encoding/bytes'
import { taggedHash } from '#core/crypto/hash'

export const classMessageHash = (networkId: string, text: string): Uint8Array =>
  taggedHash('class', fromHex(networkId) ?? new Uint8Array(0), utf8(text))
