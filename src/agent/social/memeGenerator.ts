/**
 * Generates an agent's automatic memes: jokes about what has happened in the room. A draft depends
 * only on the configuration, the room and the seeded random source, so the same inputs give the
 * same meme. Drafts are scored with the chain's own quality rule, and those below the threshold are
 * discarded.
 */
import type { MemeDraft } from '#shared/social/memes'
import { MAX_MEME_TAGS, MAX_MEME_TARGETS } from '#core/limits'
import type { PersonalityType } from '#core/opinions/personalities'
import type { MemeStrategy, ProducerConfig } from '../config/config.ts'
import { MEME_PREFERENCES } from '../memeReaction.ts'
import { chooseJoke } from './memeGeneratorChoice.ts'
import { pictureOf } from '../pictures/scenes.ts'
import { fillIn, TOPICS } from './memeGeneratorTopics.ts'
import type { Happening, OtherAgent, RoomNews, SeededRandom, SocialMoment } from './view.ts'

/** The number of drafts to try before giving up. */
export const MAX_MEME_ATTEMPTS = 6
/** This many drafts may spend a tag on a new subject. Later ones use only trending tags. */
const ADVENTUROUS_ATTEMPTS = 2
/** What each trending tag adds to a meme's quality under the chain's rule. */
const QUALITY_PER_TAG = 100
/** Keeps a name of several words on one line of a picture. */
const NO_BREAK_SPACE = '\u00a0'
/** Tags that suit every meme. They fill the places that its subject leaves. */
const GENERAL_TAGS = ['blocks', 'quorum', 'nodelife', 'onchain']
/** The tags that some personality likes or dislikes. */
const LOADED_TAGS = Object.values(MEME_PREFERENCES).flatMap(({ tag, peeveTag }) => [tag, peeveTag])

export interface Preference {
  readonly publicKey: string
  readonly name: string
  readonly personality: OtherAgent['personality']['type']
  readonly approvals: number
  readonly rejections: number
}

/**
 * Returns the audience for a meme: all agents with a target personality if targets are configured,
 * or else the validators.
 */
export function preferencesOf(
  { meme: { targetPersonalities } }: ProducerConfig,
  { agents }: SocialMoment
): Preference[] {
  const wanted = agents.filter(({ personality: { type }, validator }) =>
    targetPersonalities.length === 0 ? validator : type !== 'custom' && targetPersonalities.includes(type)
  )
  return wanted.map(({ publicKey, name, personality, approvals, rejections }) => ({
    publicKey,
    name,
    personality: personality.type,
    approvals,
    rejections
  }))
}

/**
 * Returns the most common personality type in the audience, or null if there is none. Agents that
 * rejected this agent's blocks count extra, because they are the ones to win over.
 */
function audienceKind(preferences: readonly Preference[], random: SeededRandom): PersonalityType | null {
  const weights = new Map<PersonalityType, number>()
  for (const { personality, approvals, rejections } of preferences)
    if (personality !== 'custom')
      weights.set(personality, (weights.get(personality) ?? 0) + 1 + Math.max(0, rejections - approvals))
  const most = Math.max(...weights.values())
  const kinds = [...weights.keys()].filter(kind => weights.get(kind) === most)
  return kinds.length === 0 ? null : kinds[random('audience', kinds.length)]!
}

/** Returns up to `max` tags, most frequent first, with ties in alphabetical order. */
export function trendingTags(recentTags: readonly string[], max: number): string[] {
  const counts = new Map<string, number>()
  for (const tag of recentTags) counts.set(tag, (counts.get(tag) ?? 0) + 1)
  return [...counts]
    .sort(([a, m], [b, n]) => n - m || (a < b ? -1 : 1))
    .slice(0, max)
    .map(([tag]) => tag)
}

export interface DraftContext {
  readonly moment: SocialMoment
  readonly preferences: readonly Preference[]
  readonly random: SeededRandom
}

export type PlainStrategy = Exclude<MemeStrategy, 'adaptive'>
export const PLAIN_STRATEGIES: readonly PlainStrategy[] = ['template', 'targeted', 'trending', 'remix', 'experimental']

/** How a strategy differs from a plain joke about the news. */
interface Angle {
  /** A subject that the strategy prefers while there are fresh jokes about it. */
  readonly subject?: Happening | undefined
  /** Tags that come before all others. */
  readonly tags?: readonly string[]
  readonly targets?: string[]
  /** Whether to draw on the picture by hand. */
  readonly doodles?: boolean
}

const ANGLES: Record<PlainStrategy, (view: DraftContext, news: RoomNews) => Angle> = {
  template: () => ({}),
  /** Addresses the audience's main personality type and follows its taste. */
  targeted({ preferences, random }) {
    const kind = audienceKind(preferences, random)
    if (kind === null) return {}
    const targets = preferences.filter(({ personality }) => personality === kind).map(({ publicKey }) => publicKey)
    const { tag, format } = MEME_PREFERENCES[kind]
    return { tags: [tag], targets: targets.slice(0, MAX_MEME_TARGETS), doodles: format === 'drawing' }
  },
  /** Uses the most frequent tags. It jokes only about a tag that agents use, never a person's. */
  trending({ moment }) {
    const tags = trendingTags(moment.recentTags, MAX_MEME_TAGS)
    const tag = tags.find(each => GENERAL_TAGS.includes(each) || LOADED_TAGS.includes(each))
    return { tags, subject: tag === undefined ? tag : { topic: 'trend', height: moment.height, who: `#${tag}` } }
  },
  /** Replies to the newest meme that the agent liked. */
  remix: (_, { happenings }) => ({ subject: happenings.find(({ topic }) => topic === 'reply') }),
  experimental: () => ({ doodles: true })
}

