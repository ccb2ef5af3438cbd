/** Sends the names that JavaScript's objects inherit, as words, keys and senders' names. */
import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { enableMapSet, produce } from 'immer'
import lodash from 'lodash'
import * as R from 'ramda'
import { describe, expect, it } from 'vitest'
import { StateMachine } from '../stateMachine'

const CONSTRUCTORS = [Object, Array, Map, Set, Function, String, Number, Uint8Array, Object.getPrototypeOf(Uint8Array)]
/** An array's `length` is its own, and the rules may mean to write to it. */
const INHERITED = CONSTRUCTORS.flatMap(each => [each, each.prototype].flatMap(Object.getOwnPropertyNames)).filter(
  name => name !== 'length'
)
const ON_EVERY_OBJECT = Object.getOwnPropertyNames(Object.prototype)

/** Lists each built-in object with its prototype and its properties' values, in an order that does not change. */
function builtIns(): unknown[] {
  const found = new Set(CONSTRUCTORS)
  const listed = []
  for (const object of found) {
    listed.push(Object.getPrototypeOf(object))
    for (const key of Object.getOwnPropertyNames(object).sort()) {
      const { value, get } = Object.getOwnPropertyDescriptor(object, key)
      listed.push(key, value, get)
      if (Object(value) === value) found.add(value)
    }
  }
  return listed
}

function keepingBuiltIns(work) {
  const before = builtIns()
  const outcome = work()
  const after = builtIns()
  expect(after.length).toBe(before.length)
  expect(after.filter((each, at) => !Object.is(each, before[at]))).toEqual([])
  return outcome
}

const input = (action, index, name = 'Ada') => ({ text: JSON.stringify(action), index, name, sender: 'ab', seed: '' })

function run(apply, initial, actions, name?) {
  const machine = new StateMachine({ apply }, initial)
  const refusals = keepingBuiltIns(() => actions.map((action, index) => machine.take(input(action, index, name))))
  return { json: JSON.stringify(machine.state), refusals }
}

const isPlain = value => value?.constructor === Object
const hasPlainPrototype = value => Object.hasOwn(value.constructor.prototype, 'isPrototypeOf')
const merge = (to, from) =>
  Object.keys(from).reduce(
    (result, key) => ({
      ...result,
      [key]: isPlain(from[key]) && isPlain(to[key]) ? merge(to[key], from[key]) : from[key]
    }),
    to
  )
const addOne = (counts, word) => void (counts[word] = (counts[word] ?? 0) + 1)
const CANNOT_TAKE = expect.stringContaining('cannot take the word "constructor"')

enableMapSet()

describe.each(ON_EVERY_OBJECT)('the word %s', word => {
  it.each([
    ['a merge', (state, notes) => merge(state, { notes })],
    ['a test of the prototype', (state, notes) => (hasPlainPrototype(state) ? merge(state, { notes }) : { notes })],
    ['lodash’s merge', (state, notes) => lodash.merge(state, { notes })],
    ['lodash’s cloneDeep', (state, notes) => lodash.merge(lodash.cloneDeep(state), { notes })],
    ['Immer', (state, notes) => produce(state, draft => void Object.assign(draft.notes, notes))],
    ['Ramda', (state, notes) => R.mergeDeepRight(R.clone(state), { notes })],
    ['structuredClone', (state, notes) => merge(structuredClone(state), { notes })]
  ])('is ordinary text and an ordinary name for rules that use %s', (_, addNotes) => {
    const texts = ['hello', word, `a ${word.toUpperCase()}!`, 'bye']
    const apply = (state, text, { index }) => addNotes(state, { [index]: text })
    for (const name of ['Ada', word])
      expect(run(apply, { notes: {}, list: [[1]], seen: new Set() }, texts, name)).toEqual({
        json: JSON.stringify({ notes: Object.fromEntries(texts.entries()), list: [[1]], seen: {} }),
        refusals: [null, null, null, null]
      })
  })

  const countAll = words => words.reduce((counts, each) => (addOne(counts, each), counts), {})
  it.each([
    ['in place', (state, each) => addOne(state.counts, each)],
    ['in a copy', ({ counts }, each) => ({ counts: { ...counts, [each]: (counts[each] ?? 0) + 1 } })],
    ['within a sentence', (state, each) => addOne(state.counts, `the ${each} runs`.split(' ')[1])],
    [
      'after a test with `in`',
      (state, each) => {
        const counts = { ...state.counts }
        if (!(each in counts)) counts[each] = 0
        counts[each]++
        return { counts }
      }
    ],
    [
      'again by each later action',
      ({ words = [] }, each) => ({ counts: countAll([...words, each]), words: [...words, each] })
    ],
    [
      'if the rules allow only that word and one other',
      (state, each) => {
        if (!['a', word].includes(each)) throw new Error('No such option.')
        addOne(state.counts, each)
      }
    ]
  ])('is counted %s', (_, apply) => {
    const { json, refusals } = run(apply, { counts: {} }, ['a', word, word, 'a', 'a'])
    expect(refusals).toEqual([null, null, null, null, null])
    expect(json).toContain(`{"counts":{"a":3,"${word}":2}`)
  })
})

