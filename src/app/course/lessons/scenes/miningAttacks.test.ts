/** @module-tag slow */
import { expect } from 'vitest'
import { parseDoubleSpendLink, parseSelfishMiningLink } from '#app/lab/attacks/attackLinks'
import { selfishShare } from '#app/lab/attacks/theory'
import { checkEvidence, checkScene } from '../testing/checkScene.ts'
import { attackRun, by, expectShare, measured, powerOf } from '../testing/miningRuns.ts'

const secretOf = run => run.mined.filter(({ publishedAt }) => (publishedAt ?? Infinity) > run.at)
const lengthsOf = run => [by(run.mined, 0).length, by(run.mined, 1, 2).length]
const kindsOf = run => run.events.flatMap(({ at, kind }) => (at <= run.at ? kind : []))
const paymentOf = run => by(run.blocks, 1, 2)[0]

async function percentsByDepth({ attack }, depths) {
  const percents = []
  for (const depth of depths.match(/\d+/g)) {
    const [hits, total] = await measured({ ...attack, confirmations: +depth })
    percents.push(Math.round((100 * hits) / total))
  }
  return percents
}

const DOUBLE_SPEND = [
  [
    /with (\d+)\s% of the hash power has mined a secret block S/,
    (run, percent) => expect([powerOf(run, [0]), secretOf(run)]).toEqual([+percent, [run.blocks[1]]])
  ],
  [
    /put that payment in block P/,
    run => {
      expect(run.chainOf(1)).toEqual([paymentOf(run)])
      expect(run.step.frameAt(run.at).chain.links.filter(({ name }) => name !== undefined)).toMatchObject([
        { name: 'S', column: 1, state: 'secret' },
        { name: 'P', column: 1 }
      ])
    }
  ],
  [
    /delivers when P has (\d+) confirmations, .* has (\d+) block/,
    (run, depth, secret) =>
      expect([kindsOf(run)[0], run.chainOf(1).length, secretOf(run).length]).toEqual(['delivered', +depth, +secret])
  ],
  [
    /is (\d+) blocks behind .* gives up and the payment stands/,
    (run, behind) => {
      const [secret, honest] = lengthsOf(run)
      expect([honest - secret, kindsOf(run).at(-1), run.chainOf(1)[0]]).toEqual([+behind, 'gaveUp', paymentOf(run)])
    }
  ],
  [
    /gets ahead by (\d+) blocks to (\d+), and publishes/,
    (run, own, honest) =>
      expect([lengthsOf(run), kindsOf(run).at(-1), secretOf(run)]).toEqual([[+own, +honest], 'published', []])
  ],
  [/so P is undone/, run => expect([run.chainOf(1), run.chainOf(2)]).toEqual([by(run.mined, 0), by(run.mined, 0)])],
  [
    /^With (\d+)\s% it is the slower side .* in (\d+) of (\d+) attempts/,
    async (run, percent, hits, total) => {
      expect([run.attack.percent, +percent < 50]).toEqual([+percent, true])
      expect(await measured(run.attack)).toEqual([+hits, +total])
    }
  ],
  [
    /^Waiting longer helps: (.+) confirmations let (.+) of the attacks succeed/,
    async (run, depths, percents) => {
      const rates = await percentsByDepth(run, depths)
      expect([rates, rates.at(-1) < rates[0]]).toEqual([percents.match(/\d+/g).map(Number), true])
    }
  ],
  [
    /with (.+) confirmations alike, every attack succeeds/,
    async (run, depths) => {
      expect(await percentsByDepth(run, depths)).toEqual([100, 100, 100])
      // The run is a typical one: the attacker has its head start, and its share of the blocks found since.
      const [own, honest] = lengthsOf(run)
      expect(own).toBe(1 + Math.round((honest * run.attack.percent) / (100 - run.attack.percent)))
    }
  ]
]
const doubleSpendRun = attackRun('doubleSpend', parseDoubleSpendLink)

