/** Checks what the glossary says about its longest-chain runs and attacks. */
import { describe, expect, it } from 'vitest'
import { confirmations } from '#shared/lab/longestChain'
import { parseChainLink } from '#shared/lab/longestChainLink'
import type { Result } from '#core/result'
import { traceAttack } from '#sim/longestChain/attacks/runAttack'
import { traceLongestChain } from '#sim/longestChain/traceLongestChain'
import type { TermId } from '#app/i18n/learn/glossary'
import { parseDoubleSpendLink, parseSelfishMiningLink } from '#app/lab/attacks/attackLinks'
import { chainMomentAt, reorganisations } from '#app/lab/longestChain/chainStats'
import { TERM_RUNS } from './termRuns.ts'

const queryOf = (id: TermId) => TERM_RUNS[id].split('?')[1]!

function valueOf<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.message)
  return result.value
}

function open(id: TermId) {
  const { script, at } = parseChainLink(queryOf(id))!
  const trace = valueOf(traceLongestChain(script, at))
  const moment = chainMomentAt(trace, at)
  const blocks = trace.blocks.slice(1).map(block => ({
    ...block,
    miner: trace.names[block.miner],
    status: moment.status[block.id]
  }))
  return { trace, ...moment, blocks, atHeight: (height: number) => blocks.filter(block => block.height === height) }
}

describe('the longest-chain runs of the glossary', () => {
  it.each(['longest-chain', 'confirmation-depth', 'proof-of-work'] as const)('shows %s on one chain of six', id => {
    const { best, blocks, tips, trace } = open(id)
    expect(blocks.map(({ height }) => height)).toEqual([1, 2, 3, 4, 5, 6])
    expect(new Set(tips)).toEqual(new Set([best]))
    expect([1, 6].map(block => confirmations(trace.blocks, best, block))).toEqual([6, 1])
    expect(new Set(blocks.map(({ minedAt, parent }) => minedAt - trace.blocks[parent]!.minedAt)).size).toBe(6)
  })

  it('shows a miner’s share of the blocks', () => {
    const { blocks, trace } = open('hash-power')
    expect(trace.script.power).toEqual([60, 10, 10, 10, 10])
    expect([blocks.filter(({ miner }) => miner === 'Moth').length, blocks.length]).toEqual([31, 60])
  })

  it('shows a fork that is still open', () => {
    const { atHeight, tips } = open('fork')
    expect(atHeight(7)).toMatchObject([
      { miner: 'Fern', parent: 6 },
      { miner: 'Otter', parent: 6 }
    ])
    expect(new Set(tips).size).toBe(2)
  })

  it.each(['fork-choice', 'stale-block'] as const)('shows %s once the fork is resolved', id => {
    const { atHeight, best, tips } = open(id)
    expect([...atHeight(7), ...atHeight(8)]).toMatchObject([
      { miner: 'Fern', status: 'stale' },
      { miner: 'Otter', status: 'main' },
      { miner: 'Quartz', id: best }
    ])
    expect(new Set(tips).size).toBe(1)
  })

  it('shows both sides of a partition growing, and the reorganisation afterwards', () => {
    const { atHeight } = open('cap-theorem')
    expect([atHeight(5).length, atHeight(6).length]).toEqual([2, 2])
    expect(reorganisations(open('reorganisation').trace)).toMatchObject([{ nodes: [0, 1], depth: 3 }])
  })
})

describe('the attacks of the glossary', () => {
  it.each([
    ['double-spend', 30, 2, ['delivered', 'published', 'reversed']],
    ['majority-attack', 60, 6, ['delivered', 'published', 'reversed']],
    ['probabilistic-finality', 10, 6, ['delivered', 'gaveUp']]
  ] as const)('shows %s', (id, percent, depth, events) => {
    const { settings, isDamaged } = parseDoubleSpendLink(queryOf(id))
    expect([isDamaged, settings.percent, settings.confirmations]).toEqual([false, percent, depth])
    const run = valueOf(
      traceAttack({ kind: 'doubleSpend', percent, confirmations: depth }, settings.seed, settings.run)
    )
    expect(run.events.map(({ kind }) => kind)).toEqual(events)
  })

  it('shows a selfish miner with more than its share', () => {
    const { gammaPercent, percent, run, seed } = parseSelfishMiningLink(queryOf('selfish-mining')).settings
    const { events, tally } = valueOf(traceAttack({ kind: 'selfishMining', percent, gammaPercent }, seed, run))
    expect(percent).toBe(40)
    expect(events.map(({ kind }) => kind)).toContain('withheld')
    expect(tally.hits / tally.total).toBeGreaterThan(0.4)
  })
})
