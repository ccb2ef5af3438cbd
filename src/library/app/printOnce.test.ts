import { freeze } from 'immer'
import { afterEach, expect, it, vi } from 'vitest'
import { printIfNew } from './printOnce.ts'
import { StateMachine } from './stateMachine.ts'

const input = action => ({ text: JSON.stringify(action), index: 0, name: 'Ada', sender: 'ab', seed: '' })

afterEach(() => vi.restoreAllMocks())

it('prints each line once for an action that runs again, because it freezes the state', () => {
  const lines = []
  const print = line => printIfNew(() => lines.push(line))
  function apply(state, each) {
    print(`before ${each}`)
    freeze(state.other)
    state.counts[each] = (state.counts[each] ?? 0) + 1
    print('after')
    print('after')
  }
  const machine = new StateMachine({ apply }, { counts: {}, other: {} })
  expect(machine.take(input('cat'))).toBeNull()
  expect(lines).toEqual(['before cat', 'after', 'after'])
})

it('prints each line once for an action that stops the application', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  // oxlint-disable-next-line no-prototype-builtins -- the old idiom is what is tested
  const apply = (state, word) => (console.log(word), state.hasOwnProperty(word))
  new StateMachine({ apply }, {}).take(input('cat'))
  expect(log.mock.calls).toEqual([['cat']])
})
