/** Reads from the recent blocks whose tickets have won. Headers are enough for this, so it works on a light node. */
import type { Hex } from '#bridge/hex'
import type { BlockView, ChainView } from '#bridge/views/chain'
import { backingText as text } from '../../i18n/social/backing'
import type { NodeState } from '../../session/nodeState.svelte'
import { decidedHead } from '../chain/winnerStory'
import { headlineText } from '../live/headlineText'
import { proposerLabel } from '../live/stripBlocks'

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

/** Chooses the block for the headline, and words it. Only a final block is called won. */
export function backedHeadline(
  view: Pick<NodeState, 'chain' | 'status' | 'names' | 'servers'>
): { block: BlockView; text: string } | null {
  const { chain, status } = view
  const head = chain && decidedHead(chain.blocks, chain.headHash)
  if (!head?.height) return null
  // A notarised block is normally final a moment later, so the headline stays with its parent until then.
  const finalParent = chain!.blocks.find(
    ({ hash, status, height }) => hash === head.parent && status === 'final' && height > 0
  )
  const block = head.status === 'notarised' ? (finalParent ?? head) : head
  const proposerName = proposerLabel(view, block)
  const who = (key: Hex, name: string) => (key === status?.publicKey ? null : name)
  const proposer = who(block.proposer, proposerName)
  if (block.status === 'notarised') return { block, text: text.notFinal(proposer, block.height) }
  if (block.status === 'final' && block.lender !== undefined)
    return { block, text: text.won(proposer, block.height, who(block.lender, block.lenderName!)) }
  return { block, text: headlineText({ ...block, proposerName }, [], status) }
}
