/**
 * The code that runs beside a protocol inside the interpreter, where it provides the `node` object.
 * It only collects what a handler asks for. The network, the clock and the checks stay outside, so a
 * protocol cannot influence its own verdict.
 */
import { WORKBENCH_LIMITS } from '../bridge/workbench'

/** The requests that the guest answers. */
export const Request = { settings: 0, begin: 1, start: 2, receive: 3, timeout: 4, inspect: 5 } as const

/**
 * Packs a request's numbers into one, because each argument that enters the interpreter costs an
 * allocation. The request takes 3 bits, and the instance and the sender 5 each.
 */
export const packRequest = (request: number, instance = 0, from = 0, now = 0): number =>
  request + 8 * instance + 256 * from + 8192 * now

/** The guest answers a handler call with a JSON array of these. A receiver of -1 means everyone. */
export type Action =
  | ['send', to: number, message: { type: string }]
  | ['timer', name: string, ms: number | null]
  | ['value', value: string]
  | ['decide', slot: number, value: string | null]
  | ['log', line: string]

/** The number of `console` lines kept from one handler call, so that a loop cannot fill the trace. */
const MAX_OUTPUT_LINES = 20
/** A logged line or a displayed field is cut to this many characters. */
const MAX_SHOWN_LENGTH = 2000

/**
 * An expression for a function that takes the global object and returns another. That one takes the
 * function that evaluates the protocol's module, and returns the handler for requests.
 */