describe('rules that need "constructor" both hidden and there', () => {
  const note = (state, index) => merge(state, { notes: { [index]: 1 } })

  it.each([
    ['count it', (state, word) => addOne(state.counts, word)],
    ['group by it', (state, word) => void (state.counts[word] ??= []).push(1)],
    ['only ask for it', (state, word) => (state.counts[word] ||= 1)],
    ['merge it as a key', (state, word) => Object.assign(state, merge(state, { counts: { [word]: 1 } }))]
  ])('refuse only the action that makes them %s', (_, use) => {
    const apply = (state, word, { index }) => (use(state, word), note(state, index))
    const { json, refusals } = run(apply, { counts: {}, notes: {} }, ['a', 'constructor', 'b'])
    expect(refusals).toEqual([null, CANNOT_TAKE, null])
    expect(Object.values(JSON.parse(json)).map(Object.keys)).toEqual([
      ['a', 'b'],
      ['0', '2']
    ])
  })

  it('take it if they need it in different actions', () => {
    function apply(state, { join }, { name, index }) {
      if (join) return addOne(state.counts, name)
      if (!state.counts[name]) throw new Error('Join first.')
      return note(state, index)
    }
    const { json } = run(apply, { counts: {}, notes: { old: 1 } }, [{ join: true }, {}], 'constructor')
    expect(json).toBe('{"counts":{"constructor":1},"notes":{"1":1,"old":1}}')
  })

  it('refuse it if a library needs it on the prototype, and they ask for it with `in`', () => {
    function apply(counts, word) {
      if (!lodash.isPlainObject(counts)) throw new Error('No object.')
      if (!(word in counts)) counts[word] = 0
      counts[word]++
    }
    expect(run(apply, {}, ['constructor', 'a'])).toEqual({ json: '{"a":1}', refusals: [CANNOT_TAKE, null] })
  })

  it('can count it in a draft of Immer', () => {
    const apply = (state, word) => produce(state, draft => addOne(draft, word))
    expect(run(apply, {}, ['constructor', 'constructor']).json).toBe('{"constructor":2}')
  })
})

