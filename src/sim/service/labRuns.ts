/**
 * Runs simulations at full speed, independently of the one on screen: either a scenario with given
 * settings, or a flawed rule and its sound replacement.
 */
import type { AsWrittenReport, AsWrittenRun, Result, SimRun, SimRunReport } from '../../bridge/api'
import type { Clock } from '../../node/clock'
import { AS_WRITTEN } from '../asWritten/index'
import { comparisonOf } from '../asWritten/report'
import { RuleRecorder } from '../lab/ruleRecorder'
import { labScenario } from '../labRun'
import { SignatureAudit } from '../signatureAudit'
import { SIM_EPOCH_MS, Simulation } from '../simulation'
import type { SimPlatform } from '../simulation'
import { Violation } from '../violation'

/** Virtual time between two checks of the real clock. */
const RUN_STEP_MS = 200
/**
 * How long the run works before it yields to other calls. Each yield costs a browser up to 4 ms.
 */
const BREATH_MS = 200

/** @returns the report, or a failure with code `violation` if an invariant was violated */
export async function runScenario(options: SimRun, platform: SimPlatform, clock: Clock): Promise<Result<SimRunReport>> {
  const scenario = labScenario(options)
  if (!scenario.ok) return { ok: false, code: scenario.code, message: `The run is invalid: ${scenario.detail}.` }
  const startedAt = clock.now()
  const thread = platform.openJudge?.() ?? null
  const audit = thread && new SignatureAudit(thread)
  const simulation = new Simulation(scenario.value, audit ? { ...platform, trustOwn: true, onTrusted: audit.add } : platform)
  const end = SIM_EPOCH_MS + scenario.value.virtualMs
  try {
    for (let at = SIM_EPOCH_MS, since = startedAt; at < end;) {
      at = Math.min(at + RUN_STEP_MS, end)
      simulation.runUntil(at)
      if (clock.now() - since < BREATH_MS) continue
      await new Promise<void>(resolve => void clock.after(0, resolve))
      since = clock.now()
    }
    simulation.judge()
    await audit?.close()
  } catch (error) {
    if (error instanceof Violation) return { ok: false, code: 'violation', message: `An invariant was violated: ${error.message}.` }
    throw error
  } finally {
    thread?.end()
  }
  const { finalHeight, logHash, messages, virtualMs } = simulation.result()
  const signaturesVerified = simulation.work.signaturesVerified + (audit?.verified ?? 0)
  return { ok: true, value: { finalHeight, logHash, messages, signaturesVerified, virtualMs, wallMs: clock.now() - startedAt } }
}

/** Runs a flawed rule and then its sound replacement on the same seed. */
export function compareAsWritten({ asWritten, family, seed, seeks, told }: AsWrittenRun, clock: Clock): Result<AsWrittenReport> {
  const entry = AS_WRITTEN.find(({ id }) => id === asWritten)
  if (entry === undefined || (family !== undefined && entry.shipped[family] === undefined)) {
    const known = AS_WRITTEN.map(({ id, shipped }) => [id, ...Object.keys(shipped)].join(' ')).join('; ')
    return { ok: false, code: 'unknown-rule', message: `Unknown flawed rule or family “${[asWritten, family].join(' ').trim()}”. The rules and their families are: ${known}.` }
  }
  const startedAt = clock.now()
  const used = seed ?? (family === undefined ? entry.storedSeed : entry.shipped[family]!)
  const [recorder, soundRecorder] = [new RuleRecorder(), new RuleRecorder()]
  const run = (isSound: boolean, { onlooker }: RuleRecorder) =>
    entry.run(isSound, used, { fastVerify: null, trustOwn: seeks, family, ...(told ? { onlooker } : {}) })
  const written = run(false, recorder)
  const sound = seeks && !written.failed ? written : run(true, soundRecorder)
  const runs = told ? { written: recorder.told(), sound: soundRecorder.told() } : null
  const { id, seedRule, soundRule, seen } = entry
  const failed = { written: written.failed, sound: sound.failed }
  const figures = comparisonOf(entry, written, sound)
  const report = { id, seed: used, family: family ?? null, seedRule, soundRule, seen, figures, failed, violation: written.violation, runs }
  return { ok: true, value: { ...report, wallMs: clock.now() - startedAt } }
}
