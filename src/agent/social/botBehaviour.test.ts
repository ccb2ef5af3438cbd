import { describe, expect, it } from 'vitest'
import { CAST } from '#shared/social/bots'
import type { CastMember } from '#shared/social/bots'
import { botActions, objectionTo } from './botBehaviour.ts'
import type { BotSituation } from './botBehaviour.ts'
import { alliance, backing, moment, otherAgent, seenMeme } from './testing/moments.ts'
import type { OtherAgent, SocialMoment } from './view.ts'

const [giggle, diva, baron] = CAST as [CastMember, CastMember, CastMember]
const key = (digit: string): string => digit.repeat(64)
const keys = (digits: string): Set<string> => new Set(digits.split('').map(key))
/** Agents 1 and 2 are bots, and agent 3 is a person. */
const agentsWith = (person: Partial<OtherAgent>): OtherAgent[] => [
  otherAgent('1', 'memetic', { influence: 500 }),
  otherAgent('2', 'emotional', { influence: 400 }),
  otherAgent('3', 'lawful', { influence: 250, ...person })
]

function situation(
  { habits, personality }: CastMember,
  seen: Partial<SocialMoment>,
  change: Partial<BotSituation> = {}
): BotSituation {
  return {
    habits,
    moment: moment(100, { personality, agents: agentsWith({}), ...seen }),
    bots: keys('12'),
    server: null,
    resented: keys(''),
    estranged: keys(''),
    breakable: keys('abc'),
    opinionsCount: false,
    isBusy: false,
    ...change
  }
}

/** @param due the labels of the random draws that succeed */
const intentsOf = (given: BotSituation, ...due: string[]) =>
  botActions(
    given,
    (label, bound) => (due.includes(label) ? 0 : bound - 1),
    () => 600
  ).map(({ intent }) => intent)

