/**
 * An expected failure inside the node. `detail` is a clause for developers, or empty, and `apiFailure` turns it into
 * the `message` that a user reads. Neither field can be renamed: journals and recordings store `detail`, and
 * programs read `message`.
 */
export interface Failure {
  readonly ok: false
  readonly code: string
  readonly detail: string
}

/** A value, or the expected failure that prevented it. Exceptions are reserved for bugs. */
export type Result<T, Failed = Failure> = { ok: true; value: T } | Failed

export function ok<T>(value: T): Result<T> {
  return { ok: true, value }
}

export function fail(code: string, detail = ''): Failure {
  return { ok: false, code, detail }
}

export class AssertionFailure extends Error {}

/**
 * Throws if a condition that only a bug can violate is false. Assertions stay enabled in
 * production.
 */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionFailure(`assertion failed: ${message}`)
}
