/** Fixtures for tests of an agent's social behaviour. */
import { personalityOf } from '#core/opinions/personalities'
import type { PersonalityType } from '#core/opinions/personalities'
import type { SeenBacking } from '../../script/backing.ts'
import type { SeededRandom, OtherAgent, SeenAlliance, SeenMeme, SocialMoment } from '../view.ts'

const hex = (digit: string): string => digit.repeat(64)

export function otherAgent(digit: string, type: PersonalityType, change: Partial<OtherAgent> = {}): OtherAgent {
  const neutral = {
    influence: 400,
    trustsMe: 0,
    trusted: 0,
    online: true,
    validator: true,
    approvals: 0,
    rejections: 0
  }
  return { publicKey: hex(digit), name: digit, personality: personalityOf(type), ...neutral, ...change }
}

export function seenMeme(digit: string, creator: string, change: Partial<SeenMeme> = {}): SeenMeme {
  const plain = {
    mine: false,
    height: 1,
    quality: 500,
    creativity: 800,
    relevance: 500,
    format: 'template' as const,
    addressees: 0,
    tags: ['fork'],
    reactions: { love: 0, like: 0, dislike: 0, neutral: 0 },
    answered: false
  }
  return { id: hex(digit), creator: hex(creator), ...plain, ...change }
}

export function alliance(digit: string, other: string, state: SeenAlliance['state'], proposer = other): SeenAlliance {
  return { id: hex(digit), others: [hex(other)], proposer: hex(proposer), state }
}

/**
 * Builds a draw in which the agents 0 to 3 propose with equal chances.
 * @param loans for each lender, the digits of the proposers that share its ticket
 * @param endorsed the digit and height of each endorsement by agent 0, oldest first
 */
export function backing(loans: Record<string, string>, ...endorsed: [string, number][]): SeenBacking {
  const lenders = Object.entries(loans).map(([name, digits]) => ({
    key: hex(name),
    name,
    backs: digits.split('').map(to => ({ key: hex(to), reason: 'love' as const, share: 1000 / digits.length }))
  }))
  return {
    tickets: 4 + lenders.length,
    proposers: ['0', '1', '2', '3'].map(name => ({ key: hex(name), name, chance: 250 })),
    lenders,
    endorsed: endorsed.map(([digit, height]) => ({ key: hex(digit), height })),
    isReacting: false
  }
}

/**
 * Builds the state snapshot that a test agent sees. The agent has an all-zero key and the
 * "strategic" personality. By default there are three other agents, with the "emotional", "lawful"
 * and "memetic" personalities.
 */
export function moment(height: number, change: Partial<SocialMoment> = {}): SocialMoment {
  return {
    height,
    blockIntervalMs: 2000,
    self: hex('0'),
    personality: personalityOf('strategic'),
    influence: 500,
    meanTrust: 0,
    hasTurn: true,
    memePending: false,
    agents: [otherAgent('1', 'emotional'), otherAgent('2', 'lawful'), otherAgent('3', 'memetic')],
    alliances: [],
    refusedByUser: [],
    memes: [],
    backing: null,
    conflicts: [],
    recentTags: [],
    news: () => ({ happenings: [{ topic: 'won', height, who: 'Ada' }], published: [] }),
    ...change
  }
}

/** A deterministic random source for tests, based on a simple hash of the label. */
export const random: SeededRandom = (label, bound) => {
  let hash = 7
  for (let at = 0; at < label.length; at++) hash = (hash * 33 + label.charCodeAt(at)) % 1_000_003
  return hash % bound
}
