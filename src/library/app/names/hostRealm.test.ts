/** An application shares its realm with a host program, whose packages and speed it must leave alone. */
import { execFile } from 'node:child_process'
import { createRequire } from 'node:module'
import { promisify } from 'node:util'
import lodash from 'lodash'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { ArrayCell } from '../state/arrayCell'
import { ObjectCell } from '../state/objectCell'
import { StateMachine } from '../stateMachine'

const require = createRequire(import.meta.url)
const input = (action, name = 'Ada') => ({ text: JSON.stringify(action), index: 0, name, sender: 'ab', seed: '' })

afterEach(() => vi.restoreAllMocks())

/** Each is code that loads a package and uses it, and whose value is then true. */
const PACKAGES = {
  'core-js 2': `require(${JSON.stringify(require.resolve('core-js-2'))}), 'a'.padStart(2) === ' a' && [...new Set([1])].length === 1`,
  'core-js 3': `require(${JSON.stringify(require.resolve('core-js'))}), Object.groupBy([1], () => 'a').a.length === 1`,
  'Babel’s runtime on core-js 2': `require(${JSON.stringify(require.resolve('@babel/runtime-corejs2/helpers/extends'))})({}, { a: 1 }).a === 1`,
  'Babel’s runtime on core-js 3': `require(${JSON.stringify(require.resolve('@babel/runtime-corejs3/helpers/extends'))})({}, { a: 1 }).a === 1`,
  sinon: `(sinon => {
    const clock = sinon.useFakeTimers({ now: 5, toFake: ['Date'] })
    const spy = sinon.spy(Array.prototype, 'concat')
    const works = [].concat(Date.now())[0] === 5 && spy.called
    spy.restore()
    clock.restore()
    return works
  })(require(${JSON.stringify(require.resolve('sinon'))}))`
}

/** Runs code that returns JSON in a process of its own, which keeps the polyfills from the other tests. */
async function runAlone(code: string) {
  const program = `
    import { createRequire } from 'node:module'
    import { StateMachine } from ${JSON.stringify(new URL('../stateMachine.ts', import.meta.url).href)}
    const require = createRequire(import.meta.url)
    const input = action => ({ text: JSON.stringify(action), index: 0, name: 'Ada', seed: '' })
    console.log(JSON.stringify((() => { ${code} })()))`
  const options = ['--import', 'tsx', '--input-type=module', '--eval', program]
  return JSON.parse((await promisify(execFile)(process.execPath, options)).stdout)
}

const runHost = (before: string, after: string) =>
  runAlone(`
    function apply(state, [word, key]) {
      if (key !== undefined) state.grid[word][key] = 1
      else state.counts[word] = (state.counts[word] ?? 0) + 1
    }
    const worksBefore = (${before})
    const machine = new StateMachine({ apply }, { counts: {}, grid: [[0]] })
    const play = () =>
      [['constructor'], ['push'], ['push', 'marker'], ['constructor', 'marker']].map(
        action => machine.take(input(action)) === null
      )
    const accepted = play()
    const worksAfter = (${after})
    accepted.push(...play())
    const isMarked = 'marker' in [].push || 'marker' in Array
    return { works: worksBefore && worksAfter, accepted, counts: machine.state.counts, isMarked }`)

describe.each(Object.entries(PACKAGES))('%s', (_, use) => {
  it.each([
    ['before', use, 'true'],
    ['after', 'true', use]
  ])(
    'works if it loads %s an application opens, and so does the guard',
    { tags: 'costly' },
    async (_, before, after) => {
      expect(JSON.stringify(await runHost(before, after))).toBe(
        JSON.stringify({
          works: true,
          accepted: [true, true, false, false, true, true, false, false],
          counts: { constructor: 2, push: 2 },
          isMarked: false
        })
      )
    }
  )
})

