/** Says what a reaction or an alliance would do to the chances of the next block. */
import type { Hex } from '#shared/hex'
import type { BackingView, MoveForecast } from '#shared/views/backing'
import { backingText } from '../../i18n/social/backing.ts'

const text = backingText.forecast

interface Agent {
  publicKey: Hex
  name: string
}

const proposerIn = ({ proposers }: BackingView, agent: Agent | undefined) =>
  proposers.find(({ publicKey }) => publicKey === agent?.publicKey)

/** Returns the change for the user and for the other agent, leaving out either if it does not propose. */
function changesOf(backing: BackingView, { own, other }: MoveForecast, agent: Agent | undefined) {
  const before = proposerIn(backing, agent)?.chance
  return {
    own: backing.ownChance === null || own === null ? [] : [text.change(null, backing.ownChance, own)],
    other: before === undefined || other === null ? [] : [text.change(agent!.name, before, other)]
  }
}

/**
 * @param id the id of an open offer, or the key of the agent to ask
 * @param others the other members of the alliance
 * @returns an empty string if the node has no forecast, or neither side proposes
 */
export function allianceForecast(backing: BackingView | undefined, id: Hex, others: readonly Agent[]): string {
  const forecast = backing?.ifAllied[id]
  if (backing === undefined || forecast === undefined) return ''
  const { own, other } = changesOf(backing, forecast, others[0])
  const changes = [...own, ...other]
  return changes.length === 0 ? '' : text.ifMoved(text.moves.ally, changes)
}

/**
 * Returns a sentence for each reaction that has an effect of its own.
 * @param backing undefined on a light node, which can state only the rule
 */
export function reactionForecasts(backing: BackingView | undefined, author: Agent): string[] {
  if (backing === undefined) return [text.lendsTo(author.name)]
  const proposer = proposerIn(backing, author)
  if (proposer === undefined) return [text.notProposer(author.name)]
  if (proposer.ifReacted === null) return [text.lendsTo(author.name)]
  const { love, like, dislike } = proposer.ifReacted
  function sentence(move: keyof typeof text.moves, forecast: MoveForecast): string {
    const { own, other } = changesOf(backing!, forecast, author)
    const isSame = forecast.own === backing!.ownChance && forecast.other === proposer!.chance
    return text.ifMoved(text.moves[move], isSame ? [text.noChange] : [...other, ...own])
  }
  const isAlike = love.own === like.own && love.other === like.other
  return [
    ...(isAlike ? [sentence('loveOrLike', love)] : [sentence('love', love), sentence('like', like)]),
    ...(like.other !== null && like.other < proposer.chance ? [text.replaces] : []),
    ...(dislike.other === proposer.chance ? [] : [sentence('dislike', dislike)])
  ]
}
