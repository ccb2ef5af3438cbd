/**
 * Helpers that alter one field of a proof file, for testing that verification detects every change.
 */
import { fromHex, toHex } from '../encoding/bytes.ts'
import type { ProofFile } from '../proofs/proofFile.ts'

export type Json = string | number | null | Json[] | { [key: string]: Json }

/** Returns every string and number in a JSON value, each with its JSON pointer. */
export function jsonLeaves(value: Json, pointer = ''): { pointer: string; value: string | number }[] {
  if (typeof value === 'string' || typeof value === 'number') return [{ pointer, value }]
  if (value === null) return []
  return Object.entries(value).flatMap(([key, item]) => jsonLeaves(item, `${pointer}/${key}`))
}

export function withValueAt(file: ProofFile, pointer: string, value: string | number): ProofFile {
  const copy = JSON.parse(JSON.stringify(file)) as ProofFile
  const steps = pointer.slice(1).split('/')
  let at = copy as unknown as Record<string, unknown>
  for (const step of steps.slice(0, -1)) at = at[step] as Record<string, unknown>
  at[steps.at(-1)!] = value
  return copy
}

export function flipBits(hex: string, byte: number, bits: number): string {
  const bytes = fromHex(hex)!
  bytes[byte] = bytes[byte]! ^ bits
  return toHex(bytes)
}

export const isHex = (value: string | number): value is string =>
  typeof value === 'string' && value.length >= 2 && /^(?:[0-9a-f]{2})+$/.test(value)
