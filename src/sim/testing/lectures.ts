/** Runs a lecture (lectureMix.ts or wifiMix.ts), and measures what its projector would show. */
import type { BlockEntry } from '#core/chain/blockTree'
import { MODE_BACKED } from '#core/families/midnight/rules'
import type { NodeCore } from '#node/full/nodeCore'
import { finalisedByView } from '#node/views/finalisedByView'
import type { Run } from '../engine/runFile.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import type { SimPlatform } from '../engine/simulation.ts'
import { lectureRun } from '../faults/lectureMix.ts'
import type { Lecture } from '../faults/lectureMix.ts'

/** A final block is overdue after two block intervals and a margin. */
const OVERDUE_AFTER_MS = 5000
const STEP_MS = 100
/** By this time every student has arrived and can vote. Before, the server may be alone for lack of members. */
const CLASS_PRESENT_MS = 70_000

/** A server's new room has backing, whereas a scenario by default has none. */
export const DEFAULT_ROOM: Partial<Scenario> = { mode: MODE_BACKED }

export interface LectureResult {
  /** The time for which the server's next final block was overdue. */
  overdueMs: number
  /** The longest time without a final block. */
  longestMs: number
  /** The most phones that took part in gossip at once. */
  mostInGossip: number
  recoveries: number
  /** The number of blocks that became final once the class was present. */
  blocks: number
  /** How many of those the server finalised alone, with a recovery checkpoint or as the only validator. */
  blocksByServerAlone: number
}

/** Counts the final blocks above `height` that the server finalised alone. */
function countFinalisedAlone(server: NodeCore, height: number): number {
  let count = 0
  let isAlone = false
  let block: BlockEntry | undefined = server.tree.final
  while (block !== undefined && block.height > height) {
    // A block without a certificate of its own became final together with its child.
    isAlone = finalisedByView(server, block)?.isAuthorityAlone ?? isAlone
    if (isAlone) count++
    block = server.tree.get(block.parent)
  }
  return count
}

/** @throws Violation */
export const measureLecture = (
  lecture: Lecture,
  platform: SimPlatform,
  changes: Partial<Scenario> = {}
): LectureResult => measureRun(lectureRun(lecture, changes), platform)

/**
 * Runs a class until its faults end.
 * @throws Violation
 */
export function measureRun({ scenario, plan }: Run, platform: SimPlatform): LectureResult {
  const simulation = new Simulation(scenario, platform, {}, plan)
  const result = { overdueMs: 0, longestMs: 0, mostInGossip: 0, blocks: 0, blocksByServerAlone: 0 }
  let last = { height: 0, at: 0 }
  for (let ms = STEP_MS; ms < scenario.healAtMs; ms += STEP_MS) {
    simulation.runUntil(SIM_EPOCH_MS + ms)
    const [server, ...phones] = simulation.nodes
    const inGossip = phones.filter(({ online, asleep, feed }) => online && !asleep && feed === null).length
    result.mostInGossip = Math.max(result.mostInGossip, inGossip)
    result.longestMs = Math.max(result.longestMs, ms - last.at)
    if (ms - last.at > OVERDUE_AFTER_MS) result.overdueMs += STEP_MS
    const { height } = server!.core.tree.final
    if (ms >= CLASS_PRESENT_MS) {
      result.blocks += height - last.height
      result.blocksByServerAlone += countFinalisedAlone(server!.core, last.height)
    }
    if (height > last.height) last = { height, at: ms }
  }
  return { ...result, recoveries: simulation.checkpoints }
}
