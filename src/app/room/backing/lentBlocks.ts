/** Reads from the recent blocks whose tickets have won. Headers are enough for this, so it works on a light node. */
import type { Hex } from '#shared/hex'
import type { BlockView, ChainView } from '#shared/views/chain'
import { backingText as text } from '../../i18n/social/backing.ts'
import type { NodeState } from '../../session/nodeState.svelte.ts'

type LentBlock = BlockView & { lender: Hex }

/** Returns the final blocks that a lent ticket won, oldest first. */
export const lentBlocks = (chain: ChainView | null): LentBlock[] =>
  chain?.blocks.filter((block): block is LentBlock => block.status === 'final' && block.lender !== undefined) ?? []

/** Groups the blocks that the user's ticket won by their proposer, with the latest winner first. */
export function winsOfOwnTicket({ chain, status }: Pick<NodeState, 'chain' | 'status'>) {
  const own = lentBlocks(chain).filter(({ lender }) => lender === status?.publicKey)
  const proposers = new Map(own.toReversed().map(({ proposer, proposerName }) => [proposer, proposerName]))
  return [...proposers].map(([proposer, name]) => ({
    proposer,
    name,
    heights: own.filter(block => block.proposer === proposer).map(({ height }) => height)
  }))
}

/** Words the headline for a final block that a lent ticket won. Returns null if the proposer's own ticket won. */
export function backedHeadline(block: BlockView, me: Hex | undefined): string | null {
  if (block.lender === undefined) return null
  const who = (key: Hex, name: string) => (key === me ? null : name)
  return text.won(who(block.proposer, block.proposerName), block.height, who(block.lender, block.lenderName!))
}