describe('an action whose twin fails a check', () => {
  const sha256 = text => createHash('sha256').update(text).digest('hex')
  const NOTED = { json: '{"notes":{"old":1,"new":1}}', refusals: [null] }
  const noteByMerge = state => merge(state, { notes: { new: 1 } })
  const LIBRARIES = [
    ['lodash’s cloneDeep', state => lodash.merge(lodash.cloneDeep(state), { notes: { new: 1 } })],
    ['Immer', state => produce(state, draft => void (draft.notes.new = 1))],
    ['Ramda', state => R.mergeDeepRight(R.clone(state), { notes: { new: 1 } })]
  ]

  describe.each([...LIBRARIES, ['a merge', noteByMerge]])('before %s', (_, note) => {
    it.each([
      [
        'an option of a quiz',
        ({ answer }) => ['a field', 'a constructor'].includes(answer),
        { answer: 'a constructor' }
      ],
      ['a reveal', text => sha256(text) === sha256('Use a copy constructor'), 'Use a copy constructor'],
      ['words in two fields', ({ orientation }) => orientation === 'north', { do: 'construct', orientation: 'north' }]
    ])('is accepted: %s', (_, isValid, action) => {
      function refusing(state, each) {
        if (!isValid(each)) throw new Error('Not valid.')
        return note(state)
      }
      const ignoring = (state, each) => (isValid(each) ? note(state) : state)
      for (const apply of [refusing, ignoring]) expect(run(apply, { notes: { old: 1 } }, [action])).toEqual(NOTED)
    })
  })

  it.each([...LIBRARIES, ['a merge', noteByMerge]])(
    'is accepted before %s if the name is the whole option',
    (_, note) => {
      const apply = (state, answer) => (answer === 'constructor' ? note(state) : state)
      expect(run(apply, { notes: { old: 1 } }, ['constructor'])).toEqual(NOTED)
    }
  )

  it.each([
    // oxlint-disable-next-line no-prototype-builtins -- the usual idiom is what is tested
    ['hasOwnProperty', action => action.hasOwnProperty('why')],
    ['hasOwnProperty', action => ({}).hasOwnProperty.call(action, 'why')],
    ['toString', action => `${action}`],
    ['constructor', action => action.constructor.name]
  ])('is accepted if the option %s goes into a map, and the rules would crash without the name', (option, use) => {
    const voteWith = count => (state, action) => {
      if (action.option !== option) throw new Error('No such option.')
      use(action)
      count(state, action.option)
    }
    const inMap = voteWith((votes, word) => votes.set(word, 1))
    expect(run(inMap, new Map(), [{ option }]).refusals).toEqual([null])
    expect(run(voteWith(addOne), {}, [{ option }])).toEqual({ json: '{}', refusals: [expect.any(String)] })
  })

  describe.each([
    ['constructor', state => noteByMerge(state)],
    ['isPrototypeOf', state => (hasPlainPrototype(state) ? noteByMerge(state) : { notes: {} })]
  ])('never lets the option %s erase what a merge would keep', (option, note) => {
    it.each([
      ['count it', state => addOne(state.counts, option)],
      ['calculate twice with it', ({ counts }, old = counts[option] ?? 0) => (counts[option] = old + old)],
      ['merge only the first time', ({ counts }) => counts[option] !== undefined || (counts[option] = 1)],
      ['group by it', state => (state.counts[option] ??= []).push(1)]
    ])('if the rules %s', (_, use) => {
      const quiz = (state, answer) => (answer === option ? (use(state), note(state)) : state)
      const lenientQuiz = (state, answer) => (answer === option ? note(state) : addOne(state.counts, answer))
      for (const apply of [quiz, lenientQuiz])
        expect(JSON.parse(run(apply, { counts: {}, notes: { old: 1 } }, [option]).json).notes.old).toBe(1)
    })
  })

  it('does not pass a later check for a key that the state lacks', () => {
    function apply(state, { option, payee }) {
      if (option !== 'constructor' || !state.accounts[payee]) throw new Error('No.')
      state.payments++
    }
    const actions = ['constructor', 'valueOf', 'ada'].map(payee => ({ option: 'constructor', payee }))
    expect(run(apply, { accounts: { ada: 1 }, payments: 0 }, actions).refusals).toEqual(['No.', 'No.', null])
  })

  it('is refused with the remedy if the name is a key, and nothing confirms the result', () => {
    const isAllowed = (voted, name) => !voted[name] && ['Ada', 'constructor'].includes(name)
    const ignoring = (voted, _, { name }) => (isAllowed(voted, name) ? { ...voted, [name]: true } : voted)
    function refusing(voted, _, { name }) {
      if (!isAllowed(voted, name)) throw new Error('No.')
      voted[name] = true
    }
    for (const apply of [ignoring, refusing])
      expect(run(apply, {}, [0], 'constructor')).toEqual({ json: '{}', refusals: [CANNOT_TAKE] })
  })

  it('leaves the twin of the next action as useful as before', () => {
    function apply(state, { reveal, note }) {
      if (reveal !== undefined) return void (state.isOpen = sha256(reveal) === sha256('my constructor'))
      if (!state.isOpen) throw new Error('Closed.')
      return merge(state, { notes: { note } })
    }
    const { json } = run(apply, { notes: { old: 1 } }, [{ reveal: 'my constructor' }, { note: 'constructor' }])
    expect(json).toBe('{"notes":{"old":1,"note":"constructor"},"isOpen":true}')
  })
})

