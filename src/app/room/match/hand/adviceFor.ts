/** Chooses the sentence that teaches the next rule of a match, or else the one that says what the last move earned. */
import type { MatchTurn } from '#shared/match/match'
import { handText } from '#app/i18n/agent/handPlay'
import { supportOf } from '../turnFacts.ts'

/** @param wanted the entry that the player has chosen as an ally */
export function adviceFor(
  turns: readonly MatchTurn[],
  names: readonly string[],
  player: number,
  wanted: number | null
): string {
  const [last, before, earlier] = turns.toReversed().map(({ entries }) => entries[player]!)
  if (last === undefined) return handText.rules[0]!
  if (last.ally !== null && last.ally !== before?.ally) return handText.accepted(names[last.ally]!)
  if (last.ally === null && before?.ally != null) return handText.left(names[before.ally]!)
  // An offer is answered in the turn after it is made. The refusal is told once.
  const isRefused = wanted !== null && before?.offer === wanted && last.ally !== wanted
  if (isRefused && earlier?.offer !== wanted) return handText.refused(names[wanted]!)
  const rule = handText.rules[turns.length]
  if (rule !== undefined) return rule
  if (wanted === null && turns.length < handText.rules.length + 2) return handText.findAlly
  return handText.earned(supportOf(turns.at(-1)!, player))
}
