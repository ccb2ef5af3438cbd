/**
 * Generates an agent's automatic memes. A draft depends only on the configuration, the audience and
 * the seeded random source, so the same inputs give the same meme. Drafts are scored with the
 * chain's own quality rule, and those below the threshold are discarded.
 */
import type { MemeContentView, MemeDraft, MemeLayer } from '../../bridge/memes'
import { MAX_MEME_TAGS, MAX_MEME_TARGETS } from '../../core/limits'
import type { PersonalityType } from '../../core/social/personalities'
import type { MemeStrategy, ProducerConfig } from '../config/config'
import type { SeededRandom, OtherAgent, SeenMeme, SocialMoment } from './view'

/** The number of drafts to try before giving up. */
export const MAX_MEME_ATTEMPTS = 6
/**
 * The number of meme templates that the web app has. The app draws a placeholder for a template
 * that it does not know.
 */
const TEMPLATE_COUNT = 10
/** The number of meme stickers that the web app has. */
const STICKER_COUNT = 18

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

/** A two-line joke and tags for each personality type. */
const JOKES: Record<PersonalityType, { top: string; bottom: string; tags: readonly string[] }> = {
  lawful: { top: 'I read the rules', bottom: 'all of them', tags: ['rules', 'order'] },
  neutral: { top: 'Both sides have a point', bottom: 'I have a block', tags: ['calm', 'middle'] },
  chaotic: { top: 'There was a plan', bottom: 'it forked', tags: ['fork', 'chaos'] },
  memetic: { top: 'A block without a meme', bottom: 'is a receipt', tags: ['meme', 'block'] },
  greedy: { top: 'First the fees', bottom: 'then the poetry', tags: ['fees', 'coins'] },
  dramatic: { top: 'One vote was missing', bottom: 'and it was yours', tags: ['drama', 'vote'] },
  rational: { top: 'Two thirds', bottom: 'and one more', tags: ['quorum', 'proof'] },
  emotional: { top: 'You notarised me', bottom: 'I will not forget it', tags: ['love', 'vote'] },
  strategic: { top: 'My ally leads', bottom: 'by accident', tags: ['ally', 'plan'] }
}
const KINDS = Object.keys(JOKES) as PersonalityType[]

/**
 * A text pattern and a layer count that identify each kind of generated meme. A user who remixes
 * such a meme normally changes its text or its layer count.
 */
