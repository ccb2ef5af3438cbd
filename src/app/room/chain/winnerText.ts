/**
 * Explains in one sentence why a block won, using the wording of the family that ranked the
 * proposers.
 */
import type { Hex } from '#shared/hex'
import type { Candidate } from '#shared/views/chain'
import type { FamilyRules } from '#shared/views/room'
import { commonText } from '../../i18n/index.ts'
import { winText } from '../../i18n/chain/chain.ts'
import { familyText } from '../../ui/familyText.ts'
import { loanReason, type KnownAlliances } from '../backing/loanReason.ts'
import { winnerStory, type Winner } from './winnerStory.ts'

export interface Viewer {
  me: Hex | undefined
  social: KnownAlliances | null
}

/** How many skipped proposers are named before the sentence continues with "and 3 more". */
const MAX_SKIPPED_NAMES = 2

/**
 * @param candidates the proposer ranking at the block's height, in any order; empty if unknown
 * @param rules the rules at the block's height
 * @param live whether to address this node's agent as "you", which applies in a live network but
 *   not in the simulation
 * @param viewer what a live node knows beyond the ranking, in which a lender need not appear
 */
export function winnerText(
  candidates: readonly Candidate[],
  block: Winner,
  rules: FamilyRules,
  live: boolean,
  viewer?: Viewer
): string {
  const who = (key: Hex, name: string) => (live && key === viewer?.me ? null : name)
  const proposer = who(block.proposer, block.proposerName)
  if (block.checkpointHeight !== undefined) return winText.checkpoint(proposer)
  const text =
    rankingText(candidates, block, rules, live) ??
    (block.totalWeight === 1 ? winText.soleVoter : winText.unknown)(proposer)
  if (block.lender === undefined) return text
  const reason = loanReason({ ...block, lender: block.lender }, viewer?.social ?? null)
  return `${text} ${winText.lentBy(who(block.lender, block.lenderName!), proposer, reason)}`
}

/** Returns null if the ranking is unknown. */
function rankingText(
  candidates: readonly Candidate[],
  block: Winner,
  rules: FamilyRules,
  live: boolean
): string | null {
  const story = winnerStory(candidates, block)
  if (story.kind === 'unknown') return null
  const { first, only, fallback, places } = familyText(rules, candidates)
  const { name } = story.winner
  const mine = live && story.winner.mine
  if (story.kind === 'only') return only(name, mine)
  if (story.kind === 'fallback') {
    const namesOf = (skipped: readonly Candidate[]): string => {
      const named = skipped.slice(0, MAX_SKIPPED_NAMES).map(c => (live && c.mine ? commonText.you : c.name))
      return commonText.listed(named, skipped.length - named.length)
    }
    const ownSetback = live && places ? story.skipped.find(c => c.mine)?.setback : undefined
    if (ownSetback === 'interval' || ownSetback === 'script') return winText.skipped[ownSetback](name)
    const heldBack = story.skipped.filter(c => c.setback === 'opinions' && !c.disqualified)
    if (heldBack.length > 0) return winText.heldBack(mine ? null : name, namesOf(heldBack))
    // A block that this node holds did not go missing: it came late, or validators delayed their votes.
    const outvoted = story.skipped.filter(c => c.hash !== null && !c.disqualified)
    const disqualified = story.skipped.filter(c => c.disqualified)
    if (places && outvoted.length > 0) return winText.outvoted(mine ? null : name, namesOf(outvoted))
    if (places && disqualified.length > 0) return winText.disqualified(mine ? null : name, namesOf(disqualified))
    return fallback(name, mine, namesOf(story.skipped))
  }
  const text = first(name, mine, block.height)
  const ownRank =
    live && places
      ? story.ranking.findIndex(c => c.mine && c.proposer !== story.winner.proposer && c.hash !== null)
      : -1
  return ownRank < 0 ? text : winText.andYou(text, ownRank)
}
