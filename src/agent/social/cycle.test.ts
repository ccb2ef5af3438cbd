import { describe, expect, it } from 'vitest'
import type { TransactionIntent } from '#shared/api'
import { DEFAULT_CONFIG } from '../config/config.ts'
import type { ProducerConfig } from '../config/config.ts'
import { MAX_INTENTS_PER_HEIGHT, MEME_INTERVAL_BLOCKS, SocialCycle } from './cycle.ts'
import { alliance, random, moment, otherAgent, seenMeme } from './testing/moments.ts'
import type { SocialMoment } from './view.ts'

const configOf = (
  meme: Partial<ProducerConfig['meme']>,
  social: Partial<ProducerConfig['social']>
): ProducerConfig => ({
  ...DEFAULT_CONFIG,
  meme: { ...DEFAULT_CONFIG.meme, enabled: false, ...meme },
  social: { ...DEFAULT_CONFIG.social, influenceThreshold: 0, relationshipStrategy: 'hermit', ...social }
})
const step = (
  cycle: SocialCycle,
  config: ProducerConfig,
  now: SocialMoment,
  quality: number | null = 1000
): TransactionIntent[] => cycle.step(config, now, random, () => quality)
const kinds = (intents: readonly TransactionIntent[]): string[] => intents.map(({ kind }) => kind)