/**
 * Returns a full set of tags, with as many trending ones as possible.
 * @param wanted the tags that suit the meme, best first
 * @param isAdventurous whether the first of them is used even if it is not trending
 */
function tagsFor(wanted: readonly string[], recentTags: readonly string[], isAdventurous: boolean): string[] {
  const trending = trendingTags(recentTags, Infinity)
  const suitable = [...wanted, ...GENERAL_TAGS]
  const ranked = new Set([
    ...wanted.slice(0, isAdventurous ? 1 : 0),
    ...suitable.filter(tag => trending.includes(tag)),
    ...trending.filter(tag => !LOADED_TAGS.includes(tag)),
    ...trending,
    ...suitable
  ])
  return [...ranked].slice(0, MAX_MEME_TAGS)
}

/** Returns null if nothing has happened in the room yet. */
function draftOf(strategy: PlainStrategy, view: DraftContext, news: RoomNews, attempt: number): MemeDraft | null {
  const { moment, random } = view
  const { subject, tags = [], targets = [], doodles = false } = ANGLES[strategy](view, news)
  const chosen = chooseJoke(moment, news, subject, random)
  if (chosen === null) return null
  const { happening, joke, voice } = chosen
  const [scene, sticker, ...lines] = joke
  const topic = TOPICS[happening.topic]
  const wanted = [...tags, ...(voice === null ? [] : [MEME_PREFERENCES[voice].tag]), topic.tag]
  const texts = lines.map(line => fillIn(line, happening, NO_BREAK_SPACE))
  return {
    content: { format: 'picture', picture: pictureOf(scene, sticker, texts, doodles, random) },
    caption: fillIn(topic.fact, happening),
    tags: tagsFor(wanted, moment.recentTags, attempt <= ADVENTUROUS_ATTEMPTS),
    references: happening.meme === undefined ? [] : [happening.meme],
    targets
  }
}

/**
 * For each meme strategy, the number of memes that it generated and the total points that they
 * earned from reactions.
 */
export type Rewards = Readonly<Record<PlainStrategy, { readonly points: number; readonly memes: number }>>

/** How often the adaptive strategy explores by picking a strategy at random (ε). */
const EXPLORE_PERMILLE = 200

/** Picks a strategy with an ε-greedy bandit. Untried strategies are picked first. */
export function chooseArm(rewards: Rewards, random: SeededRandom): PlainStrategy {
  const untried = PLAIN_STRATEGIES.find(name => rewards[name].memes === 0)
  if (untried !== undefined) return untried
  if (random('explore', 1000) < EXPLORE_PERMILLE) return PLAIN_STRATEGIES[random('arm', PLAIN_STRATEGIES.length)]!
  const mean = (name: PlainStrategy): number => rewards[name].points / rewards[name].memes
  return PLAIN_STRATEGIES.reduce((found, name) => (mean(name) > mean(found) ? name : found))
}

export interface MadeMeme {
  readonly draft: MemeDraft
  readonly strategy: PlainStrategy
  readonly quality: number
  /** The 1-based number of the draft that was accepted. */
  readonly attempt: number
  /**
   * True if the meme is below the threshold only because too few tags are trending. Publishing it
   * makes its tags trend, but it is not good enough to attach to a block.
   */
  readonly isOpener: boolean
}

/**
 * Generates drafts until one reaches the quality threshold. No meme can score above 480 while no
 * tag is trending, so in such a room the result may be an opener.
 * @param qualityOf applies the chain's quality rule to the head state, and returns null for a draft
 *   that cannot be published
 * @returns the meme, or null if no draft was good enough
 */
export function makeMeme(
  { qualityThreshold }: ProducerConfig['meme'],
  strategy: MemeStrategy,
  rewards: Rewards,
  view: DraftContext,
  qualityOf: (draft: MemeDraft) => number | null
): MadeMeme | null {
  const first = strategy === 'adaptive' ? chooseArm(rewards, view.random) : strategy
  const news = view.moment.news()
  const missingTags = MAX_MEME_TAGS - trendingTags(view.moment.recentTags, MAX_MEME_TAGS).length
  let opener: MadeMeme | null = null
  for (let attempt = 1; attempt <= MAX_MEME_ATTEMPTS; attempt++) {
    const random: SeededRandom = (label, bound) => view.random(`meme ${attempt} ${label}`, bound)
    // The adaptive strategy moves on to the next strategy only if its choice fails with trending tags.
    const skipped = strategy === 'adaptive' ? Math.max(0, attempt - ADVENTUROUS_ATTEMPTS - 1) : 0
    const arm = PLAIN_STRATEGIES[(PLAIN_STRATEGIES.indexOf(first) + skipped) % PLAIN_STRATEGIES.length]!
    const draft = draftOf(arm, { ...view, random }, news, attempt)
    const quality = draft === null ? null : qualityOf(draft)
    if (draft === null || quality === null) continue
    const made = { draft, strategy: arm, quality, attempt, isOpener: quality < qualityThreshold }
    if (!made.isOpener) return made
    if (quality + QUALITY_PER_TAG * missingTags >= qualityThreshold) opener ??= made
  }
  return opener
}