it('tracks the methods that a late polyfill gives maps and sets', { tags: 'costly' }, async () => {
  const result = await runAlone(`
    function apply({ map, set }, word) {
      map.getOrInsert(word, 1)
      set.addAll(word)
      if (word === 'refused') throw new Error('No.')
    }
    const machine = new StateMachine({ apply }, { map: new Map(), set: new Set() })
    const before = machine.state
    require(${JSON.stringify(require.resolve('core-js'))})
    machine.take(input('kept'))
    machine.take(input('refused'))
    machine.tryOut([input('tried')])
    return [before, machine.state, machine.working].map(({ map, set }) => [...map.keys(), ...set])`)
  expect(result).toEqual([[], ['kept', 'kept'], ['kept', 'kept']])
})

it('freezes no built-in method', () => {
  new StateMachine({ apply: (list, word) => void list.push(word) }, []).take(input('constructor push assign'))
  expect([Object.assign, Array.prototype.push, Object.prototype.toString].filter(Object.isFrozen)).toEqual([])
})

describe('after someone has said "constructor"', () => {
  const count = (counts, word) => ({ ...counts, [word]: (counts[word] ?? 0) + 1 })

  // The engine discards the host's optimised code whenever `Object.prototype` is redefined.
  it.each([
    ['does not read it', [], (list, text) => void list.push(text), 'Ada'],
    ['copies it as a value', [], (list, text) => [...list, text], 'Ada'],
    ['copies it as a key', {}, count, 'Ada'],
    ['clones it', {}, (state, word) => count(lodash.cloneDeep(state), word), 'Ada'],
    ['comes from a player of that name', [], (list, text, { name }) => void list.push({ name, text }), 'Constructor']
  ])('an action that %s leaves Object.prototype as it is', (_, initial, apply, name) => {
    let isRedefined = false
    const watched = (...args) => {
      isRedefined ||= Object.getOwnPropertyDescriptor(Object.prototype, 'constructor')?.value !== Object
      return apply(...args)
    }
    const machine = new StateMachine({ apply: watched }, Array.isArray(initial) ? ['constructor'] : { constructor: 1 })
    expect([machine.take(input('hello', name)), isRedefined]).toEqual([null, false])
  })

  it('an action that counts it does redefine Object.prototype', () => {
    const inherited = []
    const watched = (counts, word) => (inherited.push('constructor' in {}), count(counts, word))
    new StateMachine({ apply: watched }, {}).take(input('constructor'))
    expect(inherited.at(-1)).toBe(false)
  })

  function apply(state, { say, at }, { name }) {
    if (say !== undefined) return void (state.words[say] = (state.words[say] ?? 0) + 1)
    if (!lodash.isEqual(state.cells[at].place, { x: -1 })) state.cells[at].visitor = name
    state.favourite = lodash.maxBy(Object.keys(state.words), word => state.words[word])
    state.recent = [state.log.slice(-2), state.byName.keys().next().value]
  }

  /** Counts the objects and strings that the library examines for the word, for a preview and for a later move. */
  function workFor(size: number, word: string, name: string): number {
    const cells = Array.from({ length: size }, (_, x) => ({ place: { x } }))
    const log = cells.map((_, at) => `line ${at}`)
    const machine = new StateMachine({ apply }, { words: {}, cells, log, byName: new Map(log.map(line => [line, 0])) })
    expect(machine.state.cells).toHaveLength(size)
    const spies = [
      vi.spyOn(ObjectCell.prototype, 'contents'),
      vi.spyOn(ObjectCell.prototype, 'get'),
      vi.spyOn(ArrayCell.prototype, 'get'),
      vi.spyOn(RegExp.prototype, 'test')
    ]
    const refusals = [machine.tryOut([input({ say: word }, name)]).refusal]
    refusals.push(...[{ say: word }, { at: 1 }].map(action => machine.take(input(action, name))))
    const work = lodash.sumBy(spies, spy => spy.mock.calls.length)
    vi.restoreAllMocks()
    expect(refusals).toEqual([null, null, null])
    return work
  }

  it.each([
    ['constructor', 'Ada'],
    ['hello', 'Constructor']
  ])('the word %s from %s costs the same in a state of any size', (word, name) => {
    expect(workFor(1000, word, name)).toBe(workFor(10, word, name))
  })
})
