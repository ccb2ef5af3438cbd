/**
 * Builds a script's view of a match. It has the shape of a room's view, so that one script runs in both. A match has no
 * money, trust or opinions, so those fields are the same for everyone.
 */
import type { ProducerConfig } from '#agent/config/config'
import { MAX_WEIGHT_SHIFT } from '#agent/script/decision'
import { VIEW_AGENTS, VIEW_DRAWS, VIEW_MEMES, VIEW_SOCIAL_AGENTS } from '#agent/script/view'
import type { ScriptAgent, ScriptBacking, ScriptMatch, ScriptSocial, ScriptView } from '#agent/script/view'
import { defaultRoomConfig } from '#core/chain/genesis'
import { taggedHash } from '#core/crypto/hash'
import { cachedHex, toHex, u32le } from '#core/encoding/bytes'
import type { RankedProposer } from '#core/families/family'
import { defaultPersonality } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import { describeDraw } from '#node/social/seenBacking'
import { involves, partnerIn } from './pacts.ts'
import type { Pact } from './pacts.ts'
import { entryKeyAt } from './tickets.ts'
import type { Tickets } from './tickets.ts'

const { blockIntervalMs, slotMs } = defaultRoomConfig()
const RULES = { family: 'midnight', mode: 'backed', blockIntervalMs, slotMs }
const EMPTY_MEMPOOL = { count: 0, bytes: 0, fees: 0, best: [] }
/** The influence of an agent that has just joined a room, in permille. */
const INFLUENCE = 250

const personalities: string[] = []
const personalityAt = (seat: number): string => (personalities[seat] ??= defaultPersonality(entryKeyAt(seat)).type)

export type SeenMeme = Omit<ScriptSocial['memes'][number], 'mine'>

export interface TurnFacts {
  readonly seed: number
  /** Its entries are in the order of their seats. */
  readonly match: ScriptMatch
  readonly pacts: readonly Pact[]
}

/** What a room's node would read from its chain. */
export interface ChainFacts {
  /** That of the latest block. */
  readonly height: number
  readonly tickets: Tickets
  /** The ranking of the next block's proposers. */
  readonly ranking: readonly RankedProposer[]
  /** Both are oldest first. */
  readonly wins: ScriptBacking['wins']
  readonly memes: readonly SeenMeme[]
  /** By seat. */
  readonly blocksMade: readonly number[]
}

export interface Viewer {
  readonly seat: number
  readonly config: ProducerConfig
  readonly personality: Personality
  readonly memory: unknown
}

/** Does once what is the same for every entry of a turn. */
export function matchViews({ seed, match, pacts }: TurnFacts, chain: ChainFacts): (viewer: Viewer) => ScriptView {
  const { height, tickets } = chain
  const { entries } = match
  const wins = chain.wins.slice(-VIEW_DRAWS).reverse()
  const memes = chain.memes.slice(-VIEW_MEMES).reverse()
  const { proposer } = wins[0]!
  const identities = entries.map(({ key, name }) => ({ key, name }))
  const agents = identities.map((identity, seat): ScriptAgent => ({
    ...identity,
    balance: 0,
    active: true,
    blocksMade: chain.blocksMade[seat]!,
    missed: 0
  }))
  const people = identities.map((identity, seat) => ({
    ...identity,
    personality: personalityAt(seat),
    influence: INFLUENCE,
    trustsMe: 0,
    trusted: 0,
    online: true,
    validator: true,
    opinion: null
  }))
  const identityAt = (position: number) =>
    identities[position] ?? {
      key: cachedHex(tickets.keyAt(position)),
      name: `Listener ${position - entries.length + 1}`
    }
  const draw = describeDraw(identities, tickets.holdings.lenders, tickets.holdings.chances, identityAt)
  const proposers = draw.proposers.toSorted((a, b) => b.chance - a.chance).slice(0, VIEW_AGENTS)

  return ({ seat, config, personality, memory }) => {
    const me = agents[seat]!
    const ownLenders = draw.lenders.filter(({ key }) => key === me.key)
    const backers = draw.lenders.filter(({ backs }) => backs.some(({ key }) => key === me.key))
    // The hash seeds `Math.random`. With one for all, an entry could work out its rivals' random numbers.
    const hash = toHex(taggedHash('agent', u32le(seed), u32le(height), u32le(seat)))
    return {
      height: height + 1,
      now: height * blockIntervalMs,
      rules: RULES,
      head: { height, hash, finalHeight: height, proposer, maker: proposer },
      turn: { rank: chain.ranking.findIndex(({ publicKey }) => publicKey === tickets.keyAt(seat)) },
      mempool: EMPTY_MEMPOOL,
      peers: entries.length - 1,
      opinions: [],
      limits: {
        maxTransactions: config.maxTransactions,
        spendLeft: 0,
        weights: personality.weights,
        weightShift: MAX_WEIGHT_SHIFT
      },
      me,
      agents: [me, ...agents.filter(agent => agent !== me)].slice(0, VIEW_AGENTS),
      social: {
        influence: INFLUENCE,
        // A large match lists the next seats, so that every entry is seen equally often.
        people: [...people.slice(seat + 1), ...people.slice(0, seat)].slice(0, VIEW_SOCIAL_AGENTS),
        alliances: pacts
          .filter(pact => involves(pact, seat))
          .map(pact => ({
            id: pact.id,
            with: [entries[partnerIn(pact, seat)]!.key],
            state: pact.isActive ? 'active' : pact.from === seat ? 'offered-by-me' : 'offered-to-me'
          })),
        conflicts: [],
        memes: memes.map(meme => ({ ...meme, mine: meme.by === me.key }))
      },
      backing: {
        tickets: draw.tickets,
        chance: draw.proposers[seat]!.chance,
        proposers,
        lenders: [...ownLenders, ...backers].slice(0, VIEW_AGENTS),
        endorsed: [],
        wins,
        suggested: []
      },
      match,
      memory
    }
  }
}