describe('a name that the state holds', () => {
  it('is an ordinary key if it comes from the initial state', () => {
    const options = ['constructor', 'cat']
    const initial = { counts: {}, options, byText: new Map([['valueOf', new Set(options)]]) }
    const countAll = ({ byText, counts }) =>
      byText.forEach((words, key) => [key, ...words].map(word => addOne(counts, word)))
    expect(run(countAll, initial, [0]).json).toContain('{"valueOf":1,"constructor":1,"cat":1}')
    const byIndex = (state, at) => addOne(state.counts, state.options[at])
    expect(run(byIndex, initial, [0, 1, 0]).json).toContain('{"constructor":2,"cat":1}')
    function take(state, word) {
      if (!state.options.includes(word) || state.counts[word]) throw new Error('No.')
      state.counts[word] = 1
    }
    expect(run(take, initial, ['constructor', 'constructor']).refusals).toEqual([null, 'No.'])
  })

  it.each([
    ['an index', ({ list }) => list[0]],
    ['a spread', ({ list }) => [...list][0]],
    ['slice', ({ list }) => list.slice(0, 1)[0]],
    ['find', ({ list }) => list.find(() => true)],
    ['filter', ({ list }) => list.filter(() => true)[0]],
    ['reduce', ({ list }) => list.reduce(word => word)],
    ['join', ({ list }) => list.join(' ')],
    ['entries', ({ list }) => list.entries().next().value[1]],
    ['shift', ({ list }) => list.shift()],
    ['an object’s keys', ({ object }) => Object.keys(object)[0]],
    ['an object’s values', ({ object }) => Object.values(object)[0]],
    ['a map’s get', ({ map }) => map.get(0)],
    ['a map’s entries', ({ map }) => [...map][0][1]],
    ['a set', ({ set }) => [...set][0]],
    ['structuredClone', state => structuredClone(state).list[0]],
    ['JSON', state => JSON.parse(JSON.stringify(state)).list[0]]
  ])('is an ordinary key if the rules get it through %s', (_, wordOf) => {
    const word = 'constructor'
    const initial = {
      counts: {},
      list: [word],
      object: { [word]: word },
      map: new Map([[0, word]]),
      set: new Set([word])
    }
    function apply(state) {
      try {
        addOne(state.counts, wordOf(state))
      } catch {
        state.hasFailed = true
      }
    }
    const { json } = run(apply, initial, [0])
    expect(json).toContain('{"counts":{"constructor":1}')
    expect(json).not.toContain('hasFailed')
  })

  it('cannot be stored over a method by a player of that name', () => {
    // oxlint-disable-next-line no-prototype-builtins -- the usual idiom is what is tested
    const apply = (players, _, { name }) => void (players[name] = players.hasOwnProperty(name) ? 1 : 0)
    expect(run(apply, {}, [0], 'hasOwnProperty').refusals).toEqual([expect.stringContaining('cannot take')])
  })

  it('is an ordinary key for a later action that also clones the state', () => {
    function apply(state, word) {
      const next = lodash.cloneDeep(state)
      if (word !== null) next.words.push(word)
      else for (const each of next.words) (next.groups[each] ??= []).push(1)
      return next
    }
    expect(run(apply, { words: [], groups: {} }, ['constructor', null, null])).toEqual({
      json: '{"words":["constructor"],"groups":{"constructor":[1,1]}}',
      refusals: [null, null, null]
    })
  })

  it.each([
    ['in place', (counts, word, count) => void (counts[word] = count)],
    ['in a copy', (counts, word, count) => ({ ...counts, [word]: count })]
  ])('cannot be stored %s over a method that the rules call', (_, store) => {
    // oxlint-disable-next-line no-prototype-builtins -- the usual idiom is what is tested
    const apply = (counts, word) => store(counts, word, counts.hasOwnProperty(word) ? counts[word] + 1 : 1)
    expect(run(apply, {}, ['hasOwnProperty', 'cat'])).toEqual({
      json: '{"cat":1}',
      refusals: [expect.stringContaining('cannot take'), null]
    })
  })

  it('keeps a chain of words going', () => {
    function apply(state, word) {
      if (word[0] !== state.last || state.used[word]) throw new Error('No.')
      state.used[word] = true
      state.last = word.at(-1)
    }
    expect(run(apply, { last: 'c', used: {} }, ['constructor', 'rat', 'toString']).refusals).toEqual([null, null, null])
  })
})

