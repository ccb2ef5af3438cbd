/**
 * Compares applications with the states that released versions reached, because readers apply a channel's
 * stored actions again after an upgrade. To record a release, run this file in its checkout with
 * `RECORD_APPS` set to the path of its `app-states.json`.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { StateMachine } from './stateMachine.ts'

const RELEASES = { '0.6.0': 'b312a0f4', '0.7.0': '7d81f30b', '0.8.0': '3deaa5f0' }
const NEW_TEAM = { score: 0 }
const WORDS = ['hello', 'constructor', 'toString', 'hasOwnProperty', 'push', 'hello']

function move(state, { row, mark }) {
  if (state.board[row][0] !== '') throw new Error('That square is taken.')
  state.board[row][0] = mark
}
const MOVES = [0, 1, 1, 9].map((row, at) => ({ row, mark: 'XO'[at % 2] }))

const countIn = (counts, word) => void (counts[word] = (counts[word] ?? 0) + 1)
const [ADA, BEN] = [{ points: 0 }, { points: 0 }]

const isPlainObject = value => [null, Object.prototype].includes(Object.getPrototypeOf(value))

const countSentences =
  newCounts =>
  ({ lines: earlier }, line) => {
    const [lines, counts] = [[...earlier, line], newCounts()]
    for (const word of lines.join(' ').toLowerCase().split(/\W+/)) countIn(counts, word)
    return { lines, counts }
  }

/**
 * `only` names the one of 0.6.0 and 0.7.0 that counts, if the other has a fault, or 0.8.0 if neither does.
 * `upgraded` is `apply` after the changelog's upgrade step for objects that inherit nothing.
 */
const APPS = {
  counter: { initial: 0, apply: (sum, { add }) => sum + add, actions: [{ add: 2 }, null, { add: 40 }] },
  toggle: { initial: false, apply: isOn => !isOn, actions: [0, 0, 0] },
  board: { initial: { board: [[''], ['']] }, apply: move, actions: MOVES },
  chat: {
    initial: [],
    apply: (lines, text, { name, index, time }) => [...lines, { name, text, index, time }].slice(-4),
    actions: WORDS
  },
  dice: {
    initial: [],
    apply: (rolls, _, { random }) => void rolls.push(1 + Math.floor(random() * 6), random()),
    actions: [0, 0, 0]
  },
  'undone transfer': {
    initial: { ada: 5, ben: 0 },
    apply(balances, amount) {
      balances.ben += amount
      balances.ada -= amount
      if (balances.ada < 0) throw new Error('Too much.')
    },
    actions: [3, 3, 2]
  },
  'keys in order': {
    initial: { b: 1, a: 2 },
    apply(state, { key, isRefused }) {
      if (!Reflect.deleteProperty(state, key) || isRefused) throw new Error('No.')
      state[`${key}${Object.keys(state).join()}`] = 1
    },
    actions: [{ key: 'b', isRefused: true }, { key: 'c' }, { key: 'a' }]
  },
  'maps and sets': {
    initial: { bySender: new Map(), kinds: new Set() },
    apply(state, kind, { sender }) {
      state.bySender.set(sender, [...(state.bySender.get(sender) ?? []), kind])
      if (!state.kinds.delete(kind)) state.kinds.add(kind)
    },
    actions: ['add', 'set', 'get', 'add', 'delete']
  },
  'typed wall': {
    initial: { cells: new Uint8Array(4) },
    apply(state, [at, colour]) {
      state.cells[at] = colour
      if (colour > 7) throw new Error('No such colour.')
    },
    actions: [1, 9, 3].map((colour, at) => [at, colour])
  },
  'sorted queue': {
    initial: { queue: Array.from({ length: 100 }, (_, at) => ({ rank: (at * 37) % 100 })), served: [] },
    apply(state, rank) {
      state.queue.push({ rank })
      state.served.unshift(state.queue.sort((a, b) => a.rank - b.rank).shift())
      state.queue = state.queue.filter(job => job.rank < 70 - rank * 20)
    },
    actions: [0, 1, 3]
  },
  holes: { initial: [], apply: (cells, at) => void (cells[at] = at), actions: [3, 1, 'name'] },
  frozen: {
    initial: { list: [] },
    apply: (state, item) => Object.freeze({ list: Object.freeze([...Object.freeze(state.list), item]) }),
    actions: [1, 2]
  },
  'no date': { initial: [], apply: (log, item) => void log.push(item ?? new Date(0)), actions: [1, null, 2] },
  'filled board': { only: '0.6.0', initial: { board: Array(2).fill(Array(2).fill('')) }, apply: move, actions: MOVES },
  'test for a plain object': {
    only: '0.6.0',
    initial: { words: [] },
    apply: (state, word) => ({ words: state.constructor === Object ? [...state.words, word] : [] }),
    upgraded: (state, word) => ({ words: isPlainObject(state) ? [...state.words, word] : [] }),
    actions: WORDS
  },
  'test for an own property': {
    only: '0.6.0',
    initial: { words: [] },
    apply(state, word) {
      if (!Object.prototype.hasOwnProperty.call(state, 'isClosed')) state.words.push(word)
    },
    actions: WORDS
  },
  'word count': {
    only: '0.7.0',
    initial: {},
    apply: (counts, word) => void (counts[word] = (counts[word] ?? 0) + 1),
    actions: [...WORDS, '__proto__']
  },
  'shared team': {
    only: '0.7.0',
    initial: { red: NEW_TEAM, blue: NEW_TEAM },
    apply: (state, team) => void (state[team].score += 1),
    actions: ['red', 'red', 'blue']
  },
  'current player': {
    only: '0.7.0',
    initial: { players: [{ score: 0 }, { score: 0 }] },
    apply(state, at) {
      if (at === null) state.current.score++
      else state.current = state.players[at]
    },
    actions: [1, null, null]
  },
  'false for a refusal': { only: '0.7.0', initial: { n: 0 }, apply: (_, n) => n > 0 && { n }, actions: [1, 0] },
  'order of players': {
    only: '0.8.0',
    initial: { players: [ADA, BEN], order: [ADA, BEN, BEN, ADA] },
    apply: (state, turn) => void (state.order[turn].points += 1),
    actions: [0, 1, 3]
  },
  'words of sentences': {
    only: '0.8.0',
    initial: { lines: [], counts: {} },
    apply: countSentences(() => ({})),
    upgraded: countSentences(() => Object.create(null)),
    actions: ['hello', 'A Constructor!', 'bye', 'the constructor']
  },
  'word count in a plain object': {
    only: '0.8.0',
    initial: { counts: {} },
    apply: (state, word) => (state.constructor === Object ? countIn(state.counts, word) : { counts: {} }),
    upgraded: (state, word) => (isPlainObject(state) ? countIn(state.counts, word) : { counts: {} }),
    actions: WORDS
  },
  'marks on a grid': {
    only: '0.8.0',
    initial: [[0, 0]],
    apply: (grid, [y, x]) => void (grid[y][x] = 1),
    actions: [
      [0, 1],
      ['push', 'call'],
      ['concat', 'call'],
      ['constructor', 'isArray'],
      ['__proto__', 'marker']
    ]
  }
}

