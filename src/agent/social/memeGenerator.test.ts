import { describe, expect, it } from 'vitest'
import type { MemeDraft, MemePicture } from '#shared/social/memes'
import { DEFAULT_CONFIG, MEME_STRATEGIES } from '../config/config.ts'
import type { MemeStrategy } from '../config/config.ts'
import {
  chooseArm,
  makeMeme,
  MAX_MEME_ATTEMPTS,
  PLAIN_STRATEGIES,
  preferencesOf,
  trendingTags
} from './memeGenerator.ts'
import type { DraftContext, PlainStrategy, Rewards } from './memeGenerator.ts'
import { catchphraseOf } from './memeGeneratorChoice.ts'
import { JOKES, VOICES } from './memeGeneratorJokes.ts'
import { isAutomatic } from '../pictures/mark.ts'
import { SCENES } from '../pictures/scenes.ts'
import { TOPICS } from './memeGeneratorTopics.ts'
import type { Happening, RoomNews, Topic } from './view.ts'
import { random, moment, otherAgent } from './testing/moments.ts'

const NO_REWARDS = Object.fromEntries(PLAIN_STRATEGIES.map(name => [name, { points: 0, memes: 0 }])) as Rewards
const config = { ...DEFAULT_CONFIG.meme, qualityThreshold: 500 }
const happenings: Happening[] = [
  { topic: 'won', height: 12, who: 'Ada' },
  { topic: 'reply', height: 11, who: 'Bo', meme: 'a'.repeat(64) }
]
const now = moment(12, {
  news: () => ({ happenings, published: [] }),
  recentTags: ['fork', 'vote', 'vote', 'tea', 'cat']
})
const view: DraftContext = { moment: now, preferences: preferencesOf(DEFAULT_CONFIG, now), random }
const made = (strategy: MemeStrategy, quality: (draft: MemeDraft) => number | null = () => 1000) =>
  makeMeme(config, strategy, NO_REWARDS, view, quality)

function pictureIn({ content }: MemeDraft): MemePicture {
  if (content.format !== 'picture') throw new Error('expected a picture')
  return content.picture
}
const wordsOf = (draft: MemeDraft): string =>
  pictureIn(draft)
    .layers.flatMap(layer => (layer.kind === 'text' ? [layer.text.replaceAll('\n', ' ')] : []))
    .join('|')
const madeFrom = (news: RoomNews): MemeDraft =>
  makeMeme(config, 'template', NO_REWARDS, { ...view, moment: { ...now, news: () => news } }, () => 1000)!.draft