describe('a bot', () => {
  it('reacts to a person’s meme before newer memes of bots, and ignores old ones', () => {
    const memes = ['a', 'b', 'c', 'd'].map(id => seenMeme(id, '1', { height: 100 }))
    memes.push(seenMeme('e', '3', { height: 99 }), seenMeme('f', '3', { height: 1 }))
    expect(intentsOf(situation(diva, { memes }))).toMatchObject(['e', 'a', 'b', 'c'].map(id => ({ meme: key(id) })))
  })

  it('pauses between memes, for longer in a crowd, and attaches them only where opinions count', () => {
    const after = (blocks: number, change: Partial<BotSituation> = {}, agents = agentsWith({})) => {
      const memes = [seenMeme('a', '0', { mine: true, height: 100 - blocks })]
      return intentsOf(situation(giggle, { memes, agents }, change), 'meme due')
    }
    expect(after(8)).toEqual([])
    expect(after(12)).toMatchObject([{ kind: 'meme', attach: false }])
    expect(after(12, { opinionsCount: true })).toMatchObject([{ kind: 'meme', attach: true }])
    const crowd = '123456'.split('').map(digit => otherAgent(digit, 'lawful'))
    expect(after(12, {}, crowd)).toEqual([])
  })

  it('returns kindness and distrust according to its character, and never overshoots', () => {
    const gesture = (member: CastMember, person: Partial<OtherAgent>, change: Partial<BotSituation> = {}) =>
      intentsOf(situation(member, { agents: agentsWith(person) }, change), 'gesture due')
    expect(gesture(diva, { trustsMe: 60 })).toEqual([{ kind: 'interact', to: key('3'), what: 'support' }])
    expect(gesture(diva, { trustsMe: 60, trusted: 31 })).toEqual([])
    expect(gesture(diva, { trustsMe: 60 }, { resented: keys('3') })).toEqual([])
    expect(gesture(baron, { trustsMe: 60 })).toEqual([])
    expect(gesture(diva, { trustsMe: -40 })).toEqual([{ kind: 'interact', to: key('3'), what: 'oppose' }])
    expect(gesture(diva, { trustsMe: -40, trusted: -30 })).toEqual([])
    expect(gesture(giggle, { trustsMe: -40 })).toEqual([])
  })

  it('comes to trust an allied person more than an allied bot, whose trust it only matches', () => {
    const supports = (member: CastMember, digit: string, ties: Partial<OtherAgent>) => {
      const seen = { agents: [otherAgent(digit, 'lawful', ties)], alliances: [alliance('a', digit, 'active')] }
      return intentsOf(situation(member, seen), 'gesture due').length > 0
    }
    expect(CAST.map(member => supports(member, '3', { trusted: 800, trustsMe: 200 }))).toEqual([true, true, true])
    expect(CAST.map(member => supports(member, '1', { trusted: 500, trustsMe: 500 }))).toEqual([true, true, false])
    expect(supports(giggle, '1', { trusted: 650, trustsMe: 650 })).toBe(false)
    expect(supports(giggle, '1', { trusted: 260, trustsMe: 200 })).toBe(false)
  })

  it('offers a free alliance to a person who has been kind, unless an offer has just failed', () => {
    const offers = (change: Partial<BotSituation>) =>
      intentsOf(situation(diva, { agents: agentsWith({ trustsMe: 60, trusted: 60 }) }, change), 'offer due')
    expect(offers({})).toMatchObject([{ members: [key('3')], terms: { breakPenalty: 0, rewardShare: 0 } }])
    expect(offers({ estranged: keys('123') })).toEqual([])
    expect(offers({ isBusy: true })).toEqual([])
  })

  it('approaches another bot only at heights at which that bot does not approach it', () => {
    const offers = (self: string, height: number) =>
      intentsOf(situation(diva, { self: key(self), height }), 'offer due').length
    expect([offers('0', 100), offers('9', 100), offers('0', 101), offers('9', 101)]).toEqual([0, 1, 1, 0])
  })

  it('leaves an ally that has turned against it, if it can afford to', () => {
    const seen = { agents: agentsWith({ trustsMe: -10 }), alliances: [alliance('a', '3', 'active')] }
    expect(intentsOf(situation(giggle, seen))).toEqual([{ kind: 'break-alliance', alliance: key('a') }])
    expect(intentsOf(situation(giggle, seen, { breakable: keys('') }))).toEqual([])
  })

  it('drops its weakest bot for a person only if it is choosy', () => {
    const alliances = [alliance('a', '1', 'active'), alliance('b', '2', 'active'), alliance('c', '3', 'active')]
    expect(intentsOf(situation(baron, { alliances }))).toEqual([{ kind: 'break-alliance', alliance: key('b') }])
    expect(intentsOf(situation(diva, { alliances }))).toMatchObject([{ kind: 'interact', what: 'support' }])
  })

  it('accepts a newcomer unless it is choosy', () => {
    const accepts = (member: CastMember, person: Partial<OtherAgent> = {}) =>
      objectionTo(situation(member, { agents: agentsWith(person) }), key('3')) === null
    expect(CAST.map(member => accepts(member))).toEqual([true, true, false])
    expect([accepts(baron, { trusted: 100 }), accepts(baron, { influence: 350 })]).toEqual([true, true])
  })
})

describe('a bot in a room with backing', () => {
  const adorable = { quality: 900, tags: ['meme'], height: 99 }
  const reactionsIn = (seen: Partial<SocialMoment>) =>
    intentsOf(situation(giggle, seen)).flatMap(intent => (intent.kind === 'react' ? [intent.reaction] : []))

  it('asks a stranger at once, but neither a bot nor the server', () => {
    const seen = { backing: backing({}) }
    expect(intentsOf(situation(giggle, seen), 'offer due')).toMatchObject([{ members: [key('3')] }])
    expect(intentsOf(situation(giggle, seen, { server: key('3') }), 'offer due')).toEqual([])
    expect(objectionTo(situation(giggle, seen), key('1'))).toBe('it keeps its ticket for people')
  })

  it('loves a person’s meme, and at most likes the same meme by a bot', () => {
    expect(reactionsIn({ backing: backing({}), memes: [seenMeme('a', '3', adorable)] })).toEqual(['love'])
    expect(reactionsIn({ backing: backing({}), memes: [seenMeme('a', '1', adorable)] })).toEqual(['like'])
  })

  it.each([
    ['a person lends to it', backing({ 3: '0' })],
    ['it endorses another bot', backing({}, ['2', 90])],
    ['that would displace a person', backing({}, ['3', 90], ['4', 91])]
  ])('lends nothing to a bot while %s', (_, draw) => {
    expect(reactionsIn({ backing: draw, memes: [seenMeme('a', '1', adorable)] })).toEqual(['neutral'])
  })
})
