/**
 * The code that runs beside a protocol inside the interpreter, where it provides the `node` object.
 * It only collects what a handler asks for. The network, the clock and the checks stay outside, so a
 * protocol cannot influence its own verdict.
 */
import { WORKBENCH_LIMITS } from '#shared/workbench/workbench'
import { GUEST_CHECKS } from './checks.ts'
import { GUEST_DECISIONS } from './decisions.ts'
import { GUEST_GLOBALS, MAX_SHOWN_LENGTH, SHOW } from './globals.ts'

/** The requests that the guest answers. Those after `timeout` do not count as steps of a node. */
export const Request = {
  start: 0,
  receive: 1,
  timeout: 2,
  /** For the instance 0 the protocol's exports, for 1 the assignment's, and for 2 what loopholes.ts asks about. */
  exports: 3,
  begin: 4,
  inspect: 5,
  judge: 6,
  signature: 7
} as const

/**
 * Packs a request's numbers into one, because each argument that enters the interpreter costs an
 * allocation. The request takes 3 bits, and the instance and the sender 5 each.
 */
export const packRequest = (request: number, instance = 0, from = 0, now = 0): number =>
  request + 8 * instance + 256 * from + 8192 * now

/** What the guest needs to know about a run. */
export interface RunSetup {
  n: number
  f: number
  goal: string
  /** The number of ids that a node can send to, which includes the clients'. */
  receivers: number
  isRecorded: boolean
  /** Seeds the random numbers from which an assignment makes the nodes' inputs. */
  random: number
  instances: {
    id: number
    isByzantine: boolean
    /** Its next value is the letter and one more than the count. */
    letter: string
    count: number
    /** The values that it skips once it has started. */
    skipped: number
    random: number
    /** Two generators whose combined output gives its signatures, so that neither can be worked out. */
    keys: [{ random: number }, { random: number }]
    /** The condition that it forces during a period. */
    mutation: { condition: number; at: number; until: number | null } | null
  }[]
}

/** The receiver that stands for every node. */
export const BROADCAST = -1

/** The guest answers a handler call with its path (see conditions.ts) and these. */
export type Action =
  | ['send', to: number, message: { type: string }]
  | ['timer', name: string, ms: number | null]
  | ['value', value: string]
  | ['decide', slot: number, value: string | null, exact?: string]
  | ['log', line: string]

/** The number of `console` lines kept from one handler call, so that a loop cannot fill the trace. */
const MAX_OUTPUT_LINES = 20

/**
 * An expression for a function that takes the global object and returns another. That one takes the
 * functions that evaluate the protocol's module and an assignment's checks, and returns the handler for requests.
 */
