import { describe, expect, it } from 'vitest'
import { classText } from '../../i18n/classroom'
import { pauseDetail, resultText, correctAnswer } from './boardText'

const half = finals => ({ voters: 3, blocks: [], finals, dropped: null })
const outcome = change => ({
  name: 'out',
  halves: null,
  hit: 1,
  finals: 15,
  lastedMs: 30_000,
  usualMs: 2000,
  longestMs: 2500,
  afterMs: 2000,
  convicted: 0,
  voters: 7,
  needed: 5,
  ...change
})

it('explains that a recovery checkpoint restored finality after a third of the nodes went offline', () => {
  const observed = outcome({ name: 'third', hadCheckpoint: true })
  expect([correctAnswer(observed), resultText(observed).more]).toEqual([1, classText.results.checkpoint])
})

it('counts the missing validators instead of naming them when names are hidden', () => {
  expect(pauseDetail(['Ada', 'Ben'])).toMatch(/^Ada and Ben are missing/)
  expect(pauseDetail(['Ada', 'Ben'], true)).toMatch(/^2 validators are missing/)
})

describe('experiment outcomes', () => {
  it.each([
    [
      'neither half of a partition finalises blocks',
      { name: 'split', halves: [half(0), half(0)] },
      2,
      'Neither half finalised a block.'
    ],
    [
      'one half of a partition finalises blocks',
      { name: 'split', halves: [half(9), half(0)] },
      0,
      'Only the bigger half finalised blocks.'
    ],
    [
      'both halves of a partition finalise blocks',
      { name: 'split', halves: [half(9), half(9)] },
      1,
      'Both halves reported final blocks.'
    ],
    ['one node is offline and nothing changes', {}, 0, 'Blocks became final as usual.'],
    [
      'one node is offline and some blocks are delayed',
      { longestMs: 9000 },
      1,
      'Blocks became final, but some took longer.'
    ],
    ['a third of the nodes are offline', { name: 'third', finals: 0, longestMs: 30_000 }, 2, 'No blocks became final.'],
    ['a slow node causes no delay', { name: 'slow' }, 1, 'No node had to wait.'],
    [
      'a slow node delays the room only on its turn',
      { name: 'slow', longestMs: 6000 },
      2,
      'The room waited only on the slow node’s turn.'
    ],
    [
      'a slow node delays every block',
      { name: 'slow', finals: 5, longestMs: 7000 },
      0,
      'Every block was delayed by the slow node.'
    ],
    [
      'a Byzantine node is caught',
      { name: 'lie', convicted: 1 },
      1,
      'Only one block counted, and the Byzantine node was caught.'
    ],
    ['the Byzantine node never gets a turn', { name: 'lie' }, null, 'No node signed two blocks.']
  ])(
    'derives the correct answer and the result heading for a classroom experiment in which %s',
    (_, change, correctIndex, heading) => {
      const observed = outcome(change)
      expect(correctAnswer(observed)).toBe(correctIndex)
      expect(resultText(observed).heading).toBe(heading)
      const { options } = classText.experiments[observed.name]
      if (correctIndex !== null) expect(options[correctIndex]).toBeTypeOf('string')
    }
  )
})
