/** What each flawed rule breaks, the faults of its trial, and how to find its failure in a run. */
import type { LabAction } from '#shared/lab/lab'
import { flawText } from '#app/i18n/lab/flawedRules'
import { finalBlocks } from '../finalBlocks.ts'
import { forkOf, haltOf } from '../runStats.ts'
import { crash, partition } from '../scriptedFaults.ts'
import type { Milestone, Trace } from '../trace.ts'

const { failures: text } = flawText

export type Property = keyof typeof flawText.properties

/** The first moment at which a run shows what is wrong with its rule. */
export interface Failure {
  at: number
  height: number
  headline: string
  note: string
}

type FailureFinder = (trace: Trace) => Failure | null

interface Flaw {
  breaks: Property
  /** The faults that the rule's trial injects. A recorded trial does not list them itself. */
  faults: readonly LabAction[]
  findFailure: FailureFinder
}

/** A halt is shown this many block intervals after its block was due, once the votes have arrived. */
const OVERDUE_INTERVALS = 3
/** A node is left behind if it misses this many final blocks in a row and never catches up. */
const BEHIND_BLOCKS = 5
/** A node that wins far too often is shown when it has won this many blocks. */
const SHOWN_WINS = 10
/** The node that is offline, is disliked or cheats in most trials of four nodes, and the node that grinds. */
export const [LAST_OF_FOUR, GRINDER] = [3, 0]

const fork: FailureFinder = trace => {
  const found = forkOf(trace)
  if (found === null) return null
  const { names } = trace.room
  const [first, ...others] = [...(trace.heights.get(found.height)?.final ?? [])]
  const second = others.find(([, { block }]) => block !== first![1].block)
  const describe = ([node, { block }]: [number, Milestone]) =>
    text.finalised(names[node]!, trace.blocks[block]!.proposer === node ? null : names[trace.blocks[block]!.proposer]!)
  // A trial may end before the second block is recorded, and then only the checker names the node.
  const note =
    second === undefined
      ? text.conflictNote(names[Number(/node (\d+)/.exec(trace.broken!.text)?.[1])]!)
      : text.forkNote(describe(first!), describe(second))
  return { ...found, headline: text.fork(found.height), note }
}

const halt: FailureFinder = trace => {
  const found = haltOf(trace)
  if (found === null) return null
  const { height, since, dueAt } = found
  const at = Math.min(trace.until, dueAt + OVERDUE_INTERVALS * trace.room.intervalMs)
  const headline = trace.heights.has(height) ? text.noQuorum(height) : text.noProposal(height)
  return { at, height, headline, note: text.haltNote(since, trace.until) }
}

const leftBehind: FailureFinder = trace => {
  const { names } = trace.room
  const blocks = finalBlocks(trace)
  const tops = names.map((_, node) => trace.timelines.findLast(({ final }) => final.has(node))?.height ?? 0)
  const top = Math.min(...tops)
  const shown = blocks.find(({ height }) => height === top + BEHIND_BLOCKS)
  if (shown === undefined) return null
  const { height, lastFinalAt: at } = shown
  const stuck = names.filter((_, node) => tops[node] === top)
  return { at, height, headline: text.behind(stuck), note: text.behindNote(top, blocks.length) }
}

const wastedSlots: FailureFinder = trace => {
  for (const { height, final } of trace.timelines) {
    const won = final.values().next().value
    const block = won === undefined ? null : trace.blocks[won.block]!
    if (block !== null && block.rank > 1)
      return {
        at: block.madeAt,
        height,
        headline: text.wasted(height, block.rank),
        note: text.wastedNote(trace.room.names[LAST_OF_FOUR]!)
      }
  }
  return null
}

const competingBlocks: FailureFinder = trace => {
  for (const { height, blocks } of trace.timelines) {
    const [first, ...others] = blocks.map(block => trace.blocks[block]!)
    const second = others.find(({ proposer }) => proposer !== first!.proposer)
    if (second === undefined) continue
    const note = text.competingNote(
      trace.room.names[first!.proposer]!,
      trace.room.names[second.proposer]!,
      second.madeAt - first!.madeAt
    )
    return { at: second.madeAt, height, headline: text.competing(height), note }
  }
  return null
}

const dominates =
  (node: number, note: (name: string, nodes: number) => string): FailureFinder =>
  trace => {
    const blocks = finalBlocks(trace)
    const wins = blocks.filter(({ proposer }) => proposer === node)
    const shown = wins[SHOWN_WINS - 1]
    if (shown === undefined || 2 * wins.length <= blocks.length) return null
    const name = trace.room.names[node]!
    const { height, finalAt } = shown
    return { at: finalAt, height, headline: text.dominates(name, SHOWN_WINS, height), note: note(name, trace.nodes) }
  }

const invalidBlock: FailureFinder = trace => {
  for (const { height, final } of trace.timelines)
    for (const [node, { at, block }] of final)
      if (node !== LAST_OF_FOUR && trace.blocks[block]!.proposer === LAST_OF_FOUR)
        return { at, height, headline: text.invalid(height), note: text.invalidNote(trace.room.names[LAST_OF_FOUR]!) }
  return null
}

const flaw = (breaks: Property, findFailure: FailureFinder, ...faults: LabAction[]): Flaw => ({
  breaks,
  findFailure,
  faults
})

/** The flawed rules under which fewer voters than the room's quorum can finalise a block. */
export const QUORUM_CHANGING_FLAWS: ReadonlySet<string> = new Set(['received-votes-only', 'forced-restart'])

export const FLAWS: Readonly<Record<string, Flaw>> = {
  'received-votes-only': flaw('safety', fork, partition([0, 1], 20_000, 50_000)),
  'tally-all-hashes': flaw('safety', fork),
  'revote-without-lock': flaw('safety', fork),
  'votes-not-persisted': flaw(
    'safety',
    fork,
    partition([0], 0, 12_000),
    partition([1], 11_800, 21_300),
    partition([0], 14_000, null),
    ...[2, 3].flatMap(node => [crash(node, 11_800, 12_000), crash(node, 14_000, 21_300)])
  ),
  'forced-restart': flaw('safety', fork, partition([0, 1], 4500, null)),
  'own-block-only': flaw('liveness', halt),
  'leader-only': flaw('liveness', halt, crash(LAST_OF_FOUR, 0)),
  'veto-for-ever': flaw('liveness', halt),
  'height-tried-once': flaw('liveness', halt, crash(LAST_OF_FOUR, 0)),
  'challenge-only-from-blocks': flaw('liveness', halt),
  'local-pool': flaw('liveness', leftBehind),
  'rerolls-with-replacement': flaw('efficiency', wastedSlots, crash(LAST_OF_FOUR, 0)),
  'slot-from-notice': flaw('efficiency', competingBlocks),
  'lowest-block-hash': flaw('fairness', dominates(GRINDER, text.grindingNote)),
  'challenge-is-block-hash': flaw('fairness', dominates(GRINDER, text.grindingNote)),
  'plot-not-bound': flaw('fairness', dominates(LAST_OF_FOUR, text.forgingNote)),
  'personality-approves-invalid': flaw('validity', invalidBlock)
}
