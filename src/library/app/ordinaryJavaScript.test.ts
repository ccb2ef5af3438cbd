/**
 * Compares applications with a reference that replays the accepted actions on plain objects.
 * @module-tag slow
 */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { START_CURSOR } from '#shared/apps/channels'
import { NodeListeners } from '../nodeListeners.ts'
import { Outbox } from '../outbox/outbox.ts'
import { followChannel } from './followChannel.ts'
import { openApp } from './openApp.ts'

const KEYS = ['a', 'b', 'c', '2', '10', 'push', 'size']

function initialState(size: number) {
  const shared = { votes: 0 }
  const bytes = Uint8Array.from({ length: 8 + size }, (_, at) => at)
  const list = [shared, ...Array.from({ length: size }, (_, at) => (at % 3 === 0 ? { at } : at))]
  return {
    list,
    again: { list },
    sparse: new Array(3 + size),
    byId: { a: shared, b: [1, [2]], c: 3 },
    map: new Map<unknown, unknown>([
      ['a', shared],
      [shared, new Float64Array(2)],
      ['b', 2]
    ]),
    set: new Set([1, shared, 'a']),
    bytes,
    window: bytes.subarray(2, 6)
  }
}

const isObject = value => typeof value === 'object' && value !== null

function childrenOf(value): unknown[] {
  if (value instanceof Map) return [...value].flat()
  if (value instanceof Set || Array.isArray(value)) return [...value]
  return ArrayBuffer.isView(value) ? [] : Object.values(value)
}

/** Follows a path of child numbers as far as it leads through objects. */
function find(state, path: number[]) {
  let found = state
  for (const step of path) {
    const objects = childrenOf(found).filter(isObject)
    if (objects.length > 0) found = objects[step % objects.length]
  }
  return found
}

const VALUES = {
  number: (_, { n }) => n,
  existing: (state, { from }) => find(state, from),
  object: (state, { n, from }) => ({ n, link: find(state, from) }),
  bare: (_, { n }) => Object.assign(Object.create(null), { n }),
  array: (_, { n }) => Array.from({ length: n * 10 }, (__, at) => (at === 1 ? { at } : at)),
  map: (state, { n, from }) => new Map([[find(state, from), { n }]]),
  set: (_, { n }) => new Set([{ n }, n]),
  bytes: (_, { n }) => Int16Array.of(n, 1),
  copy(state, { n, from }) {
    const original = find(state, from)
    if (Array.isArray(original)) return n % 2 === 0 ? [...original, { n }] : [{ n }, ...original.slice(1)]
    if (ArrayBuffer.isView(original)) return original.subarray(1)
    return original instanceof Map || original instanceof Set ? new original.constructor(original) : { ...original }
  },
  clone: (state, { from }) => structuredClone(find(state, from)),
  date: () => new Date(0)
}

const ARRAY_EDITS = [
  (array, value) => array.push(value),
  (array, value) => array.unshift(value, 1),
  (array, value, n) => (array[n] = value),
  (array, value, n) => (array[2000 + n] = value),
  (array, value, n) => array.splice(n - 4, n % 3, value),
  (array, value, n) => array.fill(value, n, n + 2),
  (array, value, n) => array.forEach((_, at, own) => at === n && (own[at] = value)),
  (array, value) => array.push(array.indexOf(value)),
  array => array.pop(),
  array => array.shift(),
  array => array.reverse(),
  array => array.sort((a, b) => Number(isObject(a)) - Number(isObject(b))),
  (array, _, n) => array.splice(-n),
  (array, _, n) => Reflect.deleteProperty(array, n),
  (array, _, n) => (array.length = Math.max(0, array.length + n - 5))
]
const OBJECT_EDITS = [
  (object, value, n) => (object[KEYS[n % KEYS.length]] = value),
  (object, value) => Object.assign(object, { list: value }),
  (object, _, n) => Reflect.deleteProperty(object, KEYS[n % KEYS.length]),
  object => (object.order = Object.keys(object).join())
]
const MAP_EDITS = [
  (map, value, n) => map.set(KEYS[n % KEYS.length], value),
  (map, value, n) => map.set(value, n),
  (map, value) => map.delete(value),
  map => map.delete(map.keys().next().value),
  map => map.set('order', [...map.keys()].map(key => typeof key).join()),
  map => map.clear()
]
const SET_EDITS = [
  (set, value) => set.add(value),
  (set, value, n) => set.add(value).add(n),
  (set, value) => set.delete(value),
  set => set.delete([...set][0]),
  set => set.clear()
]
const BYTES_EDITS = [(bytes, _, n) => (bytes[n % 4] = n), (bytes, _, n) => bytes.fill(n), bytes => bytes.reverse()]

function editsFor(target) {
  if (Array.isArray(target)) return ARRAY_EDITS
  if (target instanceof Map) return MAP_EDITS
  if (target instanceof Set) return SET_EDITS
  return ArrayBuffer.isView(target) ? BYTES_EDITS : OBJECT_EDITS
}

