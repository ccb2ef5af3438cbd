import { describe, expect, it } from 'vitest'
import type { LabAction } from '#shared/lab/lab'
import { GENESIS, confirmations } from '#shared/lab/longestChain'
import type { ChainScript } from '#shared/lab/longestChain'
import { Random } from '../engine/random.ts'
import { LabRun, scenarioOfScript } from '../lab/labRun.ts'
import { ChainRun } from './chainRun.ts'
import type { ChainRunOptions } from './chainRun.ts'
import type { MinerStrategy } from './minerStrategy.ts'
import { drawExponential } from './miningSchedule.ts'
import { traceLongestChain } from './traceLongestChain.ts'

const SCRIPT: ChainScript = { seed: 7, nodes: 5, pace: 1000, acts: [] }

function play(changes: Partial<ChainScript>, until: number, options?: ChainRunOptions): ChainRun {
  const run = new ChainRun({ ...SCRIPT, ...changes }, options)
  run.runUntil(until)
  return run
}

const heightsOf = ({ tips, blocks }: ChainRun): number[] => tips.map(tip => blocks[tip]!.height)
const agrees = ({ tips }: ChainRun): boolean => new Set(tips).size === 1

describe('mining', () => {
  it('draws gaps from the exponential distribution', () => {
    const random = new Random(1)
    const draws = Array.from({ length: 50_000 }, () => drawExponential(random))
    for (const x of [0.1, 0.5, 1, 2, 4])
      expect(Math.abs(draws.filter(draw => draw > x).length / draws.length - Math.exp(-x))).toBeLessThan(0.007)
  })

  it('gives each node a share of the blocks equal to its share of the hash power', () => {
    const power = [50, 30, 15, 5, 0]
    const mined = play({ power }, 10_000_000, { isTraced: false }).blocks.slice(1)
    expect(Math.abs(mined.length - 10_000)).toBeLessThan(300)
    const shares = power.map((_, node) => (100 * mined.filter(({ miner }) => miner === node).length) / mined.length)
    for (const [node, share] of shares.entries()) expect(Math.abs(share - power[node]!)).toBeLessThan(1.5)
    expect(shares[4]).toBe(0)
  })

  it('keeps the luck of the other nodes when one crashes', () => {
    const finds = (acts: LabAction[]) =>
      play({ acts }, 60_000).blocks.map(({ miner, minedAt }) => [miner, minedAt] as const)
    expect(finds([{ do: 'off', node: 2, at: 0, until: null }])).toEqual(finds([]).filter(([miner]) => miner !== 2))
  })
})

