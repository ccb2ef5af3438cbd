/**
 * Maximum length of a script's JSON result, in characters. A result contains the script's saved
 * state, a note and its transfers, and this limit is twice what they need.
 */
export const MAX_ANSWER_LENGTH = 32_768
/** The number of `console` lines kept from one call, so that a loop cannot flood the log. */
export const MAX_OUTPUT_LINES = 10
/** A line that a script logs is truncated to this many characters. */
export const MAX_OUTPUT_LINE_LENGTH = 500
/** The host does not check whether its allocations succeed, so the guest first makes sure that there is this much room. */
const BYTES_PER_FETCHED_CHARACTER = 8

/**
 * Runs before any script and captures the built-ins that the host needs, so that a script cannot tamper with them.
 *
 * - `open` takes the header of a `PackedView` and a function that fetches its lists. It seeds `Math.random`.
 *   A dry run therefore gives the same result as
 *   the real run, and each agent has its own numbers.
 * - `call` returns false for a promise or a generator, whose JSON would be an empty object. It throws if the next call
 *   would not get the memory as the script has left it.
 * - `console` collects its lines in `output`, which the host reads after the call. It shows NaN and undefined, which
 *   JSON would turn into null.
 */
export const PRELUDE = `(() => {
  const { parse, stringify } = JSON, { defineProperty, getPrototypeOf, keys, prototype } = Object, { isArray } = Array
  const { isFinite } = Number, { toStringTag } = Symbol, Refusal = TypeError, Bytes = ArrayBuffer
  const refuse = (path, what) => {
    throw new Refusal(path + ' is ' + what + ', which JSON cannot keep. Use plain objects, arrays, strings, finite numbers, booleans and null.')
  }
  const checkMemory = (value, path) => {
    if (value === null || typeof value === 'string' || typeof value === 'boolean' || isFinite(value)) return
    if (typeof value === 'number' || value === undefined) refuse(path, value)
    if (typeof value !== 'object') refuse(path, 'a ' + typeof value)
    if (isArray(value)) {
      for (let i = 0; i < value.length; i++) if (!isFinite(value[i])) checkMemory(value[i], path + '[' + i + ']')
      if (keys(value).length > value.length) refuse(path, 'an array with a named property')
      return
    }
    if (![prototype, null].includes(getPrototypeOf(value))) refuse(path, 'an instance of ' + value.constructor?.name)
    for (const key of keys(value)) if (value[key] !== undefined) checkMemory(value[key], path + '.' + key)
  }
  const markLost = (_, value) => (value === undefined || (typeof value === 'number' && !isFinite(value)) ? '\\0' + value : value)
  const show = value => {
    try {
      if (typeof value === 'object' && !(value instanceof Error))
        return stringify(value, markLost).replace(/"\\\\u0000(-?\\w+)"/g, '$1')
    } catch {}
    return String(value)
  }
  let lines = 0
  const log = (...items) => {
    if (++lines > ${MAX_OUTPUT_LINES + 1}) return
    tools.output += items.map(show).join(' ').slice(0, ${MAX_OUTPUT_LINE_LENGTH}).replace(/\\n/g, ' ') + '\\n'
  }
  globalThis.console = { log, debug: log, info: log, warn: log, error: log }

  let state = 0x811c9dc5
  Math.random = () => {
    state ^= state << 13; state >>>= 0; state ^= state >>> 17; state ^= state << 5; state >>>= 0
    return state / 4294967296
  }
  let view, header, hadMemory
  const tools = {
    output: '',
    open(text, fetchList) {
      const [seed, emptied, places] = parse(text)
      for (let i = 0; i < seed.length; i++) state = (state ^ seed.charCodeAt(i)) * 0x01000193 >>> 0
      view = emptied
      header = text
      hadMemory = view.memory !== null
      places.forEach(([section, key, length], index) => {
        let list
        defineProperty(section === null ? view : view[section], key, {
          get() {
            if (list !== undefined) return list
            new Bytes(${BYTES_PER_FETCHED_CHARACTER} * length)
            return (list = parse(fetchList(index)))
          },
          set(value) { list = value }
        })
      })
    },
    call(decide) {
      const result = decide(view), kind = result?.[toStringTag]
      if (kind === 'Promise' || kind === 'Generator' || kind === 'AsyncGenerator') return false
      const answer = stringify(result)
      if (typeof answer !== 'string') return answer
      if (answer.length > ${MAX_ANSWER_LENGTH}) return ''
      if (result?.memory !== undefined) checkMemory(result.memory, 'memory')
      else if (stringify(view.memory) !== stringify(hadMemory ? parse(header)[1].memory : null))
        throw new Refusal('view.memory was changed but not returned. Add memory: view.memory to the decision.')
      return answer
    }
  }
  return tools
})()`