describe('SocialCycle alliances', () => {
  const social = configOf({}, { allianceFormation: true, influenceThreshold: 400, relationshipStrategy: 'loyal' })

  it('leaves an offer to the user if the user has refused its proposer', () => {
    const offer = alliance('a', '2', 'offered-to-me')
    const answers = (refusedByUser: readonly string[]) =>
      kinds(step(new SocialCycle(), social, moment(10, { alliances: [offer], refusedByUser })))
    expect(answers([])).toContain('accept-alliance')
    expect(answers(offer.others).filter(kind => kind !== 'propose-alliance')).toEqual([])
  })

  it('offers a one-hour block production alliance to the best candidate, with terms tailored to that candidate', () => {
    const [intent, ...more] = step(new SocialCycle(), social, moment(10))
    expect(more).toEqual([])
    expect(intent).toMatchObject({
      kind: 'propose-alliance',
      purpose: 'blockProduction',
      members: [otherAgent('2', 'lawful').publicKey],
      terms: { durationBlocks: 1800 }
    })
    const other = step(
      new SocialCycle(),
      configOf({}, { allianceFormation: true, relationshipStrategy: 'loyal' }),
      moment(10, { agents: [otherAgent('4', 'neutral')] })
    )
    expect(other[0]).toMatchObject({ members: [otherAgent('4', 'neutral').publicKey] })
    expect((other[0] as { terms: unknown }).terms).not.toEqual((intent as { terms: unknown }).terms)
  })

  it('offers an alliance only to a candidate whose influence reaches the threshold', () => {
    const at = (influence: number) =>
      kinds(step(new SocialCycle(), social, moment(10, { agents: [otherAgent('2', 'lawful', { influence })] })))
    expect(at(400)).toEqual(['propose-alliance'])
    expect(at(399)).toEqual([])
  })

  it('makes no alliance offer to an existing ally or a recently asked agent, and none while another offer is open', () => {
    const cycle = new SocialCycle()
    const only = { agents: [otherAgent('2', 'lawful')] }
    expect(kinds(step(cycle, social, moment(10, only)))).toEqual(['propose-alliance'])
    for (let height = 11; height < 70; height++)
      expect(step(cycle, social, moment(height, only)), `height ${height}`).toEqual([])
    expect(kinds(step(cycle, social, moment(80, only)))).toEqual(['propose-alliance'])
    expect(
      kinds(step(new SocialCycle(), social, moment(10, { ...only, alliances: [alliance('a', '2', 'active')] })))
    ).not.toContain('propose-alliance')
    expect(
      step(new SocialCycle(), social, moment(10, { alliances: [alliance('a', '3', 'offered-by-me', '0')] }))
    ).toEqual([])
  })

  it('answers each alliance offer once, and postpones further answers after reaching the action limit for a height', () => {
    const cycle = new SocialCycle()
    const ids = ['a', 'b', 'c', 'd', 'e', 'f']
    const alliances = ids.map(id => alliance(id, '2', 'offered-to-me'))
    const answered = [10, 11, 12].map(height => step(cycle, social, moment(height, { alliances, agents: [] })))
    expect(answered.map(({ length }) => length)).toEqual([
      MAX_INTENTS_PER_HEIGHT,
      ids.length - MAX_INTENTS_PER_HEIGHT,
      0
    ])
    const answeredIds = answered.flat().map(intent => (intent as { alliance: string }).alliance)
    expect(answeredIds.toSorted()).toEqual(alliances.map(({ id }) => id).toSorted())
  })

  it('postpones a meme to the next height if answering alliance offers has used all the actions allowed at this height', () => {
    const cycle = new SocialCycle()
    const config = configOf(
      { enabled: true, qualityThreshold: 0 },
      { allianceFormation: true, relationshipStrategy: 'loyal' }
    )
    const alliances = ['a', 'b', 'c', 'd'].map(id => alliance(id, '2', 'offered-to-me'))
    expect(kinds(step(cycle, config, moment(10, { alliances, agents: [], hasTurn: true })))).not.toContain('meme')
    expect(kinds(step(cycle, config, moment(11, { agents: [], hasTurn: true })))).toContain('meme')
  })

  it('offers an alliance only to agents with one of the configured target personalities', () => {
    const targeted = configOf(
      { targetPersonalities: ['neutral'] },
      { allianceFormation: true, relationshipStrategy: 'loyal' }
    )
    const agents = [otherAgent('2', 'lawful', { influence: 900 }), otherAgent('4', 'neutral')]
    expect(step(new SocialCycle(), targeted, moment(10, { agents }))).toMatchObject([
      { members: [agents[1]!.publicKey] }
    ])
    expect(step(new SocialCycle(), social, moment(10, { agents }))).toMatchObject([{ members: [agents[0]!.publicKey] }])
  })

  it('accepts alliance offers from compatible agents and declines the others', () => {
    const cycle = new SocialCycle()
    const offers = [alliance('a', '2', 'offered-to-me'), alliance('b', '3', 'offered-to-me')]
    const answers = step(cycle, social, moment(10, { alliances: offers }))
    expect(answers.filter(({ kind }) => kind !== 'propose-alliance')).toEqual([
      { kind: 'accept-alliance', alliance: offers[0]!.id },
      { kind: 'decline-alliance', alliance: offers[1]!.id }
    ])
    expect(kinds(step(cycle, social, moment(11, { alliances: offers })))).toEqual([])
  })

  it('makes no alliance offers and declines incoming ones when alliance formation is disabled', () => {
    const off = configOf({}, { allianceFormation: false, relationshipStrategy: 'cooperative' })
    const intentKinds = kinds(
      step(new SocialCycle(), off, moment(10, { alliances: [alliance('a', '2', 'offered-to-me')] }))
    )
    expect(intentKinds).toEqual(['decline-alliance', 'interact'])
  })

  it('names the setting that made it decline an offer or ask nobody, until the configuration changes', () => {
    const cycle = new SocialCycle()
    const agents = [otherAgent('2', 'lawful', { influence: 350 }), otherAgent('3', 'memetic')]
    const shortfall = { setting: 'social_config.influence_threshold', agent: { name: '2' }, found: 350, required: 400 }
    const offer = alliance('a', '2', 'offered-to-me')
    step(cycle, social, moment(10, { agents, alliances: [offer] }))
    step(cycle, social, moment(11, { agents }))
    expect(cycle.status(social).restraints).toMatchObject([
      { kind: 'ally', height: 11, ...shortfall },
      { kind: 'offer', height: 10, offer: offer.id, ...shortfall }
    ])
    const relaxed = configOf({}, { allianceFormation: true, relationshipStrategy: 'loyal' })
    step(cycle, relaxed, moment(12, { agents }))
    expect(cycle.status(relaxed).restraints).toEqual([])
  })

  it('logs when an alliance becomes active and when it ends', () => {
    const cycle = new SocialCycle()
    step(cycle, social, moment(10, { alliances: [alliance('a', '2', 'active', '0')] }))
    step(cycle, social, moment(11, { agents: [] }))
    const { told: logEntries, counts } = cycle.status(social)
    expect(logEntries.map(({ text }) => text)).toEqual(['An alliance is now active.', 'An alliance has ended.'])
    expect(logEntries.map(({ height }) => height)).toEqual([10, 11])
    expect(counts.accepted).toBe(1)
  })
})

