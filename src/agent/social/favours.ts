/**
 * Plays tit for tat with the agent's ticket in a room with backing. The agent makes the first move,
 * lends to those that lend to it, and takes back a ticket that earns nothing in return. Everything
 * that it needs to remember is on the chain.
 */
import { ENDORSEMENT_BLOCKS, MAX_ENDORSEMENTS_PER_LENDER, MAX_REACTIONS } from '#core/limits'
import { chanceOf, shareLent } from '../script/backing.ts'
import type { Favour, SeenBacking } from '../script/backing.ts'
import { reactionByTaste } from './relations.ts'
import type { SeenMeme, SocialMoment } from './view.ts'

/** The blocks that an author has to return a favour. The agent publishes a meme or two in that time. */
export const FAVOUR_PATIENCE_BLOCKS = 12
/** An endorsement of this age is renewed, which leaves the author time to publish before it expires. */
const RENEWAL_BLOCKS = ENDORSEMENT_BLOCKS / 2
/** A program that lends at all has done so this many blocks after its first meme. */
const FIRST_LOAN_BLOCKS = 4

/** Whether the agent can still react to a meme. */
export const isOpenToReaction = ({ mine, answered, reactions }: SeenMeme): boolean =>
  !mine && !answered && reactions.love + reactions.like + reactions.neutral + reactions.dislike < MAX_REACTIONS

/** Every reaction but a neutral one moves the ticket, so the agent leaves most memes unanswered. */
export function chooseFavour(moment: SocialMoment, backing: SeenBacking): Favour | null {
  if (backing.isReacting) return null
  const memes = moment.memes.filter(meme => isOpenToReaction(meme) && chanceOf(backing, meme.creator) !== null)
  return repay(moment, backing, memes) ?? withdraw(moment, backing, memes) ?? makeFirstMove(moment, backing, memes)
}

/** Loves a meme of the most generous backer, unless that would displace one that gives as much. */
function repay({ self, height }: SocialMoment, backing: SeenBacking, memes: readonly SeenMeme[]): Favour | null {
  const { endorsed } = backing
  const giftOf = (key: string): number => shareLent(backing, key, self)
  const giftToBeat = endorsed.length < MAX_ENDORSEMENTS_PER_LENDER ? 0 : giftOf(endorsed[0]!.key)
  function isOwed({ creator }: SeenMeme): boolean {
    const current = endorsed.find(({ key }) => key === creator)
    if (current === undefined) return giftOf(creator) > giftToBeat
    return giftOf(creator) > 0 && current.height + RENEWAL_BLOCKS <= height
  }
  const [best] = memes.filter(isOwed).sort((a, b) => giftOf(b.creator) - giftOf(a.creator))
  return best === undefined ? null : { meme: best.id, reaction: 'love' }
}

/** A dislike is the only way to end an endorsement early. */
function withdraw({ self, height }: SocialMoment, backing: SeenBacking, memes: readonly SeenMeme[]): Favour | null {
  const debtors = backing.endorsed.filter(
    ({ key, height: since }) => since + FAVOUR_PATIENCE_BLOCKS <= height && shareLent(backing, key, self) === 0
  )
  const meme = memes.find(({ creator }) => debtors.some(({ key }) => key === creator))
  return meme === undefined ? null : { meme: meme.id, reaction: 'dislike' }
}

/**
 * Likes a stranger's meme, if the agent has a free endorsement and waits for no other answer. It
 * chooses the author with the lowest chance, which has the fewest favours to return.
 */
function makeFirstMove(moment: SocialMoment, backing: SeenBacking, memes: readonly SeenMeme[]): Favour | null {
  const { endorsed } = backing
  const isWaiting = endorsed.some(({ key }) => shareLent(backing, key, moment.self) === 0)
  if (isWaiting || endorsed.length >= MAX_ENDORSEMENTS_PER_LENDER) return null
  const tried = new Set([
    ...endorsed.map(({ key }) => key),
    ...moment.memes.filter(({ answered }) => answered).map(({ creator }) => creator)
  ])
  const [best] = memes
    .filter(meme => !tried.has(meme.creator) && !onlyTakes(moment, backing, meme.creator))
    .filter(meme => reactionByTaste(moment, meme) !== 'dislike')
    .sort((a, b) => chanceOf(backing, a.creator)! - chanceOf(backing, b.creator)!)
  return best === undefined ? null : { meme: best.id, reaction: 'like' }
}

/** Whether a member has campaigned for a while without lending to anyone. */
function onlyTakes({ memes, height }: SocialMoment, { lenders }: SeenBacking, member: string): boolean {
  const hasCampaigned = memes.some(meme => meme.creator === member && meme.height + FIRST_LOAN_BLOCKS <= height)
  return hasCampaigned && !lenders.some(({ key }) => key === member)
}
