/** Chooses the sentence that teaches the next rule of a match, or else the one that says what the last move earned. */
import type { MatchLevel } from '#agent/script/tasteMap'
import type { MatchTurn } from '#shared/match/match'
import { supportOf } from '#shared/match/matchOutcome'
import { handText } from '#app/i18n/agent/handPlay'
import { candidatesFor } from './courtship.ts'

interface Game {
  readonly level: MatchLevel
  readonly turns: readonly MatchTurn[]
  /** The entry that the player has chosen as an ally. */
  readonly wanted: number | null
}

export function adviceFor(game: Game, names: readonly string[], player: number): string {
  const { level, turns, wanted } = game
  const rules = handText.rules[level]
  const [last, before, earlier] = turns.toReversed().map(({ entries }) => entries[player]!)
  if (last === undefined) return rules[0]!
  if (last.ally !== null && last.ally !== before?.ally) return handText.accepted[level](names[last.ally]!)
  if (last.ally === null && before?.ally != null) {
    const rival = turns.at(-1)!.entries[before.ally]!.ally
    const former = names[before.ally]!
    return level === 2 && rival !== null
      ? handText.alliedElsewhere(former, names[rival]!)
      : handText.parted[level](former)
  }
  // An offer is answered in the turn after it is made. The refusal is told once.
  const isRefused = wanted !== null && before?.offer === wanted && last.ally !== wanted
  if (isRefused && earlier?.offer !== wanted) return handText.refused(names[wanted]!)
  const news = rules[turns.length] ?? describeSuitor(game, names, player)
  if (news !== undefined) return news
  if (wanted === null && turns.length < rules.length + 2) return handText.findAlly[level]
  const support = supportOf(turns.at(-1)!, player)
  return support.fromListeners === 0 ? handText.unloved[level] : handText.earned(support)
}

/** Names the suitor that would lend most, if the player has no ally or one that lends less. */
function describeSuitor({ level, turns }: Game, names: readonly string[], player: number): string | undefined {
  const candidates = candidatesFor(turns, names.length, player, level)
  const present = candidates.find(({ standing }) => standing === 'ally')?.lends ?? -1
  const [best] = candidates
    .filter(({ standing, lends }) => standing === 'suitor' && lends !== null && lends > present)
    .toSorted((a, b) => b.lends! - a.lends!)
  return best && handText.courted(names[best.entry]!, best.lends!)
}
