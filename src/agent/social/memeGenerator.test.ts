import { describe, expect, it } from 'vitest'
import type { MemeDraft } from '../../bridge/memes'
import { DEFAULT_CONFIG, MEME_STRATEGIES } from '../config/config'
import type { MemeStrategy } from '../config/config'
import {
  chooseArm,
  isAutomatic,
  makeMeme,
  MAX_MEME_ATTEMPTS,
  PLAIN_STRATEGIES,
  preferencesOf,
  trendingTags
} from './memeGenerator'
import type { DraftContext, PlainStrategy, Rewards } from './memeGenerator'
import { random, moment, otherAgent, seenMeme } from './testing/moments'

const NO_REWARDS = Object.fromEntries(PLAIN_STRATEGIES.map(name => [name, { points: 0, memes: 0 }])) as Rewards
const config = { ...DEFAULT_CONFIG.meme, qualityThreshold: 500 }
const now = moment(12, { memes: [seenMeme('a', '1', { tags: ['tea'] })], recentTags: ['fork', 'vote', 'vote', 'tea'] })
const view: DraftContext = { moment: now, preferences: preferencesOf(DEFAULT_CONFIG, now), random }
const made = (strategy: MemeStrategy, quality: (draft: MemeDraft) => number | null = () => 1000) =>
  makeMeme(config, strategy, NO_REWARDS, view, quality)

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
    expect(made('remix')!.draft.references).toEqual([now.memes[0]!.id])
    expect(made('trending')!.draft.tags).toEqual(['vote', 'fork', 'tea'])
    expect(made('experimental')!.draft.content).toMatchObject({ picture: { template: 0 } })
  })

  it('recognises a generated meme as machine-made until someone adds a picture layer to it', () => {
    for (const strategy of PLAIN_STRATEGIES) {
      const { content } = made(strategy)!.draft
      expect(isAutomatic(content), strategy).toBe(true)
      if (content.format !== 'picture') continue
      const { layers } = content.picture
      expect(
        isAutomatic({ ...content, picture: { ...content.picture, layers: [...layers, layers[0]!] } }),
        strategy
      ).toBe(false)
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
    expect(makeMeme(config, 'remix', NO_REWARDS, { ...view, moment: moment(2) }, () => 1000)).toBeNull()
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
