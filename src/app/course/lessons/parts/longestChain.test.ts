/**
 * The verdicts of part 5's questions, and the moments that their links open.
 * @module-tag slow
 */
import { expect } from 'vitest'
import { confirmations } from '#shared/lab/longestChain'
import { ATTACKER, MERCHANT } from '#shared/lab/longestChainAttacks'
import { parseDoubleSpendLink, parseSelfishMiningLink } from '#app/lab/attacks/attackLinks'
import { doubleSpendSteps, momentOf } from '#app/lab/attacks/attackSteps'
import type { ChainLab } from '#app/lab/longestChain/chainLab.svelte.js'
import { chainStats, partitionStats, partitionsOf, reorganisations } from '#app/lab/longestChain/chainStats'
import { OTTER, QUARTZ, WREN } from '#app/lab/scriptedFaults'
import { valueOf } from '../experiments.ts'
import { api } from '../testing/checkScene.ts'
import { checkQuestions, inChain, labPage, type Claim } from '../testing/checkQuestions.ts'

const naturalFork = (pace: number): Claim =>
  inChain(({ trace, at }) => {
    expect(trace!.script).toMatchObject({ pace, acts: [] })
    const { previous, tip, at: switchedAt } = reorganisations(trace!, at).at(-1)!
    expect(switchedAt).toBe(at)
    expect(trace!.blocks[tip]!.height).toBeGreaterThan(trace!.blocks[previous]!.height)
  })

/** Asserts that all of these nodes have just given up every block that they mined in the partition. */
function expectGivingWay({ trace, at, moment }: ChainLab, nodes: number[]): void {
  const [partition] = partitionsOf(trace!.script)
  expect(at - partition!.until!).toSatisfy((ms: number) => ms >= 0 && ms < 1000)
  expect(reorganisations(trace!, at).at(-1)!.nodes.toSorted()).toEqual(nodes)
  expect(new Set(moment!.tips).size).toBe(1)
  const { left, right, dropped } = partitionStats(trace!, partition!, at)
  expect(Math.min(left, right)).toBeGreaterThan(0)
  expect(dropped).toBe(Math.min(left, right))
}

const doubleSpend =
  (percent: number, depth: number): Claim =>
  async href => {
    const { page, query } = labPage(href)
    const { settings, isDamaged } = parseDoubleSpendLink(query)
    expect([page.show, isDamaged]).toEqual(['double-spend', false])
    expect(settings).toMatchObject({ percent, confirmations: depth })
    const attack = { kind: 'doubleSpend', percent, confirmations: depth } as const
    const run = valueOf(await api.traceAttack(attack, settings.seed, settings.run))
    expect(run.events.map(({ kind }) => kind)).toEqual(['delivered', 'published', 'reversed'])
    const { blocks } = run.trace
    const payment = blocks.find(({ height, miner }) => height === 1 && miner !== ATTACKER)!
    const { tips } = momentOf(run, doubleSpendSteps(run, depth).at(settings.step - 1)!)
    expect(confirmations(blocks, tips[MERCHANT]!, payment.id)).toBe(0)
  }

const selfishMining =
  (percent: number, gammaPercent: number): Claim =>
  async href => {
    const { page, query } = labPage(href)
    const { settings, isDamaged } = parseSelfishMiningLink(query)
    expect([page.show, isDamaged]).toEqual(['selfish-mining', false])
    expect(settings).toMatchObject({ percent, gammaPercent, step: 0 })
    const attack = { kind: 'selfishMining', percent, gammaPercent } as const
    const { tally, trace } = valueOf(await api.traceAttack(attack, settings.seed, settings.run))
    const { mined } = chainStats(trace)
    const own = trace.blocks.filter(({ miner, height }) => miner === ATTACKER && height > 0).length
    expect(tally.hits / tally.total).toBeGreaterThan(Math.max(percent / 100, own / mined))
    const [ownLost, honestLost] = [own - tally.hits, mined - own - (tally.total - tally.hits)]
    expect(honestLost).toBeGreaterThan(ownLost)
    if (gammaPercent === 100) expect(ownLost).toBe(0)
  }

const CLAIMS = {
  forks: naturalFork(5000),
  'longest-chain-partition': inChain(lab => expectGivingWay(lab, [OTTER, WREN, QUARTZ])),
  confirmations: doubleSpend(55, 10),
  'selfish-mining': selfishMining(20, 100)
}

checkQuestions('longestChain', CLAIMS)