describe('a path to a built-in object', () => {
  const writeAt = (grid, path) => void (path.slice(0, -1).reduce((at, key) => at[key], grid)[path.at(-1)] = 1)
  const containers = { array: [[0]], map: new Map(), set: new Set(), bytes: new Uint8Array(1), text: 'a', number: 1 }

  it.each([
    'array constructor isArray',
    'array constructor prototype push',
    'array constructor constructor prototype apply',
    'array constructor from marker',
    'array constructor propertyIsEnumerable propertyIsEnumerable',
    'array push apply',
    'array map call',
    'array __proto__ marker',
    'array push constructor prototype call',
    'map get marker',
    'map constructor prototype get',
    'set constructor marker',
    'bytes fill marker',
    'bytes constructor from',
    'text constructor raw',
    'text split apply',
    'number constructor isInteger'
  ])('is refused, in the state and in a copy: %s', path => {
    for (const start of [state => state, state => structuredClone(state)]) {
      const apply = (state, keys) => writeAt(start(state), keys)
      expect(run(apply, containers, [path.split(' '), ['array', 0, 0]]).refusals).toEqual([expect.any(String), null])
    }
  })

  it('is refused if an earlier action has put it into the state', () => {
    const apply = (state, keys) => (keys === null ? writeAt(state, state.path) : void (state.path = keys))
    for (const word of ['concat', 'reverse', 'constructor'])
      expect(run(apply, containers, [['array', word, 'marker'], null]).refusals).toEqual([null, expect.any(String)])
  })

  it.each(['"\\u0063onstructor"', '"CON-STRUC-TOR"', '"cónstructor"'])('is found in %s', text => {
    const keyOf = word =>
      word
        .normalize('NFD')
        .toLowerCase()
        .replaceAll(/[^a-z]/g, '')
    const machine = new StateMachine({ apply: (state, word) => void ((state[keyOf(word)] ??= {}).marker = 1) }, {})
    expect(keepingBuiltIns(() => machine.take({ ...input(0, 0), text }))).toBeNull()
    expect(JSON.stringify(machine.state)).toBe('{"constructor":{"marker":1}}')
  })

  it('leaves methods alone whose names are kinds of action', () => {
    function apply(state, { kind }) {
      if (kind === 'add') state.tags.add(1)
      else state.list.push([...state.tags].join())
    }
    const { json } = run(apply, { tags: new Set(), list: [] }, [{ kind: 'add' }, { kind: 'push' }, { kind: 'join' }])
    expect(json).toBe('{"tags":{},"list":["1","1"]}')
  })
})

