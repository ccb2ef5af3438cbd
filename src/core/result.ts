/**
 * An expected failure, returned as a value. It has a stable code and the detail from which a
 * user-facing message is built. Exceptions are reserved for bugs.
 */
export interface Failure {
  readonly ok: false
  readonly code: string
  readonly detail: string
}

export type Result<T> = { readonly ok: true; readonly value: T } | Failure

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
