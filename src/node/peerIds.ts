/**
 * Converts between Ed25519 public keys and libp2p peer ids without importing libp2p, so that peers
 * can be identified before the network code has loaded.
 *
 * An Ed25519 peer id is the base58btc encoding of an identity multihash that wraps the public key.
 */
import { equalBytes } from '#core/encoding/bytes'

const ALPHABET = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'
/** The length of an Ed25519 public key. */
const KEY_BYTES = 32
/**
 * The multihash header (identity, 36 bytes), then the protobuf PublicKey header (field 1: Ed25519,
 * field 2: 32 bytes).
 */
const PREFIX = Uint8Array.of(0x00, 0x24, 0x08, 0x01, 0x12, 0x20)
/**
 * The longest base58 encoding of 38 bytes. Longer input is rejected early because decoding takes
 * quadratic time.
 */
const MAX_TEXT_LENGTH = 52

/**
 * Returns the peer id (`12D3Koo…`) of an Ed25519 public key.
 * @throws RangeError if the key is not 32 bytes long
 */
export function peerIdOfPublicKey(publicKey: Uint8Array): string {
  if (publicKey.length !== KEY_BYTES)
    throw new RangeError(`an Ed25519 public key must be ${KEY_BYTES} bytes long (got ${publicKey.length})`)
  const bytes = new Uint8Array(PREFIX.length + KEY_BYTES)
  bytes.set(PREFIX)
  bytes.set(publicKey, PREFIX.length)
  return encodeBase58(bytes)
}

/**
 * Returns the Ed25519 public key inside a peer id, or null if the text is not a canonical Ed25519
 * peer id.
 */
export function publicKeyOfPeerId(peerId: string): Uint8Array | null {
  if (peerId.length > MAX_TEXT_LENGTH) return null
  const bytes = decodeBase58(peerId, PREFIX.length + KEY_BYTES)
  if (bytes === null || !PREFIX.every((byte, index) => bytes[index] === byte)) return null
  return bytes.slice(PREFIX.length)
}

/**
 * Returns false if the peer id encodes a different key, since a peer may only claim its own. Ids
 * that encode no key, such as those in tests, match any key.
 */
export function isKeyOf(peerId: string, publicKey: Uint8Array): boolean {
  const key = publicKeyOfPeerId(peerId)
  return key === null || equalBytes(key, publicKey)
}

/** Writes one '1' for each leading zero byte, followed by the number in base 58. */
function encodeBase58(bytes: Uint8Array): string {
  let number = 0n
  for (const byte of bytes) number = number * 256n + BigInt(byte)
  let text = ''
  for (; number > 0n; number /= 58n) text = ALPHABET.charAt(Number(number % 58n)) + text
  const zeros = bytes.findIndex(byte => byte !== 0)
  return ALPHABET.charAt(0).repeat(zeros < 0 ? bytes.length : zeros) + text
}

/** Returns null unless the text is the base58 encoding of exactly `length` bytes. */
function decodeBase58(text: string, length: number): Uint8Array | null {
  let number = 0n
  for (const letter of text) {
    const digit = ALPHABET.indexOf(letter)
    if (digit < 0) return null
    number = number * 58n + BigInt(digit)
  }
  const bytes = new Uint8Array(length)
  for (let index = length - 1; index >= 0; index--, number >>= 8n) bytes[index] = Number(number & 255n)
  return number === 0n && encodeBase58(bytes) === text ? bytes : null
}
