/** Decodes the state headers of a proof file. */
import { fromHex } from '../encoding/bytes.ts'
import { packSets } from '../light/schema.ts'
import type { StateHeader } from '../light/schema.ts'
import type { Result } from '../result.ts'
import { Header, Transaction, ValidatorSets, VOTE_FINALISE } from '../schema.ts'
import type { Certificate } from '../schema.ts'
import { decodeHex } from './proofFile.ts'
import type { FileHeader } from './proofFile.ts'

/** The decoded parts of one state header in the file. A part that cannot be decoded is null. */
export interface ParsedStateHeader {
  header: Header | null
  sets: ValidatorSets | null
  /** The block that the certificate finalises: the last descendant, or else the block itself. */
  certified: { hash: Uint8Array; height: number; pointer: string } | null
}

export const bytesOf = (hex: string): Uint8Array => fromHex(hex) ?? new Uint8Array(0)
export const valueOr = <T>(result: Result<T>): T | null => (result.ok ? result.value : null)

/** @param i the entry's index in the file's chain */
export function parseHeader(entry: FileHeader, i: number): ParsedStateHeader {
  const header = valueOr(decodeHex(Header, entry.header))
  const last = entry.descendants.at(-1)
  const lastHeader = last === undefined ? header : valueOr(decodeHex(Header, last.header))
  const pointer =
    last === undefined ? `/chain/${i}/hash` : `/chain/${i}/descendants/${entry.descendants.length - 1}/hash`
  return {
    header,
    sets: valueOr(decodeHex(ValidatorSets, entry.sets.value)),
    certified: lastHeader === null ? null : { hash: bytesOf((last ?? entry).hash), height: lastHeader.height, pointer }
  }
}

/** Rebuilds the entry's certificate for the block that it is said to finalise. */
export function certificateIn(entry: FileHeader, { height, hash }: Pick<Certificate, 'height' | 'hash'>): Certificate {
  const signatures = entry.certificate.map(({ voter, signature }) => ({
    voter: bytesOf(voter),
    signature: bytesOf(signature)
  }))
  return { kind: VOTE_FINALISE, height, hash, signatures }
}

/** Rebuilds the wire form of an entry, or returns null if a part of it cannot be decoded. */
export function toStateHeader(entry: FileHeader, { header, sets, certified }: ParsedStateHeader): StateHeader | null {
  if (header === null || sets === null || certified === null) return null
  const descendants = entry.descendants.map(block => valueOr(decodeHex(Header, block.header)))
  if (!descendants.every(block => block !== null)) return null
  const checkpoints = entry.anchor === null ? [] : [valueOr(decodeHex(Transaction, entry.anchor))]
  if (!checkpoints.every(checkpoint => checkpoint !== null)) return null
  return {
    header,
    descendants,
    certificate: certificateIn(entry, certified),
    validators: packSets(sets),
    branch: entry.sets.siblings.map(bytesOf),
    anchor: checkpoints
  }
}
