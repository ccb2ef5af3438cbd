import { parseArgs } from 'node:util'
import { expect, it } from 'vitest'
import { LAB_RULES_VERSION } from '#shared/lab/lab'
import { RULES_VERSION } from '#core/state/version'
import { decodeRun, encodeRun } from '../engine/runFile.ts'
import { planCampaign } from './campaign.ts'
import { FLAGS, readOptions } from './flags.ts'
import { checkLending } from './lendingCheck.ts'

function firstRun(args: string) {
  const campaign = planCampaign(readOptions(parseArgs({ args: args.split(' '), options: FLAGS }).values))
  return campaign.createRun(campaign.jobs[0]!)
}

it.each([
  '--mix room',
  '--mix fixed',
  '--mix hall',
  '--mix lecture',
  '--mix wifi',
  '--visitors class',
  '--attack echo'
])('saves a run of %s with the current rules, and with a social load if it has backing', kind => {
  const { scenario } = decodeRun(encodeRun(firstRun(`${kind} --family midnight --mode backed`)))
  expect([scenario.rules, scenario.socialPerMinute > 0]).toEqual([LAB_RULES_VERSION, true])
  expect(decodeRun(encodeRun(firstRun(`${kind} --family midnight`))).scenario.rules).toBe(LAB_RULES_VERSION)
})

it('runs channels under the newest rules', () => {
  expect(firstRun('--channels --family midnight').scenario.rules).toBe(RULES_VERSION)
})

it.each([
  ['--mode backed --rules 9', '--mode backed needs rules version 10 or newer (got 9). Leave out --rules.'],
  ['--mode backed --rules 3', '--mode backed needs rules version 10 or newer (got 3)'],
  ['--attack lender', 'Add --mode backed'],
  ['--adversaries echo,lender', 'Add --mode backed']
])('refuses %s', (args, message) => expect(() => firstRun(args)).toThrow(message))

it('fails long runs with backing in which no lent ticket has won', () => {
  expect(checkLending({ blocks: 500, lentBlocks: 0 })).toContain('did not test it')
  expect([checkLending({ blocks: 500, lentBlocks: 1 }), checkLending({ blocks: 20, lentBlocks: 0 })]).toEqual([
    null,
    null
  ])
})

it('refuses a run file that has backing under older rules, and assumes rules 10 if it names none', () => {
  const file = JSON.parse(encodeRun(firstRun('--mode backed')))
  const withRules = (rules?: number) => JSON.stringify({ ...file, scenario: { ...file.scenario, rules } })
  expect(() => decodeRun(withRules(9))).toThrow('mode backed needs rules version 10')
  expect(decodeRun(withRules()).scenario.rules).toBe(10)
})
