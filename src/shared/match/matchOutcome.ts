/** Says who won a match and why, for the page and the command. */
import type { Entrant } from '../contest/contest.ts'
import type { MatchResults, MatchTurn } from './match.ts'
import { formatScore, rankMatch } from './matchRanking.ts'
import type { MatchStanding } from './matchRanking.ts'

/** What an entry received in one turn. */
export interface Support {
  /** The numbers of listeners who loved and who liked its meme. */
  readonly love: number
  readonly like: number
  /** The tickets from those listeners, which on level 2 it also lends its ally. */
  readonly fromListeners: number
  readonly fromAlly: number
}

export function supportOf({ entries, listeners }: MatchTurn, entry: number): Support {
  const love = listeners.filter(listener => listener.love === entry).length
  const like = listeners.filter(listener => listener.like === entry).length
  const { ally, lent } = entries[entry]!
  return { love, like, fromListeners: (2 * love + like) / 3, fromAlly: lent ?? Number(ally !== null) }
}

export const meanSupportOf = (turns: readonly MatchTurn[], entry: number, source: keyof Support): number =>
  turns.reduce((sum, turn) => sum + supportOf(turn, entry)[source], 0) / turns.length

/** Where tickets come from, and how many each unit brings. */
const SOURCES = [
  { source: 'love', tickets: 2 / 3, label: 'love', unit: 'listeners' },
  { source: 'like', tickets: 1 / 3, label: 'likes', unit: 'listeners' },
  { source: 'fromAlly', tickets: 1, label: 'allies', unit: 'tickets' }
] as const

/** More reasons would hide the ones that matter. */
const MAX_REASONS = 2
/** Any further winners are only counted, so that the sentence stays short. */
const MAX_NAMED_WINNERS = 3

const listed = (items: readonly string[]): string =>
  items.length === 1 ? items[0]! : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`

/** Returns the sources in which the winner was ahead, beginning with the one that brought it most tickets. */
function advantagesOf(turns: readonly MatchTurn[], winner: number, rival: number): string[] {
  const gaps = SOURCES.map(({ source, tickets, label, unit }) => {
    const more = meanSupportOf(turns, winner, source).toFixed(1)
    const less = meanSupportOf(turns, rival, source).toFixed(1)
    return { gain: tickets * (Number(more) - Number(less)), text: `${label} (${more} ${unit} a turn against ${less})` }
  })
  if (gaps.reduce((sum, { gain }) => sum + gain, 0) <= 0) return []
  const advantages = gaps.filter(({ gain }) => gain > 0).toSorted((a, b) => b.gain - a.gain)
  return advantages.slice(0, MAX_REASONS).map(({ text }) => text)
}

const lostTurnsOf = ({ results }: MatchStanding): number => results.reduce((sum, each) => sum + each.failedTurns, 0)

/** `startsSentence` lets a name such as "you" take its capital. */
type NameOf = (entrant: Entrant, startsSentence: boolean) => string

function describeWinners(winners: readonly MatchStanding[], nameOf: NameOf): string {
  const names = winners.slice(0, MAX_NAMED_WINNERS).map(({ entrant }, place) => nameOf(entrant, place === 0))
  if (winners.length === 1) return `${names[0]} won with ${formatScore(winners[0]!.score.mean)}.`
  const unnamed = winners.length - names.length
  return `${listed(unnamed === 0 ? names : [...names, `${unnamed} more`])} share first place.`
}

function describeLead({ seeds }: MatchResults, winner: MatchStanding, rival: MatchStanding, nameOf: NameOf): string {
  const sentences: string[] = []
  const replay = seeds[0]?.replay
  if (replay !== undefined) {
    const advantages = advantagesOf(replay.turns, winner.index, rival.index)
    const isOnlySeed = seeds.length === 1
    const [where, name] = [isOnlySeed ? '' : 'In the first seed, ', nameOf(winner.entrant, isOnlySeed)]
    const rivalName = nameOf(rival.entrant, false)
    if (advantages.length > 0) sentences.push(`${where}${name} beat ${rivalName} on ${listed(advantages)}.`)
    else if (isOnlySeed) sentences.push(`${name} and ${rivalName} earned almost the same tickets.`)
    else sentences.push(`${where}${name} earned no more than ${rivalName}, so the lead comes from the others.`)
  }
  const lost = lostTurnsOf(rival)
  if (lost > lostTurnsOf(winner))
    sentences.push(`${nameOf(rival.entrant, true)} lost ${lost} ${lost === 1 ? 'turn' : 'turns'} to errors.`)
  return sentences.join(' ')
}

export interface Outcome {
  /** A sentence that names the winner, or those who share first place. */
  readonly winner: string
  /** Sentences that compare the winner with one rival. Empty if there is nothing to compare. */
  readonly why: string
}

/**
 * @param reader the entry of the reader. It is the rival unless it has won, and otherwise the runner-up is.
 * @returns null if fewer than two entries have played
 */
export function outcomeOf(results: MatchResults, nameOf: NameOf = ({ name }) => name, reader?: number): Outcome | null {
  const standings = rankMatch(results)
  if (standings.length < 2) return null
  // A reader who shares first place is named first, and is the one whose lead is explained.
  const winners = standings
    .filter(({ rank }) => rank === 1)
    .toSorted((a, b) => Number(b.index === reader) - Number(a.index === reader))
  const others = standings.filter(({ rank }) => rank > 1)
  const rival = others.find(({ index }) => index === reader) ?? others[0]
  return {
    winner: describeWinners(winners, nameOf),
    why: rival === undefined ? '' : describeLead(results, winners[0]!, rival, nameOf)
  }
}
