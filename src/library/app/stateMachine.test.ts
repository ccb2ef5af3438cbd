/** @module-tag slow */
import { freeze } from 'immer'
import { describe, expect, it, vi } from 'vitest'
import { stateToJson } from './stateJson.ts'
import { StateMachine } from './stateMachine.ts'

const BLOCK = { sender: 'ab', name: 'Ada', height: 1, time: 2, seed: '0123456789abcdef'.repeat(4) }

function run(apply, initial, texts: string[], name = BLOCK.name) {
  const reports: string[] = []
  const machine = new StateMachine({ apply }, initial, text => reports.push(text))
  const refusals = texts.map((text, index) => machine.take({ ...BLOCK, name, text, index }))
  return { state: machine.state, refusals, reports, machine }
}

const texts = (...actions: unknown[]) => actions.map(action => JSON.stringify(action))

describe('an application’s state machine', () => {
  it('refuses what is not JSON, and what makes apply fail', () => {
    const { state, refusals } = run((sum: number, { by }: { by: number }) => sum + by.valueOf(), 0, [
      '{"by":1}',
      '{',
      '',
      'null',
      '{"by":2}'
    ])
    expect(state).toBe(3)
    expect(refusals.map(refusal => refusal !== null)).toEqual([false, true, true, true, false])
  })

  it('names the mistake in an apply that is async or stores a class', () => {
    expect(run(async () => Promise.reject(new Error('x')), 0, ['1']).refusals[0]).toMatch(/must not be async/)
    expect(run(() => ({ at: new Date(0) }), {}, ['1'])).toMatchObject({
      state: {},
      refusals: [expect.stringMatching(/holds a Date/)]
    })
  })

  it('never changes an object that apply returns from outside', () => {
    const initial = { cells: [0] }
    const apply = (state, action) => (action === 'reset' ? initial : void state.cells.push(action))
    expect(run(apply, initial, ['1', '"reset"', '2', '"reset"', '3']).state).toEqual({ cells: [0, 3] })
    expect(initial).toEqual({ cells: [0] })
  })

  it('keeps a key named __proto__ as data', () => {
    const { state } = run((_, action) => ({ action }), {}, ['{"__proto__":{"price":9}}'])
    expect(state.action.price).toBeUndefined()
    expect(Object.keys(state.action)).toEqual(['__proto__'])
  })

  it('gives each action its own evenly spread random numbers, the same for every reader', () => {
    const draw = () =>
      run((all, _, { random }) => void all.push(random(), random()), [], new Array(2000).fill('0')).state
    const numbers = draw()
    expect(draw()).toEqual(numbers)
    expect(new Set(numbers).size).toBe(4000)
    for (let face = 0; face < 4; face++)
      expect(numbers.filter((number: number) => Math.floor(number * 4) === face).length).toBeGreaterThan(900)
  })

  it.each([0, 5000])('refuses only the action that stores a Date, beside %i other values', size => {
    const apply = (state, action, { time }) => void state.log.push(action === 'end' ? new Date(time) : action)
    const { state, refusals } = run(apply, { grid: Array(size).fill(0), log: [] }, texts('kept', 'end', 'later'))
    expect(state.log).toEqual(['kept', 'later'])
    expect(refusals).toEqual([null, expect.stringContaining('holds a Date'), null])
  })

  it('accepts a Date in an object that the action has taken out of the state', () => {
    function apply(state, _, { time }) {
      const job = state.queue.shift()
      job.at = new Date(time)
      state.done.push(job.at.toISOString())
    }
    const { state } = run(apply, { queue: [{}], done: [] }, texts(0))
    expect(state).toEqual({ queue: [], done: ['1970-01-01T00:00:00.002Z'] })
  })

  it('refuses an index that would make an array enormous', () => {
    const { state, refusals } = run((cells, at) => void (cells[at] = 1), [0], texts(4e9, 1))
    expect([state, refusals]).toEqual([
      [0, 1],
      [expect.stringContaining('use a Map'), null]
    ])
  })

  it('examines neither holes nor unchanged elements to publish a state', () => {
    const items = Array.from({ length: 1000 }, () => ({ tags: [] }))
    function apply(state, at) {
      state.cells[at] = {}
      state.items[at % 1000].tags.push(at)
    }
    const { machine } = run(apply, { cells: [], items }, texts(16_777_215))
    const lookups = vi.spyOn(WeakMap.prototype, 'get')
    machine.take({ ...BLOCK, text: '1', index: 1 })
    const { cells, items: published } = machine.state
    const lookupCount = lookups.mock.calls.length
    lookups.mockRestore()
    expect(lookupCount).toBeLessThan(100)
    expect([Object.keys(cells), published[1].tags]).toEqual([['1', '16777215'], [1]])
  })

  it('writes a state with a large index without its holes', () => {
    const { state } = run((cells, at) => void (cells[at] = 1), [], texts(16_777_215))
    expect(stateToJson(state)).toBe('{"16777215":1,"length":16777216}')
  })

  it('refuses an action that stores the buffer of a typed array', () => {
    const { refusals } = run(state => void (state.buffer = state.bytes.buffer), { bytes: new Uint8Array(1) }, texts(0))
    expect(refusals).toEqual([expect.stringContaining('ArrayBuffer')])
  })

  it('survives rules that throw a part of the action', () => {
    const apply = (_, action) => {
      throw action
    }
    const { refusals } = run(apply, 0, texts({ name: 'TypeError', toString: 1 }, { message: { toString: 1 } }))
    expect(refusals).toEqual(['The action is refused.', 'The action is refused.'])
  })

  it('holds a chain of objects that is deeper than the stack', () => {
    const apply = head => {
      for (let i = 0; i < 20_000; i++) head = { next: head }
      return head
    }
    let length = 0
    for (let link = run(apply, null, texts(0)).state; link !== null; link = link.next) length++
    expect(length).toBe(20_000)
  })

  it('keeps the identity of whatever an action has not changed, also in a trial', () => {
    const initial = { items: [{ votes: 0 }, { votes: 0 }], tags: new Set(['a']), bytes: new Uint8Array(9) }
    function apply(state, at) {
      state.items[at].votes += state.tags.size + state.bytes[0]
      if (state.items[at].votes > 1) throw new Error('Once is enough.')
    }
    const { machine, state: before } = run(apply, initial, [])
    const trial = machine.tryOut([{ ...BLOCK, text: '0', index: 0 }]).state
    expect(machine.state).toBe(before)
    machine.take({ ...BLOCK, text: '0', index: 0 })
    const after = machine.state
    for (const state of [trial, after]) {
      expect(state.items[0]).toEqual({ votes: 1 })
      expect(Object.isFrozen(state.items[0])).toBe(true)
      expect(state.items[1]).toBe(before.items[1])
      expect(state.tags).toBe(before.tags)
      expect(state.bytes).toBe(before.bytes)
    }
    expect(before.items[0]).toEqual({ votes: 0 })
    expect(machine.take({ ...BLOCK, text: '0', index: 1 })).toBe('Once is enough.')
    expect(machine.state).toBe(after)
  })

  it('neither runs earlier actions again nor replaces any object to undo a refusal', () => {
    const seen = []
    function apply(state, at) {
      seen.push(state.items[0])
      state.items[at].votes++
      if (at % 2 === 1) throw new Error('No.')
    }
    const items = Array.from({ length: 5000 }, () => ({ votes: 0 }))
    run(apply, { items }, texts(...items.keys()).slice(0, 100))
    expect([seen.length, new Set(seen).size]).toEqual([100, 1])
  })

  const clone = structuredClone
  it.each([
    ['structuredClone', state => structuredClone(state)],
    ['another name for structuredClone', state => clone(state)],
    ['Object.freeze', state => ({ ...Object.freeze(state), list: [...Object.freeze(state.list)] })],
    ['Object.defineProperty', state => Object.defineProperty(state, 'extra', { value: 1 })],
    [
      'property descriptors',
      state => (state.list, Object.create(Object.prototype, Object.getOwnPropertyDescriptors(state)))
    ]
  ])('runs rules that use %s', (_, prepare) => {
    const apply = (state, action) => {
      const next = prepare(state)
      next.list.push(action)
      return next
    }
    const initial = { list: Array(100).fill(0), names: new Map([['a', {}]]) }
    const { state, refusals } = run(apply, initial, texts(1, 2))
    expect(refusals).toEqual([null, null])
    expect(state).toEqual({ ...initial, list: [...initial.list, 1, 2] })
  })

  it('gives real typed arrays to built-in functions', () => {
    const apply = state => void (state.text = new TextDecoder().decode(state.bytes))
    expect(run(apply, { bytes: Uint8Array.of(104, 105) }, texts(0)).state.text).toBe('hi')
  })
})