const initial = () => ({
  counts: {},
  bare: Object.create(null),
  groups: {},
  grid: [[0, 0]],
  notes: {},
  map: new Map(),
  bytes: new Uint8Array(2),
  words: []
})

const STEPS = {
  count: (state, a) => addOne(state.counts, a),
  countBare: (state, a) => addOne(state.bare, a),
  group: (state, a, b) => void ((state.groups[a] ??= {})[b] ??= []).push(a),
  paint: (state, a, b) => void (state.grid[a][b] = 1),
  paintCopy: (state, a, b, c) => void (state.grid.map(row => [...row])[a][b][c] = 1),
  store: (state, a, b) => void state.map.set(a, b),
  intoMap: (state, a, b) => void (state.map[a][b] = 1),
  intoBytes: (state, a, b) => void (state.bytes[a][b] = 1),
  remember: (state, a) => void state.words.push(a),
  merge: (state, a) => void (state.notes = merge(state.notes, { all: { [state.words.length]: a } })),
  lodash: (state, a) => void lodash.merge(state.notes, { last: { text: a } }),
  immer: (state, a) => void (state.notes = produce(state.notes, draft => void (draft.immer = a))),
  ramda: (state, a) => void (state.notes = R.mergeDeepRight(state.notes, { ramda: { text: a } }))
}

function apply(state, steps, { name }) {
  for (const [step, ...words] of steps) STEPS[step](state, ...words.map(word => word ?? name))
}

const toJson = state => JSON.stringify({ ...state, map: [...state.map] })

/** Runs ordinary JavaScript on words that nothing inherits. @returns null if the last action throws */
function reference(actions): string | null {
  const mark = word => (typeof word === 'string' ? `~${word}` : word)
  let state = initial()
  try {
    for (const { steps, name } of actions) {
      apply(
        state,
        steps.map(([step, ...words]) => [step, ...words.map(mark)]),
        { name: mark(name) }
      )
      state = { ...state, notes: structuredClone(state.notes) }
    }
    if (state.grid.some(row => Object.keys(row).some(key => key.startsWith('~')))) return null
    return toJson(state).replaceAll('~', '')
  } catch {
    return null
  }
}

it('gives the sender, another reader and a restarted one the state of ordinary words', { tags: 'costly' }, async () => {
  const text = fc.oneof(
    fc.constantFrom(...INHERITED),
    fc.constantFrom(...ON_EVERY_OBJECT),
    fc.constantFrom('constructor', 'prototype', 'a')
  )
  // Null stands for the sender's name.
  const word = fc.oneof({ weight: 4, arbitrary: text }, fc.constantFrom(null, 0))
  const step = fc.tuple(fc.constantFrom(...Object.keys(STEPS)), word, word, word)
  const action = fc.record({ steps: fc.array(step, { minLength: 1, maxLength: 2 }), name: text })
  const check = actions => {
    const [sender, reader, restarted] = [0, 1, 2].map(() => new StateMachine({ apply }, initial()))
    const inputs = actions.map(({ steps, name }, index) => input(steps, index, name))
    const accepted = []
    for (const [index, each] of inputs.entries()) {
      sender.tryOut(inputs.slice(index, index + 2))
      const refusal = reader.take(each)
      expect(sender.take(each)).toBe(refusal)
      const expected = reference([...accepted, actions[index]])
      if (refusal === null) accepted.push(actions[index])
      else if (expected !== null && !ON_EVERY_OBJECT.some(name => each.text.includes(name) || each.name === name))
        throw new Error(`An innocent action was refused: ${refusal}`)
      expect([toJson(sender.state), toJson(reader.state)]).toEqual([reference(accepted), reference(accepted)])
    }
    for (const each of inputs) restarted.take(each)
    expect(toJson(restarted.state)).toBe(toJson(reader.state))
  }
  await fc.assert(
    fc.property(fc.array(action, { minLength: 1, maxLength: 6 }), actions => keepingBuiltIns(() => check(actions))),
    { numRuns: 150 }
  )
})
