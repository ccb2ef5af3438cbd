/**
 * Runs simulations at full speed, independently of the one on screen: either a scenario with given
 * settings, or a flawed rule and its sound replacement.
 */
import type { FlawedRuleReport, FlawedRuleRun, SimRun, SimRunReport } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { Clock } from '#node/clock'
import { FLAWED_RULES } from '../flawedRules/index.ts'
import { compareOutcomes } from '../flawedRules/report.ts'
import { TrialRecorder } from '../lab/trialRecorder.ts'
import { labScenario } from './labScenario.ts'
import { SignatureAudit } from '../checkers/signatureAudit.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import type { SimPlatform } from '../engine/simulation.ts'
import { Violation } from '../checkers/violation.ts'

/** Virtual time between two checks of the real clock. */
const RUN_STEP_MS = 200
/**
 * How long the run works before it yields to other calls. Each yield costs a browser up to 4 ms.
 */
const YIELD_INTERVAL_MS = 200

/** @returns the report, or a failure with code `violation` if an invariant was violated */
export async function runScenario(
  options: SimRun,
  platform: SimPlatform,
  clock: Clock
): Promise<ApiResult<SimRunReport>> {
  const scenario = labScenario(options)
  if (!scenario.ok) return { ok: false, code: scenario.code, message: `The run is invalid: ${scenario.detail}.` }
  const startedAt = clock.now()
  const thread = platform.openVerifierThread?.() ?? null
  const audit = thread && new SignatureAudit(thread)
  const simulation = new Simulation(
    scenario.value,
    audit ? { ...platform, trustOwn: true, onTrusted: audit.add } : platform
  )
  const end = SIM_EPOCH_MS + scenario.value.virtualMs
  try {
    for (let at = SIM_EPOCH_MS, lastYieldAt = startedAt; at < end;) {
      at = Math.min(at + RUN_STEP_MS, end)
      simulation.runUntil(at)
      if (clock.now() - lastYieldAt < YIELD_INTERVAL_MS) continue
      await new Promise<void>(resolve => void clock.after(0, resolve))
      lastYieldAt = clock.now()
    }
    simulation.checkEndOfRun()
    await audit?.close()
  } catch (error) {
    if (error instanceof Violation)
      return { ok: false, code: 'violation', message: `An invariant was violated: ${error.message}.` }
    throw error
  } finally {
    thread?.end()
  }
  const { finalHeight, logHash, messages, virtualMs } = simulation.result()
  const signaturesVerified = simulation.work.signaturesVerified + (audit?.verified ?? 0)
  return {
    ok: true,
    value: { finalHeight, logHash, messages, signaturesVerified, virtualMs, wallMs: clock.now() - startedAt }
  }
}

/** Runs a flawed rule and then its sound replacement on the same seed. */
export function compareFlawedRule(
  { asWritten: ruleId, family, seed, seeks: isSearch, told: withRecording }: FlawedRuleRun,
  clock: Clock
): ApiResult<FlawedRuleReport> {
  const rule = FLAWED_RULES.find(({ id }) => id === ruleId)
  if (rule === undefined || (family !== undefined && rule.shipped[family] === undefined)) {
    const known = FLAWED_RULES.map(({ id, shipped }) => [id, ...Object.keys(shipped)].join(' ')).join('; ')
    return {
      ok: false,
      code: 'unknown-rule',
      message: `Unknown flawed rule or family “${[ruleId, family].join(' ').trim()}”. The rules and their families are: ${known}.`
    }
  }
  const startedAt = clock.now()
  const runSeed = seed ?? (family === undefined ? rule.storedSeed : rule.shipped[family]!)
  const recorder = new TrialRecorder()
  const soundRecorder = new TrialRecorder()
  const run = (isSound: boolean, { createObserver }: TrialRecorder) =>
    rule.run(isSound, runSeed, {
      fastVerify: null,
      trustOwn: isSearch,
      family,
      ...(withRecording ? { createObserver } : {})
    })
  const flawed = run(false, recorder)
  const sound = isSearch && !withRecording && !flawed.failed ? flawed : run(true, soundRecorder)
  const runs = withRecording ? { written: recorder.toLabRun(), sound: soundRecorder.toLabRun() } : null
  const { id, flawedRule, soundRule, symptom } = rule
  const failed = { written: flawed.failed, sound: sound.failed }
  const comparison = compareOutcomes(rule, flawed, sound)
  const report = {
    id,
    seed: runSeed,
    family: family ?? null,
    seedRule: flawedRule,
    soundRule,
    seen: symptom,
    figures: comparison,
    measurements: { written: flawed.measurements, sound: sound.measurements },
    ...(withRecording && { samples: { written: flawed.samples ?? {}, sound: sound.samples ?? {} } }),
    failed,
    violation: flawed.violation,
    runs
  }
  return { ok: true, value: { ...report, wallMs: clock.now() - startedAt } }
}
