/** @module-tag slow */
import { expect, it } from 'vitest'
import { FERN, OTTER, WREN } from '../../scriptedFaults'
import { loadLesson } from '../loadLesson'
import { api, checkScene, checkStory, votingRun } from './testing/checkScene'

const payment = (run, payee) => run.blockBy({ Bob: OTTER, Carol: WREN }[payee], 1)

/** The nodes other than its proposer that a payment reaches before the other one. */
const reachedFirst = (run, payee) =>
  run
    .sent({ kind: 'block', block: payment(run, payee) })
    .filter(({ to, arriveAt }) => {
      const [rival] = run.sent({ kind: 'block', block: payment(run, payee === 'Bob' ? 'Carol' : 'Bob'), to })
      return rival !== undefined && arriveAt < rival.arriveAt && arriveAt <= run.at
    })
    .map(({ to }) => to)

checkScene('double-spending', [
  [
    /to Bob through (\w+) and to Carol through (\w+), and both payments race/,
    (run, ...names) => {
      for (const name of names)
        expect(run.sent({ kind: 'block', from: run.nodes(name)[0] }).map(m => m.arriveAt > run.at)).toEqual(
          Array(4).fill(true)
        )
    }
  ],
  [
    /^The payment (?:to Bob reaches (.+?) first, but the one )?to Carol reaches (.+) first/,
    (run, bob = '', carol) =>
      expect([reachedFirst(run, 'Bob'), reachedFirst(run, 'Carol')]).toEqual([run.nodes(bob), run.nodes(carol)])
  ],
  [
    /Bob would own the coin on (\d) nodes? and Carol on (\d)/,
    (run, bob, carol) =>
      expect(['Bob', 'Carol'].map(payee => 1 + reachedFirst(run, payee).length)).toEqual([+bob, +carol])
  ],
  [
    /(\d) nodes vote for the best one that arrives in time, which pays (\w+)/,
    (run, votes, payee) => {
      expect(run.senders({ kind: 'vote', block: payment(run, payee) })).toHaveLength(+votes)
      const [{ sentAt, block }] = run.sent({ kind: 'vote', from: FERN })
      const inTime = run.sent({ kind: 'block', to: FERN }).filter(({ arriveAt }) => arriveAt <= sentAt)
      expect(run.trace.blocks[block].rank).toBe(Math.min(...inTime.map(m => run.trace.blocks[m.block].rank)))
    }
  ],
  [/all 5 ledgers say that (\w+) owns/, (run, payee) => expect(run.finalisers(1, payment(run, payee))).toHaveLength(5)]
])

it('says only what happens to the node that missed both payments', async () => {
  const [{ story }] = (await (await loadLesson('double-spending')).transfer(api)).figures
  await checkStory(story, await votingRun(story), [
    [
      /^Fern is switched off, so neither/,
      run => expect(['Bob', 'Carol'].flatMap(payee => run.heldBy(FERN, { block: payment(run, payee) }))).toEqual([])
    ],
    [
      /other 4 nodes agree .* pays (\w+)/,
      (run, payee) => expect(run.finalisers(1, payment(run, payee))).toEqual([0, 2, 3, 4])
    ],
    [
      /at ([\d.]+) s its ledger also says (\w+)/,
      (run, time, payee) => {
        const { at, block } = run.trace.heights.get(1).final.get(FERN)
        expect([(at / 1000).toFixed(1), block]).toEqual([time, payment(run, payee)])
      }
    ]
  ])
})
