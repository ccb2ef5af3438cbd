/** Plans what the room mix and the hall mix add for an anchored room (R23): free keys, stops of the server and splits. */
import { CROWD_TACTICS } from '../adversaries/crowd.ts'
import { Random, streams } from '../engine/random.ts'
import { isAnchored } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import type { Fault } from './faultPlan.ts'

/** A server that has returned listens to its validators for about this long before it may recover. */
const RETURN_MS = 15_000

/** A crowd has more keys than a height has places, and few enough for all to return in one block. */
const CROWD_KEYS = [300, 500] as const
/** A crowd needs about ten seconds to register, and then strikes about every twenty. */
const CROWD_MS = [15_000, 45_000] as const

/** One seed in five has no anchor, so that proven recovery is tested too. */
export function recoveryOf({ seed, rules }: Pick<Scenario, 'seed' | 'rules'>): 'anchored' | 'proven' {
  return seed % 5 !== 0 && isAnchored({ recovery: 'anchored', rules }) ? 'anchored' : 'proven'
}

/**
 * Odd seeds have no Byzantine nodes. On every fourth seed of an anchored room, one person holds any
 * number of keys, short of the server's and one honest visitor's.
 * @param tolerated the number that a room without an anchor tolerates
 */
export function byzantineCountOf(options: Pick<Scenario, 'seed' | 'rules'>, nodes: number, tolerated: number): number {
  const { seed } = options
  if (seed % 2 === 1) return 0
  if (seed % 4 === 2 || recoveryOf(options) !== 'anchored') return tolerated
  return new Random(seed, streams.freeKeys).between(tolerated, Math.max(tolerated, nodes - 2))
}

/**
 * In half of all runs, the server is stopped, and sometimes again soon after its return. It often holds
 * back its recovery before that, as in a class's split.
 * @param span the time in which the stops begin and end
 */
export function planServerStops(scenario: Scenario, span: { at: number; until: number }): Fault[] {
  const random = new Random(scenario.seed, streams.serverStops)
  if (!isAnchored(scenario) || random.chance(500)) return []
  const faults: Fault[] = []
  for (let at = random.between(span.at, span.until); at < span.until;) {
    const stopsAt = at + random.between(1000, 16_000)
    const until = Math.min(span.until, stopsAt + random.between(500, 20_000))
    if (random.chance(700)) faults.push({ kind: 'hold', at, until })
    if (stopsAt < until && random.chance(600))
      faults.push({ kind: 'crash', node: 0, writes: 'kept', at: stopsAt, until })
    at = until + random.between(1, random.chance(400) ? RETURN_MS : span.until)
  }
  return faults
}

/** In one anchored run in six, a crowd of free keys attacks for a part of the span. */
export function planCrowd(scenario: Scenario, span: { at: number; until: number }): Fault[] {
  const random = new Random(scenario.seed, streams.keyCrowdPlan)
  if (!isAnchored(scenario) || scenario.nodes < 2 || !random.chance(166)) return []
  const at = random.between(span.at, Math.max(span.at, span.until - CROWD_MS[0]))
  const until = Math.min(span.until, at + random.between(...CROWD_MS))
  const node = random.between(1, scenario.nodes - 1)
  return [{ kind: 'crowd', node, keys: random.between(...CROWD_KEYS), tactic: random.pick(CROWD_TACTICS), at, until }]
}
