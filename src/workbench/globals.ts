/** The part of the guest that provides what browsers and Node add to the language. It uses the variables of guest.ts. */
export const GUEST_GLOBALS = `
  // The sandbox takes this function, and calls it when a script compiles code or asks for Proxy.
  const used = {}
  global.noteUse = what => void (current?.node !== undefined && (used[what] = true))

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
  global.Math.random = () => (current === null ? 0 : random(current))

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
