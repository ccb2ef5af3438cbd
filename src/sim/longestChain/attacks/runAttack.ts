/** Validates a request for an attack and runs it on the longest-chain model. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { ATTACK_INTERVAL_MS, ATTACK_LIMITS, isInRange } from '#shared/lab/longestChainAttacks'
import type { Attack, AttackBatch, AttackRun, Range, Tally } from '#shared/lab/longestChainAttacks'
import type { ChainScript } from '#shared/lab/longestChain'
import { hashNumbers } from '../../lab/labInterceptor.ts'
import { TIMING } from '../../lab/labRun.ts'
import { ChainRun } from '../chainRun.ts'
import { HONEST, type Miner, type MinerStrategy } from '../minerStrategy.ts'
import type { AttackPlan } from './attackPlan.ts'
import { planDoubleSpend } from './doubleSpend.ts'
import { planSelfishMining } from './selfishMining.ts'
import { planSybil } from './sybil.ts'

type EventKind = AttackRun['events'][number]['kind']
type Setting = [name: string, value: number, range: Range]

/** The length of the main chain in a run that measures a share of the blocks. */
const MEASURED_HEIGHT = 100
/** A traced run is shorter, so that a reader can follow it. */
const TRACED_HEIGHT = 12
/**
 * The longest run, in mean block intervals. It only guarantees termination: even the closest race
 * that the limits allow practically never lasts this long.
 */
const MAX_INTERVALS = 20_000

function settingsOf(attack: Attack): Setting[] {
  switch (attack.kind) {
    case 'doubleSpend':
      return [
        ['the hash power', attack.percent, ATTACK_LIMITS.doubleSpendPercent],
        ['the number of confirmations', attack.confirmations, ATTACK_LIMITS.confirmations]
      ]
    case 'selfishMining':
      return [
        ['the hash power', attack.percent, ATTACK_LIMITS.selfishPercent],
        ['gamma', attack.gammaPercent, ATTACK_LIMITS.gammaPercent]
      ]
    case 'sybil':
      return [['the number of identities', attack.identities, ATTACK_LIMITS.identities]]
  }
}

function validate({ attack, seed, first, count }: AttackBatch): ApiFailure | null {
  const settings: Setting[] = [
    ...settingsOf(attack),
    ['the seed', seed, ATTACK_LIMITS.seed],
    ['the number of the run', first, ATTACK_LIMITS.run],
    ['the size of a batch', count, ATTACK_LIMITS.batch]
  ]
  const invalid = settings.find(([, value, range]) => !isInRange(value, range))
  if (invalid === undefined) return null
  const [name, value, { min, max, step }] = invalid
  const kind = step === undefined ? 'an integer' : `a multiple of ${step}`
  const message = `The attack is invalid: ${name} must be ${kind} from ${min} to ${max} (got ${value}).`
  return { ok: false, code: 'bad-run', message }
}

function planOf(attack: Attack, height: number, report: (event: EventKind) => void): AttackPlan {
  switch (attack.kind) {
    case 'doubleSpend':
      return planDoubleSpend(attack.percent, attack.confirmations, report)
    case 'selfishMining':
      return planSelfishMining(attack.percent, attack.gammaPercent, height, report)
    case 'sybil':
      return planSybil(attack.identities, attack.chances, height)
  }
}

function scriptOf(attack: Attack, seed: number, number: number, power: number[]): ChainScript {
  // Each setting gets its own luck, so that the points of a chart are independent.
  const runSeed = hashNumbers(seed, number, ...settingsOf(attack).map(([, value]) => value)) >>> 0
  return { seed: runSeed, nodes: power.length, pace: ATTACK_INTERVAL_MS, acts: [], power }
}

export function runAttacks(batch: AttackBatch): ApiResult<Tally[]> {
  const failure = validate(batch)
  if (failure !== null) return failure
  const { attack, seed, first, count } = batch
  const tallies = Array.from({ length: count }, (_, index) => {
    const { power, strategies, isOver, tally } = planOf(attack, MEASURED_HEIGHT, () => undefined)
    const run = new ChainRun(scriptOf(attack, seed, first + index, power), { strategies, isTraced: false })
    run.runUntil(MAX_INTERVALS * ATTACK_INTERVAL_MS, isOver)
    return tally(run)
  })
  return { ok: true, value: tallies }
}

export function traceAttack(attack: Attack, seed: number, number: number): ApiResult<AttackRun> {
  const failure = validate({ attack, seed, first: number, count: 1 })
  if (failure !== null) return failure
  const unrecorded: EventKind[] = []
  const plan = planOf(attack, TRACED_HEIGHT, kind => unrecorded.push(kind))
  const parentOf: (() => number)[] = []
  const strategies = plan.power.map((_, node): MinerStrategy => {
    const strategy = plan.strategies[node] ?? HONEST
    const start = (miner: Miner) => {
      parentOf[node] = () => strategy.parent(miner)
      strategy.start?.(miner)
    }
    return { ...strategy, start }
  })
  const run = new ChainRun(scriptOf(attack, seed, number, plan.power), { strategies })

  const events: AttackRun['events'] = []
  const mining: AttackRun['mining'] = []
  function recordMining(): void {
    const parents = parentOf.map(parent => parent())
    if (parents.join() !== mining.at(-1)?.parents.join()) mining.push({ at: run.now, parents })
  }
  function record(): boolean {
    events.push(...unrecorded.splice(0).map(kind => ({ at: run.now, kind })))
    recordMining()
    return plan.isOver(run)
  }
  record()
  run.runUntil(MAX_INTERVALS * ATTACK_INTERVAL_MS, record)
  const tally = plan.tally(run)
  // Let the last blocks reach every node, so that the trace ends in agreement.
  run.runUntil(run.now + TIMING.latencyMs[1])
  recordMining()
  return { ok: true, value: { trace: run.trace(), events, mining, tally } }
}
