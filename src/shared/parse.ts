/** Parses untrusted data with a schema, and describes a mismatch in words. */
import * as v from 'valibot'
import type { Result } from '#core/result'

/** The most characters of a wrong value that a problem repeats. It is enough to recognise the value. */
const MAX_QUOTED_LENGTH = 40

/** A failure's detail is a clause such as `"do.who" is missing`. */
export function parse<T>(schema: v.GenericSchema<unknown, T>, input: unknown): Result<T> {
  const result = v.safeParse(schema, input, { abortEarly: true })
  return result.success
    ? { ok: true, value: result.output }
    : { ok: false, code: 'malformed', detail: problemOf(result.issues[0]) }
}

export function parseJson<T>(schema: v.GenericSchema<unknown, T>, text: string): Result<T> {
  let input: unknown
  try {
    input = JSON.parse(text)
  } catch {
    return { ok: false, code: 'malformed', detail: 'it is not JSON' }
  }
  return parse(schema, input)
}

/** The message of a validation, such as `v.regex`, must complete the clause, as in "must be hex". */
function problemOf(issue: v.BaseIssue<unknown>): string {
  const path = v.getDotPath(issue)
  const field = path === null ? 'it' : `"${path}"`
  if (issue.input === undefined) return `${field} is missing`
  if (issue.kind !== 'schema') return `${field} ${issue.message}`
  return `${field} must be ${issue.expected}, but is ${issue.received.slice(0, MAX_QUOTED_LENGTH)}`
}

/** A schema for each field of `T`, so that the compiler reports a field that has none. */
type Fields<T> = { [K in keyof Required<T>]: v.GenericSchema<unknown, T[K]> }

/**
 * The schema of a type that is declared as an interface, because the API reference is generated from
 * its comments. It keeps unknown fields, which a newer version may have added.
 */
export const objectOf = <T>(fields: Fields<T>): v.GenericSchema<unknown, T> =>
  v.looseObject(fields as v.ObjectEntries) as v.GenericSchema<unknown, T>

/** The schema of a union of strings. The compiler reports a member that is left out. */
export const oneOf = <T extends string>(members: Record<T, true>): v.GenericSchema<unknown, T> =>
  v.picklist(Object.keys(members) as T[])

/** JSON can express infinity, as `1e999`, but cannot write it back. */
export const Finite = v.pipe(v.number(), v.finite('must be a finite number'))
export const Integer = v.pipe(v.number(), v.safeInteger('must be a whole number'))

export const hexOf = (bytes: number): v.GenericSchema<string> =>
  v.pipe(v.string(), v.regex(new RegExp(`^[0-9a-f]{${2 * bytes}}$`, 'i'), `must be ${2 * bytes} hex digits`))

/** Lets a host recognise a request that a page repeats. */
export const RequestId = v.pipe(v.string(), v.maxLength(64))