describe('SocialCycle relationship strategies', () => {
  const agents = [
    otherAgent('1', 'emotional', { trustsMe: 200, influence: 300 }),
    otherAgent('2', 'lawful', { trustsMe: -300, influence: 200 }),
    otherAgent('3', 'memetic', { influence: 900 })
  ]
  const intentsFor = (
    relationshipStrategy: ProducerConfig['social']['relationshipStrategy'],
    change: Partial<SocialMoment> = {}
  ) => step(new SocialCycle(), configOf({}, { relationshipStrategy }), moment(10, { agents, ...change }))

  it('chooses which agents to support or oppose according to the relationship strategy', () => {
    expect(intentsFor('reciprocal')).toEqual([{ kind: 'interact', to: agents[1]!.publicKey, what: 'oppose' }])
    expect(intentsFor('cooperative')).toEqual([{ kind: 'interact', to: agents[0]!.publicKey, what: 'support' }])
    expect(intentsFor('opportunistic')).toEqual([{ kind: 'interact', to: agents[2]!.publicKey, what: 'support' }])
    expect(intentsFor('rival')).toEqual([{ kind: 'interact', to: agents[2]!.publicKey, what: 'oppose' }])
    expect(intentsFor('loyal')).toEqual([])
    expect(intentsFor('loyal', { alliances: [alliance('a', '3', 'active')] })).toEqual([
      { kind: 'interact', to: agents[2]!.publicKey, what: 'support' }
    ])
    expect(intentsFor('hermit', { memes: [seenMeme('a', '1')] })).toEqual([])
  })

  it('makes a "reciprocal" agent leave an ally that distrusts it, while a "loyal" agent stays', () => {
    const alliances = [alliance('a', '2', 'active')]
    expect(kinds(intentsFor('reciprocal', { alliances }))).toContain('break-alliance')
    expect(kinds(intentsFor('loyal', { alliances }))).not.toContain('break-alliance')
  })

  it('makes an agent react to a meme only once, and then support the other agents one by one at intervals', () => {
    const cycle = new SocialCycle()
    const config = configOf({}, { relationshipStrategy: 'cooperative' })
    const actions: string[] = []
    for (let height = 1; height <= 12; height++)
      for (const intent of step(cycle, config, moment(height, { memes: [seenMeme('a', '1')] })))
        actions.push(intent.kind === 'interact' ? intent.to[0]! : intent.kind)
    expect(actions).toEqual(['react', '1', '2', '3'])
  })
})

describe('SocialCycle memes', () => {
  const on = configOf({ enabled: true, qualityThreshold: 500 }, {})

  it("attaches a meme to the agent's block only when memes are enabled", () => {
    expect(step(new SocialCycle(), on, moment(10))).toMatchObject([{ kind: 'meme', attach: true }])
    expect(step(new SocialCycle(), configOf({ enabled: false }, {}), moment(10))).toEqual([])
  })

  it('creates no meme if the agent is not a proposer, has a meme pending or made one too recently', () => {
    expect(step(new SocialCycle(), on, moment(10, { hasTurn: false }))).toEqual([])
    expect(step(new SocialCycle(), on, moment(10, { memePending: true }))).toEqual([])
    const cycle = new SocialCycle()
    const made = Array.from({ length: 3 * MEME_INTERVAL_BLOCKS }, (_, i) => step(cycle, on, moment(10 + i)).length)
    expect(made.flatMap((count, i) => (count > 0 ? [i] : []))).toEqual([
      0,
      MEME_INTERVAL_BLOCKS,
      2 * MEME_INTERVAL_BLOCKS
    ])
  })

  it('attaches a meme to a block only if its quality reaches the threshold', () => {
    const lively = moment(10, { recentTags: ['fork', 'vote', 'tea', 'cat'] })
    expect(step(new SocialCycle(), on, lively, 500)).toMatchObject([{ kind: 'meme', attach: true }])
    const cycle = new SocialCycle()
    expect(step(cycle, on, lively, 499)).toEqual([])
    expect(cycle.status(on).restraints).toMatchObject([{ kind: 'meme', found: 499, required: 500, draft: {} }])
    expect(step(new SocialCycle(), on, moment(10), 499)).toMatchObject([{ kind: 'meme', attach: false }])
  })

  it('broadcasts a meme when the agent has low influence and is not a proposer of the next block', () => {
    const weak = configOf({ enabled: true }, { influenceThreshold: 600 })
    expect(step(new SocialCycle(), weak, moment(10, { hasTurn: false, influence: 599 }))).toMatchObject([
      { kind: 'meme', attach: false }
    ])
    expect(step(new SocialCycle(), weak, moment(10, { hasTurn: false, influence: 600 }))).toEqual([])
  })
})