describe('jokes', () => {
  const all = [JOKES, ...Object.values(VOICES)].flatMap(table =>
    Object.entries(table).flatMap(([topic, jokes]) => jokes.map(joke => ({ topic: topic as Topic, joke })))
  )

  it('fill the boxes of their scene and use only the facts that their topic has', () => {
    for (const { topic, joke } of all) {
      const [scene, , ...lines] = joke
      expect(lines, lines[0]).toHaveLength(SCENES[scene].boxes.length)
      for (const field of lines.join().match(/\{\w+\}/g) ?? []) expect(TOPICS[topic].fact, lines[0]).toContain(field)
      expect(lines.join('|')).not.toMatch(/\{whom?\}\W{1,2}(\d|\{count|\{height)/)
    }
  })

  it('can each be recognised by a phrase of their own', () => {
    expect(new Set(all.map(({ joke }) => catchphraseOf(joke))).size).toBe(all.length)
  })

  it('prefer rare news, and state the fact in the caption', () => {
    const draft = madeFrom({ happenings: [...happenings, { topic: 'leftMe', height: 11, who: 'Cy' }], published: [] })
    expect(wordsOf(draft)).toContain('Cy')
    expect(draft.caption).toBe('Cy broke our alliance in block 11.')
  })

  it('are all told before one is repeated', () => {
    const published: RoomNews['published'][number][] = []
    const count = JOKES.won.length + VOICES.strategic.won!.length
    while (published.length < count) {
      const draft = madeFrom({ happenings, published })
      published.unshift({ template: pictureIn(draft).template, text: wordsOf(draft), caption: draft.caption })
    }
    expect(new Set(published.map(({ text }) => text)).size).toBe(count)
  })
})

describe('preferencesOf', () => {
  const agents = [
    otherAgent('1', 'emotional', { approvals: 2, rejections: 5 }),
    otherAgent('2', 'lawful', { validator: false }),
    otherAgent('3', 'emotional')
  ]

  it("lists only validators as the meme's audience when no target personalities are configured", () => {
    expect(preferencesOf(DEFAULT_CONFIG, moment(1, { agents }))).toEqual([
      { publicKey: agents[0]!.publicKey, name: '1', personality: 'emotional', approvals: 2, rejections: 5 },
      { publicKey: agents[2]!.publicKey, name: '3', personality: 'emotional', approvals: 0, rejections: 0 }
    ])
  })

  it('includes agents with a target personality in a meme’s audience, even if they are not validators', () => {
    const targeted = { ...DEFAULT_CONFIG, meme: { ...DEFAULT_CONFIG.meme, targetPersonalities: ['lawful' as const] } }
    expect(preferencesOf(targeted, moment(1, { agents })).map(({ name }) => name)).toEqual(['2'])
  })
})

describe('makeMeme', () => {
  it('generates the same meme from the same inputs', () => {
    for (const strategy of MEME_STRATEGIES) expect(made(strategy)).toEqual(made(strategy))
  })

  it('generates a different meme for each strategy', () => {
    const drafts = PLAIN_STRATEGIES.map(strategy => made(strategy)!.draft)
    expect(new Set(drafts.map(draft => JSON.stringify(draft))).size).toBe(PLAIN_STRATEGIES.length)
    expect(made('remix')!.draft.references).toEqual([happenings[1]!.meme])
    expect(made('trending')!.draft.tags).toEqual(['vote', 'cat', 'fork', 'tea'])
    expect(pictureIn(made('experimental')!.draft).layers[0]).toMatchObject({ kind: 'stroke' })
  })

  it('recognises a generated meme as machine-made until someone edits it', () => {
    for (const strategy of PLAIN_STRATEGIES) {
      const { content } = made(strategy)!.draft
      expect(isAutomatic(content), strategy).toBe(true)
      if (content.format !== 'picture') continue
      const { layers } = content.picture
      expect(
        isAutomatic({ ...content, picture: { ...content.picture, layers: [...layers, layers[0]!] } }),
        strategy
      ).toBe(false)
      const retyped = layers.map(layer => (layer.kind === 'text' ? { ...layer, text: `${layer.text}!` } : layer))
      expect(isAutomatic({ ...content, picture: { ...content.picture, layers: retyped } }), strategy).toBe(false)
    }
    expect(isAutomatic({ format: 'text', text: 'I read the rules' })).toBe(false)
    expect(isAutomatic(null)).toBe(false)
  })

  it("aims a targeted meme at the agents that rejected this agent's blocks", () => {
    const agents = [otherAgent('1', 'lawful'), otherAgent('2', 'lawful'), otherAgent('3', 'greedy', { rejections: 9 })]
    const snapshot = moment(3, { agents })
    const { draft } = makeMeme(
      config,
      'targeted',
      NO_REWARDS,
      { moment: snapshot, preferences: preferencesOf(DEFAULT_CONFIG, snapshot), random },
      () => 1000
    )!
    expect(draft.targets).toEqual([agents[2]!.publicKey])
    expect(draft.tags).toContain('fees')
  })

  it('returns no meme if none of a limited number of drafts reaches the quality threshold', () => {
    const seen: string[] = []
    const recordingScorer = (quality: (n: number) => number) => (draft: MemeDraft) =>
      quality(seen.push(JSON.stringify(draft)))
    expect(
      made(
        'template',
        recordingScorer(() => 499)
      )
    ).toBeNull()
    expect(seen).toHaveLength(MAX_MEME_ATTEMPTS)
    expect(new Set(seen).size).toBeGreaterThan(1)
    seen.length = 0
    expect(
      made(
        'template',
        recordingScorer(n => (n === 3 ? 500 : 499))
      )
    ).toMatchObject({ attempt: 3, quality: 500 })
  })

  it('returns no meme when no draft can be built or published', () => {
    expect(made('template', () => null)).toBeNull()
    const silent = moment(0, { news: () => ({ happenings: [], published: [] }) })
    expect(makeMeme(config, 'remix', NO_REWARDS, { ...view, moment: silent }, () => 1000)).toBeNull()
  })

  it('opens a room without trending tags with a meme that would be good enough if its tags trended', () => {
    const opener = (qualityThreshold: number) =>
      makeMeme({ ...config, qualityThreshold }, 'adaptive', NO_REWARDS, { ...view, moment: moment(2) }, () => 450)
    expect(opener(450)).toMatchObject({ isOpener: false })
    expect(opener(700)).toMatchObject({ isOpener: true, draft: { tags: { length: 4 } } })
    expect(opener(900)).toBeNull()
  })

  it('tries every meme strategy in adaptive mode and then favours the one with the best reactions', () => {
    const rewardsFavouring = (best: PlainStrategy): Rewards =>
      Object.fromEntries(PLAIN_STRATEGIES.map(name => [name, { points: name === best ? 9 : 0, memes: 3 }])) as Rewards
    expect(chooseArm(NO_REWARDS, random)).toBe(PLAIN_STRATEGIES[0])
    expect(chooseArm({ ...rewardsFavouring('remix'), trending: { points: 0, memes: 0 } }, random)).toBe('trending')
    for (const best of PLAIN_STRATEGIES) expect(chooseArm(rewardsFavouring(best), (_, bound) => bound - 1)).toBe(best)
    expect(made('adaptive', draft => (draft.references.length > 0 ? 900 : 100))).toMatchObject({ strategy: 'remix' })
  })

  it('orders trending tags by frequency and breaks ties alphabetically', () => {
    expect(trendingTags(['b', 'a', 'c', 'c'], 2)).toEqual(['c', 'a'])
  })
})
