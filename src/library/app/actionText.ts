/** Encodes an action as the JSON text of a message, unless readers would then get something else. */
import type { ApiResult } from '#shared/apiResult'
import { badOption } from '../failures.ts'
import { isObject, kindOf, namedPropertyOf, tagOf } from './state/plainData.ts'

/**
 * Names a value that JSON would change, with the remedy, or returns null.
 * @param value what the `toJSON` of `original` has returned, or the same
 */
function describeLoss(value: unknown, original: unknown): string | null {
  if (typeof value === 'number' && !Number.isFinite(value)) return `${value}. Send a finite number or null`
  if (typeof value === 'symbol' || typeof value === 'function') return `a ${typeof value}. Leave it out`
  if (value === null && isObject(original) && tagOf(original) === 'Date') return 'an invalid Date. Check its source'
  if (!isObject(value)) return null
  const kind = kindOf(value)
  if (kind === 'object') return null
  if (kind === null) return `an instance of ${value.constructor.name}. Send a text, or its fields in a plain object`
  if (kind !== 'array') return `a ${kind}. Send an array, such as [...value]`
  const key = namedPropertyOf(value)
  return key === undefined ? null : `an array with the property "${key}". Send an object, or [...value]`
}

export function encodeAction(action: unknown): ApiResult<string> {
  function check(this: Record<string, unknown>, key: string, value: unknown): unknown {
    const loss = describeLoss(value, this[key])
    if (loss !== null) throw new TypeError(`JSON cannot hold ${key === '' ? 'it' : `"${key}"`}, which is ${loss}`)
    return value
  }
  try {
    const text = JSON.stringify(action, check) as string | undefined
    return text === undefined ? badOption('action', 'a JSON value', action) : { ok: true, value: text }
  } catch (error) {
    const cause = (error as Partial<Error> | null)?.message ?? String(error)
    return { ok: false, code: 'bad-option', message: `'action' must be a JSON value. ${cause}.` }
  }
}
