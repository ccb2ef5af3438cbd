import { describe, expect, it } from 'vitest'
import { ATTACKER, MERCHANT, giveUpDeficit } from '#shared/lab/longestChainAttacks'
import type { Attack, AttackBatch, AttackRun } from '#shared/lab/longestChainAttacks'
import { ancestorAt } from '#shared/lab/longestChain'
import { runAttacks, traceAttack } from './runAttack.ts'

function tracesOf(attack: Attack, count: number): AttackRun[] {
  return Array.from({ length: count }, (_, index) => {
    const traced = traceAttack(attack, 1, index + 1)
    if (!traced.ok) throw new Error(traced.message)
    return traced.value
  })
}

const kindsOf = ({ events }: AttackRun) => events.map(({ kind }) => kind).join(' ')
const merchantTipAt = ({ trace }: AttackRun, time: number) =>
  trace.blocks[trace.tips.findLast(({ node, at }) => node === MERCHANT && at <= time)?.tip ?? 0]!

describe('a double spend', () => {
  const attack: Attack = { kind: 'doubleSpend', percent: 30, confirmations: 3 }

  it('has the same outcome in a batch as in its trace', () => {
    const value = tracesOf(attack, 60).map(({ tally }) => tally)
    expect(runAttacks({ attack, seed: 1, first: 21, count: 40 })).toEqual({ ok: true, value: value.slice(20) })
    expect(runAttacks({ attack, seed: 2, first: 1, count: 60 })).not.toEqual({ ok: true, value })
  })

  it('keeps the outcomes that shared links and the documented figures depend on', () => {
    const outcomes = tracesOf({ ...attack, confirmations: 2 }, 10).map(({ tally }) => tally.hits)
    expect(outcomes).toEqual([0, 0, 0, 0, 1, 0, 1, 0, 1, 1])
  })

  it('stays private until the merchant delivers, and then reverses the payment or gives up', () => {
    const runs = tracesOf(attack, 100)
    expect(new Set(runs.map(kindsOf))).toEqual(new Set(['delivered gaveUp', 'delivered published reversed']))
    for (const run of runs) {
      const { blocks, until } = run.trace
      const deliveredAt = run.events[0]!.at
      const own = blocks.filter(({ miner }) => miner === ATTACKER)
      const tip = merchantTipAt(run, until)
      expect(merchantTipAt(run, deliveredAt).height).toBe(3)
      expect(own.filter(({ publishedAt }) => publishedAt !== null && publishedAt < deliveredAt)).toEqual([])
      expect(blocks[ancestorAt(blocks, tip.id, 1)]!.miner === ATTACKER).toBe(run.tally.hits === 1)
      if (run.tally.hits === 0) expect(blocks.at(-1)!.height - own.length).toBe(giveUpDeficit(30))
    }
  })

  it('always beats a merchant that waits for no confirmation, with the block mined in advance', () => {
    const runs = tracesOf({ kind: 'doubleSpend', percent: 1, confirmations: 0 }, 20)
    expect(new Set(runs.map(kindsOf))).toEqual(new Set(['delivered published reversed']))
  })

  it('gives up when its chance is below one in a thousand, or 40 blocks behind', () => {
    expect([1, 10, 30, 45, 49, 60].map(giveUpDeficit)).toEqual([1, 3, 8, 34, 40, 40])
  })
})

describe('selfish mining', () => {
  it('uses every move of the strategy, and ends with nothing private', () => {
    const runs = tracesOf({ kind: 'selfishMining', percent: 35, gammaPercent: 50 }, 30)
    expect(new Set(runs.flatMap(run => kindsOf(run).split(' ')))).toEqual(
      new Set(['withheld', 'wonTie', 'adopted', 'tied', 'overrode', 'matched'])
    )
    expect(runs.flatMap(({ trace }) => trace.blocks).filter(({ publishedAt }) => publishedAt === null)).toEqual([])
  })
})

describe('an invalid request', () => {
  const attack: Attack = { kind: 'sybil', identities: 2, chances: 'identity' }

  it.each<[Partial<AttackBatch>, string]>([
    [{ attack: { kind: 'doubleSpend', percent: 0, confirmations: 1 } }, 'hash power must be an integer from 1 to 60'],
    [{ attack: { kind: 'doubleSpend', percent: 10, confirmations: 1.5 } }, 'confirmations must be an integer'],
    [{ attack: { kind: 'selfishMining', percent: 50, gammaPercent: 0 } }, 'a multiple of 5 from 5 to 45 (got 50)'],
    [{ attack: { ...attack, identities: 1000 } }, 'identities'],
    [{ seed: Number.NaN }, 'seed'],
    [{ count: 501 }, 'batch']
  ])('is refused: %j', (changes, reason) => {
    expect(runAttacks({ attack, seed: 1, first: 1, count: 1, ...changes })).toMatchObject({
      code: 'bad-run',
      message: expect.stringContaining(reason) as string
    })
  })
})
