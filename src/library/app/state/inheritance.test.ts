/** Sends the names that JavaScript's objects inherit, as words, keys and senders' names. */
import { produce } from 'immer'
import { describe, expect, it, onTestFinished } from 'vitest'
import { StateMachine } from '../stateMachine.ts'

const INHERITED = Object.getOwnPropertyNames(Object.prototype)
const BUILT_INS = [Object, Array, Function, Map].flatMap(each => [each, each.prototype])

const input = (action, index = 0) => ({ text: JSON.stringify(action), index, name: 'Ada', sender: 'ab', seed: '' })
const addOne = (counts, word) => void (counts[word] = (counts[word] ?? 0) + 1)

function run(apply, initial, actions) {
  const reports = []
  const machine = new StateMachine({ apply }, initial, text => reports.push(text))
  const refusals = actions.map((action, index) => machine.take(input(action, index)))
  return { machine, json: JSON.stringify(machine.state), refusals, reports }
}

/** Returns the built-in objects and methods that have got a property "marker", and removes it. */
function markedBuiltIns() {
  const valuesOf = holder => Object.values(Object.getOwnPropertyDescriptors(holder)).map(({ value }) => value)
  const all = [...BUILT_INS, ...BUILT_INS.flatMap(valuesOf)].filter(each => Object(each) === each)
  return all.filter(each => Object.hasOwn(each, 'marker') && Reflect.deleteProperty(each, 'marker'))
}

describe.each(INHERITED)('the word %s', word => {
  const inNew = (state, each) => {
    state.next ??= {}
    state.next.deeper ??= { list: [] }
    state.next.deeper.list[0] ??= {}
    addOne(state.next.deeper.list[0], each)
  }
  const inClone = (state, each) => {
    const next = structuredClone(state)
    addOne(next.counts, each)
    return next
  }

  it.each([
    ['in place', (state, each) => addOne(state.counts, each)],
    ['in a copy', ({ counts }, each) => ({ counts: { ...counts, [each]: (counts[each] ?? 0) + 1 } })],
    ['in a clone', inClone],
    ['in an object that the action has just stored', (state, each) => addOne((state.next ??= {}), each)],
    ['in an object within that', (state, each) => addOne((state.next ??= { a: [{}] }).a[0], each)],
    ['in an object that the action has added to a new one', inNew],
    ['in a new element', ({ list }, each) => addOne((list[0] ??= {}), each)],
    ['in a map’s new value', ({ map }, each) => addOne(map.get(0) ?? map.set(0, {}).get(0), each)],
    ['after the rules have frozen an object', (state, each) => (Object.freeze(state.list), addOne(state.counts, each))]
  ])('is put together from letters and counted %s', (_, count) => {
    const apply = (state, letters) => count(state, letters.join(''))
    const actions = [word, word, 'a'].map(each => each.split(''))
    const { machine, refusals } = run(apply, { counts: {}, list: [], map: new Map() }, actions)
    expect(refusals).toEqual([null, null, null])
    const json = JSON.stringify(machine.state, (_, value) => (value instanceof Map ? [...value] : value))
    expect(json).toContain(`{"${word}":2,"a":1}`)
  })

  it('is missing for readers, in a trial, and after an undo', () => {
    function apply(state, isRefused) {
      addOne(state.counts, word)
      state.added = {}
      if (isRefused) throw new Error('No.')
    }
    const { machine } = run(apply, { counts: {}, list: [{}] }, [true])
    const tried = machine.tryOut([input(false)]).state
    expect(tried.counts[word]).toBe(1)
    for (const object of [machine.state, machine.state.counts, machine.state.list[0], machine.working, tried.added])
      expect([object[word], word in object]).toEqual([undefined, false])
  })
})

it('runs the rules once for such a word, and leaves Object.prototype as it is', () => {
  const seen = []
  run((counts, word) => (seen.push({}.constructor), addOne(counts, word)), {}, ['constructor'])
  expect(seen).toEqual([Object])
})

it('gives a constant of the rules its prototype back, also after a refusal', () => {
  const team = { scores: {} }
  function apply(state, isRefused) {
    state.team = team
    if (isRefused) throw new Error('No.')
  }
  for (const isRefused of [false, true]) {
    run(apply, {}, [isRefused])
    expect(team).toStrictEqual({ scores: {} })
  }
})