/** The outcomes that differ from the recorded ones. */
const CORRECTED = {
  // The release accepted an action and lost its data.
  holes: { refused: 'false,false,true' },
  // The release could not count "constructor" in these rules.
  'word count in a plain object': {
    refused: 'false,false,false,false,false,false',
    state: '{"counts":{"hello":2,"constructor":1,"toString":1,"hasOwnProperty":1,"push":1}}'
  }
}

/** Engines word their errors differently, so it has only whether each action was refused. */
function outcomeOf({ initial, apply, actions }) {
  const machine = new StateMachine({ apply }, initial)
  const block = { name: 'Ada', height: 1, time: 1000, seed: '0123456789abcdef'.repeat(4) }
  const refused = actions.map(
    (action, index) =>
      machine.take({ ...block, sender: `key ${index % 2}`, index, text: JSON.stringify(action) }) !== null
  )
  const entries = (_, value) => (value instanceof Map || value instanceof Set ? [...value] : value)
  return { refused: refused.join(), state: JSON.stringify(machine.working, entries) }
}

if (process.env.RECORD_APPS !== undefined) {
  const outcomes = Object.entries(APPS).map(([name, app]) => [name, outcomeOf(app)])
  writeFileSync(process.env.RECORD_APPS, `${JSON.stringify(Object.fromEntries(outcomes), null, 2)}\n`)
}

describe.each(Object.entries(RELEASES))('an application of release %s', (release, commit) => {
  const file = new URL(`../../../vectors/released/${commit}/app-states.json`, import.meta.url)
  const names = Object.keys(APPS).filter(name => release === '0.8.0' || (APPS[name].only ?? release) === release)

  it.each(names)('reaches the recorded state: %s', name => {
    const { apply, upgraded = apply } = APPS[name]
    const recorded = JSON.parse(readFileSync(file, 'utf8'))[name]
    expect(outcomeOf({ ...APPS[name], apply: upgraded })).toEqual({ ...recorded, ...CORRECTED[name] })
  })
})
