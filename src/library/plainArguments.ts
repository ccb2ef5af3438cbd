/** Copies the arguments of calls that are made later or in a worker. */
import type { ApiResult } from '#shared/apiResult'

/** The copy holds only plain data, because the reactive objects of Vue and Svelte cannot be sent to a worker. */
export function copyArgument<T>(method: string, value: T): ApiResult<T> {
  try {
    return { ok: true, value: structuredClone(withoutProxies(value)) as T }
  } catch {
    return { ok: false, code: 'bad-argument', message: `The arguments of ${method}() must be plain data.` }
  }
}

function withoutProxies(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutProxies)
  if (Object.prototype.toString.call(value) !== '[object Object]') return value
  const fields = Object.entries(value as object).filter(([, field]) => typeof field !== 'function')
  return Object.fromEntries(fields.map(([name, field]) => [name, withoutProxies(field)]))
}
