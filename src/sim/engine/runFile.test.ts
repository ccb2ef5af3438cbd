import { describe, expect, it } from 'vitest'
import { planFaults } from '../faults/faultPlan.ts'
import { MUTANTS } from '../checkers/mutants.ts'
import { decodeRun, encodeRun } from './runFile.ts'
import { createScenario } from './scenario.ts'
import type { Scenario } from './scenario.ts'

const scenario = createScenario('standard', { seed: 7, nodes: 5, byzantine: 1, mutant: MUTANTS[0]! })
const run = { scenario, plan: planFaults(scenario) }
const editedRun = (
  change: (file: { scenario: Record<string, unknown>; faults: unknown[] } & Record<string, unknown>) => void
): string => {
  const file = JSON.parse(encodeRun(run))
  change(file)
  return JSON.stringify(file)
}

describe('run files', () => {
  it('decode to the same run after being encoded as one line of JSON', () => {
    expect(encodeRun(run)).not.toContain('\n')
    expect(decodeRun(encodeRun(run))).toEqual(run)
    expect(decodeRun(encodeRun({ scenario: { ...scenario, mutant: null }, plan: [] }))).toEqual({
      scenario: { ...scenario, mutant: null },
      plan: []
    })
  })

  it('preserve the scenario of every deliberate bug (mutant) through encoding and decoding', () => {
    for (const mutant of MUTANTS) {
      const mutantScenario: Scenario = { ...scenario, ...mutant.scenario, mutant }
      expect(decodeRun(encodeRun({ scenario: mutantScenario, plan: [] })).scenario, mutant.name).toEqual(mutantScenario)
    }
  })

  it('that name no rules keep the rules of the releases that wrote such files', () => {
    const rulesOf = (fields: object): number | undefined =>
      decodeRun(editedRun(file => void (file.scenario = { seed: 1, nodes: 9, byzantine: 0, ...fields }))).scenario.rules
    expect([{}, { committeeSize: 4 }, { rules: 5 }].map(rulesOf)).toEqual([7, 8, 5])
  })

  it.each<[string, string]>([
    ['"committeeSize" must be 0, or from 1 to 128', editedRun(file => void (file.scenario.committeeSize = 200))],
    [
      '"committeeSize" needs rules version 8',
      editedRun(file => void Object.assign(file.scenario, { committeeSize: 4, rules: 7 }))
    ],
    ['not JSON', '{'],
    ['does not begin with a run', '{"quorumble":"key"}'],
    ['a server’s recording', '{"quorumble":"recording"}'],
    ['version', editedRun(file => void (file.version = 2))],
    ['has no scenario', editedRun(file => void (file.scenario = 3 as never))],
    ['lacks the required field "seed"', editedRun(file => delete file.scenario.seed)],
    ['"nodes" must be', editedRun(file => void (file.scenario.nodes = 1.5))],
    ['"nodes" must be at least 1', editedRun(file => void (file.scenario.nodes = 0))],
    ['"slotMs" must be at least 1', editedRun(file => void (file.scenario.slotMs = 0))],
    ['"rules" must be a version that this release knows', editedRun(file => void (file.scenario.rules = 99))],
    ['"colour" is unknown', editedRun(file => void (file.scenario.colour = 'red'))],
    ['"lossMilli" must be a non-negative number', editedRun(file => void (file.scenario.lossMilli = '80'))],
    ['"latencyMs" must be', editedRun(file => void (file.scenario.latencyMs = [9, 3]))],
    ['"liars" must be', editedRun(file => void (file.scenario.liars = ['charmer']))],
    ['"taste" must be a boolean', editedRun(file => void (file.scenario.taste = 1))],
    ['unknown mutant "gremlin"', editedRun(file => void (file.scenario.mutant = 'gremlin'))],
    ['unknown family or mode: "martian"', editedRun(file => void (file.scenario.family = 'martian'))],
    ['Event 1 of the fault plan', editedRun(file => void (file.faults[0] = { kind: 'liar', node: 5, lie: 'silent' }))]
  ])('are rejected with the message "%s" when they are invalid', (reason, text) => {
    expect(() => decodeRun(text)).toThrow(reason)
  })
})
