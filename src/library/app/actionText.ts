/** Encodes an action as the JSON text of a message. */
import type { ApiResult } from '#bridge/apiResult'
import { badOption } from '../failures'
import { isObject, kindOf } from './state/plainData'

/** Says what JSON makes of a value that it cannot express, or returns null. */
function describeLoss(value: unknown): string | null {
  if (typeof value === 'number' && !Number.isFinite(value)) return `${value}, which JSON turns into null`
  const kind = isObject(value) ? kindOf(value) : null
  if (kind === 'map' || kind === 'set') return `a ${kind}, which JSON turns into {}. Send an array`
  return kind === 'typed array' ? 'a typed array, which JSON turns into an object. Send an array' : null
}

/** @param warn is told of each value that readers will not get as it was sent */
export function encodeAction(action: unknown, warn: (text: string) => void): ApiResult<string> {
  const inspect = (_key: string, value: unknown): unknown => {
    const loss = describeLoss(value)
    if (loss !== null) warn(`an action holds ${loss}.`)
    return value
  }
  try {
    const text = JSON.stringify(action, inspect) as string | undefined
    return text === undefined ? badOption('action', 'a JSON value', action) : { ok: true, value: text }
  } catch (error) {
    return { ok: false, code: 'bad-option', message: `'action' must be a JSON value (${String(error)}).` }
  }
}
