/**
 * Runs a room of mixed personalities for many heights, and reports their social activity and its
 * effect on the chain (R8). Used by `npm run sim -- --society` and, for a shorter run, by
 * society.test.ts.
 */
import { toHex } from '#core/encoding/bytes'
import { MAX_TASTE_SLOTS } from '#core/opinions/blockEvaluation'
import { dramaName, recentDrama } from '#core/state/drama'
import { influenceOf } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import type { CoreEvent } from '#node/base/messages'
import { ALLIANCE_STATUS } from '#node/social/allianceView'
import { STANDARD, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import type { SimNode, SimPlatform } from '../engine/simulation.ts'

/**
 * The number of social transactions that all agents together request per minute. This gives about
 * six per block.
 */
const SOCIAL_PER_MINUTE = 180
/** Virtual time between checks of whether the target height has been reached. */
const PROGRESS_CHECK_INTERVAL_MS = 10_000
/**
 * The number of extra slots that a height may take on top of the longest allowed vote delay. The
 * margin allows for several consecutive proposers whose blocks arrive late.
 */
const SPARE_SLOTS = 8

export interface SocietyOptions {
  seed: number
  agents: number
  heights: number
  /** If false, runs the same room without social activity or vote delays, as a baseline. */
  society?: boolean
}

export interface SocietyReport {
  heights: number
  virtualMs: number
  /** A hash of every input to every node. Runs with the same options have the same hash. */
  logHash: string
  /** The root of the final state, which identifies the run's outcome. */
  stateRoot: string
  /**
   * The longest time between two notarised heights (`worstStepMs`) and between two finalised
   * heights (`worstFinalMs`).
   */
  worstStepMs: number
  worstFinalMs: number
  /**
   * The highest acceptable value of `worstStepMs`. It allows for validators that delay their votes
   * by up to seven slots.
   */
  allowedStepMs: number
  opinions: { approve: number; reject: number }
  /**
   * A histogram of validators' ratings of blocks. The index is the number of slots (0 to 7) by
   * which a rating delays the validator's vote.
   */
  slots: number[]
  /** The number of times a node rejected a block as invalid. */
  refused: number
  /**
   * The number of validator sets with unequal vote weights (`unequalSets`), and the number of sets
   * checked (`sets`).
   */
  unequalSets: number
  sets: number
  memes: number
  reactions: number
  alliances: Record<string, number>
  drama: Record<string, number>
  /**
   * The lowest and the highest social influence of any agent at the end of the run, in permille.
   */
  influence: [number, number]
}

export function societyScenario({ seed, agents, heights, society = true }: SocietyOptions): Scenario {
  const { blockIntervalMs, slotMs } = STANDARD
  return createScenario('fault-free', {
    family: 'chaos',
    seed,
    nodes: agents,
    taste: society,
    society,
    socialPerMinute: society ? SOCIAL_PER_MINUTE : 0,
    blockIntervalMs,
    slotMs,
    virtualMs: heights * (blockIntervalMs + MAX_TASTE_SLOTS * slotMs)
  })
}

/**
 * Runs until every node has finalised `heights` blocks, or until the time allowed for that has
 * passed.
 * @throws Violation
 */
export function runSociety(
  options: SocietyOptions,
  platform: SimPlatform,
  progress: (height: number) => void = () => undefined
): SocietyReport {
  const scenario = societyScenario(options)
  const watch = new SocietyWatch()
  const simulation: Simulation = new Simulation(scenario, platform, {
    event: (node, event, now) => watch.observe(event, now, simulation.nodes[node]!.core)
  })
  const end = SIM_EPOCH_MS + scenario.virtualMs
  const lowest = (): number => Math.min(...simulation.nodes.map(({ core }) => core.tree.final.height))
  for (let now = SIM_EPOCH_MS; now < end && lowest() < options.heights; now += PROGRESS_CHECK_INTERVAL_MS) {
    simulation.runUntil(Math.min(end, now + PROGRESS_CHECK_INTERVAL_MS))
    progress(lowest())
  }
  simulation.checkEndOfRun()
  const { state, header } = simulation.nodes[0]!.core.tree.final
  const allowedStepMs = scenario.blockIntervalMs + (MAX_TASTE_SLOTS + SPARE_SLOTS) * scenario.slotMs
  return {
    ...watch.report(),
    ...socialStatsOf(state!),
    allowedStepMs,
    stateRoot: toHex(header.stateRoot),
    logHash: simulation.result().logHash,
    heights: lowest(),
    virtualMs: simulation.now - SIM_EPOCH_MS
  }
}

class SocietyWatch {
  readonly #notarised = new Map<number, number>()
  readonly #final = new Map<number, number>()
  readonly #seenOpinions = new Set<string>()
  readonly #slots = Array.from({ length: MAX_TASTE_SLOTS + 1 }, () => 0)
  readonly #opinions = { approve: 0, reject: 0 }
  readonly #sets = new Set<number>()
  #unequalSets = 0
  readonly #invalidBlocks = new Set<string>()

  observe(event: CoreEvent, now: number, { rounds, tree }: SimNode['core']): void {
    switch (event.kind) {
      case 'notarised':
        return recordFirst(this.#notarised, event.height, now)
      case 'final':
        recordFirst(this.#final, event.height, now)
        for (const { hash, invalid } of tree.at(event.height)) if (invalid !== null) this.#invalidBlocks.add(hash)
        return this.#checkWeights(event.height, rounds.setAt(event.height)?.weights ?? null)
      case 'opinion':
        return this.#countOpinion(`${event.hash}/${toHex(event.judge)}`, event.opinion)
      default:
    }
  }

  /**
   * Counts the validator sets with unequal weights. An agent's social influence must not affect the
   * weight of its vote.
   */
  #checkWeights(height: number, weights: ReadonlyMap<string, number> | null): void {
    if (weights === null || this.#sets.has(height)) return
    this.#sets.add(height)
    if (new Set(weights.values()).size > 1) this.#unequalSets++
  }

  /**
   * Counts a validator's rating of a block (an opinion) only once, although every node that
   * receives the rating reports it.
   */
  #countOpinion(id: string, { score, verdict }: { score: number; verdict: 'approve' | 'reject' }): void {
    if (this.#seenOpinions.has(id)) return
    this.#seenOpinions.add(id)
    this.#opinions[verdict]++
    this.#slots[score >= 0 ? 0 : Math.min(MAX_TASTE_SLOTS, 1 + Math.floor(-score / 100))]!++
  }

  report() {
    return {
      worstStepMs: longestGap(this.#notarised),
      worstFinalMs: longestGap(this.#final),
      opinions: this.#opinions,
      slots: this.#slots,
      refused: this.#invalidBlocks.size,
      unequalSets: this.#unequalSets,
      sets: this.#sets.size
    }
  }
}

function recordFirst(times: Map<number, number>, height: number, now: number): void {
  if (!times.has(height)) times.set(height, now)
}

/** Returns the longest gap between consecutive times, counting from the start of the run. */
function longestGap(times: ReadonlyMap<number, number>): number {
  let last = SIM_EPOCH_MS
  let worst = 0
  for (const at of [...times.values()].sort((a, b) => a - b)) {
    worst = Math.max(worst, at - last)
    last = at
  }
  return worst
}

function socialStatsOf(state: WorldState) {
  const { alliances, memeInfluence } = state.view.social
  const influences = state
    .agents()
    .map((_, index) => influenceOf(state, index, state.height))
    .sort((a, b) => a - b)
  return {
    memes: state.view.memes.count,
    reactions: memeInfluence.getAllReadonlyValues().reduce((sum, { reactions }) => sum + reactions.length, 0),
    alliances: countByName(
      alliances.getAllReadonlyValues().map(({ status }) => ALLIANCE_STATUS[status] ?? String(status))
    ),
    drama: countByName([...recentDrama(state)].map(({ kind }) => dramaName(kind))),
    influence: [influences[0] ?? 0, influences.at(-1) ?? 0] as [number, number]
  }
}

function countByName(names: readonly string[]): Record<string, number> {
  const found: Record<string, number> = {}
  for (const name of [...names].sort()) found[name] = (found[name] ?? 0) + 1
  return found
}

/**
 * Checks the properties that the chain must have whatever its agents' personalities are.
 * @returns one message per problem
 */
export function findSocietyProblems(report: SocietyReport, heights: number): string[] {
  const { worstStepMs, allowedStepMs, refused, unequalSets } = report
  return [
    ...(report.heights < heights ? [`Only ${report.heights} of ${heights} heights were finalised in time.`] : []),
    ...(worstStepMs > allowedStepMs
      ? [`R8: notarising a height took ${worstStepMs} ms, but the limit is ${allowedStepMs} ms.`]
      : []),
    ...(refused > 0 ? [`${refused} blocks were rejected as invalid.`] : []),
    ...(unequalSets > 0 ? [`${unequalSets} validator sets had unequal vote weights.`] : [])
  ]
}

export function formatSocietyReport(report: SocietyReport, seconds: number): string[] {
  const listed = (counts: Record<string, number>): string =>
    Object.entries(counts)
      .map(([name, count]) => `${name} ${count}`)
      .join(', ')
  const { approve, reject } = report.opinions
  return [
    `${report.heights} heights in ${Math.round(report.virtualMs / 1000)} virtual seconds, ${Math.round(seconds)} s`,
    `longest time between notarisations ${report.worstStepMs} ms (limit ${report.allowedStepMs} ms), between final blocks ${report.worstFinalMs} ms`,
    `opinions: ${approve} for, ${reject} against; by delay of 0 to 7 slots: ${report.slots.join(', ')}`,
    `invalid blocks: ${report.refused}; validator sets with unequal weights: ${report.unequalSets} of ${report.sets}`,
    `memes ${report.memes}, reactions ${report.reactions}; alliances: ${listed(report.alliances)}`,
    `drama: ${listed(report.drama)}; influence ${report.influence.join(' to ')} of 1000`,
    `state root ${report.stateRoot.slice(0, 16)}, log ${report.logHash}`
  ]
}
