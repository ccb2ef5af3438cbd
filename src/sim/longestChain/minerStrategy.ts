/** The interface through which a miner chooses where to mine and when to publish. */
import type { ChainBlock } from '#shared/lab/longestChain'

/** What a strategy can see and do. Blocks are passed by id. */
export interface Miner {
  readonly node: number
  readonly blocks: readonly ChainBlock[]
  /**
   * The last block of the longest published chain that this node knows. The node's own blocks count
   * only after it has published them.
   */
  tip(): number
  /** Sends one of the node's blocks to every peer, in one message with its private ancestors. */
  publish(block: number): void
  /** Creates a private block without any work, to give the miner a lead. Returns the block. */
  premine(parent: number): number
}

export interface MinerStrategy {
  /** Called once at time 0. */
  start?(miner: Miner): void
  /** Returns the block that the miner is extending. It is called when the miner finds a block. */
  parent(miner: Miner): number
  /** Called with each block that the miner finds. The block is private until it is published. */
  onMined(miner: Miner, block: number): void
  /** Called when a peer's block has moved `miner.tip()` to a longer chain. */
  onTip?(miner: Miner): void
}

/** Mines on the longest chain and publishes every block at once. */
export const HONEST: MinerStrategy = {
  parent: miner => miner.tip(),
  onMined: (miner, block) => miner.publish(block)
}