export const GUEST = `(global => {
  'use strict'
  const { parse, stringify } = JSON
  const { isInteger } = Number
  let setup, instances, signatures, current = null, now = 0, actions = '', count = 0, lines = 0

  function show(value, depth = 0) {
    if (typeof value === 'string') return stringify(value)
    if (typeof value === 'function') return 'function'
    if (typeof value !== 'object' || value === null || value instanceof Error) return String(value)
    if (depth > 6) return '…'
    const inner = item => show(item, depth + 1)
    const join = (items, format) => {
      let text = ''
      for (const item of items) {
        if (text.length > ${MAX_SHOWN_LENGTH}) break
        text += (text === '' ? '' : ', ') + format(item)
      }
      return text
    }
    if (Array.isArray(value)) return '[' + join(value, inner) + ']'
    if (value instanceof Set) return 'Set {' + join(value, inner) + '}'
    if (value instanceof Map) return 'Map {' + join(value, ([key, item]) => inner(key) + ' => ' + inner(item)) + '}'
    return '{' + join(Object.keys(value), key => key + ': ' + inner(value[key])) + '}'
  }
  const cut = (text, length) => (text.length > length ? text.slice(0, length - 1) + '…' : text)
  const brief = value => cut(show(value), 60)

  function act(fields) {
    if (++count > ${WORKBENCH_LIMITS.actionsPerStep})
      throw new RangeError('One handler call sent, decided or set timers more than ${WORKBENCH_LIMITS.actionsPerStep} times. Look for a loop that does not end.')
    actions += (actions === '' ? '[' : ',[') + fields + ']'
  }

  function send(to, message) {
    if (typeof message?.type !== 'string')
      throw new TypeError('A message must be an object with a type, such as { type: "vote" }, but it is ' + brief(message) + '.')
    const text = stringify(message)
    if (text.length > ${WORKBENCH_LIMITS.messageLength})
      throw new RangeError('The message is longer than ${WORKBENCH_LIMITS.messageLength} characters. Send less history with it.')
    act('"send",' + to + ',' + text)
  }

  function timerName(name) {
    if (typeof name !== 'string')
      throw new TypeError('The name of a timer must be a string, but it is ' + brief(name) + '.')
    return stringify(name)
  }

  function random(instance) {
    let x = (instance.random = (instance.random + 0x9e3779b9) | 0)
    x = Math.imul(x ^ (x >>> 16), 0x85ebca6b)
    x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35)
    return ((x ^ (x >>> 16)) >>> 0) / 4294967296
  }

  function sign(signer, data) {
    const text = stringify(data)
    if (text === undefined) throw new TypeError('node.sign needs JSON data, but got ' + brief(data) + '.')
    const key = signer + text
    if (!signatures.has(key))
      signatures.set(key, (Math.imul(signatures.size + 1, setup.signingKey) >>> 7).toString(36))
    return { signer, data: parse(text), signature: signatures.get(key) }
  }

  function verify(signed) {
    if (!isInteger(signed?.signer) || typeof signed.signature !== 'string' || signed.data === undefined) return false
    // A Byzantine node could have signed anything, including a message that a fault has altered.
    return setup.twins.includes(signed.signer) || signatures.get(signed.signer + stringify(signed.data)) === signed.signature
  }

  function createNode(instance) {
    const { id } = instance, { n, f, goal } = setup
    return {
      id, n, f, state: {}, disk: instance.node?.disk ?? {},
      get now() { return now },
      send(to, message) {
        if (!isInteger(to) || to < 0 || to >= n)
          throw new RangeError('node.send needs a node id from 0 to ' + (n - 1) + ' as its first argument, but got ' + brief(to) + '.')
        send(to, message)
      },
      broadcast: message => send(-1, message),
      setTimer(name, ms) {
        if (typeof ms !== 'number' || !(ms >= 0))
          throw new RangeError('node.setTimer needs a name and a time of 0 ms or more, but the time is ' + brief(ms) + '.')
        act('"timer",' + timerName(name) + ',' + Math.min(1e9, Math.max(1, Math.ceil(ms))))
      },
      clearTimer: name => act('"timer",' + timerName(name) + ',null'),
      nextValue() {
        const value = instance.letter + ++instance.values
        act('"value","' + value + '"')
        return value
      },
      decide(slot, value) {
        if (!isInteger(slot) || slot < 0 || (goal === 'value' && slot !== 0))
          throw new RangeError('node.decide(slot, value) needs ' + (goal === 'value' ? 'slot 0' : 'a slot of 0 or more') + ', but the slot is ' + brief(slot) + '.')
        // No value from nextValue() looks like the description of another type, so this fails the validity check.
        act('"decide",' + slot + ',' + stringify(value === null ? null : typeof value === 'string' ? cut(value, 60) : brief(value)))
      },
      random: () => random(instance),
      sign: data => sign(id, data),
      // Its own function, because a shared one could carry properties from node to node.
      verify: signed => verify(signed)
    }
  }

  function log(...items) {
    if (!setup?.isRecorded || ++lines > ${MAX_OUTPUT_LINES}) return
    count--
    act('"log",' + stringify(cut(items.map(item => (typeof item === 'string' ? item : show(item))).join(' '), ${MAX_SHOWN_LENGTH})))
  }
  global.console = { log, debug: log, info: log, warn: log, error: log }
  global.Math.random = () => (current === null ? 0 : random(current))

  function inspect({ node }) {
    const fields = {}
    for (const part of ['state', 'disk']) {
      const holder = node?.[part]
      if (holder === undefined) continue
      if (holder === null || Object.getPrototypeOf(holder) !== Object.prototype) fields[part] = cut(show(holder), ${MAX_SHOWN_LENGTH})
      else for (const key of Object.keys(holder).slice(0, 100)) fields[part + '.' + key] = cut(show(holder[key]), ${MAX_SHOWN_LENGTH})
    }
    return fields
  }

  function callHandler(request, from, text, evaluate) {
    if (request === ${Request.start}) {
      current.node = createNode(current)
      current.module = evaluate()
      return current.module.start(current.node)
    }
    const { module, node } = current
    if (request === ${Request.receive}) return module.receive(node, from, parse(text))
    if (module.timeout === undefined) throw new TypeError('A timer expired, but the file does not export the function timeout(node, name).')
    return module.timeout(node, parse(text))
  }

  return evaluate => (packed, text) => {
    const request = packed & 7
    if (request === ${Request.begin}) {
      setup = parse(text)
      instances = setup.instances
      signatures = new Map()
      return ''
    }
    actions = ''
    count = lines = 0
    try {
      if (request === ${Request.settings})
        return stringify(evaluate(), (key, value) => (typeof value === 'function' ? 'function' : key !== '' && typeof value === 'object' ? brief(value) : value))
      current = instances[(packed >> 3) & 31]
      if (request === ${Request.inspect}) return stringify(inspect(current))
      now = packed >> 13
      if (callHandler(request, (packed >> 8) & 31, text, evaluate) instanceof Promise)
        throw new TypeError('A handler cannot be async. Keep what it waits for in node.state, and continue in receive or timeout.')
      return actions
    } catch (error) {
      const [name, message, stack] = error instanceof Error ? [error.name, error.message, error.stack] : ['Uncaught', show(error), '']
      return '!' + stringify({ name: cut(String(name), 40), message: cut(String(message), 300), stack: cut(String(stack), 2000), actions })
    }
  }
})`
