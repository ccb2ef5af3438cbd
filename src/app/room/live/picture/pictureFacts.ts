/**
 * Reads from a node's views what its family's picture shows. A lottery and a challenge are over in a moment, so their
 * pictures show the newest decided height. Turns and leaders are known in advance, so theirs show the next one.
 */
import type { Hex } from '#shared/hex'
import type { BlockView, SpaceRoundView } from '#shared/views/chain'
import type { FamilyRules } from '#shared/views/room'
import type { pictureText } from '#app/i18n/room/familyPictures'
import type { NodeState } from '#app/session/nodeState.svelte.js'
import { isKnownInAdvance } from '#app/session/proposerRanking'
import { decidedHead } from '../../chain/winnerStory.ts'

export type Rule = keyof typeof pictureText.rules
export type PictureView = Pick<NodeState, 'round' | 'chain' | 'rankings' | 'rules'>

interface Entrant {
  publicKey: Hex
  /** The ticket's three leading decimal digits, or null if no ticket ranks this node. */
  ticket: number | null
  isLeader: boolean
  hasBlock: boolean
}

export type PictureFacts =
  | { kind: 'none' }
  /** All that a node without rounds knows, such as a light node. */
  | { kind: 'winner'; height: number; winner: Hex; rankedFirstUnder: Rule | null }
  /** `entrants` are in the order of their ranks. */
  | { kind: 'lottery'; height: number; winner: Hex | null; entrants: Entrant[] }
  | { kind: 'turns'; height: number; order: Hex[] }
  | ({ kind: 'space'; height: number; winner: Hex | null } & Pick<SpaceRoundView, 'miners' | 'proofs'>)
  | { kind: 'sync'; height: number; order: Hex[]; inSync: Hex[] }

/** The picture scales each ticket to a whole number below this one. */
const TICKET_NUMBERS = 1000
const MIDNIGHT_RULES: Record<string, Rule> = {
  lowestHash: 'lottery',
  backed: 'backed',
  vrf: 'leaderFirst',
  leader: 'leaderFirst',
  firstToQuorum: 'race'
}

/** Reads leading hex digits as a fraction from 0 to 1. */
export const fractionOfHex = (digits: string): number => Number.parseInt(digits, 16) / 16 ** digits.length

const rulesOf = ({ round, rules }: PictureView): FamilyRules => round?.rules ?? rules

/** Returns null for rules that have no picture. */
export function ruleOf(view: PictureView): Rule | null {
  const { family, mode } = rulesOf(view)
  if (family === 'midnight') return MIDNIGHT_RULES[mode] ?? null
  if (family === 'spacetime') return view.round?.space?.miners.length === 0 ? 'noSpace' : 'space'
  if (family === 'vision') return 'sync'
  return family === 'chaos' ? 'turns' : null
}

function lotteryFacts(view: PictureView, rule: Rule, head: BlockView | undefined): PictureFacts {
  const past = head && view.rankings.get(head.height)
  const { family, mode } = rulesOf(view)
  const isPastKnown = past?.rules?.family === family && past.rules.mode === mode && isKnownInAdvance(past.candidates)
  // A node that has just started, or has just seen the rules change, knows only the draw to come.
  const { height, candidates } = isPastKnown ? { height: head!.height, candidates: past.candidates } : view.round!
  const senders = new Set(view.chain?.blocks.filter(block => block.height === height).map(({ proposer }) => proposer))
  const entrants = candidates.map(({ proposer, ticket, hash }, place): Entrant => {
    const isLeader = rule === 'leaderFirst' && place === 0
    const hasTicket = !isLeader && rule !== 'race' && ticket !== ''
    return {
      publicKey: proposer,
      ticket: hasTicket ? Math.floor(TICKET_NUMBERS * fractionOfHex(ticket)) : null,
      isLeader,
      hasBlock: hash !== null || senders.has(proposer)
    }
  })
  return { kind: 'lottery', height, winner: isPastKnown ? head!.proposer : null, entrants }
}

export function pictureFacts(view: PictureView): PictureFacts {
  const { round, chain } = view
  const rule = ruleOf(view)
  if (rule === null) return { kind: 'none' }
  // Only a final block has won. A notarised one is normally final a moment later.
  const head = chain?.blocks.find(({ hash, height }) => hash === chain.finalHash && height > 0)
  if (round === null) {
    if (head === undefined) return { kind: 'none' }
    return {
      kind: 'winner',
      height: head.height,
      winner: head.proposer,
      rankedFirstUnder: head.rank === 0 ? rule : null
    }
  }
  // A proposer without a ticket is listed only because its block came after all the ranked turns.
  const order = round.candidates.filter(({ ticket }) => ticket !== '').map(({ proposer }) => proposer)
  if (rule === 'turns') return { kind: 'turns', height: round.height, order }
  if (rule === 'sync') return { kind: 'sync', height: round.height, order, inSync: round.inSync ?? [] }
  if (rule !== 'space') return lotteryFacts(view, rule, head)
  const { miners = [], proofs = [] } = round.space ?? {}
  const parent = chain && decidedHead(chain.blocks, chain.headHash)
  const best = proofs.toSorted((a, b) => fractionOfHex(a.score) - fractionOfHex(b.score))
  // A better proof that came too late, or one for a later challenge, takes the title from the block's own.
  const isBest = parent?.height === round.height - 1 && best[0]?.owner === parent.proposer
  return { kind: 'space', height: round.height - 1, winner: isBest ? parent.proposer : null, miners, proofs: best }
}
