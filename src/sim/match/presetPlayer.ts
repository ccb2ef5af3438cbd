/** Plays for an entry without a script. Its configuration's strategy for memes chooses the square. */
import type { MemeStrategy, ProducerConfig } from '#agent/config/config'
import type { SocialDecision } from '#agent/script/decision'
import { MAP_SIZE, nearestSquare } from '#agent/script/tasteMap'
import type { Square } from '#agent/script/tasteMap'
import type { ScriptMatch } from '#agent/script/view'
import type { Random } from '../engine/random.ts'

type Entry = ScriptMatch['entries'][number]

/** The square around which a strategy places its meme, and how far it strays. Null means anywhere. */
type Aim = readonly [around: Square | null, squares: number] | null

const mostLoved = ({ entries }: ScriptMatch): Entry =>
  entries.reduce((best, each) => (each.love > best.love ? each : best))

const AIMS: Record<MemeStrategy, (match: ScriptMatch, own: Entry, random: Random) => Aim> = {
  /** Keeps to the style with which it began. */
  template: (_, own) => [own.square, 0],
  /** Follows one listener, as far as its favourite meme shows where it is. */
  targeted({ listeners }, _, random) {
    if (listeners.length === 0) return null
    const { square, distance } = random.pick(listeners).love
    return [square, distance]
  },
  trending: match => [mostLoved(match).square, 1],
  /** Takes after a meme that a listener liked. */
  remix: ({ listeners }, _, random) => (listeners.length === 0 ? null : [random.pick(listeners).like.square, 3]),
  experimental: () => null,
  /** Stays near a square that won an equal share of the love, and otherwise joins the leader. */
  adaptive(match, own) {
    const hasDoneWell = own.love * match.entries.length >= match.listeners.length
    return hasDoneWell ? [own.square, 3] : [mostLoved(match).square, 5]
  }
}

/** @param suitors the keys of the entries that have offered it an alliance */
export function presetMove(
  { meme, social }: ProducerConfig,
  match: ScriptMatch,
  own: Entry,
  suitors: readonly string[],
  random: Random
): SocialDecision {
  const [around, reach] = AIMS[meme.creationStrategy](match, own, random) ?? [null, 0]
  const square =
    around === null
      ? nearestSquare(random.below(MAP_SIZE), random.below(MAP_SIZE))
      : nearestSquare(around[0] + random.between(-reach, reach), around[1] + random.between(-reach, reach))
  const isFree = (entry: Entry): boolean =>
    entry !== own && entry.ally === null && !own.formerAllies.includes(entry.key)
  const singles = match.entries.filter(isFree).map(({ key }) => key)
  // On level 2, a further offer would trade its ally for a stranger.
  const mayAsk = singles.length > 0 && (match.level === 1 || own.ally === null)
  const wantsAlly = social.allianceFormation && social.relationshipStrategy !== 'hermit' && mayAsk
  return {
    meme: meme.enabled ? { square, text: '', tags: [], references: [], targets: [] } : null,
    words: [],
    answers: [],
    ...(wantsAlly && { offer: suitors.find(key => singles.includes(key)) ?? random.pick(singles) })
  }
}
