/** Chooses what to joke about and which joke to tell, avoiding what the room has seen lately. */
import type { PersonalityType } from '#core/opinions/personalities'
import { JOKES, VOICES } from './memeGeneratorJokes.ts'
import type { Joke } from './memeGeneratorJokes.ts'
import { checksumOf } from '../pictures/mark.ts'
import { SCENES } from '../pictures/scenes.ts'
import { fillIn, TOPICS } from './memeGeneratorTopics.ts'
import type { Happening, RoomNews, SeededRandom, SocialMoment } from './view.ts'

/** What speaks for and against a joke, on the scale of a topic's `interest`. */
const POINTS = {
  /** It is about the subject that the strategy prefers. */
  subject: 45,
  ownVoice: 20,
  perBlockOfAge: -2,
  /** Another meme was about the same event. */
  covered: -60,
  /** One of the last `RECENT_SCENES` memes had the same picture. */
  sameScene: -35,
  /** It has been told. The penalty shrinks by `perMemeSinceTold`, so the oldest joke returns first. */
  told: -500,
  perMemeSinceTold: 2,
  /** The most that chance adds, which keeps agents that draft at once from telling one joke. */
  chance: 60
}
/** A picture should not return within this many memes, which is about a screen of the gallery. */
const RECENT_SCENES = 6

export interface ChosenJoke {
  readonly happening: Happening
  readonly joke: Joke
  /** The personality whose joke it is, or null if anyone may tell it. */
  readonly voice: PersonalityType | null
}

/** Returns a joke's longest run of fixed words, by which it is recognised in a published meme. */
export const catchphraseOf = ([, , ...lines]: Joke): string =>
  lines.flatMap(line => line.split(/\{\w+\}/)).reduce((longest, run) => (run.length > longest.length ? run : longest))

/**
 * @param subject what the strategy prefers; replies and trends are chosen only as a subject
 * @returns null if nothing has happened
 */
export function chooseJoke(
  { height, personality: { type } }: SocialMoment,
  { happenings, published }: RoomNews,
  subject: Happening | undefined,
  random: SeededRandom
): ChosenJoke | null {
  const salt = random('joke', 1_000_000)
  const recentScenes = published.slice(0, RECENT_SCENES).map(({ template }) => template)
  const freshness = new Map<Joke, number>()
  const freshnessOf = (joke: Joke): number => {
    const phrase = catchphraseOf(joke)
    const since = published.findIndex(({ text }) => text.includes(phrase))
    const scene = recentScenes.includes(SCENES[joke[0]].template) ? POINTS.sameScene : 0
    return scene + (since < 0 ? 0 : POINTS.told + POINTS.perMemeSinceTold * since)
  }
  let best: { points: number; chosen: ChosenJoke } | null = null
  const subjects = happenings.filter(({ topic }) => topic !== 'reply')
  for (const happening of subject === undefined ? subjects : [subject, ...subjects]) {
    const { interest, fact } = TOPICS[happening.topic]
    const caption = fillIn(fact, happening)
    const base =
      interest +
      POINTS.perBlockOfAge * (height - happening.height) +
      (happening === subject ? POINTS.subject : 0) +
      (published.some(meme => meme.caption === caption) ? POINTS.covered : 0)
    const own = type === 'custom' ? [] : (VOICES[type][happening.topic] ?? [])
    for (const [at, joke] of [...own, ...JOKES[happening.topic]].entries()) {
      if (!freshness.has(joke)) freshness.set(joke, freshnessOf(joke))
      const voice = at < own.length && type !== 'custom' ? type : null
      const chance = (checksumOf(`${at} ${salt} ${caption}`) >>> 8) % POINTS.chance
      const points = base + freshness.get(joke)! + (voice === null ? 0 : POINTS.ownVoice) + chance
      if (best === null || points > best.points) best = { points, chosen: { happening, joke, voice } }
    }
  }
  return best?.chosen ?? null
}
