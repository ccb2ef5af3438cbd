import { describe, expect, it } from 'vitest'
import { ATTACKER, type Attack, type AttackRun } from '#shared/lab/longestChainAttacks'
import { traceAttack } from '#sim/longestChain/attacks/runAttack'
import { doubleSpendSteps, momentOf, selfishMiningSteps, type AttackStep } from './attackSteps.ts'

function runsOf(attack: Attack, count: number): AttackRun[] {
  return Array.from({ length: count }, (_, index) => {
    const traced = traceAttack(attack, 1, index + 1)
    if (!traced.ok) throw new Error(traced.message)
    return traced.value
  })
}

/** The distinct statuses that the picture gives to the attacker's blocks, or to the honest ones. */
const statusesOf = (run: AttackRun, step: AttackStep, ofAttacker: boolean) =>
  [
    ...new Set(
      momentOf(run, step).status.filter((_, id) => id > 0 && (run.trace.blocks[id]!.miner === ATTACKER) === ofAttacker)
    )
  ].join()

describe('the steps of a double spend', () => {
  it.each([0, 1, 3])('show what they say, at %i confirmations', confirmations => {
    for (const run of runsOf({ kind: 'doubleSpend', percent: 30, confirmations }, 30)) {
      const steps = doubleSpendSteps(run, confirmations)
      const ending = run.tally.hits === 1 ? ['Chain published', 'Payment reversed'] : ['Attacker gives up']
      expect(steps.flatMap(({ milestone }) => milestone ?? [])).toEqual(['Payment', 'Merchant delivers', ...ending])
      const secret = steps.slice(0, run.tally.hits === 1 ? -2 : undefined)
      expect(new Set(secret.map(step => statusesOf(run, step, true)))).toEqual(new Set(['private']))
      const dropped = confirmations === 0 ? '' : 'stale'
      expect(statusesOf(run, steps.at(-1)!, false)).toBe(run.tally.hits === 1 ? dropped : 'main')
    }
  })
})

describe('the steps of selfish mining', () => {
  it('show the share gamma of the honest miners on the selfish block in a tie', () => {
    const ties = runsOf({ kind: 'selfishMining', percent: 30, gammaPercent: 25 }, 10).flatMap(run =>
      selfishMiningSteps(run)
        .filter(({ headline }) => headline.includes('force a tie'))
        .map(step => momentOf(run, step).tips.map(tip => run.trace.blocks[tip]!.miner === ATTACKER))
    )
    expect(new Set(ties.map(String))).toEqual(new Set(['true,true,false']))
  })
})
