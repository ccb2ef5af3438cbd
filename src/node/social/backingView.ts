/** Describes the next draw of a room with backing. It reads the proposers and their lenders, and no other member. */
import type { BackingView, Loan, MoveForecast, ProposerChance } from '#shared/views/backing'
import { cachedHex } from '#core/encoding/bytes'
import { pointsOf } from '#core/families/midnight/backing'
import type { Lender } from '#core/families/midnight/backing'
import type { NextDraw } from './nextDraw.ts'

/** The most loans in the view, which keeps it small in a hall. The ring cannot show more. */
export const MAX_LOANS_SHOWN = 32

/** An alliance that this node's agent could form. `id` is that of an open offer, or the other agent's key. */
export interface PossibleAlliance {
  id: string
  others: readonly Uint8Array[]
}

export function backingView(draw: NextDraw, self: Uint8Array, alliances: readonly PossibleAlliance[]): BackingView {
  const { state } = draw
  const me = state.positionOf(self)
  const chanceOf = draw.chances()
  const lenderCounts = countLenders(draw)
  const proposers = draw.proposers.map(({ publicKey }, index): ProposerChance => {
    const position = state.positionOf(publicKey)!
    return {
      publicKey: cachedHex(publicKey),
      chance: chanceOf(position)!,
      lenders: lenderCounts[index]!,
      ifReacted: me === null || me === position ? null : reactionForecasts(draw, me, position)
    }
  })
  return {
    ownChance: me === null ? null : chanceOf(me),
    proposers: proposers.sort((a, b) => b.chance - a.chance),
    lenders: draw.lenders.length,
    loans: shownLoans(draw, me),
    ifAllied: me === null ? {} : Object.fromEntries(alliances.map(each => [each.id, allianceForecast(draw, me, each)]))
  }
}

const proposersBackedBy = ({ backs }: Lender): number[] => [...new Set(backs.map(({ proposer }) => proposer))]

function countLenders({ proposers, lenders }: NextDraw): number[] {
  const counts = proposers.map(() => 0)
  for (const proposer of lenders.flatMap(proposersBackedBy)) counts[proposer]!++
  return counts
}

function reactionForecasts(draw: NextDraw, me: number, author: number): ProposerChance['ifReacted'] {
  function after(reaction: 'love' | 'like' | 'dislike'): MoveForecast {
    const chanceOf = draw.chances(draw.ifReacted(author, [{ lender: me, reaction }]))
    return { own: chanceOf(me), other: chanceOf(author) }
  }
  return { love: after('love'), like: after('like'), dislike: after('dislike') }
}

function allianceForecast(draw: NextDraw, me: number, { others }: PossibleAlliance): MoveForecast {
  const allies = others.flatMap(key => draw.state.positionOf(key) ?? [])
  const chanceOf = draw.chances(draw.ifAllied([me, ...allies]))
  return { own: chanceOf(me), other: allies.length === 1 ? chanceOf(allies[0]!) : null }
}

function shownLoans(draw: NextDraw, me: number | null): Loan[] {
  const ownIndex = me === null ? undefined : draw.indexOf(me)
  // The ring of a hall shows only the proposers, so their loans come before those of other members.
  function priorityOf({ lender, proposer }: { lender: Lender; proposer: number }): number {
    if (lender.position === me) return 0
    const isByProposer = draw.indexOf(lender.position) !== undefined
    if (proposer === ownIndex) return isByProposer ? 1 : 2
    return isByProposer ? 3 : 4
  }
  return draw.lenders
    .flatMap(lender => proposersBackedBy(lender).map(proposer => ({ lender, proposer })))
    .sort((a, b) => priorityOf(a) - priorityOf(b))
    .slice(0, MAX_LOANS_SHOWN)
    .map(({ lender, proposer }) => {
      const backs = lender.backs.filter(back => back.proposer === proposer)
      return {
        lender: cachedHex(draw.state.agentAt(lender.position).publicKey),
        proposer: cachedHex(draw.proposers[proposer]!.publicKey),
        reasons: backs.map(({ reason }) => reason),
        share: Math.round((1000 * pointsOf(backs)) / pointsOf(lender.backs))
      }
    })
}
