/** Signing with keys that are no secret, as those of a simulation, which its seed tells. The same bytes in half the time, and the time tells of the key. */
import { BASE, numberBytes } from './curve'
import { signerOf } from './ed25519'
import type { FastSign } from './ed25519'
import { encodePoint, Multiples, newPoint } from './points'

const point = newPoint()
const wide = new Multiples(16, 8).fill(BASE.times(point, Uint8Array.of(1), false))

export const openSign: FastSign = secret => signerOf(secret, nonce => encodePoint(wide.times(point, numberBytes(nonce), false)))
