/**
 * Types and limits for the lab's model of longest-chain (Nakamoto) consensus. The model runs on the
 * same simulated network as the lab's BFT nodes, with the same seeds and faults.
 */
import { DEFAULT_PACE_MS } from './lab.ts'
import type { Fate, LabAction, LabScript } from './lab.ts'

/**
 * The complete input of a longest-chain run. `pace` is the mean block interval. A `LabScript` is
 * also a `ChainScript`, so one script can run under both protocols.
 */
export interface ChainScript extends Pick<LabScript, 'seed' | 'nodes' | 'pace' | 'acts'> {
  /** Each node's hash power, as whole-number weights. If omitted, all nodes have the same power. */
  power?: readonly number[]
}

/** The shortest mean block interval. It is close to the network latency, so forks are frequent. */
export const MIN_CHAIN_PACE_MS = 200
/** The largest hash power weight of one node, which lets weights be written as percentages. */
export const MAX_HASH_POWER = 100
/** The longest traced run, in mean block intervals. It bounds the size of a trace. */
export const MAX_CHAIN_INTERVALS = 600

/** The id of the block at height 0, which every node starts with. */
export const GENESIS = 0

/** A block. All times are whole virtual ms since the start of the run. */
export interface ChainBlock {
  /** The block's index in the run's list of blocks, which is in mining order. */
  id: number
  /** The parent's id, or -1 for the genesis block. */
  parent: number
  height: number
  /** The node that mined the block, or -1 for the genesis block. */
  miner: number
  minedAt: number
  /** When the miner released the block, or null if it is still private. */
  publishedAt: number | null
}

/** A node's move to another tip, which is the last block of the chain that it follows. */
export interface TipChange {
  at: number
  node: number
  previous: number
  tip: number
  /**
   * How many blocks the node removed from its chain to follow a longer one. A change with a depth
   * above 0 is a reorganisation. A node that loses its data returns to genesis with depth 0.
   */
  depth: number
}

export interface ChainMessage {
  /**
   * `block` announces a new block, or the sender's tip after a reconnection. `request` asks for
   * that block's missing ancestors, and `ancestors` delivers them.
   */
  kind: 'block' | 'request' | 'ancestors'
  block: number
  from: number
  to: number
  /** How many `block` messages of this height the link carried before. It is 0 for other kinds. */
  nth: number
  sentAt: number
  /** For a message that never arrives, the latest time at which it would have arrived. */
  arriveAt: number
  fate: Fate
}

/** Everything that happened in a run up to `until`. Every list is in time order. */
export interface ChainTrace {
  script: ChainScript
  until: number
  /** The node names, by node index. */
  names: string[]
  /** The minimum and maximum message latency without faults. */
  latencyMs: readonly [number, number]
  /** The blocks by id, starting with the genesis block. */
  blocks: ChainBlock[]
  tips: TipChange[]
  messages: ChainMessage[]
  /** A hash of the blocks and tip changes, written as four words. */
  digest: string
}

/**
 * Whether a fault has any effect on longest chain. There are no votes or certificates to tamper
 * with, a duplicate block is ignored, and proof of work lets a miner neither sign two blocks for
 * the price of one nor overstate its height.
 */
export function affectsLongestChain(action: LabAction): boolean {
  if ('message' in action) return action.message.kind === 'block' && action.do !== 'twice'
  return action.do !== 'lie' || action.how === 'quiet'
}

/** How many mean block intervals a run lasts after its last fault has started or ended. */
const INTERVALS_AFTER_FAULTS = 40

/** Returns the times at which the script's node and network faults start or end. */
export const faultTimes = ({ acts }: ChainScript): number[] =>
  acts.flatMap(act => ('message' in act ? [] : 'until' in act ? [act.at, act.until ?? act.at] : [act.at]))

export const lastFaultMs = (script: ChainScript): number => Math.max(0, ...faultTimes(script))

/** The time at which a run ends. It depends only on the script, so a link always shows one run. */
export function chainHorizonMs(script: ChainScript): number {
  const pace = script.pace ?? DEFAULT_PACE_MS
  return Math.min(lastFaultMs(script) + INTERVALS_AFTER_FAULTS * pace, MAX_CHAIN_INTERVALS * pace)
}

/** Returns the id of the block at `height` on the chain that ends in `tip`, or `tip` if it is lower. */
export function ancestorAt(blocks: readonly ChainBlock[], tip: number, height: number): number {
  let block = blocks[tip]!
  while (block.height > height) block = blocks[block.parent]!
  return block.id
}

/** Returns the id of the highest block that two chains share. */
export function commonAncestor(blocks: readonly ChainBlock[], tip: number, otherTip: number): number {
  let a = tip
  let b = otherTip
  // A parent's id is lower than its child's.
  while (a !== b) {
    if (a > b) a = blocks[a]!.parent
    else b = blocks[b]!.parent
  }
  return a
}

/**
 * Counts a block's confirmations on the chain that ends in `tip`: 1 for the block itself and 1 for
 * each block after it, or 0 if the chain does not contain it.
 */
export function confirmations(blocks: readonly ChainBlock[], tip: number, block: number): number {
  const { height } = blocks[block]!
  return ancestorAt(blocks, tip, height) === block ? blocks[tip]!.height - height + 1 : 0
}
