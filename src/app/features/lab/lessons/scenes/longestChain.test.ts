/** @module-tag slow */
import { expect } from 'vitest'
import { confirmations } from '#bridge/lab/longestChain'
import { parseDoubleSpendLink, parseSelfishMiningLink } from '../../attacks/attackLinks'
import { api, checkScene } from '../testing/checkScene'
import { attackRun, by, chainRun, expectShare, measured, powerOf } from '../testing/miningRuns'

/** Returns the first two blocks of one height, and the next block. */
function lettered({ blocks }, letter) {
  const first = blocks.findIndex((block, id) => blocks[id + 1].height === block.height)
  return blocks[first + 'ABC'.indexOf(letter)]
}

checkScene(
  'forks',
  [
    [/^Five honest miners/, run => expect([run.script.nodes, run.script.acts]).toEqual([5, []])],
    [
      /^(\w+) finds block A and sends/,
      (run, miner) => {
        expect(run.mined.at(-1)).toEqual({ ...lettered(run, 'A'), miner: run.nodes(miner)[0] })
        expect(run.step.flights).toHaveLength(4)
      }
    ],
    [
      /^(\d+) ms later, before A has reached it, (\w+) finds a rival/,
      (run, ms, miner) => {
        const [a, b] = [lettered(run, 'A'), lettered(run, 'B')]
        expect([b.minedAt - a.minedAt, [b.miner], b.parent]).toEqual([+ms, run.nodes(miner), a.parent])
        expect(run.messages.find(m => m.block === a.id && m.to === b.miner).arriveAt).toBeGreaterThan(b.minedAt)
        expect(new Set(run.names.map((_, node) => run.tipOf(node)))).toEqual(new Set([a.id, b.id]))
        expect(run.tips.filter(({ at, depth }) => at <= run.at && depth > 0)).toEqual([])
      }
    ],
    [
      /^(\w+) finds C on top of (\w)/,
      (run, miner, parent) =>
        expect(run.mined.at(-1)).toEqual({
          ...lettered(run, 'C'),
          miner: run.nodes(miner)[0],
          parent: lettered(run, parent).id
        })
    ],
    [
      /so (.+) must undo (\w), which is now stale/,
      (run, miners, letter) => {
        const undoing = run.tips.filter(({ previous, depth }) => previous === lettered(run, letter).id && depth === 1)
        expect(undoing.map(({ node }) => node).toSorted()).toEqual(run.nodes(miners))
        for (const node of run.names.keys()) expect(run.tipOf(node)).toBe(lettered(run, 'C').id)
      }
    ],
    [
      /one every ([\d.]+) s, (\d+)\s% of (\d+) blocks become stale/,
      (run, seconds, percent, mined) => {
        expect([run.script.pace, run.mined.length]).toEqual([1000 * seconds, +mined])
        const kept = new Set(run.names.flatMap((_, node) => run.chainOf(node)))
        expect(Math.round(100 * (1 - kept.size / mined))).toBe(+percent)
      }
    ]
  ],
  chainRun
)

const splitOf = run => run.script.acts[0]

checkScene(
  'longest-chain-partition',
  [
    [
      /split into two miners with (\d+)\s%/,
      (run, percent) =>
        expect([splitOf(run).at, splitOf(run).left, powerOf(run, [0, 1])]).toEqual([run.at, [0, 1], +percent])
    ],
    [
      /^(\w+) finds a block, which needs no votes/,
      (run, name) => {
        const { id, miner } = run.mined.at(-1)
        expect([miner]).toEqual(run.nodes(name))
        for (const node of run.names.keys()) expect(run.tipOf(node) === id).toBe(node < 2 === miner < 2)
      }
    ],
    [
      /by (\d+) blocks? for the two miners and (\d+) for the three/,
      (run, two, three) => {
        const growth = [0, 2].map(node => run.chainOf(node).length - run.chainOf(node, splitOf(run).at).length)
        expect([growth, +two > +three]).toEqual([[+two, +three], powerOf(run, [0, 1]) > 50])
      }
    ],
    [
      /repaired, and (.+) hear of a chain that is longer/,
      (run, names) => {
        const heard = run.messages.filter(m => m.sentAt >= splitOf(run).until && m.arriveAt <= run.at)
        const behind = heard.filter(m => run.blocks[m.block].height > run.chainOf(m.to).length)
        expect(new Set(behind.map(({ to }) => to))).toEqual(new Set(run.nodes(names)))
      }
    ],
    [
      /drop (\d+) blocks? that had up to (\d+) confirmation/,
      (run, dropped, depth) => {
        const switches = run.tips.filter(({ at }) => at >= splitOf(run).until)
        expect(new Set([...switches.map(each => each.depth), +depth])).toEqual(new Set([+dropped]))
        expect(new Set(run.names.map((_, node) => run.tipOf(node))).size).toBe(1)
      }
    ]
  ],
  chainRun
)

const secretOf = run => run.mined.filter(({ publishedAt }) => (publishedAt ?? Infinity) > run.at)
const lengthsOf = run => [by(run.mined, 0).length, by(run.mined, 1, 2).length]
const kindsOf = run => run.events.flatMap(({ at, kind }) => (at <= run.at ? kind : []))
const paymentOf = run => by(run.blocks, 1, 2)[0]

checkScene(
  'confirmations',
  [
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
      /delivers when P has (\d) confirmations, .* has (\d+) block/,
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
        expect(await measured(run.attack, +total)).toEqual([+hits, +total])
      }
    ]
  ],
  attackRun('doubleSpend', parseDoubleSpendLink)
)

checkScene(
  'selfish-mining',
  [
    [/^A selfish attacker has (\d+)\s%/, (run, percent) => expect(powerOf(run, [0])).toBe(+percent)],
    [
      /^The attacker finds (\d) blocks and keeps them secret/,
      (run, blocks) => expect([secretOf(run).length, secretOf(run)[0].parent]).toEqual([+blocks, run.tipOf(1)])
    ],
    [
      /it publishes its (\d), .* makes their block stale/,
      (run, blocks) => {
        expect(by(run.chainOf(1), 0)).toHaveLength(+blocks)
        expect(run.mined.filter(block => !run.chainOf(1).includes(block))).toEqual([by(run.mined, 1).at(-1)])
      }
    ],
    [
      /^Its only risk is a tie/,
      run => {
        expect(kindsOf(run).slice(-3)).toEqual(['withheld', 'tied', 'adopted'])
        expect(run.chainOf(0)).not.toContain(by(run.mined, 0).at(-1))
      }
    ],
    [
      /found (\d+) of (\d+) blocks, and earned (\d+) of the (\d+) rewards/,
      (run, ...counts) =>
        expect([run.mined, run.chainOf(1)].flatMap(all => [by(all, 0).length, all.length])).toEqual(counts.map(Number))
    ],
    [
      /^Over ([\d,]+) blocks its (\d+)\s% of the power earns (\d+)\s% of the rewards, so (wasting|the lost)/,
      async (run, blocks, power, percent, verdict) => {
        expect([run.attack.percent, +percent > +power]).toEqual([+power, verdict === 'wasting'])
        await expectShare(run.attack, 90, blocks, percent)
      }
    ]
  ],
  attackRun('selfishMining', parseSelfishMiningLink)
)
