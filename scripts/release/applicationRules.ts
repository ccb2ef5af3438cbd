/** Rules as authors write them, in small steps that an action combines. */
import { createRequire } from 'node:module'
import { produce } from 'immer'

type Counts = Record<string, number>
type Notes = Record<string, unknown>

const lodash = createRequire(import.meta.url)('lodash') as {
  merge(to: Notes, from: Notes): Notes
  cloneDeep<T>(value: T): T
}

export const initialState = () => ({
  counts: {} as Counts,
  used: {} as Record<string, boolean>,
  derived: {} as Counts,
  words: [] as string[],
  map: new Map<string, number>(),
  set: new Set<string>(),
  grid: [Array<string>(2).fill(''), Array<string>(2).fill('')],
  notes: { all: { first: 1 } } as Notes,
  dice: 0
})
export type State = ReturnType<typeof initialState>

const add = (counts: Counts, word: string): void => void (counts[word] = (counts[word] ?? 0) + 1)
const isPlain = (value: unknown): value is Notes => (value as object | undefined)?.constructor === Object

function demand(condition: unknown): void {
  if (!condition) throw new Error('Not allowed.')
}

function merged(to: Notes, from: Notes): Notes {
  const result = { ...to }
  for (const [key, value] of Object.entries(from)) {
    const old = to[key]
    result[key] = isPlain(old) && isPlain(value) ? merged(old, value) : value
  }
  return result
}

export interface Context {
  random: () => number
  /** The answers of a quiz. */
  options: string[]
}

/** What a step returns is ignored. */
export const STEPS = {
  count: (state, word) => add(state.counts, word),
  countInCopy: (state, word) => (state.counts = { ...state.counts, [word]: (state.counts[word] ?? 0) + 1 }),
  countEach: (state, text) => text.split(' ').forEach(word => add(state.counts, word)),
  forget: (state, word) => Reflect.deleteProperty(state.counts, word),
  once(state, word) {
    demand(!(word in state.used))
    state.used[word] = true
  },
  needCount: (state, word) => demand(state.counts[word]),
  needOption: (_, word, { options }) => demand(options.includes(word)),
  needStored: (state, word) => demand(state.words.includes(word)),
  needInMap: (state, word) => demand(state.map.has(word)),
  push: (state, word) => state.words.push(word),
  keepLast: (state, word) => (state.words = [...state.words, word].slice(-2)),
  reverse: state => state.words.reverse(),
  recount(state) {
    state.derived = {}
    for (const word of state.words) add(state.derived, word)
  },
  countInMap: (state, word) => state.map.set(word, (state.map.get(word) ?? 0) + 1),
  toggle: (state, word) => state.set.delete(word) || state.set.add(word),
  mark: (state, word) => state.grid[state.words.length % 2]?.splice(0, 1, word),
  roll: (state, _, { random }) => (state.dice = random()),
  merge: (state, word) => (state.notes = merged(state.notes, { all: { own: word } })),
  lodashMerge: (state, word) => lodash.merge(state.notes, { all: { lodash: word } }),
  lodashClone: state => (state.notes = lodash.cloneDeep(state.notes)),
  structuredClone: state => (state.counts = structuredClone(state.counts)),
  immer: (state, word) => (state.notes = produce(state.notes, draft => void (draft['immer'] = word)))
} satisfies Record<string, (state: State, word: string, context: Context) => unknown>

export interface Action {
  name: string
  /** A step without a word uses the sender's name. */
  steps: [step: keyof typeof STEPS, word: string | null][]
}

export interface Job {
  actions: Action[]
  /** Letters inside each word, which make it harmless and are left out of the results. */
  infix: '' | 'qq'
}
