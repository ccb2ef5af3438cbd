/** Parses the untrusted JSON of class requests and builds the replies. */
import type { ClassReply } from '../../../bridge/classroom'
import { fromHex } from '../../../core/encoding/bytes'

export const reply = (body: unknown): ClassReply => ({ status: 200, body })

export const errorReply = (status: number, code: string, message: string): ClassReply => ({
  status,
  body: { code, message }
})

export const parseHex = (text: unknown, bytes: number): Uint8Array | null => {
  const read = typeof text === 'string' ? fromHex(text) : null
  return read?.length === bytes ? read : null
}

export const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export function parseJsonObject(text: string): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(text)
    return isObject(value) ? (value as Record<string, unknown>) : null
  } catch {
    return null
  }
}
