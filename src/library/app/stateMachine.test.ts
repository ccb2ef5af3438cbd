import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { StateMachine } from './stateMachine'

const BLOCK = { sender: 'ab', name: 'Ada', height: 1, time: 2, seed: '0123456789abcdef'.repeat(4) }

function run(apply, initial, texts: string[]) {
  const machine = new StateMachine({ apply }, initial)
  const refusals = texts.map((text, index) => machine.take({ ...BLOCK, text, index }))
  return { state: machine.working, refusals }
}

describe('an application’s state machine', () => {
  it.each([0, 5000])('undoes what a refused action has changed, in a state of %i further values', padding => {
    const apply = (state: typeof initial, { value, fails }: { value: number; fails: boolean }) => {
      state.values.push(value)
      state.byValue.set(value, (state.byValue.get(value) ?? 0) + 1)
      state.nested.sum += value
      if (fails || state.nested.sum % 7 === 0) throw new Error('No.')
    }
    const initial = {
      values: [],
      byValue: new Map<number, number>(),
      nested: { sum: 0 },
      padding: new Array(padding).fill(0)
    }
    const actions = fc.array(fc.record({ value: fc.nat(20), fails: fc.boolean() }), { maxLength: 30 })
    fc.assert(
      fc.property(actions, list => {
        const expected = list.reduce((state, action) => {
          const next = structuredClone(state)
          try {
            apply(next, action)
            return next
          } catch {
            return state
          }
        }, initial)
        expect(
          run(
            apply,
            initial,
            list.map(action => JSON.stringify(action))
          ).state
        ).toEqual(expected)
      }),
      { numRuns: 25 }
    )
  })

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
    expect(run(() => ({ at: new Date() }), {}, ['1'])).toEqual({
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

  it('reads a growing state a bounded number of times per action', () => {
    const copiesFor = (count: number) => {
      let copied = 0
      let last = null
      const apply = (state: unknown[], action) => {
        if (state !== last) copied += state.length
        last = state
        state.push(action)
      }
      run(apply, [], new Array(count).fill('0'))
      return copied
    }
    expect(copiesFor(12_000) / copiesFor(6000)).toBeLessThan(2.3)
  })
})
