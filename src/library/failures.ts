import type { FailureCode } from '#shared/failureCodes'
import type { ApiFailure } from '#shared/apiResult'

export const STOPPED: ApiFailure = { ok: false, code: 'stopped', message: 'The node has stopped.' }

/** Converts a failure for a call that cannot return one, such as a stream. */
export const errorOf = ({ code, message }: ApiFailure): Error & { code: FailureCode } =>
  Object.assign(new Error(message), { code })

/** Returns an error's name, message and stack. Only V8 includes the first two in the stack. */
export function describeError(error: unknown): string {
  const summary = String(error)
  const stack = (error as Partial<Error> | null)?.stack
  if (typeof stack !== 'string') return summary
  return stack.startsWith(summary) ? stack : `${summary}\n${stack}`
}

/** Names a value that a program has passed, without printing what may be long or secret. */
function describeValue(value: unknown): string {
  if (value == null || typeof value === 'number' || typeof value === 'boolean') return String(value)
  if (Array.isArray(value)) return 'a list'
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`
}

export const badOption = (name: string, expected: string, value: unknown): ApiFailure => ({
  ok: false,
  code: 'bad-option',
  message: `'${name}' must be ${expected} (got ${describeValue(value)}).`
})
