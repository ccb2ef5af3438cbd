/** Code that runs in the sandbox, for protocols and agent scripts alike. */

/** A logged line or a displayed field is cut to this many characters. */
export const MAX_SHOWN_LENGTH = 2000

/** Declares `show`, which describes a value. It uses the variable `stringify`. */
export const SHOW = `
  // Something that is shown whole has a negative depth.
  function show(value, depth = 0) {
    if (typeof value === 'string') return stringify(value)
    if (typeof value === 'function') return 'function'
    if (typeof value !== 'object' || value === null || value instanceof Error || value instanceof RegExp) return String(value)
    if (depth > 6) return '…'
    const inner = item => show(item, depth < 0 ? depth : depth + 1)
    const join = (items, format) => {
      let text = ''
      for (const item of items) {
        if (text.length > ${MAX_SHOWN_LENGTH} && depth >= 0) break
        text += (text === '' ? '' : ', ') + format(item)
      }
      return text
    }
    if (Array.isArray(value)) return '[' + join(value, inner) + ']'
    if (ArrayBuffer.isView(value) && 'length' in value) return value.constructor.name + ' [' + join(value, inner) + ']'
    if (value instanceof Set) return 'Set {' + join(value, inner) + '}'
    if (value instanceof Map) return 'Map {' + join(value, ([key, item]) => inner(key) + ' => ' + inner(item)) + '}'
    return '{' + join(Object.keys(value), key => key + ': ' + inner(value[key])) + '}'
  }`

/**
 * Provides what browsers and Node add to the language. It uses the variables `global`, `log` and `current`, which is
 * null or holds the `counters` of `console.count`.
 */
export const GUEST_GLOBALS = `
  const ignore = () => {}
  global.console = {
    log, debug: log, info: log, warn: log, error: log, trace: log, dirxml: log, group: log, groupCollapsed: log,
    dir: value => log(value),
    table: rows => log(rows),
    assert: (holds, ...items) => void (holds || log('Assertion failed' + (items.length > 0 ? ':' : ''), ...items)),
    count(label = 'default') {
      if (current !== null) log(label + ':', (current.counters[label] = (current.counters[label] ?? 0) + 1))
    },
    countReset: (label = 'default') => void delete current?.counters[label],
    groupEnd: ignore, clear: ignore, time: ignore, timeLog: ignore, timeEnd: ignore, timeStamp: ignore
  }

  function clone(value, copies) {
    if (typeof value === 'function' || typeof value === 'symbol')
      throw new TypeError('structuredClone cannot copy a ' + typeof value + '. Use it only on data.')
    if (typeof value !== 'object' || value === null) return value
    if (copies.has(value)) return copies.get(value)
    const keep = copy => (copies.set(value, copy), copy)
    if (value instanceof Map || value instanceof Set) {
      const copy = keep(value instanceof Map ? new Map() : new Set())
      value.forEach((item, key) => (copy instanceof Map ? copy.set(clone(key, copies), clone(item, copies)) : copy.add(clone(item, copies))))
      return copy
    }
    if (value instanceof RegExp) return keep(new RegExp(value))
    if (value instanceof Error) return keep(Object.assign(new Error(value.message), { name: value.name }))
    if (value instanceof ArrayBuffer) return keep(value.slice(0))
    if (ArrayBuffer.isView(value))
      return keep(new value.constructor(clone(value.buffer, copies), value.byteOffset, value.length ?? value.byteLength))
    // Spreading, unlike assigning, keeps a key called __proto__ as data.
    const copy = keep(Array.isArray(value) ? new Array(value.length) : { ...value })
    for (const key of Object.keys(value)) copy[key] = clone(value[key], copies)
    return copy
  }
  global.structuredClone = value => clone(value, new Map())`
