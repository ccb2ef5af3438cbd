/**
 * Checks how the reference protocols are measured, and that the page shows the current figures.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { Fault } from '#shared/workbench/workbench'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { traceRun } from '#workbench/check'
import { COSTS_FILE, firstDecisionCost, leaderCrash, measureCosts } from './protocolCosts.ts'

function run(id: string, faults: Fault[] = []) {
  const source = readFileSync(new URL(`../../public/protocols/${id}.js`, import.meta.url), 'utf8')
  return traceRun(nativeInterpreter(), source, { seed: 1, twins: [], faults }).trace!
}

describe('the costs of the reference protocols', () => {
  it('count the messages of PBFT’s normal case: 3 pre-prepares, 9 prepares and 12 commits', () => {
    expect(firstDecisionCost(run('pbft')).messages).toBe(24)
  })

  it.each(['paxos', 'raft', 'pbft', 'tendermint', 'hotstuff', 'streamlet'])(
    'crash the first leader of %s before it proposes, so that another node’s value is decided later',
    id => {
      const faultless = run(id)
      const crashed = run(id, [leaderCrash(faultless)])
      const [before, after] = [faultless, crashed].map(({ steps }) => steps.flatMap(step => step.decisions)[0]!)
      expect(after!.value).not.toBe(before!.value)
      expect(firstDecisionCost(crashed).ms).toBeGreaterThan(firstDecisionCost(faultless).ms)
    }
  )

  it('are refused for a run in which a node has not decided', () => {
    const trace = run('pbft')
    const steps = trace.steps.filter(({ instance }) => instance !== 2)
    expect(() => firstDecisionCost({ ...trace, steps })).toThrow('Nodes 2 did not decide')
  })

  it('match the figures on the page', () => {
    expect(
      JSON.parse(readFileSync(COSTS_FILE, 'utf8')),
      'costs.json is out of date: run "node scripts/docs/measureProtocols.ts --write"'
    ).toEqual(measureCosts())
  })
})
