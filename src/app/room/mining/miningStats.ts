/**
 * Computes the statistics of proposers' turns: who won recent blocks, what they earned and how long
 * this node can expect to wait. The numbers are for display only.
 */
import type { Hex } from '#shared/hex'
import type { AgentView } from '#shared/views/agents'
import type { BlockView, ChainView } from '#shared/views/chain'
import type { Transport } from '#shared/views/network'
import type { MiningStatus } from '#shared/views/production'

/** The block that won one height. */
export type Win = Pick<BlockView, 'hash' | 'height' | 'proposer' | 'proposerName' | 'rank' | 'status'>

/** Returns the known final and notarised blocks on the head's chain, oldest first. */
export function winnersOf(chain: Pick<ChainView, 'headHash' | 'blocks'>): Win[] {
  const byHash = new Map(chain.blocks.map(block => [block.hash, block]))
  const wins: Win[] = []
  for (let block = byHash.get(chain.headHash); block !== undefined; block = byHash.get(block.parent)) {
    if (block.height > 0 && (block.status === 'final' || block.status === 'notarised')) wins.unshift(block)
  }
  return wins
}

/** One agent's share of the recent blocks. */
export interface WinShare {
  publicKey: Hex
  name: string
  mine: boolean
  /** How many of the blocks from `winnersOf` the agent proposed. */
  blocks: number
  /** `blocks` as a rounded percentage of all recent blocks. */
  percent: number
  /**
   * The number of final blocks that the agent has proposed since it registered. `balance` is its
   * current balance in thousandths.
   */
  blocksFinal: number
  balance: string
}

/** Lists every agent that won one of these blocks or is still active, with the most wins first. */
export function winShares(wins: readonly Win[], agents: readonly AgentView[]): WinShare[] {
  const won = new Map<Hex, number>()
  for (const { proposer } of wins) won.set(proposer, (won.get(proposer) ?? 0) + 1)
  return agents
    .filter(({ publicKey, status }) => won.has(publicKey) || status === 'active')
    .map(({ publicKey, name, mine, blocksFinal, balance }) => {
      const blocks = won.get(publicKey) ?? 0
      return {
        publicKey,
        name,
        mine,
        blocks,
        percent: wins.length === 0 ? 0 : Math.round((100 * blocks) / wins.length),
        blocksFinal,
        balance
      }
    })
    .sort((a, b) => b.blocks - a.blocks || (a.name < b.name ? -1 : 1))
}

/** The odds of winning a height if every eligible proposer is equally likely to win. */
export interface Odds {
  pool: number
  /** The average time between two wins. */
  everyMs: number
  /** Blocks since this agent's last known win, or the number of known blocks if it has not won. */
  blocksSinceWin: number
  /** The probability, in per cent, of waiting at least this long by chance alone. */
  waitProbabilityPercent: number
}

/** @returns null while this node is not an eligible proposer and therefore cannot win */
export function oddsOf(
  { in_pool, eligible_pool_size, my_node_id }: MiningStatus,
  wins: readonly Win[],
  blockIntervalMs: number
): Odds | null {
  if (!in_pool || eligible_pool_size === 0) return null
  const last = wins.findLastIndex(({ proposer }) => proposer === my_node_id)
  const blocksSinceWin = wins.length - 1 - last
  const missProbability = 1 - 1 / eligible_pool_size
  return {
    pool: eligible_pool_size,
    everyMs: eligible_pool_size * blockIntervalMs,
    blocksSinceWin,
    waitProbabilityPercent: Math.round(100 * missProbability ** blocksSinceWin)
  }
}

/**
 * A reason why this node's blocks may be failing to reach its peers. `diagnoseDelivery` lists the
 * likeliest reason first, and lists none while most of the node's proposals succeed.
 */
export type DeliveryProblem = 'no-peers' | 'no-direct-link' | 'no-relay' | 'lost-turns'

/** A single lost turn says nothing about the connection. */
const MIN_FAILED_TURNS = 2

/**
 * Judges only the blocks that should have won, and those that could not be sent. Where every node
 * proposes in every round, most blocks lose because they were not ranked first.
 * @param ranksDecide whether the rules prefer the block that is ranked first
 */
export function diagnoseDelivery(
  { recent_claims, ready_peers }: MiningStatus,
  peers: readonly { transport: Transport }[],
  relays: readonly { state: string }[],
  ranksDecide = true
): DeliveryProblem[] {
  const judged = recent_claims
    .map(([, claim]) => claim)
    .filter(({ status, slot_idx }) => status !== 'lost' || (ranksDecide && slot_idx === 0))
  const failures = judged.filter(({ status }) => status === 'failed' || status === 'lost').length
  if (failures < MIN_FAILED_TURNS || failures * 2 < judged.length) return []
  const causes: DeliveryProblem[] = []
  if (ready_peers === 0 || peers.length === 0) causes.push('no-peers')
  else if (peers.every(({ transport }) => transport === 'relayed')) causes.push('no-direct-link')
  if (relays.length > 0 && relays.every(({ state }) => state !== 'connected')) causes.push('no-relay')
  const lost = judged.filter(({ status }) => status === 'lost').length
  return causes.length === 0 && lost >= MIN_FAILED_TURNS ? ['lost-turns'] : causes
}
