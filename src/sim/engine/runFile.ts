/**
 * Serialises a run, meaning a scenario and its fault plan, as one line of JSON. The line is either
 * a file of its own (`--replay`) or the first line of an exported event log, whose other lines come
 * from eventLog.ts. See docs/reference/formats.md.
 */
import { RECOVERY_MODES } from '#core/consensus/recoveryMode'
import { familyModule } from '#core/families/registry'
import { FIRST_VERSION, RULES_VERSION, STATE_VERSION } from '#core/state/version'
import { checkPlan } from '../faults/faultPlan.ts'
import type { FaultPlan } from '../faults/faultPlan.ts'
import { MUTANTS } from '../checkers/mutants.ts'
import { RECOVERY_MUTANTS } from '../checkers/recoveryMutants.ts'
import { checkCommitteeSize, checkMode } from './simGenesis.ts'
import { RECOVERY_REVISION } from './recoveryRevision.ts'
import { ALL_ADVERSARY_KINDS, hasBacking, STANDARD } from './scenario.ts'
import type { Scenario } from './scenario.ts'
import { wrongFileMessage } from './wrongFile.ts'

/** Version of the format of run files and event logs. */
const VERSION = 1

/** Scenario fields that every file must set, because `STANDARD` has no default for them. */
const REQUIRED_INTEGERS = ['seed', 'nodes', 'byzantine']

export interface Run {
  scenario: Scenario
  plan: FaultPlan
}

/**
 * Serialises a run. The scenario's functions are omitted, and a mutant is stored by name. The chain
 * rules are always named, since a later release may have newer ones.
 */
export function encodeRun({ scenario, plan }: Run): string {
  const { mutant, familyOf: _familyOf, genesis: _genesis, ...plain } = scenario
  return JSON.stringify({
    quorumble: 'run',
    version: VERSION,
    recoveryRevision: RECOVERY_REVISION,
    scenario: { ...plain, rules: plain.rules ?? RULES_VERSION, mutant: mutant?.name ?? null },
    faults: plan
  })
}

/** @throws Error with a user-facing message if the text is not a valid run */
export function decodeRun(text: string): Run {
  const wrongFile = wrongFileMessage(text, 'run')
  if (wrongFile !== null) throw new Error(wrongFile)
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    throw new Error(
      text.startsWith('{"quorumble"')
        ? 'The first line of the file is not JSON: it is cut short, or an edit has broken it.'
        : 'The first line of the file is not JSON. Give a file that --export or --shrink wrote, with the run on one line.'
    )
  }
  if (!isRecord(value) || value.quorumble !== 'run')
    throw new Error(
      'The file does not begin with a run ("quorumble": "run"). Give a file that --export or --shrink wrote.'
    )
  if (value.version !== VERSION)
    throw new Error(
      `The run has format version ${JSON.stringify(value.version)}, but this program reads only version ${VERSION}.`
    )
  if (!isRecord(value.scenario)) throw new Error('The run has no scenario.')
  const scenario = parseScenario({ ...value.scenario, rules: value.scenario.rules ?? impliedRules(value.scenario) })
  return { scenario, plan: checkPlan(value.faults, scenario.nodes) }
}

/** A file that names no rules has the newest ones of the first release that could have written it. */
function impliedRules(fields: Record<string, unknown>): number {
  const { family, mode } = { ...STANDARD, ...fields }
  if (hasBacking({ family, mode })) return FIRST_VERSION.backing
  if ('committeeSize' in fields) return FIRST_VERSION.committee
  return predatesRulesField(fields) ? STATE_VERSION : FIRST_VERSION.committee - 1
}

/**
 * Release 9e61ab7 had only the oldest chain rules and did not name them. It wrote every other field
 * that it knew, which tells its files from hand-written ones. Later releases also write `visitors`.
 */
function predatesRulesField(fields: Record<string, unknown>): boolean {
  return (
    ['lateLiarMilli', 'society', 'taste', 'plots'].every(name => name in fields) &&
    !('visitors' in fields || 'rules' in fields)
  )
}

/** Whether a run that `decodeRun` accepts was written under earlier recovery rules. */
export function isLegacyRun(text: string): boolean {
  return (JSON.parse(text) as Record<string, unknown>).recoveryRevision !== RECOVERY_REVISION
}

function parseScenario(fields: Record<string, unknown>): Scenario {
  const { mutant: mutantName, ...plain } = fields
  // Releases up to 0.9.0 had this mode. Their rooms now recover only when that is proven.
  if (plain.recovery === 'crash-safe') plain.recovery = 'proven'
  for (const [name, field] of Object.entries(plain)) {
    const reason = validateField(name, field)
    if (reason !== null) throw new Error(`The scenario field "${name}" ${reason} (got ${JSON.stringify(field)}).`)
  }
  for (const name of REQUIRED_INTEGERS)
    if (!(name in plain)) throw new Error(`The scenario lacks the required field "${name}".`)
  const mutant = mutantName == null ? null : [...MUTANTS, ...RECOVERY_MUTANTS].find(({ name }) => name === mutantName)
  if (mutant === undefined) throw new Error(`The scenario names an unknown mutant "${String(mutantName)}".`)
  const scenario = { ...STANDARD, ...plain, mutant } as Scenario
  if (familyModule(scenario.family)?.modes[scenario.mode] === undefined)
    throw new Error(`The scenario names an unknown family or mode: "${scenario.family}", mode ${scenario.mode}.`)
  const modeError = checkMode(scenario)
  if (modeError !== null) throw new Error(`The scenario's mode ${modeError}.`)
  const committeeError = checkCommitteeSize(scenario)
  if (committeeError !== null) throw new Error(`The scenario field "committeeSize" ${committeeError}.`)
  return scenario
}

const OPTIONAL_NUMBERS = ['anchorAfterMs', 'lightNodes', 'openMarkMs', 'postsPerMinute', 'requestsPerMinute', 'rules']

/** @returns the reason why the field is invalid, or null if it is valid */
function validateField(name: string, field: unknown): string | null {
  const isNumber = (value: unknown): boolean => typeof value === 'number' && Number.isFinite(value) && value >= 0
  if (['nodes', 'slotMs'].includes(name) && typeof field === 'number' && field < 1) return 'must be at least 1'
  if (name === 'rules' && typeof field === 'number' && (field < STATE_VERSION || field > RULES_VERSION))
    return `must be a version that this release knows, from ${STATE_VERSION} to ${RULES_VERSION}`
  if (REQUIRED_INTEGERS.includes(name) || name === 'committeeSize')
    return Number.isSafeInteger(field) && isNumber(field) ? null : 'must be a non-negative integer'
  if (OPTIONAL_NUMBERS.includes(name))
    return field === null || isNumber(field) ? null : 'must be a non-negative number or null'
  if (name === 'recovery')
    return RECOVERY_MODES.some(mode => mode === field) ? null : `must be one of ${RECOVERY_MODES.join(', ')}`
  const standard = (STANDARD as Record<string, unknown>)[name]
  if (standard === undefined) return 'is unknown'
  if (name === 'liars')
    return Array.isArray(field) && field.every(kind => ALL_ADVERSARY_KINDS.some(known => known === kind))
      ? null
      : 'must be a list of Byzantine behaviours'
  if (Array.isArray(standard))
    return Array.isArray(field) && field.length === 2 && field.every(isNumber) && field[0] <= field[1]
      ? null
      : 'must be a range [min, max] in ms'
  if (typeof standard === 'number') return isNumber(field) ? null : 'must be a non-negative number'
  return typeof field === typeof standard ? null : `must be a ${typeof standard}`
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
