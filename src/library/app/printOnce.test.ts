import { freeze } from 'immer'
import { afterEach, expect, it, vi } from 'vitest'
import { printIfNew } from './printOnce'
import { StateMachine } from './stateMachine'

const input = action => ({ text: JSON.stringify(action), index: 0, name: 'Ada', sender: 'ab', seed: '' })

afterEach(() => vi.restoreAllMocks())

it.each([
  ['sends a name', 'constructor', state => state],
  ['finds a name in the state', 'cat', state => Object.keys(state.counts)],
  ['freezes the state', 'cat', state => freeze(state.other)]
])('prints each line of an action that %s once', (_, word, use) => {
  const lines = []
  const print = line => printIfNew(() => lines.push(line))
  function apply(state, each) {
    print(`before ${each}`)
    use(state)
    state.counts[each] = (state.counts[each] ?? 0) + 1
    print('after')
    print('after')
  }
  const machine = new StateMachine({ apply }, { counts: { valueOf: 1 }, other: {} })
  expect(machine.take(input(word))).toBeNull()
  expect(lines).toEqual([`before ${word}`, 'after', 'after'])
})

it('keeps the twin’s words from any console', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  new StateMachine({ apply: (_, word) => console.log(word) }, {}).take(input('a constructor'))
  expect(log.mock.calls).toEqual([['a constructor']])
})

it('prints neither a line twice nor the error that restarts an action, and shows the state as it is', () => {
  const lines = []
  vi.spyOn(console, 'log').mockImplementation(value => lines.push(JSON.stringify(value)))
  function apply(state) {
    console.log(state)
    try {
      state.last = state.words[0]
    } catch (error) {
      console.log(error.message)
    }
    console.log('done')
  }
  new StateMachine({ apply }, { words: ['constructor'] }).take(input(0))
  expect(lines).toEqual(['{"words":["constructor"]}', '"done"'])
})