describe('a longest-chain run', () => {
  it('depends only on its script, however it is advanced and whether or not it is traced', () => {
    const whole = play({}, 60_000)
    const stepped = new ChainRun(SCRIPT)
    for (let at = 0; at <= 60_000; at += 250) stepped.runUntil(at)
    expect(stepped.trace()).toEqual(whole.trace())
    expect(play({}, 60_000, { isTraced: false }).blocks).toEqual(whole.blocks)
    expect(play({ seed: 8 }, 60_000).trace().digest).not.toBe(whole.trace().digest)
    // Shared links depend on this value.
    expect(whole.trace().digest).toMatchInlineSnapshot(`"orchid blue lotus canyon"`)
  })

  it('delays a block exactly as the BFT lab does on the same link', { tags: 'slow' }, () => {
    const script = { ...SCRIPT, family: 'midnight', mode: null }
    const scenario = scenarioOfScript(script)
    if (!scenario.ok) throw new Error(scenario.detail)
    const bft = new LabRun(scenario.value, script, { fastVerify: null }).play(9000).messages
    const chain = play({}, 20_000).trace()
    const pairs = [...bft.kind.keys()].flatMap(i => {
      const twin = chain.messages.find(
        ({ kind, block, from, to, nth }) =>
          kind === 'block' &&
          [0, chain.blocks[block]!.height, from, to, nth].join() ===
            [bft.kind[i], bft.height[i], bft.from[i], bft.to[i], bft.nth[i]].join()
      )
      return twin === undefined ? [] : [[twin.arriveAt - twin.sentAt, bft.arriveAt[i]! - bft.sentAt[i]!]]
    })
    expect(pairs.length).toBeGreaterThan(0)
    for (const [here, there] of pairs) expect(here).toBe(there)
  })

  // A block is wasted if another node finds it before the newest block reaches that node. With
  // x = (the others' share of the power) × delay / interval, the stale rate is about x / (1 + x).
  it.each([1000, 2000, 4000])(
    'has the stale rate that theory predicts at an interval of %i ms',
    { tags: 'slow' },
    pace => {
      const run = play({ pace }, 20_000 * pace, { isTraced: false })
      const x = (0.8 * 75) / pace
      const staleRate = 1 - Math.max(...heightsOf(run)) / (run.blocks.length - 1)
      expect(Math.abs(staleRate / (x / (1 + x)) - 1)).toBeLessThan(0.15)
    }
  )

  it('moves a tip only to a longer chain, and reports how many blocks that removes', () => {
    const { blocks, tips } = play({ pace: 200 }, 60_000).trace()
    expect(tips.some(({ depth }) => depth > 1)).toBe(true)
    for (const { previous, tip, depth } of tips) {
      expect(blocks[tip]!.height).toBeGreaterThan(blocks[previous]!.height)
      let removed = 0
      for (let id = previous; confirmations(blocks, tip, id) === 0; id = blocks[id]!.parent) removed++
      expect(depth).toBe(removed)
    }
  })

  it.each([1, 2, 3, 4, 5])('grows on both sides of a partition and converges after it (seed %i)', seed => {
    const run = play({ seed, acts: [{ do: 'split', left: [0, 1], at: 0, until: 40_000 }] }, 39_999)
    const sides = [heightsOf(run)[0]!, heightsOf(run)[4]!]
    expect(Math.min(...sides)).toBeGreaterThan(5)
    expect(run.runUntil(60_000, agrees)).toBe(true)
    expect(heightsOf(run)[0]).toBeGreaterThanOrEqual(Math.max(...sides))
    expect(Math.max(...run.trace().tips.map(({ depth }) => depth))).toBeGreaterThanOrEqual(Math.min(...sides))
  })

  it.each(['off', 'forget'] as const)('catches up after "%s" within three message delays', fault => {
    const run = play({ acts: [{ do: fault, node: 1, at: 10_000, until: 30_000 }] }, 9999)
    const before = run.tips[1]
    run.runUntil(29_999)
    expect(run.tips[1]).toBe(fault === 'off' ? before : GENESIS)
    const others = heightsOf(run)[0]!
    expect(others).toBeGreaterThan(heightsOf(run)[1]! + 5)
    run.runUntil(30_360)
    expect(heightsOf(run)[1]).toBeGreaterThanOrEqual(others)
  })

  it.each(['lose', 'change'] as const)('fetches a block missed through "%s" when its child arrives', fault => {
    const { miner: from } = play({ pace: 10_000 }, 100_000).blocks[1]!
    const [to, power] = [(from + 1) % 5, [1, 1, 1, 1, 1]]
    const message = { kind: 'block', height: 1, from, to, nth: 0 } as const
    const { tips, messages } = play({ pace: 10_000, power, acts: [{ do: fault, message }] }, 100_000).trace()
    expect(tips.some(({ node, tip }) => node === to && tip === 1)).toBe(false)
    expect(messages.filter(each => each.kind === 'ancestors').map(each => each.to)).toEqual([to])
  })

  it('delays the blocks of a slow node and delivers none of a silent one', () => {
    const acts: LabAction[] = [
      { do: 'slow', node: 0, at: 0, until: null, ms: 300 },
      { do: 'lie', node: 1, at: 0, how: 'quiet' }
    ]
    const { messages } = play({ acts }, 30_000).trace()
    expect(Math.min(...messages.filter(({ from }) => from === 0).map(m => m.arriveAt - m.sentAt))).toBeGreaterThan(300)
    expect(new Set(messages.filter(({ from }) => from === 1).map(({ fate }) => fate))).toEqual(new Set(['lost']))
  })

  it('ignores faults that have no meaning without votes', () => {
    const acts: LabAction[] = [
      { do: 'lie', node: 0, at: 0, how: 'two' },
      { do: 'lose', message: { kind: 'vote', height: 1, from: 0, to: 1, nth: 0 } }
    ]
    expect(play({ acts }, 30_000).trace().digest).toBe(play({}, 30_000).trace().digest)
  })

  it('lets a strategy start with a lead, withhold it, and replace the public chain', () => {
    let secret = GENESIS
    const strategy: MinerStrategy = {
      start: miner => {
        for (let lead = 0; lead < 4; lead++) secret = miner.premine(secret)
      },
      parent: () => secret,
      onMined: () => undefined,
      onTip: miner => {
        if (miner.blocks[miner.tip()]!.height === 3) miner.publish(secret)
      }
    }
    const run = new ChainRun({ ...SCRIPT, pace: 60_000, power: [0, 1, 1, 1, 1] }, { strategies: { 0: strategy } })
    expect(run.runUntil(6_000_000, ({ tips }) => tips.every(tip => tip === secret))).toBe(true)
    expect(run.trace().tips.filter(({ depth }) => depth === 3)).toHaveLength(5)
  })
})

describe('traceLongestChain', () => {
  it.each<[Partial<ChainScript>, number, string]>([
    [{ nodes: 51 }, 1000, '3 to 50 nodes'],
    [{ pace: 199 }, 1000, 'block interval'],
    [{ power: [1, 1] }, 1000, 'each of the 5 nodes'],
    [{ power: [0, 0, 0, 0, 0] }, 1000, 'at least one node'],
    [{ acts: [{ do: 'off', node: 9, at: 0, until: null }] }, 1000, 'no such node'],
    [{}, 600_001, 'at most 600 block intervals']
  ])('rejects %j until %i', (changes, until, reason) => {
    expect(traceLongestChain({ ...SCRIPT, ...changes }, until)).toMatchObject({
      ok: false,
      message: expect.stringContaining(reason) as string
    })
  })
})
