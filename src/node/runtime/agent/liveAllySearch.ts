/**
 * Chooses whom an agent in a real room asks for an alliance. Most agents there belong to people,
 * who may answer late or never, so an unanswered offer stays open while the agent asks another.
 */
import { suggestAllies, termsFor } from '#agent/allies'
import type { Candidate, Suggestion } from '#agent/allies'
import { PROPOSAL_RETRY_BLOCKS } from '#agent/social/cycle'
import type { AllySearch } from '#agent/social/cycle'
import { presentAgents } from '#agent/social/relations'
import type { SocialMoment } from '#agent/social/view'
import type { AllianceTermsView } from '#shared/social/alliances'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { MAX_ALLIANCES_PER_AGENT } from '#core/limits'
import { GenerationMap } from '#core/generationMap'
import { AGENT_ACTIVE, ALLIANCE_ACTIVE, ALLIANCE_OFFERED } from '#core/schema'
import type { AgentRecord } from '#core/schema'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../../full/nodeCore.ts'
import type { PeerLink } from '../../ports.ts'
import { acceptableTerms } from '../../social/offerRule.ts'
import { isLightNode } from '../../base/lightPresence.ts'
import { personalityOfRecord } from '../../queries/personality.ts'

/** An offer counts as unanswered after this many blocks. A program answers within two. */
export const OFFER_PATIENCE_BLOCKS = 5
/** The maximum number of an agent's offers that stay open. Its other places are left to its user. */
export const MAX_OPEN_OFFERS = 4
/** The number of agents whose silence or last offer is remembered, enough for several classes. */
const MAX_REMEMBERED_AGENTS = 256

interface SearchHost {
  readonly core: NodeCore
  links(): readonly Pick<PeerLink, 'peerId' | 'transport'>[]
}

interface OwnAlliances {
  state: WorldState
  /** The agents that share an alliance or an open offer with this one. */
  partners: ReadonlySet<string>
  hasAlly: boolean
  openOffers: number
}

export class LiveAllySearch implements AllySearch {
  readonly host: SearchHost
  /** The agents that have left an offer unanswered. They are not asked again. */
  readonly #silent = new GenerationMap<string, true>(MAX_REMEMBERED_AGENTS)
  /** The height of the script's latest offer to each agent. */
  readonly #askedByScript = new GenerationMap<string, number>(MAX_REMEMBERED_AGENTS)
  #scriptOfferAt = -OFFER_PATIENCE_BLOCKS

  constructor(host: SearchHost) {
    this.host = host
  }

  /**
   * Prefers the candidates that the configuration selects. An agent without an ally turns to the
   * server and this browser's other nodes if there is no such candidate, or if one has not answered.
   */
  choose(moment: SocialMoment, preferred: readonly Candidate[], taken: ReadonlySet<string>): Suggestion | null {
    const own = this.#readyToOffer()
    if (own === null) return null
    const best = (candidates: readonly Candidate[]): Suggestion | undefined => {
      const available = candidates.filter(({ publicKey }) => !taken.has(publicKey) && this.#mayAsk(own, publicKey))
      return suggestAllies(moment.personality, available, moment.blockIntervalMs)[0]
    }
    const nearby = own.hasAlly ? new Set() : this.#linkedKeys(['websocket', 'tab'])
    const fallback = best(
      presentAgents(moment)
        .filter(({ publicKey }) => nearby.has(publicKey))
        .map(agent => ({ ...agent, taken: false }))
    )
    const chosen = own.openOffers > 0 ? (fallback ?? best(preferred)) : (best(preferred) ?? fallback)
    return chosen === undefined ? null : { ...chosen, terms: termsOf(own.state, chosen.candidate.publicKey) }
  }

  /** Returns the terms of a script's offer, or null if the agent should not make that offer now. */
  termsForScript(publicKey: string): AllianceTermsView | null {
    const own = this.#readyToOffer()
    if (own === null || own.state.height < this.#scriptOfferAt + OFFER_PATIENCE_BLOCKS) return null
    const askedAt = this.#askedByScript.get(publicKey) ?? -Infinity
    if (own.state.height < askedAt + PROPOSAL_RETRY_BLOCKS || !this.#mayAsk(own, publicKey)) return null
    this.#askedByScript.set(publicKey, own.state.height)
    this.#scriptOfferAt = own.state.height
    return termsOf(own.state, publicKey)
  }

  /** Notes who has not answered. Returns null while the agent must wait before its next offer. */
  #readyToOffer(): OwnAlliances | null {
    const { core } = this.host
    const { state } = core.head()
    const record = state?.agent(core.publicKey) ?? null
    if (state === null || record === null) return null
    const held = record.alliances.flatMap(id => state.alliance(id) ?? [])
    const open = held.filter(({ status }) => status === ALLIANCE_OFFERED)
    const overdue = open.filter(({ offeredAt }) => offeredAt + OFFER_PATIENCE_BLOCKS <= state.height)
    for (const { offer, signed } of overdue)
      for (const [position, member] of offer.members.entries())
        if ((signed & (1 << position)) === 0) this.#silent.set(toHex(member), true)
    if (overdue.length < open.length || open.length >= MAX_OPEN_OFFERS || isFull(record)) return null
    return {
      state,
      partners: new Set(held.flatMap(({ offer }) => offer.members.map(toHex))),
      hasAlly: held.some(({ status }) => status === ALLIANCE_ACTIVE),
      openOffers: open.length
    }
  }

  /** A full unattended node would end another alliance, so only an agent without an ally asks it. */
  #mayAsk({ state, partners, hasAlly }: OwnAlliances, publicKey: string): boolean {
    const record = state.agent(fromHex(publicKey)!)
    if (record === null || equalBytes(record.publicKey, this.host.core.publicKey)) return false
    if (record.status !== AGENT_ACTIVE && !isLightNode(record)) return false
    return !partners.has(publicKey) && this.#silent.get(publicKey) !== true && !(hasAlly && isFull(record))
  }

  #linkedKeys(transports: readonly PeerLink['transport'][]): Set<string> {
    const links = this.host.links().filter(({ transport }) => transports.includes(transport))
    const peerIds = new Set(links.map(({ peerId }) => peerId))
    return new Set(
      this.host.core.peers.all().flatMap(({ peer, publicKey }) => (peerIds.has(peer) ? (publicKey ?? []) : []))
    )
  }
}

const isFull = ({ alliances }: AgentRecord): boolean => alliances.length >= MAX_ALLIANCES_PER_AGENT

function termsOf(state: WorldState, publicKey: string): AllianceTermsView {
  const record = state.agent(fromHex(publicKey)!)!
  const terms = termsFor(personalityOfRecord(record), state.config.blockIntervalMs)
  return acceptableTerms(terms, record.alliances.length, state.config)
}
