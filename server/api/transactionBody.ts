/** Reads the body of `POST /api/transactions`. */
import { fromHex } from '#core/encoding/bytes'

/**
 * Accepts the hex digits by themselves, as a JSON string, or as `{"transaction":"…"}`. The media
 * type is ignored, because curl and many generated clients send one that does not match the body.
 * @returns null if the body has none of these forms
 */
export function parseTransactionBody(body: string): Uint8Array | null {
  const text = body.trim()
  const digits = /^["{]/.test(text) ? digitsInJson(text) : text
  return typeof digits === 'string' && digits !== '' ? fromHex(digits) : null
}

function digitsInJson(text: string): unknown {
  try {
    const value = JSON.parse(text) as string | { transaction?: unknown }
    return typeof value === 'string' ? value : value.transaction
  } catch {
    return null
  }
}
