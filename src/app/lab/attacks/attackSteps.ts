/** Divides one run of an attack into the steps that the time slider stops at, and narrates them. */
import { ATTACKER, type AttackRun, type DoubleSpendEvent, type SelfishEvent } from '#shared/lab/longestChainAttacks'
import { doubleSpendText, selfishMiningText } from '#app/i18n/lab/attackScreens'
import { chainMomentAt, type ChainMoment } from '../longestChain/chainStats.ts'

export interface AttackStep {
  /** The virtual time that the picture shows. */
  at: number
  headline: string
  note: string
  /** A short name, if the step is a turning point. */
  milestone?: string
  /** Whether the picture shows a block that has been sent but has not arrived. */
  isInFlight?: boolean
  /** Whether the attacker's chain is still private, although it may be published in the same ms. */
  isBeforePublication?: boolean
}

/** The heights of the honest miners' chain and of the attacker's chain. */
function heightsAt({ trace }: AttackRun, at: number): [honest: number, attacker: number] {
  const heights: [number, number] = [0, 0]
  for (const { miner, height, minedAt } of trace.blocks) {
    if (minedAt > at) break
    const side = miner === ATTACKER ? 1 : 0
    heights[side] = Math.max(heights[side], height)
  }
  return heights
}

/** Moves each step to when its block has reached every node, but not past the next step. */
function settle(steps: AttackStep[], { trace }: AttackRun): AttackStep[] {
  return steps.map((step, index) => {
    const limit = steps[index + 1]?.at ?? trace.until
    return step.isInFlight === true ? step : { ...step, at: Math.min(step.at + trace.latencyMs[1], limit) }
  })
}

export function doubleSpendSteps(run: AttackRun, confirmations: number): AttackStep[] {
  const { steps: text, milestones } = doubleSpendText
  const turningPoints = run.events.map(event => {
    const kind = event.kind as DoubleSpendEvent
    const [honest, attacker] = heightsAt(run, event.at)
    const headlines = {
      delivered: text.delivered(confirmations),
      published: text.published,
      reversed: text.reversed,
      gaveUp: text.gaveUp(honest - attacker)
    }
    const note = kind === 'reversed' ? text.reversedNote(honest) : text.race(honest, attacker)
    const isInFlight = kind === 'published'
    return { at: event.at, headline: headlines[kind], note, milestone: milestones[kind], isInFlight }
  })
  const mined = run.trace.blocks
    .filter(({ minedAt }) => minedAt > 0 && minedAt <= run.events.at(-1)!.at)
    .map(({ miner, height, minedAt }) => ({
      at: minedAt,
      headline: miner === ATTACKER ? text.attackerBlock : text.honestBlock(height),
      note: text.race(...heightsAt(run, minedAt))
    }))
  const paid = { at: 0, headline: text.paid, note: text.paidNote, milestone: milestones.paid }
  // The sort is stable, so a block comes before the turning point that it causes.
  const steps: AttackStep[] = [paid, ...mined, ...turningPoints].sort((a, b) => a.at - b.at)
  const publication = steps.findIndex(({ isInFlight }) => isInFlight === true)
  return settle(steps, run).map((step, index) => ({ ...step, isBeforePublication: index < publication }))
}

/** Names the two blocks that spend the coin, by block id. Both are at height 1. */
export const doubleSpendLabels = ({ trace }: AttackRun): Record<number, string> =>
  Object.fromEntries(
    trace.blocks
      .filter(({ height }) => height === 1)
      .map(({ id, miner }) => [id, miner === ATTACKER ? doubleSpendText.conflict : doubleSpendText.payment])
  )

export function selfishMiningSteps(run: AttackRun): AttackStep[] {
  const { trace, events, tally } = run
  const text = selfishMiningText.steps
  const own = trace.blocks.filter(({ miner }) => miner === ATTACKER)
  const steps = events.map(({ at, kind }, index): AttackStep => {
    const hidden = own.filter(({ minedAt, publishedAt }) => minedAt <= at && (publishedAt ?? Infinity) > at).length
    const isLast = index === events.length - 1
    const note = isLast ? text.end(tally, { hits: own.length, total: trace.blocks.length - 1 }) : text.lead(hidden)
    return { at, headline: text[kind as SelfishEvent], note }
  })
  return settle([{ at: 0, headline: text.start, note: text.lead(0) }, ...steps], run)
}

/** Returns the picture of a step, in which each node stands on the block that it is extending. */
export function momentOf({ trace, mining }: AttackRun, { at, isBeforePublication = false }: AttackStep): ChainMoment {
  const { blocks, tips } = trace
  const shown = isBeforePublication
    ? {
        ...trace,
        blocks: blocks.map(block => (block.miner === ATTACKER ? { ...block, publishedAt: null } : block)),
        tips: tips.filter(({ tip }) => blocks[tip]!.miner !== ATTACKER)
      }
    : trace
  return { ...chainMomentAt(shown, at), tips: mining.findLast(change => change.at <= at)!.parents }
}