export const GUEST = `(global => {
  'use strict'
  const { parse, stringify } = JSON
  const { isInteger } = Number
  let evaluate, evaluateChecks, setup, instances, signatures, current = null, now = 0, actions = '', count = 0, lines = 0, refusal = null

  ${SHOW}
  const cut = (text, length) => (text.length > length ? text.slice(0, length - 1) + '…' : text)
  const brief = value => cut(show(value), 60)

  // Checks and inspection read a node's state, which can run its getters, proxies and methods.
  function refuse() {
    throw (refusal = new TypeError('A node can act only in start, receive or timeout, but this code ran while its state was being read. Move the action into a handler.'))
  }

  function act(fields) {
    if (++count > ${WORKBENCH_LIMITS.actionsPerStep})
      throw new RangeError('One handler call sent, decided or set timers more than ${WORKBENCH_LIMITS.actionsPerStep} times. Look for a loop that does not end.')
    actions += ',[' + fields + ']'
  }

  function send(to, message) {
    if (typeof message?.type !== 'string')
      throw new TypeError('A message must be an object with a type, such as { type: "vote" }, but it is ' + brief(message) + '.')
    const text = stringify(message)
    if ((message.toJSON !== undefined || !Object.hasOwn(message, 'type')) && typeof parse(text ?? 'null')?.type !== 'string')
      throw new TypeError('The message loses its type as JSON. Make the type a field of the object, and of what toJSON returns.')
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

  const word = ({ keys }) => ((random(keys[0]) * 60466176 + random(keys[1]) * 60466176) % 60466176 | 0).toString(36)

  // The key is the signer's id, a space and the data.
  function signatureOf(instance, key) {
    if (!signatures.has(key)) signatures.set(key, word(instance) + word(instance))
    return signatures.get(key)
  }

  // Signs a key for the adversary, or finds the key of a signature.
  function signForAdversary({ key, signature }) {
    if (key !== undefined) return signatureOf(instances.at(-1), key)
    for (const [each, made] of signatures) if (made === signature) return each
    return null
  }

  const verify = signed =>
    isInteger(signed?.signer) && typeof signed.signature === 'string' && signed.data !== undefined &&
    signatures.get(signed.signer + ' ' + stringify(signed.data)) === signed.signature

  function createNode(instance) {
    const { id } = instance, { n, f, goal, receivers } = setup
    return {
      id, n, f, state: {}, disk: instance.node?.disk ?? {},
      ...(instance.input !== undefined && { input: parse(instance.input) }),
      get now() { return now },
      send(to, message) {
        if (current !== instance) refuse()
        if (!isInteger(to) || to < 0 || to >= receivers)
          throw new RangeError('node.send needs a node id from 0 to ' + (n - 1) + (receivers > n ? ' or a client id up to ' + (receivers - 1) : '') + ' as its first argument, but got ' + brief(to) + '.')
        send(to, message)
      },
      broadcast: message => (current === instance ? send(${BROADCAST}, message) : refuse()),
      setTimer(name, ms) {
        if (current !== instance) refuse()
        if (typeof ms !== 'number' || !(ms >= 0))
          throw new RangeError('node.setTimer needs a name and a time of 0 ms or more, but the time is ' + brief(ms) + '.')
        act('"timer",' + timerName(name) + ',' + Math.min(1e9, Math.max(1, Math.ceil(ms))))
      },
      clearTimer: name => (current === instance ? act('"timer",' + timerName(name) + ',null') : refuse()),
      nextValue() {
        if (current !== instance) refuse()
        const value = instance.letter + ++instance.count
        instance.values.push(value)
        act('"value","' + value + '"')
        return value
      },
      decide(slot, value) {
        if (current !== instance) refuse()
        if (!isInteger(slot) || slot < 0 || (goal === 'value' && slot !== 0))
          throw new RangeError('node.decide(slot, value) needs ' + (goal === 'value' ? 'slot 0' : 'a slot of 0 or more') + ', but the slot is ' + brief(slot) + '.')
        decide(instance, slot, value)
      },
      random: () => (current === instance ? random(instance) : refuse()),
      sign(data) {
        if (current !== instance) refuse()
        const text = stringify(data)
        if (text === undefined) throw new TypeError('node.sign needs JSON data, but got ' + brief(data) + '.')
        return { signer: id, data: parse(text), signature: signatureOf(instance, id + ' ' + text) }
      },
      // Its own function, because a shared one could carry properties from node to node.
      verify: signed => verify(signed)
    }
  }

  function log(...items) {
    if (!setup?.isRecorded || ++lines > ${MAX_OUTPUT_LINES}) return
    count--
    act('"log",' + stringify(cut(items.map(item => (typeof item === 'string' ? item : show(item))).join(' '), ${MAX_SHOWN_LENGTH})))
  }

  // The sandbox takes this function, and calls it when a script compiles code or asks for Proxy.
  const used = {}
  global.noteUse = what => void (current?.node !== undefined && (used[what] = true))
  global.Math.random = () => (current === null ? 0 : random(current))
  ${GUEST_GLOBALS}

  // What a node keeps outside its state and disk: in top-level variables, or on the node object.
  function otherFields({ node, variables }) {
    const fields = {}
    for (const [part, holder] of [['file.', variables()], ['node.', node]])
      for (const key of Object.keys(holder).slice(0, 100))
        if (holder !== node || !['state', 'disk', 'now'].includes(key))
          try { fields[part + key] = cut(show(holder[key]), ${MAX_SHOWN_LENGTH}) } catch {}
    return fields
  }

  function inspect(instance) {
    const fields = {}, { node, constants } = instance
    for (const part of ['state', 'disk']) {
      const holder = node?.[part]
      if (holder === undefined) continue
      if (holder === null || Object.getPrototypeOf(holder) !== Object.prototype) fields[part] = cut(show(holder), ${MAX_SHOWN_LENGTH})
      else for (const key of Object.keys(holder).slice(0, 100)) fields[part + '.' + key] = cut(show(holder[key]), ${MAX_SHOWN_LENGTH})
    }
    // The other fields appear once they have changed, which leaves out constants.
    for (const [name, text] of Object.entries(otherFields(instance)))
      if (constants[name] !== text) {
        delete constants[name]
        fields[name] = text
      }
    return fields
  }

  ${GUEST_DECISIONS}

  ${GUEST_CHECKS}

  function callHandler(request, from, text) {
    if (request === ${Request.start}) {
      current.node = createNode(current)
      current.counters = Object.create(null)
      // A handler has the module as \`this\`, and the probe would tell it that it is Byzantine.
      const { probe, variables, ...module } = evaluate()
      current.module = module
      current.probe = probe
      current.variables = variables
      if (setup.isRecorded) current.constants = otherFields(current)
    }
    const { module, node, mutation } = current
    current.probe(mutation !== null && now >= mutation.at && now < (mutation.until ?? Infinity) ? mutation.condition : 0)
    if (request === ${Request.start}) return module.start(node)
    current.count += current.skipped
    current.skipped = 0
    if (request === ${Request.receive}) return module.receive(node, from, parse(text))
    if (module.timeout === undefined) throw new TypeError('A timer expired, but the file does not export the function timeout(node, name).')
    return module.timeout(node, parse(text))
  }

  function answer(request, instance, text) {
    if (request === ${Request.inspect}) return inspect(instances[instance])
    if (request === ${Request.judge}) return judge(parse(text))
    if (request === ${Request.signature}) return signForAdversary(parse(text))
    if (request === ${Request.exports}) {
      if (instance === 2) return used
      const describe = value => (typeof value === 'function' ? 'function' : typeof value === 'object' ? brief(value) : value)
      return Object.fromEntries(Object.entries(instance === 0 ? evaluate() : evaluateChecks()).map(([name, value]) => [name, describe(value)]))
    }
    setup = parse(text)
    instances = setup.instances.map(each => ({ ...each, values: [], decisions: [], texts: [] }))
    signatures = new Map()
    beginChecks()
    return null
  }

  return (protocol, checks) => {
    evaluate = protocol
    evaluateChecks = checks
    return (packed, text) => {
      const request = packed & 7, instance = (packed >> 3) & 31
      actions = ''
      count = lines = 0
      current = refusal = null
      now = Math.floor(packed / 8192)
      try {
        if (request > ${Request.timeout}) return stringify(answer(request, instance, text))
        current = instances[instance]
        if (checks !== undefined) copies.clear()
        if (callHandler(request, (packed >> 8) & 31, text) instanceof Promise)
          throw new TypeError('A handler cannot be async. Keep what it waits for in node.state, and continue in receive or timeout.')
        return current.probe(0) + actions
      } catch (error) {
        const [name, message, stack] = error instanceof Error ? [error.name, error.message, error.stack] : ['Uncaught', show(error), '']
        return '!' + stringify({ name: cut(String(name), 40), message: cut(String(message), 300), stack: cut(String(stack), 2000), actions, isProtocols: request === ${Request.judge} && isToBlame(stack) })
      }
    }
  }
})`