const GENERATED_PATTERNS: readonly (readonly [says: RegExp, layers: number])[] = [
  [
    new RegExp(
      `^(${Object.values(JOKES)
        .map(({ top }) => top)
        .join('|')})$`
    ),
    2
  ],
  [/^Everybody says /, 2],
  [/^And again, at #\d+$/, 3],
  [/^untitled \d{3}$/, 4]
]

/**
 * Guesses from the content whether a meme was generated automatically. The chain does not record
 * whether a human made it.
 */
export const isAutomatic = (content: MemeContentView | null): boolean =>
  content?.format === 'picture' &&
  content.picture.layers.some(
    layer =>
      layer.kind === 'text' &&
      layer.style === 'outlined' &&
      layer.x === 500 &&
      GENERATED_PATTERNS.some(
        ([pattern, layers]) => layers === content.picture.layers.length && pattern.test(layer.text)
      )
  )

function textLayer(text: string, y: number, random: SeededRandom, label: string): MemeLayer {
  return {
    kind: 'text',
    text,
    style: 'outlined',
    x: 500,
    y,
    size: 64 + random(`${label} size`, 24),
    turn: 0,
    colour: random(`${label} colour`, 16)
  }
}

function picture(template: number, layers: MemeLayer[], ground: number, overrides: Partial<MemeDraft>): MemeDraft {
  return {
    content: { format: 'picture', picture: { template, ground, layers } },
    caption: '',
    tags: [],
    references: [],
    targets: [],
    ...overrides
  }
}

/**
 * Returns the most common personality type in the audience. Agents that rejected this agent's
 * blocks count extra, because they are the ones to win over. Ties go to the earlier type.
 */
function audienceKind(preferences: readonly Preference[], random: SeededRandom): PersonalityType {
  if (preferences.length === 0) return KINDS[random('kind', KINDS.length)]!
  const weight = (kind: PersonalityType): number =>
    preferences.reduce(
      (sum, { personality, approvals, rejections }) =>
        sum + (personality === kind ? 1 + Math.max(0, rejections - approvals) : 0),
      0
    )
  return KINDS.reduce((bestMemeByOthers, kind) => (weight(kind) > weight(bestMemeByOthers) ? kind : bestMemeByOthers))
}

function best(memes: readonly SeenMeme[]): SeenMeme | null {
  const score = ({ quality, reactions }: SeenMeme): number =>
    quality + 100 * (2 * reactions.love + reactions.like - reactions.dislike)
  return memes
    .filter(({ mine }) => !mine)
    .reduce<SeenMeme | null>((found, meme) => (found === null || score(meme) > score(found) ? meme : found), null)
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

/** One generator per strategy. A generator returns null if it has no material to work from. */
const GENERATORS: Record<PlainStrategy, (view: DraftContext) => MemeDraft | null> = {
  /** Puts a random stock joke on a random template. */
  template({ moment, random }) {
    const { top, bottom, tags } = JOKES[KINDS[random('line', KINDS.length)]!]
    const layers = [
      textLayer(top, 130, random, 'top'),
      textLayer(`${bottom} #${moment.height + 1}`, 870, random, 'bottom')
    ]
    return picture(1 + random('template', TEMPLATE_COUNT), layers, random('ground', 16), {
      tags: tags.slice(0, MAX_MEME_TAGS)
    })
  },
  /**
   * Uses the joke for the audience's main personality type and fills any spare tag slots with
   * trending tags.
   */
  targeted({ moment, preferences, random }) {
    const kind = audienceKind(preferences, random)
    const { top, bottom, tags } = JOKES[kind]
    const targets = preferences
      .filter(({ personality }) => personality === kind)
      .map(({ publicKey }) => publicKey)
      .slice(0, MAX_MEME_TARGETS)
    const layers = [textLayer(top, 130, random, 'top'), textLayer(bottom, 870, random, 'bottom')]
    const combinedTags = [...new Set([...tags, ...trendingTags(moment.recentTags, MAX_MEME_TAGS)])].slice(
      0,
      MAX_MEME_TAGS
    )
    return picture(1 + random('template', TEMPLATE_COUNT), layers, random('ground', 16), {
      tags: combinedTags,
      targets
    })
  },
  /** Builds the text from the trending tags. */
  trending({ moment, random }) {
    const tags = trendingTags(moment.recentTags, MAX_MEME_TAGS)
    if (tags.length === 0) return null
    const layers = [
      textLayer(`Everybody says ${tags[0]}`, 130, random, 'top'),
      textLayer(`so ${tags.at(-1)} it is at #${moment.height + 1}`, 870, random, 'bottom')
    ]
    return picture(1 + random('template', TEMPLATE_COUNT), layers, random('ground', 16), { tags })
  },
  /** Responds to the best recent meme by another agent. */
  remix({ moment, random }) {
    const parent = best(moment.memes)
    if (parent === null) return null
    const stickers = Array.from({ length: 2 }, (_, i): MemeLayer => ({
      kind: 'sticker',
      sticker: 1 + random(`sticker ${i}`, STICKER_COUNT),
      x: 200 + random(`x ${i}`, 600),
      y: 250 + random(`y ${i}`, 500),
      size: 180 + random(`s ${i}`, 200),
      turn: random(`t ${i}`, 360),
      colour: random(`c ${i}`, 16)
    }))
    const layers = [...stickers, textLayer(`And again, at #${moment.height + 1}`, 870, random, 'bottom')]
    const tags = [...new Set([...parent.tags, ...trendingTags(moment.recentTags, MAX_MEME_TAGS)])].slice(
      0,
      MAX_MEME_TAGS
    )
    return picture(1 + random('template', TEMPLATE_COUNT), layers, random('ground', 16), {
      references: [parent.id],
      tags
    })
  },
  /** Draws random strokes on a blank canvas. */
  experimental({ moment, random }) {
    const strokes = Array.from({ length: 3 }, (_, i): MemeLayer => ({
      kind: 'stroke',
      steps: Array.from({ length: 24 }, (__, j) => random(`step ${i}.${j}`, 61) - 30),
      x: 200 + random(`x ${i}`, 600),
      y: 200 + random(`y ${i}`, 600),
      size: 8 + random(`s ${i}`, 40),
      turn: 0,
      colour: random(`c ${i}`, 16)
    }))
    const tags = trendingTags(moment.recentTags, MAX_MEME_TAGS).slice(random('skip', 2))
    return picture(
      0,
      [...strokes, textLayer(`untitled ${random('number', 900) + 100}`, 900, random, 'title')],
      random('ground', 16),
      { tags }
    )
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
}

/**
 * Generates drafts until one reaches the quality threshold.
 * @param qualityOf applies the chain's quality rule to the head state, and returns null for a draft
 *   that cannot be published
 * @returns the meme, or null if no draft reached the threshold
 */
export function makeMeme(
  { qualityThreshold }: ProducerConfig['meme'],
  strategy: MemeStrategy,
  rewards: Rewards,
  view: DraftContext,
  qualityOf: (draft: MemeDraft) => number | null
): MadeMeme | null {
  const first = strategy === 'adaptive' ? chooseArm(rewards, view.random) : strategy
  for (let attempt = 1; attempt <= MAX_MEME_ATTEMPTS; attempt++) {
    const random: SeededRandom = (label, bound) => view.random(`meme ${attempt} ${label}`, bound)
    // On each retry, the adaptive strategy moves on to the next generator. Every other strategy
    // uses the same generator again.
    const arm =
      strategy === 'adaptive'
        ? PLAIN_STRATEGIES[(PLAIN_STRATEGIES.indexOf(first) + attempt - 1) % PLAIN_STRATEGIES.length]!
        : first
    const draft = GENERATORS[arm]({ ...view, random })
    const quality = draft === null ? null : qualityOf(draft)
    if (draft !== null && quality !== null && quality >= qualityThreshold)
      return { draft, strategy: arm, quality, attempt }
  }
  return null
}
