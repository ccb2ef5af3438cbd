/** Supplies what a node would add to a script's view, so that a script sees in a match what it sees in a room. */
import type { ProducerConfig } from '#agent/config/config'
import { MAX_WEIGHT_SHIFT } from '#agent/script/decision'
import { VIEW_DRAWS, VIEW_SOCIAL_AGENTS } from '#agent/script/view'
import type { ScriptMatch, ScriptView } from '#agent/script/view'
import { taggedHash } from '#core/crypto/hash'
import { cachedHex, toHex, u32le } from '#core/encoding/bytes'
import type { Personality } from '#core/opinions/personalities'
import { cachedRelationsOf, influenceOf, trustAsOf } from '#core/state/trust'
import { personalityOfRecord } from '#node/queries/personality'
import { scriptViews } from '#node/views/sharedScriptView'
import type { MatchChain } from './matchChain.ts'
import { involves, partnerIn } from './pacts.ts'
import type { Pact } from './pacts.ts'

const EMPTY_MEMPOOL = { count: 0, bytes: 0, fees: 0, best: [] }

export interface TurnFacts {
  readonly seed: number
  /** Its entries are in the order of their seats. */
  readonly match: ScriptMatch
  readonly pacts: readonly Pact[]
  /** By meme id. */
  readonly captions: ReadonlyMap<string, string>
}

export interface Viewer {
  readonly seat: number
  readonly config: ProducerConfig
  readonly personality: Personality
  readonly memory: unknown
}

export function matchViews(
  chain: MatchChain,
  { seed, match, pacts, captions }: TurnFacts
): (viewer: Viewer) => ScriptView {
  const { state, rules } = chain
  const { height } = state
  const { entries } = match
  const wins = chain.wins.slice(-VIEW_DRAWS).reverse()
  const { proposer } = wins[0]!
  const now = height * state.config.blockIntervalMs
  const captionOf = ({ id }: { id: Uint8Array }): string => captions.get(toHex(id)) ?? ''
  const viewOf = scriptViews(rules, state, { now, wins, captionOf, match })
  const ranking = rules
    .familyOf(state)
    .ranking(state)
    .map(({ publicKey }) => cachedHex(publicKey))
  const influences = entries.map((_, seat) => influenceOf(state, seat, height))
  const personalities = state.agentsFrom(0, entries.length).map(record => personalityOfRecord(record).type)
  const trustIn = entries.map(
    (_, seat) => new Map(trustAsOf(cachedRelationsOf(state, seat), height).map(({ from, trust }) => [from, trust]))
  )

  return ({ seat, config, personality, memory }) => {
    // A large match lists the next seats, so that every entry is seen equally often.
    const others = Array.from(
      { length: Math.min(VIEW_SOCIAL_AGENTS, entries.length - 1) },
      (_, step) => (seat + 1 + step) % entries.length
    )
    // The hash seeds `Math.random`. With the block's own, an entry could work out its rivals' random numbers, and a new
    // caption would change every score.
    const hash = toHex(taggedHash('agent', u32le(seed), u32le(height), u32le(seat)))
    return viewOf(chain.keyAt(seat), {
      head: { height, hash, finalHeight: height, proposer, maker: proposer },
      turn: { rank: ranking.indexOf(entries[seat]!.key) },
      mempool: EMPTY_MEMPOOL,
      peers: entries.length - 1,
      opinions: [],
      social: {
        influence: influences[seat]!,
        people: others.map(other => ({
          key: entries[other]!.key,
          name: entries[other]!.name,
          personality: personalities[other]!,
          influence: influences[other]!,
          trustsMe: trustIn[seat]!.get(other) ?? 0,
          trusted: trustIn[other]!.get(seat) ?? 0,
          online: true,
          validator: true,
          opinion: null
        })),
        alliances: pacts
          .filter(pact => involves(pact, seat))
          .map(pact => ({
            id: pact.id,
            with: [entries[partnerIn(pact, seat)]!.key],
            state: pact.isActive ? 'active' : pact.from === seat ? 'offered-by-me' : 'offered-to-me'
          })),
        conflicts: []
      },
      answered: [],
      suggested: [],
      limits: {
        maxTransactions: config.maxTransactions,
        spendLeft: 0,
        weights: personality.weights,
        weightShift: MAX_WEIGHT_SHIFT
      },
      memory
    })
  }
}