describe('a pending trial', () => {
  const trial = (action: unknown) => [{ ...BLOCK, text: JSON.stringify(action), index: 0 }]

  it.each([new Map(), new Set(), new Uint8Array(1)])('leaves no stray property on %o', value => {
    const { machine } = run((state, key) => void (state.value[key] = 1), { value }, [])
    expect(machine.tryOut(trial('stray')).refusal).toMatch(/not extensible/)
    expect('stray' in machine.working.value).toBe(false)
  })

  const KEY = Symbol('key')
  it.each([
    ['a property descriptor', state => Object.getOwnPropertyDescriptor(state, 'bytes').value[0]++],
    ['a symbol', state => state[KEY].list.push(1)],
    ['Immer’s freezing of a map', state => freeze({ map: state.map }, true)]
  ])('leaves no change made through %s', (_, change) => {
    const initial = () => ({ bytes: new Uint8Array(1), map: new Map(), [KEY]: { list: [] } })
    function apply(state, isTrial) {
      if (isTrial) change(state)
      else state.map.set(1, 1)
    }
    const { machine } = run(apply, initial(), [])
    expect(machine.tryOut(trial(true)).refusal).toBeNull()
    expect(machine.take(trial(false)[0])).toBeNull()
    const { bytes, map, [KEY]: hidden } = machine.working
    expect([[...bytes], [...map], [...hidden.list]]).toEqual([[0], [[1, 1]], []])
  })
})