function apply(state, { steps, ending }) {
  for (const step of steps) {
    const target = find(state, step.at)
    const edits = editsFor(target)
    const value = VALUES[step.value](state, step)
    edits[step.edit % edits.length](target, value, step.n)
    // An object that has just been stored is still the same object.
    if (step.value === 'object') value.n++
  }
  if (ending === 'throw') throw new Error('No.')
  return ending === 'copy' ? { ...state } : undefined
}

/** Lists every object once, with its keys in order, its holes, and the numbers of the objects that it holds. */
function describeGraph(root) {
  const numbers = new Map([[root, 0]])
  const name = value => {
    if (!isObject(value)) return value
    if (!numbers.has(value)) numbers.set(value, numbers.size)
    return `#${numbers.get(value)}`
  }
  const lines = []
  for (const value of numbers.keys()) {
    const tag = Object.prototype.toString.call(value)
    if (value instanceof ArrayBuffer) lines.push([tag, new Uint8Array(value).join()])
    else if (ArrayBuffer.isView(value)) lines.push([tag, name(value.buffer), value.byteOffset, value.byteLength])
    else if (value instanceof Map || value instanceof Set) lines.push([tag, childrenOf(value).map(name)])
    else {
      const entries = Object.entries(value).map(([key, part]) => `${key}=${name(part)}`)
      lines.push([tag, value.length, entries])
    }
  }
  return JSON.stringify(lines)
}

/** Knows no undo: it runs all accepted actions again from the start. */
function reference(size: number, actions: unknown[]) {
  const replay = list => list.reduce((state, action) => apply(state, action) ?? state, initialState(size))
  const accepted = []
  for (const action of actions) {
    const isAccepted = action.ending !== 'throw' && !describeGraph(replay([...accepted, action])).includes('Date')
    if (isAccepted) accepted.push(action)
  }
  return describeGraph(replay(accepted))
}

/** Opens an application on a node whose channel the test fills. */
async function openOnScriptedChannel(size: number) {
  const status = { publicKey: 'own', name: 'Ada', finalHeight: 0, connection: null, divergence: null }
  const step = messages => ({ ok: true, value: { messages, cursor: START_CURSOR, progress: null, finalHeight: 0 } })
  let nextRead = deferred()
  const first = [step([])]
  const node = {
    status: () => status,
    transactions: () => [],
    journalled: async () => ({ ok: true, value: [] }),
    subscribe: () => 0,
    unsubscribe: () => undefined,
    readChannel: async () => first.pop() ?? nextRead.promise
  }
  const listeners = new NodeListeners(() => undefined)
  listeners.follow(node)
  const app = await openApp(
    { listeners, node, follow: (...args) => followChannel(listeners, ...args), outbox: new Outbox(listeners) },
    { channel: 'test', initial: initialState(size), apply }
  )
  async function finalise(actions: unknown[]) {
    const length = app.length + actions.length
    const read = nextRead
    await new Promise(setImmediate)
    nextRead = deferred()
    const message = (action, at) => {
      const index = app.length + at
      return { index, nonce: index, sender: 'other', name: 'Bob', text: JSON.stringify(action), seed: '' }
    }
    read.resolve(step(actions.map(message)))
    while (app.length < length && app.failure === null) await new Promise(setImmediate)
  }
  return { app, finalise }
}

function deferred() {
  let resolve
  const promise = new Promise(settle => (resolve = settle))
  return { promise, resolve }
}

const path = fc.array(fc.nat(8), { maxLength: 3 })
const step = fc.record({
  at: path,
  from: path,
  edit: fc.nat(1000),
  n: fc.nat(9),
  value: fc.constantFrom(...Object.keys(VALUES))
})
const action = fc.record({
  steps: fc.array(step, { minLength: 1, maxLength: 4 }),
  ending: fc.constantFrom('change', 'change', 'copy', 'throw', 'throw')
})
const block = fc.record({ tried: action, actions: fc.array(action, { minLength: 1, maxLength: 4 }) })

it.each([
  [0, 80],
  [100, 40],
  [5000, 3]
])('reaches the state of ordinary JavaScript, beside %i further values', async (size, numRuns) => {
  await fc.assert(
    fc.property(fc.array(block, { minLength: 1, maxLength: 5 }), async blocks => {
      const { app, finalise } = await openOnScriptedChannel(size)
      const history = []
      const published = []
      for (const { tried, actions } of blocks) {
        const preview = app.preview(tried)
        expect(describeGraph(preview.ok ? preview.value : app.state)).toBe(reference(size, [...history, tried]))
        history.push(...actions)
        await finalise(actions)
        published.push([app.state, reference(size, history)])
      }
      app.stop()
      // Later actions must not have changed an earlier state either.
      for (const [state, expected] of published) expect(describeGraph(state)).toBe(expected)
    }),
    { numRuns }
  )
})
