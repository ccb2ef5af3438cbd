/** Computes the state and the statistics of a longest-chain run at any time, from its trace. */
import type { LabAction, LabMessageId } from '#shared/lab/lab'
import { GENESIS, commonAncestor, confirmations, faultTimes } from '#shared/lab/longestChain'
import type { ChainBlock, ChainScript, ChainTrace } from '#shared/lab/longestChain'
import { outageAt } from '../moment.ts'

type Partition = Extract<LabAction, { do: 'split' }>

/**
 * `main` is on the best chain, `rival` is on another chain that a node still follows, `stale` is on
 * no node's chain, and `private` has not been published.
 */
export type BlockStatus = 'main' | 'rival' | 'stale' | 'private'

export interface ChainMoment {
  at: number
  /** Each node's tip. */
  tips: readonly number[]
  isDown: readonly boolean[]
  /** The highest tip. A tie goes to the tip that more nodes follow, and then to the older one. */
  best: number
  /** The status of every block mined so far, by id. */
  status: readonly BlockStatus[]
}

/** One abandoned branch. All nodes that left the same tip count as one reorganisation. */
export interface Reorganisation {
  /** When the first node switched. */
  at: number
  nodes: number[]
  previous: number
  tip: number
  depth: number
}

function tipsAt({ script, tips: changes }: ChainTrace, at: number): number[] {
  const tips = Array.from({ length: script.nodes }, () => GENESIS)
  for (const change of changes) {
    if (change.at > at) break
    tips[change.node] = change.tip
  }
  return tips
}

export const isSilentAt = ({ acts }: ChainScript, node: number, at: number): boolean =>
  acts.some(act => act.do === 'lie' && act.how === 'quiet' && act.node === node && act.at <= at)

export const partitionsOf = ({ acts }: ChainScript): Partition[] => acts.filter(act => act.do === 'split')

/** Returns each node's share of the total hash power, from 0 to 1. */
export function powerShares({ nodes, power = Array.from({ length: nodes }, () => 1) }: ChainScript): number[] {
  const total = power.reduce((sum, each) => sum + each, 0)
  return power.map(each => each / total)
}

/** Returns, in no order, the times at which playback stops when it steps by the given unit. */
export function stepTimes(
  { blocks, messages, tips, script }: ChainTrace,
  by: 'moment' | 'message' | 'block'
): number[] {
  const mined = blocks.map(({ minedAt }) => minedAt)
  if (by === 'block') return mined
  if (by === 'message') return messages.flatMap(({ sentAt, arriveAt }) => [sentAt, arriveAt])
  return [...mined, ...tips.map(({ at }) => at), ...faultTimes(script)]
}

/** Returns when a message is sent, or null if the run has no such message. */
export const sentAt = ({ messages, blocks }: ChainTrace, id: LabMessageId): number | null =>
  messages.find(
    ({ kind, block, from, to, nth }) =>
      kind === id.kind && blocks[block]!.height === id.height && from === id.from && to === id.to && nth === id.nth
  )?.sentAt ?? null

export function chainMomentAt(trace: ChainTrace, at: number): ChainMoment {
  const { blocks, script } = trace
  const tips = tipsAt(trace, at)
  const isDown = tips.map((_, node) => outageAt(script, node, at) !== null)
  const followers = (tip: number): number => tips.filter((each, node) => each === tip && !isDown[node]).length
  const best = [...tips].sort(
    (a, b) => blocks[b]!.height - blocks[a]!.height || followers(b) - followers(a) || a - b
  )[0]!
  const status = blocks
    .filter(({ minedAt }) => minedAt <= at)
    .map(({ publishedAt }): BlockStatus => ((publishedAt ?? Infinity) > at ? 'private' : 'stale'))
  const mark = (tip: number, as: BlockStatus): void => {
    for (let id = tip; status[id] === 'stale'; id = blocks[id]!.parent) status[id] = as
  }
  mark(best, 'main')
  for (const tip of tips) mark(tip, 'rival')
  return { at, tips, isDown, best, status }
}