it('examines a new object a limited number of times while an action fills it', () => {
  let reads = 0
  const watched = Object.defineProperty({}, 'field', { enumerable: true, get: () => ++reads })
  function apply(state) {
    state.list = [watched]
    for (let at = 0; at < 5000; at++) state.list.push({ at })
  }
  expect(run(apply, {}, [0]).refusals).toEqual([null])
  expect(reads).toBeLessThan(200)
})

it('works with Immer', () => {
  const apply = (state, word) => produce(state, draft => addOne(draft.counts, word))
  expect(run(apply, { counts: {} }, ['constructor', 'constructor']).json).toBe('{"counts":{"constructor":2}}')
})

describe('an array of the state', () => {
  const writeAt = (state, path) => void (path.reduce((at, key) => at[key], state).marker = 1)

  it.each([
    'constructor',
    'constructor prototype',
    'constructor constructor',
    'push',
    'push call',
    'map apply call',
    'toString',
    '__proto__'
  ])('does not lead to a built-in object by the keys %s', path => {
    const { refusals } = run(writeAt, [[0]], [path.split(' ')])
    expect([refusals, markedBuiltIns()]).toEqual([[expect.any(String)], []])
  })

  it('refuses a calculation with a method', () => {
    const apply = (state, at) => void (state.total = (state.list[at] ?? 0) + 1)
    expect(run(apply, { list: [] }, ['push', 'constructor']).json).toBe('{"list":[]}')
  })

  it('keeps its methods, however they are called', () => {
    function apply(state) {
      const { list } = state
      list.push.apply(list, [1, 2])
      list.push.bind(list)(3)
      state.seen = [new list.constructor(2).length, list.flatMap(each => [each]), `${list}`, list instanceof Array]
    }
    expect(run(apply, { list: [] }, [0]).json).toBe('{"list":[1,2,3],"seen":[2,[1,2,3],"1,2,3",true]}')
    expect(run(list => void String(list.constructor), [], [0]).refusals).toEqual([null])
  })
})

it('tracks the methods that a late polyfill gives sets', () => {
  const { add } = Set.prototype
  function apply(set, word) {
    set.addAll(word)
    if (word === 'refused') throw new Error('No.')
  }
  const { machine } = run(apply, new Set(), [])
  const before = machine.state
  onTestFinished(() => void Reflect.deleteProperty(Set.prototype, 'addAll'))
  Set.prototype.addAll = function (...values) {
    for (const value of values) add.call(this, value)
  }
  machine.take(input('kept'))
  machine.take(input('refused'))
  machine.tryOut([input('tried')])
  expect([before, machine.state, machine.working].map(set => [...set])).toEqual([[], ['kept'], ['kept']])
})

/* oxlint-disable no-prototype-builtins -- the old idiom is what is tested */
describe('a call of hasOwnProperty', () => {
  const REMEDY = expect.stringContaining('Object.hasOwn(object, key)')

  it.each([
    ['the state', state => state],
    ['a clone', state => structuredClone(state)],
    ['a new object', state => (state.added = {})],
    ['a frozen state', state => Object.freeze(state)]
  ])('on %s stops the rules with the remedy', (_, objectOf) => {
    function apply(state, word) {
      state.words.push(word)
      if (word === 'ask') objectOf(state).hasOwnProperty(word)
    }
    const { machine, json, reports } = run(apply, { words: [] }, ['first', 'ask', 'later'])
    expect([machine.fault, reports, json]).toEqual([REMEDY, [REMEDY], '{"words":["first"]}'])
    expect(machine.working.hasOwnProperty).toBeUndefined()
  })

  it('only prints the remedy while the action is pending', () => {
    const { machine, reports } = run(state => void state.hasOwnProperty('a'), {}, [])
    machine.tryOut([{ ...input(0), isPending: true }])
    expect([machine.fault, reports]).toEqual([null, [REMEDY]])
  })

  it('cannot be feigned by a stranger, to stop other rules', () => {
    function apply(counts, action) {
      addOne(counts, action.word)
      if (action.hasOwnProperty('error')) throw new TypeError(action.error)
    }
    const word = 'hasOwnProperty'
    const actions = [{ word, hasOwnProperty: 1 }, { word, error: 'state.hasOwnProperty is not a function' }, { word }]
    const { machine, json } = run(apply, {}, actions)
    expect([machine.fault, json]).toEqual([null, '{"hasOwnProperty":1}'])
  })
})

it('names the remedy for turning an object of the state into a text', () => {
  const { machine, reports } = run(state => void (state.text = `${state}`), {}, [0])
  expect([machine.fault, reports]).toEqual([null, [expect.stringContaining('JSON.stringify(object)')]])
})