describe('SocialCycle influence', () => {
  const config = configOf({}, { influenceThreshold: 400 })

  it('updates the agent’s social status once per block height', () => {
    const cycle = new SocialCycle()
    for (const height of [4, 5, 9]) {
      step(cycle, config, moment(height, { influence: 100 * height }))
      expect(cycle.status(config)).toMatchObject({ at: height, influence: 100 * height })
    }
    expect(step(cycle, config, moment(9))).toEqual([])
  })

  it('adjusts the agent’s social strategy only while the agent’s influence is below the threshold, and logs the adjustment', () => {
    const after = (influence: number) => {
      const cycle = new SocialCycle()
      step(cycle, config, moment(20, { influence }))
      return cycle.status(config)
    }
    expect(after(400)).toMatchObject({ counts: { adjustments: 0 }, told: [] })
    expect(after(399)).toMatchObject({ counts: { adjustments: 1 }, told: [{ height: 20 }] })
  })

  it('scores how effective an agent’s social behaviour is from the responses of other agents', () => {
    const cycle = new SocialCycle()
    step(cycle, config, moment(20, { meanTrust: 100 }))
    const agents = [otherAgent('1', 'lawful', { approvals: 3, rejections: 1 })]
    const memes = [
      seenMeme('a', '0', { mine: true, height: 20, reactions: { love: 1, like: 2, dislike: 1, neutral: 3 } })
    ]
    step(cycle, config, moment(21, { meanTrust: 160, agents, memes }))
    expect(cycle.status(config).effectiveness).toEqual({ meme: 1300, social: 375, relationship: 60 })
  })

  it.each([
    [
      'switches to the adaptive strategy when memes are least effective',
      { memeStrategy: 'adaptive' },
      { meme: -700, approvals: 4, trust: 10 }
    ],
    [
      'lowers the required compatibility when social effectiveness is lowest',
      { asksOfAllies: 650 },
      { meme: 1000, approvals: 0, trust: 10 }
    ],
    ['makes gestures more often when trust is falling', { gesturePause: 3 }, { meme: 1000, approvals: 4, trust: -50 }]
  ])('%s', (_, changed, { meme, approvals, trust }) => {
    const cycle = new SocialCycle()
    step(cycle, config, moment(1, { meanTrust: 0 }))
    const reactions = { love: meme > 0 ? 1 : 0, like: 0, dislike: meme < 0 ? 1 : 0, neutral: 0 }
    const agents = [otherAgent('1', 'lawful', { approvals, rejections: 0 })]
    step(
      cycle,
      config,
      moment(20, {
        influence: 1,
        meanTrust: trust,
        agents,
        memes: [seenMeme('a', '0', { mine: true, height: 19, reactions })]
      })
    )
    expect(cycle.status(config)).toMatchObject({ ...changed, counts: { adjustments: 1 } })
  })
})

describe('SocialCycle overall behaviour', () => {
  it('produces the same transaction requests and status from the same history', () => {
    const run = () => {
      const cycle = new SocialCycle()
      const config = configOf(
        { enabled: true, qualityThreshold: 0, creationStrategy: 'adaptive' },
        { allianceFormation: true, relationshipStrategy: 'cooperative' }
      )
      const all = Array.from({ length: 60 }, (_, i) =>
        step(
          cycle,
          config,
          moment(i + 1, { memes: [seenMeme('a', '1'), seenMeme('b', '2')], recentTags: ['fork', 'vote'] })
        )
      )
      return { all, status: cycle.status(config) }
    }
    expect(run()).toEqual(run())
  })

  it('limits the transaction requests per height, however many alliance offers arrive', () => {
    const alliances = Array.from({ length: 16 }, (_, i) => alliance(i.toString(16), '2', 'offered-to-me'))
    const config = configOf(
      { enabled: true, qualityThreshold: 0 },
      { allianceFormation: true, relationshipStrategy: 'cooperative' }
    )
    expect(step(new SocialCycle(), config, moment(10, { alliances, memes: [seenMeme('e', '1')] }))).toHaveLength(
      MAX_INTENTS_PER_HEIGHT
    )
  })
})