/** Returns the statuses to display. While branches tie for the lead, none is the longest chain. */
export function displayedStatus({ blocks }: ChainTrace, { tips, best, status }: ChainMoment): BlockStatus[] {
  const shared = tips
    .filter(tip => blocks[tip]!.height === blocks[best]!.height)
    .reduce((ancestor, tip) => commonAncestor(blocks, ancestor, tip), best)
  return status.map((each, id) => (each === 'main' && id > shared ? 'rival' : each))
}

/** Lists the reorganisations up to `until`, in time order. */
export function reorganisations(trace: ChainTrace, until = trace.until): Reorganisation[] {
  const byOldTip = new Map<number, Reorganisation>()
  for (const { at, node, previous, tip, depth } of trace.tips) {
    if (at > until || depth === 0) continue
    if (!byOldTip.has(previous)) byOldTip.set(previous, { at, nodes: [], previous, tip, depth })
    byOldTip.get(previous)!.nodes.push(node)
  }
  return [...byOldTip.values()]
}

export interface ChainStats {
  /** The number of blocks mined, without the genesis block. */
  mined: number
  /** The height of the best chain. */
  height: number
  /** The number of blocks that every node which had them on its chain has dropped. */
  stale: number
  reorganisations: number
  /** The most blocks that one reorganisation removed. */
  deepest: number
}

export function chainStats(trace: ChainTrace, at = trace.until): ChainStats {
  const { best, status } = chainMomentAt(trace, at)
  const depths = reorganisations(trace, at).map(({ depth }) => depth)
  return {
    mined: status.length - 1,
    height: trace.blocks[best]!.height,
    stale: status.filter(each => each === 'stale').length,
    reorganisations: depths.length,
    deepest: Math.max(0, ...depths)
  }
}

/** The most confirmations that any node has counted for a block up to time `at`. */
const peakConfirmations = ({ blocks, tips }: ChainTrace, block: number, at: number): number =>
  tips.reduce((peak, change) => (change.at > at ? peak : Math.max(peak, confirmations(blocks, change.tip, block))), 0)

/** Lists each change in a block's confirmations, as the node that counts the most sees them. */
export function confirmationHistory(
  { blocks, tips, names }: ChainTrace,
  block: number
): { at: number; count: number }[] {
  const counts = names.map(() => 0)
  const history: { at: number; count: number }[] = []
  for (const { at, node, tip } of tips) {
    counts[node] = confirmations(blocks, tip, block)
    const count = Math.max(...counts)
    if (count !== (history.at(-1)?.count ?? 0)) history.push({ at, count })
  }
  return history
}

export interface PartitionStats {
  /** How many blocks the nodes in the partition's `left` list mined while it lasted. */
  left: number
  /** How many blocks the other nodes mined while it lasted. */
  right: number
  /** How many of those blocks are stale at the given time. */
  dropped: number
  /** The most confirmations that a dropped block once had. */
  lostConfirmations: number
}

export function partitionStats(
  trace: ChainTrace,
  partition: { left: readonly number[]; at: number; until: number | null },
  at = trace.until
): PartitionStats {
  const { status } = chainMomentAt(trace, at)
  const isDuring = ({ id, minedAt }: ChainBlock): boolean =>
    id !== GENESIS && minedAt >= partition.at && minedAt <= at && minedAt < (partition.until ?? Infinity)
  const mined = trace.blocks.filter(isDuring)
  const left = mined.filter(({ miner }) => partition.left.includes(miner)).length
  const dropped = mined.filter(({ id }) => status[id] === 'stale')
  return {
    left,
    right: mined.length - left,
    dropped: dropped.length,
    lostConfirmations: Math.max(0, ...dropped.map(({ id }) => peakConfirmations(trace, id, at)))
  }
}
