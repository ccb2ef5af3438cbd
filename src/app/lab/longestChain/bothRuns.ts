/** Runs one script under BFT and under longest chain, and compares the two runs. */
import type { SimApi } from '#shared/api'
import { DEFAULT_PACE_MS } from '#shared/lab/lab'
import { lastFaultMs } from '#shared/lab/longestChain'
import type { ChainScript, ChainTrace } from '#shared/lab/longestChain'
import { withBftRules } from '#shared/lab/longestChainLink'
import { chainText } from '#app/i18n/lab/longestChain'
import { finalBlocks, type FinalBlock } from '../finalBlocks.ts'
import { isActiveAt, outageAt, partitionAt } from '../moment.ts'
import { simulateUntil } from '../sideBySide.ts'
import { simulateChain } from './chainRuns.ts'
import { chainStats, partitionStats, partitionsOf } from './chainStats.ts'

/** How many block intervals a comparison lasts after its last fault has started or ended. */
const INTERVALS_AFTER_FAULTS = 6
/** The shortest comparison, in block intervals. It leaves time for an open partition to show. */
const MIN_INTERVALS = 16

export interface BothRuns {
  chain: ChainTrace
  bft: { quorum: number; finalBlocks: FinalBlock[]; brokenAt: number | null }
}

export function bothHorizonMs(script: ChainScript): number {
  const pace = script.pace ?? DEFAULT_PACE_MS
  return Math.max(MIN_INTERVALS * pace, lastFaultMs(script) + INTERVALS_AFTER_FAULTS * pace)
}

/** @returns both runs, or an error message if either protocol rejects the script */
export async function simulateBoth(
  api: SimApi,
  script: ChainScript,
  until = bothHorizonMs(script)
): Promise<BothRuns | string> {
  const chain = await simulateChain(api, script, until)
  if (typeof chain === 'string') return chain
  const bft = await simulateUntil(api, withBftRules(script), until)
  if (typeof bft === 'string') return bft
  return { chain, bft: { quorum: bft.room.quorum, finalBlocks: finalBlocks(bft), brokenAt: bft.broken?.at ?? null } }
}

/** Counts the heights that are final at time `at`, and those with two different final blocks. */
export const bftStats = ({ bft }: BothRuns, at: number): { finalised: number; conflicts: number } => ({
  finalised: bft.finalBlocks.filter(({ finalAt }) => finalAt <= at).length,
  conflicts: bft.finalBlocks.filter(({ conflictAt }) => conflictAt !== null && conflictAt <= at).length
})

/** Whether any BFT node can receive votes from a quorum at this time. */
export function hasQuorum({ chain: { script, names }, bft }: BothRuns, at: number): boolean {
  const behaves = (node: number, how: string): boolean =>
    script.acts.some(act => act.do === 'lie' && act.how === how && act.node === node && act.at <= at)
  const partitions = partitionsOf(script).filter(partition => isActiveAt(partition, at))
  const isLinked = (a: number, b: number): boolean =>
    behaves(a, 'two') || behaves(b, 'two') || partitions.every(({ left }) => left.includes(a) === left.includes(b))
  const running = [...names.keys()].filter(node => outageAt(script, node, at) === null)
  return running.some(
    to => running.filter(from => from === to || (!behaves(from, 'quiet') && isLinked(from, to))).length >= bft.quorum
  )
}

/** Says in two short sentences what each protocol is doing at time `at`. */
export function narrateBoth(runs: BothRuns, at: number): string {
  const { both: text } = chainText
  const { height, stale } = chainStats(runs.chain, at)
  const partition = partitionAt(runs.chain.script, at)
  const describeBft = (): string => {
    if (runs.bft.brokenAt !== null && runs.bft.brokenAt <= at) return text.bftBroken
    if (!hasQuorum(runs, at)) return text.bftHalted
    return partition === null && stale > 0 ? text.bftKept : text.bftFinal(bftStats(runs, at).finalised)
  }
  const describeChain = (): string => {
    if (partition === null) return stale > 0 ? text.chainDropped(stale) : text.chainHeight(height)
    const { left, right } = partitionStats(runs.chain, partition, at)
    return left > 0 && right > 0 ? text.chainGrowing : text.chainMining
  }
  return `${describeBft()} ${describeChain()}`
}

/** Sums up the whole comparison in one sentence, which is about the longest partition if any. */
export function bothOutcome(runs: BothRuns): string {
  const { chain, bft } = runs
  const lengthOf = ({ at, until }: { at: number; until: number | null }): number => (until ?? chain.until) - at
  const [partition] = partitionsOf(chain.script).sort((a, b) => lengthOf(b) - lengthOf(a))
  const totals = bftStats(runs, chain.until)
  if (partition === undefined) return chainText.both.outcome({ untilMs: chain.until, ...chainStats(chain), ...totals })
  return chainText.both.partitionOutcome({
    durationMs: partition.until === null ? null : lengthOf(partition),
    ...partitionStats(chain, partition),
    finalised: bft.finalBlocks.filter(({ finalAt }) => isActiveAt(partition, finalAt)).length,
    conflicts: totals.conflicts
  })
}
