/**
 * Parses and formats proof subjects. A subject names what to prove, as text short enough for a link
 * or a request: `agent/<key>`, `alliance/<id>`, `meme/<id>`, `block/<height>`,
 * `transaction/<height or block hash>/<index>`, `state/<path>` or `head`. The steps of a path are
 * separated by slashes, and a numeric step is a list index.
 */
import { fromHex, toHex } from '../encoding/bytes.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { State } from '../schema.ts'
import { resolvePath } from './merkleBranch.ts'
import type { Path } from './merkleBranch.ts'

/**
 * The maximum length of a subject, the text that names what to prove. It is enough to name a
 * transaction or a state path of eight fields.
 */
export const MAX_SUBJECT_CHARS = 192

export type Subject =
  /** The newest final block itself. */
  | { kind: 'head' }
  /**
   * A whole record, identified by public key or id. The whole record is proved because a proof of
   * one field would not show whose record it is.
   */
  | { kind: 'agent' | 'alliance' | 'meme'; key: Uint8Array }
  /** `block` is the hash or the height of a final block. */
  | { kind: 'transaction'; block: Uint8Array | number; index: number }
  /** The state's record of the block at this height, however old that block is. */
  | { kind: 'block'; height: number }
  | { kind: 'state'; path: Path }

const STEP = /^(?:[A-Za-z][A-Za-z0-9]{0,31}|0|[1-9]\d{0,9})$/

export function formatPath(path: Path): string {
  return path.join('/')
}

/** Parses a path without checking it against a schema. Returns null if the syntax is invalid. */
export function parsePath(text: string): Path | null {
  if (text.length > MAX_SUBJECT_CHARS) return null
  const steps = text.split('/')
  return steps.every(step => STEP.test(step)) ? steps.map(step => (/^\d/.test(step) ? Number(step) : step)) : null
}

export function formatSubject(subject: Subject): string {
  switch (subject.kind) {
    case 'head':
      return 'head'
    case 'agent':
    case 'alliance':
    case 'meme':
      return `${subject.kind}/${toHex(subject.key)}`
    case 'transaction':
      return `transaction/${typeof subject.block === 'number' ? subject.block : toHex(subject.block)}/${subject.index}`
    case 'block':
      return `block/${subject.height}`
    case 'state':
      return `state/${formatPath(subject.path)}`
  }
}

/**
 * Parses a subject. The input is `unknown` because it may come from the console API.
 * @returns `bad-subject` if the input is not a subject that the state schema allows
 */
export function parseSubject(text: unknown): Result<Subject> {
  const bad = fail(
    'bad-subject',
    'expected head, agent/<key>, alliance/<id>, meme/<id>, transaction/<height or block hash>/<index>, block/<height> or state/<path>'
  )
  if (typeof text !== 'string') return bad
  if (text === 'head') return ok({ kind: 'head' })
  const path = parsePath(text.replace(/^[a-z]+\//, ''))
  const [kind, first = '', second, ...more] = text.split('/')
  if (text.length > MAX_SUBJECT_CHARS) return bad
  if (kind === 'state') return path !== null && resolvePath(State, path).ok ? ok({ kind, path }) : bad
  const height = /^(?:0|[1-9]\d{0,9})$/.test(first) && Number(first) < 2 ** 32 ? Number(first) : null
  if (kind === 'block') return second === undefined && height !== null ? ok({ kind, height }) : bad
  const key = first.length === 64 ? fromHex(first) : null
  if (kind === 'agent' || kind === 'alliance' || kind === 'meme')
    return key !== null && second === undefined ? ok({ kind, key }) : bad
  const block = height ?? key
  return kind === 'transaction' && block !== null && /^\d{1,9}$/.test(second ?? '') && more.length === 0
    ? ok({ kind, block, index: Number(second) })
    : bad
}