checkScene('confirmations', DOUBLE_SPEND, doubleSpendRun)
checkEvidence('confirmations', DOUBLE_SPEND, doubleSpendRun)

const formulaFor = ({ percent, gammaPercent }) => selfishShare(percent / 100, gammaPercent / 100)

const SELFISH_MINING = [
  [/^A selfish attacker has (\d+)\s%/, (run, percent) => expect(powerOf(run, [0])).toBe(+percent)],
  [
    /^The attacker keeps (\d) blocks secret, so the honest miners build/,
    (run, blocks) =>
      expect([secretOf(run).length, secretOf(run)[0].parent]).toEqual([+blocks, by(run.mined, 1, 2).at(-1).parent])
  ],
  [
    /^It then publishes its (\d), .* makes their block stale/,
    (run, blocks) => {
      expect(by(run.chainOf(1), 0)).toHaveLength(+blocks)
      expect(run.mined.filter(block => !run.chainOf(1).includes(block))).toEqual([by(run.mined, 1).at(-1)])
    }
  ],
  [
    /^A single secret block only ties/,
    run => {
      expect(kindsOf(run).slice(-3)).toEqual(['withheld', 'tied', 'adopted'])
      expect(run.chainOf(0)).not.toContain(by(run.mined, 0).at(-1))
    }
  ],
  [
    /found (\d+) of (\d+) blocks, and earned (\d+) of the (\d+) rewards/,
    (run, own, mined, earned, rewards) => {
      const counts = [run.mined, run.chainOf(1)].flatMap(all => [by(all, 0).length, all.length])
      expect(counts).toEqual([+own, +mined, +earned, +rewards])
      // The run is a typical one.
      expect(Math.abs(own / mined - run.attack.percent / 100)).toBeLessThan(0.03)
      expect(Math.abs(earned / rewards - formulaFor(run.attack))).toBeLessThan(0.03)
    }
  ],
  [
    /^Over ([\d,]+) blocks its (\d+)\s% of the power earns (\d+)\s% of the rewards, because it wastes (more|too many)/,
    async (run, blocks, power, percent, verdict) => {
      expect([run.attack.percent, +percent > +power]).toEqual([+power, verdict === 'more'])
      expect(Math.abs(percent / 100 - formulaFor(run.attack))).toBeLessThan(0.007)
      await expectShare(run.attack, blocks, percent)
    }
  ],
  [
    /only above a third of the power: (\d+)\s% earns (\d+)\s% and (\d+)\s% earns (\d+)\s%/,
    ({ attack, words }, weak, less, strong, more) => {
      // The second question drops this condition, so the picture must lead with it.
      expect(words[0]).toMatch(/^If honest miners keep their block in a tie/)
      expect(selfishShare(1 / 3, attack.gammaPercent)).toBeCloseTo(1 / 3)
      expect([+less < +weak, +more > +strong]).toEqual([true, true])
      expect(Math.abs(less / 100 - formulaFor({ ...attack, percent: weak }))).toBeLessThan(0.01)
      expect(Math.abs(more / 100 - formulaFor({ ...attack, percent: strong }))).toBeLessThan(0.01)
    }
  ],
  [
    /^A well-connected attacker with (\d+)\s%/,
    (run, percent) => expect([powerOf(run, [0]), secretOf(run).length]).toEqual([+percent, 1])
  ],
  [
    /it publishes its own, and the branches are equally long/,
    run => expect([lengthsOf(run), secretOf(run)]).toEqual([[1, 1], []])
  ],
  [
    /^The honest miners build on the attacker’s block/,
    run => {
      const [own, , next] = run.mined
      expect([run.chainOf(1), own.miner, next.miner > 0]).toEqual([[own, next], 0, true])
    }
  ]
]
const selfishRun = attackRun('selfishMining', parseSelfishMiningLink)

checkScene('selfish-mining', SELFISH_MINING, selfishRun)
checkEvidence('selfish-mining', SELFISH_MINING, selfishRun)