describe('an object that occurs twice in the initial state', () => {
  it('is copied if it is repeated within an array, at any depth', () => {
    const row = Array(2).fill({ mark: '' })
    const apply = state => void (state.mine[0][0].mark = 'X')
    const { state, reports } = run(apply, { mine: Array(2).fill(row), theirs: Array(2).fill(row) }, texts(0))
    expect([JSON.stringify(state).match(/X/g), reports]).toEqual([['X'], []])
  })

  const [ada, ben] = [{ points: 0 }, { points: 0 }]
  it.each([
    ['also stands elsewhere', { players: [ada, ben], order: [ada, ben, ben, ada] }, 'initial.players[0]'],
    ['fills the array, and stands elsewhere', { order: [ada, ada], players: [ada] }, 'initial.players[0]'],
    ['holds one that stands elsewhere', { players: [ada], order: Array(2).fill({ ada }) }, 'initial.players[0]'],
    ['alternates with another', { order: [ada, ben, ben, ada] }, 'the others']
  ])('is copied with one warning if it %s', (_, initial, unchanged) => {
    const { state, reports } = run(state => void (state.order[0].isFirst = true), initial, texts(0, 0))
    expect(JSON.stringify(state).match(/isFirst/g)).toHaveLength(1)
    expect(reports).toEqual([expect.stringContaining(`initial.order[0] does not reach ${unchanged}. If you meant`)])
  })

  it('otherwise stays one object, with one warning that says where', () => {
    const team = { score: 0 }
    const apply = state => void (state.red.score += 1)
    const { state, reports } = run(apply, { red: team, rest: [0, team, { team }] }, texts(0))
    expect(state.rest[1].score).toBe(1)
    expect(reports).toEqual([
      expect.stringMatching(/^initial.red and initial.rest\[1\] are the same object.*structuredClone/)
    ])
  })

  it('stays one object if it holds the array that repeats it', () => {
    const game = { turns: [] }
    game.turns.push(game, game)
    const { state } = run(() => undefined, game, [])
    expect(state.turns.map(turn => turn === state)).toEqual([true, true])
  })
})

