import { GUEST_GLOBALS, SHOW } from '#workbench/globals'

/**
 * Maximum length of a script's JSON result, in characters. A result contains the script's saved
 * state, a note and its transfers, and this limit is twice what they need.
 */
export const MAX_ANSWER_LENGTH = 32_768
/** The number of `console` lines kept from one call, so that a loop cannot flood the log. */
export const MAX_OUTPUT_LINES = 10
/** A line that a script logs is truncated to this many characters. */
export const MAX_OUTPUT_LINE_LENGTH = 500

/**
 * Runs before any script and captures the built-ins that the host needs, so that a script cannot tamper with them. It is
 * a function of the host's three functions, and returns the tools that the host calls.
 *
 * - `Math.random` fetches its seed when it is first called, which tells the host whether loading a script depends on it.
 * - `call` takes the header of a `PackedView`. It returns false for a promise or a generator, whose JSON would be an empty
 *   object. It throws if the next call would not get the memory as the script has left it.
 * - `read` returns a text property of something that the script has thrown, or ''.
 */
export const PRELUDE = `((fetchList, fetchSeed, print) => {
  const { parse, stringify } = JSON, { defineProperty, getPrototypeOf, keys, prototype } = Object, { isArray } = Array
  const { isFinite } = Number, { toStringTag } = Symbol, Refusal = TypeError, global = globalThis

  // Returns the path to the first value that JSON would change and what that value is, or undefined.
  const flawIn = value => {
    if (typeof value !== 'object') {
      if (typeof value === 'string' || typeof value === 'boolean' || isFinite(value)) return
      return ' is ' + (typeof value === 'number' || value === undefined ? value : 'a ' + typeof value)
    }
    if (value === null) return
    let flaw
    if (isArray(value)) {
      const { length } = value
      for (let i = 0; i < length; i++) if (!isFinite(value[i]) && (flaw = flawIn(value[i]))) return '[' + i + ']' + flaw
      return keys(value).length > length ? ' is an array with a named property' : undefined
    }
    const parent = getPrototypeOf(value)
    if (parent !== prototype && parent !== null) return ' is an instance of ' + value.constructor?.name
    for (const key of keys(value)) if (value[key] !== undefined && (flaw = flawIn(value[key]))) return '.' + key + flaw
  }

  ${SHOW}
  const describe = value => {
    try { return typeof value === 'string' ? value : show(value) } catch { return '(a value that cannot be shown)' }
  }
  let lines = 0
  const log = (...items) => {
    if (++lines <= ${MAX_OUTPUT_LINES + 1}) print('' + items.map(describe).join(' ').slice(0, ${MAX_OUTPUT_LINE_LENGTH}))
  }
  const current = { counters: { __proto__: null } }
  ${GUEST_GLOBALS}

  let state
  Math.random = () => {
    state ??= fetchSeed()
    state ^= state << 13; state >>>= 0; state ^= state >>> 17; state ^= state << 5; state >>>= 0
    return state / 4294967296
  }

  const addList = (owner, key, index) => {
    let list
    defineProperty(owner, key, {
      __proto__: null,
      get: () => (list !== undefined ? list : (list = parse(fetchList(index)))),
      set(value) { list = value }
    })
  }
  return {
    describe,
    read(from, key) {
      try { const text = from[key]; return typeof text === 'string' ? text.slice(0, 2000) : '' } catch { return '' }
    },
    call(decide, header) {
      const { 0: view, 1: places } = parse(header), hadMemory = view.memory !== null
      for (let i = 0; i < places.length; i++) {
        const { 0: section, 1: key } = places[i]
        addList(section === null ? view : view[section], key, i)
      }
      const result = decide(view), kind = result?.[toStringTag]
      if (kind === 'Promise' || kind === 'Generator' || kind === 'AsyncGenerator') return false
      const answer = stringify(result)
      if (typeof answer !== 'string') return answer
      if (answer.length > ${MAX_ANSWER_LENGTH}) return ''
      if (result?.memory !== undefined) {
        const flaw = flawIn(result.memory)
        if (flaw) throw new Refusal('memory' + flaw + ', which JSON cannot keep. Use plain objects, arrays, strings, finite numbers, booleans and null.')
      } else if (stringify(view.memory) !== stringify(hadMemory ? parse(header)[0].memory : null))
        throw new Refusal('view.memory was changed but not returned. Add memory: view.memory to the decision.')
      return answer
    }
  }
})`
