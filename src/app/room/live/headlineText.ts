/** Builds the Live screen's headline, which says in one sentence how the latest block fared. */
import type { BlockView, Candidate, ChainView } from '#shared/views/chain'
import type { Status } from '#shared/views/status'
import { commonText } from '../../i18n/index.ts'
import { decidedHead } from '../chain/winnerStory.ts'

const text = commonText.headline

/**
 * Chooses the headline's block, or null before the first. A notarised block is normally final a
 * moment later, so the headline stays with its final parent until then.
 */
export function headlineBlock(chain: ChainView | null): BlockView | null {
  if (chain === null) return null
  const head = decidedHead(chain.blocks, chain.headHash)
  if (head === null || head.height === 0) return null
  if (head.status !== 'notarised') return head
  const parent = chain.blocks.find(({ hash }) => hash === head.parent)
  return parent?.status === 'final' && parent.height > 0 ? parent : head
}

/**
 * Only a final block is called won, because a rival can still replace a notarised one.
 * @param ranking the proposers at the block's height, or none if they are unknown
 * @param viewer the user's node, or null in the simulation, where nobody is called "you"
 */
export function headlineText(
  { height, proposer, proposerName, status, voted, rank }: BlockView,
  ranking: readonly Candidate[],
  viewer: Pick<Status, 'publicKey'> | null
): string {
  const nameOf = (key: string, name: string) => (key === viewer?.publicKey ? null : name)
  const winner = nameOf(proposer, proposerName)
  if (status === 'tentative') return text.waits(winner, height)
  if (status !== 'final') return text.notFinal(winner, height)
  const losers = ranking.filter(each => each.rank < rank && each.setback === 'opinions' && !each.disqualified)
  const loser = losers.find(each => each.proposer === viewer?.publicKey) ?? losers[0]
  if (loser !== undefined) return text.heldBack(nameOf(loser.proposer, loser.name), winner, height)
  return viewer !== null && winner !== null && voted === true ? text.voted(winner, height) : text.won(winner, height)
}