describe('a stranger’s key', () => {
  const vote = (state, { poll, option }) => {
    const options = (state.polls[poll] ??= {})
    const votes = (options[option] ??= {})
    votes.marker = 1
  }
  const builtIns = [Object, Object.prototype, Array.prototype, Function.prototype, Object.prototype.toString]

  it.each([
    ['__proto__', 'a'],
    ['a', '__proto__'],
    ['constructor', 'prototype'],
    ['a', 'constructor'],
    ['toString', '__proto__']
  ])('is data in polls[%s][%s]', (poll, option) => {
    const inherited = Object.getOwnPropertyDescriptors(Object.prototype)
    const { state, refusals } = run(vote, { polls: {} }, texts({ poll, option }))
    expect(refusals).toEqual([null])
    expect(JSON.stringify(state.polls)).toBe(`{"${poll}":{"${option}":{"marker":1}}}`)
    expect(builtIns.filter(builtIn => 'marker' in builtIn || 'a' in builtIn)).toEqual([])
    expect(Object.getOwnPropertyDescriptors(Object.prototype)).toEqual(inherited)
  })

  it('is data when it is the sender’s name, or comes from an earlier action', () => {
    const byName = (state, _, { name }) => vote(state, { poll: name, option: 'a' })
    expect(Object.keys(run(byName, { polls: {} }, texts(0), '__proto__').state.polls)).toEqual(['__proto__'])
    const count = (state, word) => {
      state.words.push(word)
      state.polls = {}
      for (const poll of state.words) vote(state, { poll, option: 'a' })
    }
    expect(Object.keys(run(count, { words: [] }, texts('__proto__', 'b')).state.polls)).toEqual(['__proto__', 'b'])
    expect('a' in {}).toBe(false)
  })

  it('finds no account named constructor', () => {
    const pay = (balances, to) => {
      if (!(to in balances)) throw new Error('No such account.')
    }
    expect(run(pay, { ada: 1 }, texts('constructor', 'ada')).refusals).toEqual(['No such account.', null])
  })
})

