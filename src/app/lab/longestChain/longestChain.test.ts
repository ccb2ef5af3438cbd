import { describe, expect, it } from 'vitest'
import type { LabAction } from '#shared/lab/lab'
import { chainHorizonMs, confirmations } from '#shared/lab/longestChain'
import type { ChainScript, ChainTrace } from '#shared/lab/longestChain'
import { parseChainLink } from '#shared/lab/longestChainLink'
import { systemClock } from '#platform/systemClock'
import { describeChainLink } from '#sim/longestChain/describeChainLink'
import { traceLongestChain } from '#sim/longestChain/traceLongestChain'
import { SimService } from '#sim/service/simService'
import { bothOutcome, hasQuorum, narrateBoth, simulateBoth } from './bothRuns.ts'
import { narrateChain } from './chainNarration.ts'
import { chainHref } from './chainRuns.ts'
import {
  chainMomentAt,
  chainStats,
  confirmationHistory,
  displayedStatus,
  partitionStats,
  partitionsOf,
  reorganisations,
  stepTimes
} from './chainStats.ts'
import { EXAMPLE_FORK_MS, EXAMPLE_SCRIPT, examplePartition } from './exampleRuns.ts'
import { treeRows } from './treeLayout.ts'

const PARTITIONED = examplePartition(EXAMPLE_SCRIPT).script

function traceOf(script: ChainScript): ChainTrace {
  const result = traceLongestChain(script, chainHorizonMs(script))
  if (!result.ok) throw new Error(result.message)
  return result.value
}
const withoutMarks = (text: string): string => text.replace(/[\u2066-\u2069]/g, '')
const headlineAt = (trace: ChainTrace, at: number): string =>
  withoutMarks(narrateChain(trace, chainMomentAt(trace, at)).headline)
const queryOf = (href: string): string => href.split('?')[1]!

describe('a longest-chain link', () => {
  it('keeps the script, the hash power and the time', () => {
    const script = { ...PARTITIONED, pace: 500, power: [40, 0, 20, 20, 100] }
    expect(parseChainLink(queryOf(chainHref(script, 1234)))).toEqual({ script, at: 1234 })
  })

  it.each(['h=1-1', 'r=midnight&s=7&h=', 'r=midnight&s=7&h=1-x', 'r=midnight&s=7&h=1000'])('is invalid: %s', query => {
    expect(parseChainLink(query)).toBeNull()
  })

  it('is described in the terminal with the fingerprint and the stale blocks that the page shows', () => {
    const lines = describeChainLink(queryOf(chainHref(PARTITIONED, 0))) as string[]
    const trace = traceOf(PARTITIONED)
    expect(lines.at(-1)).toBe(`four words: ${trace.digest}`)
    expect(lines.filter(line => line.endsWith('stale'))).toHaveLength(chainStats(trace).stale)
  })
})

describe('the example run', () => {
  const trace = traceOf(EXAMPLE_SCRIPT)
  const { at, previous } = reorganisations(trace)[0]!

  it('opens on a natural fork, which a reorganisation resolves', () => {
    expect(headlineAt(trace, 0)).toBe('The nodes race to mine the first block.')
    expect(headlineAt(trace, EXAMPLE_FORK_MS)).toMatch(/^Fork: \w+ and \w+ have both mined a block #7\.$/)
    expect(chainStats(trace, EXAMPLE_FORK_MS)).toEqual({
      mined: 8,
      height: 7,
      stale: 0,
      reorganisations: 0,
      deepest: 0
    })
    expect(headlineAt(trace, at)).toMatch(/^Reorganisation: \w+ drops 1 block\.$/)
    expect(chainStats(trace, at + 120)).toEqual({ mined: 9, height: 8, stale: 1, reorganisations: 1, deepest: 1 })
  })

  it('calls neither branch the longest chain while they are tied', () => {
    expect(displayedStatus(trace, chainMomentAt(trace, EXAMPLE_FORK_MS)).slice(-3)).toEqual(['main', 'rival', 'rival'])
  })

  it('takes the losing block from one confirmation to none', () => {
    expect(confirmationHistory(trace, previous).map(({ count }) => count)).toEqual([1, 0])
  })
})

describe('at every event of a run with many forks and faults', () => {
  const acts: LabAction[] = [
    { do: 'split', left: [0, 1], at: 1000, until: 3000 },
    { do: 'forget', node: 3, at: 2000, until: 4000 },
    { do: 'lie', node: 4, at: 5000, how: 'quiet' }
  ]
  const moments = [1, 2].flatMap(seed => {
    const trace = traceOf({ seed, nodes: 5, pace: 200, acts })
    return stepTimes(trace, 'moment').map(at => ({ trace, moment: chainMomentAt(trace, at) }))
  })

  it('a block is stale exactly if no node counts a confirmation for it', () => {
    for (const { trace, moment } of moments)
      expect(moment.status.map(status => status === 'stale')).toEqual(
        moment.status.map((_, id) => moment.tips.every(tip => confirmations(trace.blocks, tip, id) === 0))
      )
  })

  it('no two blocks share a place in the tree', () => {
    for (const { trace, moment } of moments) {
      const places = treeRows(trace.blocks, moment.status).map((row, id) => `${row}/${trace.blocks[id]!.height}`)
      expect(new Set(places).size).toBe(places.length)
    }
  })

  it('the headline claims agreement only if the running nodes share a tip', () => {
    const agreed = moments.filter(({ trace, moment }) => headlineAt(trace, moment.at).startsWith('Every running node'))
    expect(agreed.length).toBeGreaterThan(0)
    for (const { moment } of agreed) expect(new Set(moment.tips.filter((_, node) => !moment.isDown[node])).size).toBe(1)
  })
})

describe('one partition under both protocols', { tags: 'slow' }, () => {
  async function compare(script: ChainScript) {
    const runs = await simulateBoth(new SimService(async () => ({ fastVerify: null }), systemClock), script)
    if (typeof runs === 'string') throw new Error(runs)
    return runs
  }
  const partition = partitionsOf(PARTITIONED)[0]!

  it('halts BFT, which loses nothing, while longest chain grows and then drops the shorter side', async () => {
    const runs = await compare(PARTITIONED)
    const { left, right, dropped } = partitionStats(runs.chain, partition)
    expect(dropped).toBeGreaterThanOrEqual(Math.min(left, right))
    expect(narrateBoth(runs, partition.until! - 1)).toBe('BFT has halted. Longest chain grows on both sides.')
    expect(runs.bft.finalBlocks.at(-1)!.finalAt).toBeGreaterThan(partition.until!)
    expect(bothOutcome(runs)).toBe(
      `During the 14 s partition, longest chain mined ${left} blocks on one side and ${right} on the other, and dropped ${dropped} of them; BFT finalised no blocks and lost no final block.`
    )
  })

  it('does not say that BFT halts when one side keeps a quorum', async () => {
    const runs = await compare({ ...PARTITIONED, acts: [{ ...partition, left: [0] }] })
    expect(hasQuorum(runs, partition.at)).toBe(true)
    expect(bothOutcome(runs)).toMatch(/BFT finalised \d+ blocks and lost no final block/)
  })
})