describe('a mistake in apply', () => {
  it('is reported once with its stack and its action, unlike a deliberate refusal', () => {
    function faultyRules(state, action) {
      if (action === 'no') throw new Error('No.')
      state.missing.votes++
    }
    const { reports } = run(faultyRules, {}, texts('no', 'vote', 'again'))
    expect(reports).toEqual([
      expect.stringMatching(/^action 1 from "Ada", "vote": .*\nTypeError.*\n.*faultyRules.*test\.ts:\d+/)
    ])
  })

  it.each([
    ['what push returns', (state, action) => state.items.push(action), /returned \d+ instead of a state.*braces/],
    ['false', () => false, /returned false.*throw an error/]
  ])('cannot make %s the state', (_, apply, message) => {
    for (const items of [[], Array(100).fill(0)]) {
      const { state, refusals, reports } = run(apply, { items }, texts('a'))
      expect([state, refusals, reports]).toEqual([
        { items },
        [expect.stringMatching(message)],
        [expect.stringMatching(message)]
      ])
    }
  })

  const game = () => ({ title: '', moves: ['a', 'b'], players: {}, seen: new Map(), last: null })
  const rows = () => [[2, 1], [3]]
  it.each([
    ['an assigned text', game, (state, word) => (state.title = word)],
    ['an assigned object', game, (state, word) => (state.players[word] = {})],
    ['an assigned object with one of its keys', game, (state, title) => (state.last = { title })],
    ['an assigned copy', game, state => (state.last = { ...state })],
    ['an assigned array', game, state => (state.moves = state.moves.slice(1))],
    ['a map', game, (state, word) => state.seen.set(word, 1)],
    ['the target of Object.assign', game, (state, title) => Object.assign(state.players, { title })],
    ['null', game, () => null],
    ['a score', game, () => 7],
    ['a reason', game, () => 'Wait for your turn.'],
    ['an object with a reason', game, () => ({ error: 'Wait for your turn.' })],
    ['a dictionary’s first entry', () => ({}), (state, word) => (state[word] = { [word]: 1 })],
    ['an assigned row', rows, state => (state[1] = [])],
    ['a sorted row', rows, state => state[0].sort()],
    ['a popped row', rows, state => state.pop()],
    ['what splice has removed', rows, state => state.splice(0, 1)],
    ['the tail that splice has removed', rows, state => state.splice(1)]
  ])('refuses to replace the state with %s, and says how to mend it', (_, initial, apply) => {
    const remedy = expect.stringMatching(/instead of a state.*throw an error.*braces/)
    expect(run(apply, initial(), texts('a'))).toMatchObject({ refusals: [remedy], reports: [remedy] })
    expect(run(apply, initial(), texts('a')).state).toEqual(initial())
  })

  it('keeps a state that began as null from an accidental return', () => {
    const apply = (state, title) => (state === null ? { owner: 'Ada' } : (state.title = title))
    expect(run(apply, null, texts('a', 'b')).state).toEqual({ owner: 'Ada' })
  })

  it.each([
    ['a counter', 0, count => count + 1],
    ['a dictionary that empties', {}, (state, key) => (Object.keys(state).length === 0 ? { [key]: 1 } : {})],
    ['a list that keeps its end', [], (list, item) => (list.push(item), list.slice(-2))],
    ['an undo', { past: [] }, (state, step) => (step === 2 ? state.past.pop() : { past: [{ ...state }] })],
    ['a lock', null, state => (state === null ? { holder: 'bob' } : null)],
    ['a flag that becomes an object', false, state => (state ? false : {})],
    ['a copy of a changed state', { count: 0 }, state => (state.count++, { ...state })],
    ['the block’s time', {}, (state, _, { time }) => void (state.day = new Date(time).getUTCDay())]
  ])('is not seen in %s', (_, initial, apply) => {
    expect(run(apply, initial, texts(1, 2, 3))).toMatchObject({ refusals: [null, null, null], reports: [] })
  })

  it.each([
    ['Math.random()', () => Math.random()],
    ['Date.now()', () => Date.now()],
    ['new Date()', () => new Date().getTime()],
    ['Date()', () => Date()],
    ['performance.now()', () => performance.now()],
    ['crypto.getRandomValues()', () => crypto.getRandomValues(new Uint8Array(1))[0]],
    ['crypto.randomUUID()', () => crypto.randomUUID()]
  ])('is a call of %s, which refuses the action', (call, draw) => {
    const globals = () => [Math.random, Date, Date.now, performance.now, crypto.randomUUID, structuredClone]
    const before = globals()
    const { state, refusals, reports } = run(list => void list.push('begun', draw()), [], texts(1))
    const remedy = expect.stringContaining(`called ${call}, which gives each reader another result. Use `)
    expect([state, refusals, reports]).toEqual([[], [remedy], [remedy]])
    expect(globals()).toEqual(before)
    expect(draw).not.toThrow()
  })

  it('is not seen in a console that reads the clock, which only some readers have', () => {
    const log = vi.spyOn(console, 'log').mockImplementation(() => void Date.now())
    const { refusals } = run(() => console.log('a line'), {}, texts(1))
    const { calls } = log.mock
    log.mockRestore()
    expect([refusals, calls]).toEqual([[null], [['a line']]])
  })

  it('is a board that an action makes with fill', () => {
    const initial = { board: Array(3).fill(Array(3).fill('')) }
    expect(run(() => initial, initial, texts(1, 2)).reports).toEqual([expect.stringContaining('instead of fill()')])
  })

  it('is a named property on a map', () => {
    const { reports } = run((votes, _, { sender }) => void (votes[sender] = 1), new Map(), texts(1))
    expect(reports).toEqual([expect.stringContaining('the map’s set()')])
  })

  it.each([
    ['the state’s array', state => state.votes],
    ['a new array', state => (state.votes = [1])],
    ['a new array with a hole', state => (state.votes = new Array(1))],
    ['a new map', state => (state.votes = new Map())]
  ])('is a named property on %s, which refuses the action', (_, holderOf) => {
    const { state, refusals } = run((state, key) => void (holderOf(state)[key] = 1), { votes: [] }, texts('ada'))
    expect([state, refusals]).toEqual([{ votes: [] }, [expect.stringMatching(/property "ada".*Use an object/)]])
  })
})
