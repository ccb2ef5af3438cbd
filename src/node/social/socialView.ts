/**
 * Derives the view of alliances, trust, drama and suggested allies from the latest state. The view
 * is computed once per state.
 */
import type { AllySuggestion, DramaView, SocialView, TrustView } from '#shared/social/alliances'
import { equalBytes, cachedHex, toHex } from '#core/encoding/bytes'
import { MAX_ALLIANCES, MAX_ALLIANCES_SHOWN } from '#core/limits'
import { nameFromBytes } from '#core/names'
import { AGENT_ACTIVE, ALLIANCE_ACTIVE, ALLIANCE_OFFERED } from '#core/schema'
import type { AgentRecord, AllianceRecord, DramaEvent } from '#core/schema'
import { customMemory } from '#core/state/customRegistry'
import { dramaName, recentDrama } from '#core/state/drama'
import { poll } from '#core/state/poll'
import { activeAlliances, influenceParts, cachedRelationsOf, trustAsOf } from '#core/state/trust'
import type { IncomingTrust, InfluenceParts } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import type { Personality } from '#core/opinions/personalities'
import { ACCEPT_ABOVE, PROPOSE_ABOVE, suggestAllies } from '#agent/allies'
import type { Candidate, Suggestion } from '#agent/allies'
import { stateAt } from '../queries/findBlock.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { nameOf } from '../queries/agentName.ts'
import { backingView } from './backingView.ts'
import type { PossibleAlliance } from './backingView.ts'
import { conflictViews, findDisputable, WeighingCache } from './conflictView.ts'
import { latestState } from './memeView.ts'
import { NextDraw } from './nextDraw.ts'
import { allianceView } from './allianceView.ts'
import { acceptableTerms } from './offerRule.ts'
import { personalityOfRecord } from '../queries/personality.ts'
import { otherMembers } from '../queries/presence.ts'
import { pollView } from './pollView.ts'
import { StandingsLedger } from './standings/standingsLedger.ts'

/**
 * Limits on the size of the view: agents (enough for two classes), trust relations and drama
 * events.
 */
const MAX_AGENTS_SHOWN = 64
const MAX_TRUST_SHOWN = 400
const MAX_DRAMA_SHOWN = 40
/** Besides the proposers and the suggested allies, an alliance is forecast with this many recently active agents. */
const MAX_OTHERS_FORECAST = 16

export class SocialViewCache {
  readonly core: NodeCore
  readonly ledger: StandingsLedger
  #state: WorldState | null = null
  #ofState: Omit<SocialView, 'standings'> | null = null
  #view: SocialView | null = null
  readonly #weighings = new WeighingCache()

  constructor(core: NodeCore, ledger = new StandingsLedger(core)) {
    this.core = core
    this.ledger = ledger
  }

  view(): SocialView {
    const state = latestState(this.core)
    if (this.#state !== state || this.#ofState === null) {
      this.#state = state
      this.#ofState = socialView(this.core, state, this.#weighings)
      this.#view = null
    }
    // The standings follow the final block, which changes at other moments than the head.
    const standings = this.ledger.view()
    if (this.#view?.standings !== standings) this.#view = { ...this.#ofState, standings }
    return this.#view
  }
}

function socialView(core: NodeCore, state: WorldState, weighings: WeighingCache): Omit<SocialView, 'standings'> {
  const { memes, social } = state.view
  const conflictSource = {
    state,
    self: core.publicKey,
    nameOf: (key: Uint8Array) => nameOf(core, key),
    stateAt: (height: number) => stateAt(core, height)
  }
  const shownAgents = shownAgentsOf(core, state)
  const alliances = newestAlliances(core.publicKey, state)
  const suggestions = suggestionsOf(core, state, shownAgents, alliances)
  const draw = NextDraw.after(core, state)
  const candidates = shownAgents
    .filter(({ publicKey }, i) => i <= MAX_OTHERS_FORECAST || suggestions.some(each => each.publicKey === publicKey))
    .map(({ record }) => record)
  return {
    ...(draw !== null && {
      backing: backingView(
        draw,
        core.publicKey,
        possibleAlliances(core.publicKey, [...draw.proposers, ...candidates], alliances)
      )
    }),
    poll: pollView(customMemory(state, poll), state.positionOf(core.publicKey), place =>
      nameOf(core, state.agentAt(place).publicKey)
    ),
    memes: {
      total: memes.count,
      version: toHex(memes.hashTreeRoot()).slice(0, 16) + toHex(social.memeInfluence.hashTreeRoot()).slice(0, 16)
    },
    influence: shownAgents.map(({ publicKey, parts, personality }) => ({
      publicKey,
      personality: personality.type,
      ...parts
    })),
    suggestions,
    alliances: alliances.map(alliance =>
      allianceView({ self: core.publicKey, nameOf: key => nameOf(core, key) }, alliance)
    ),
    trust: trustOf(shownAgents),
    drama: dramaOf(core, state),
    conflicts: conflictViews(conflictSource, weighings),
    disputable: findDisputable(conflictSource, core.tree)
  }
}

/** Lists an alliance with each of the candidates, and the open offers that name this node's agent. */
function possibleAlliances(
  self: Uint8Array,
  candidates: readonly AgentRecord[],
  alliances: readonly AllianceRecord[]
): PossibleAlliance[] {
  const isOther = (key: Uint8Array): boolean => !equalBytes(key, self)
  const offers = alliances.filter(({ status, offer }) => status === ALLIANCE_OFFERED && !offer.members.every(isOther))
  return [
    ...candidates
      .filter(({ publicKey }) => isOther(publicKey))
      .map(({ publicKey }) => ({ id: cachedHex(publicKey), others: [publicKey] })),
    ...offers.map(({ id, offer }) => ({ id: toHex(id), others: offer.members.filter(isOther) }))
  ]
}

interface ShownAgent {
  readonly place: number
  readonly record: AgentRecord
  /** The hex-encoded public key. */
  readonly publicKey: string
  readonly online: boolean
  readonly personality: Personality
  readonly incoming: readonly IncomingTrust[]
  readonly influence: number
  readonly parts: InfluenceParts
}

function shownAgentsOf(core: NodeCore, state: WorldState): ShownAgent[] {
  return shownPlaces(core, state).map(({ position: place, online }): ShownAgent => {
    const record = state.agentAt(place)
    const incoming = trustAsOf(cachedRelationsOf(state, place), state.height)
    const parts = influenceParts(record, incoming, activeAlliances(state, record).length, state.height)
    return {
      place,
      record,
      publicKey: cachedHex(record.publicKey),
      online,
      personality: personalityOfRecord(record),
      incoming,
      influence: parts.influence,
      parts
    }
  })
}

/** Returns this node's agent first, followed by those that are present. */
function shownPlaces(core: NodeCore, state: WorldState): { position: number; online: boolean }[] {
  const me = state.positionOf(core.publicKey)
  const others = otherMembers(core, state, MAX_AGENTS_SHOWN)
  return [...(me === null ? [] : [{ position: me, online: true }]), ...others].slice(0, MAX_AGENTS_SHOWN)
}

/**
 * Returns the recent offers and alliances that list this agent, and any older alliances that it is
 * still in.
 */
export function alliancesNaming(publicKey: Uint8Array, state: WorldState): AllianceRecord[] {
  return newestAlliances(publicKey, state).filter(({ offer }) =>
    offer.members.some(member => equalBytes(member, publicKey))
  )
}

/** Returns the recent alliances, newest first, followed by any older ones that this agent is in. */
function newestAlliances(publicKey: Uint8Array, state: WorldState): AllianceRecord[] {
  const { allianceCount, alliances } = state.view.social
  const shown: AllianceRecord[] = []
  const oldestNumber = Math.max(0, allianceCount - alliances.length, allianceCount - MAX_ALLIANCES_SHOWN)
  for (let number = allianceCount - 1; number >= oldestNumber; number--)
    shown.push(alliances.getReadonly(number % MAX_ALLIANCES).toValue())
  for (const id of state.agent(publicKey)?.alliances ?? []) {
    const own = state.alliance(id)
    if (own !== null && own.number < oldestNumber) shown.push(own)
  }
  return shown
}

function suggestionsOf(
  core: NodeCore,
  state: WorldState,
  shownAgents: readonly ShownAgent[],
  alliances: readonly AllianceRecord[]
): AllySuggestion[] {
  const own = state.agent(core.publicKey)
  if (own === null || own.status !== AGENT_ACTIVE) return []
  const self = personalityOfRecord(own)
  const open = alliances.filter(
    ({ status, offer }) =>
      (status === ALLIANCE_ACTIVE || status === ALLIANCE_OFFERED) &&
      offer.members.some(member => equalBytes(member, own.publicKey))
  )
  const candidates = shownAgents
    .filter(({ record, online }) => online && !equalBytes(record.publicKey, own.publicKey))
    .map(({ record, publicKey, personality, influence }): Candidate => ({
      publicKey,
      personality,
      influence,
      taken: open.some(({ offer }) => offer.members.some(member => equalBytes(member, record.publicKey)))
    }))
  return suggestAllies(self, candidates, state.config.blockIntervalMs).map(suggestion => {
    const { record } = shownAgents.find(({ publicKey }) => publicKey === suggestion.candidate.publicKey)!
    return {
      publicKey: suggestion.candidate.publicKey,
      name: nameFromBytes(record.name) ?? '',
      personality: suggestion.candidate.personality.type,
      compatibility: suggestion.compatibility,
      influence: suggestion.candidate.influence,
      score: suggestion.score,
      reasons: reasonsFor(self, suggestion),
      terms: acceptableTerms(suggestion.terms, record.alliances.length, state.config)
    }
  })
}

/**
 * Explains a suggestion: the most similar trait, what an automatic agent would do, and how the
 * terms suit the candidate.
 */
function reasonsFor(self: Personality, { candidate, compatibility, terms }: Suggestion): string[] {
  const traitLabels = {
    chaos: 'love of chaos',
    meme: 'love of memes',
    alliance: 'interest in alliances',
    drama: 'love of drama',
    reason: 'rationality'
  } as const
  const names = Object.keys(traitLabels) as (keyof typeof traitLabels)[]
  const distance = (name: keyof typeof traitLabels): number =>
    Math.abs(self.traits[name] - candidate.personality.traits[name])
  const nearest = names.reduce((best, name) => (distance(name) < distance(best) ? name : best))
  const reasons = [
    self.type === 'chaotic'
      ? `Your agent is chaotic, so it judges allies only by their personality type. The suggested ally’s type is ${candidate.personality.type}.`
      : `Most similar trait: ${traitLabels[nearest]} (yours ${self.traits[nearest]}, theirs ${candidate.personality.traits[nearest]}).`
  ]
  if (compatibility > PROPOSE_ABOVE)
    reasons.push(
      `Your compatibility is above ${PROPOSE_ABOVE}, so your agent would propose this alliance if it were set to form alliances.`
    )
  else if (compatibility <= ACCEPT_ABOVE)
    reasons.push(
      `An unlikely match: your compatibility is ${ACCEPT_ABOVE} or less, so an agent like yours would decline this alliance.`
    )
  if (terms.memeBoost >= 100)
    reasons.push('This agent cares about memes, so the suggested alliance boosts its members’ memes.')
  return reasons
}

/** Returns the trust relations between the shown agents, strongest first. */
function trustOf(shownAgents: readonly ShownAgent[]): TrustView[] {
  const keys = new Map(shownAgents.map(({ place, publicKey }) => [place, publicKey]))
  const all = shownAgents.flatMap(({ incoming, publicKey: to }) =>
    incoming.flatMap(({ from, trust }) => (keys.has(from) ? [{ from: keys.get(from)!, to, trust }] : []))
  )
  return all.sort((a, b) => Math.abs(b.trust) - Math.abs(a.trust)).slice(0, MAX_TRUST_SHOWN)
}

function dramaOf(core: NodeCore, state: WorldState): DramaView[] {
  const shown: DramaView[] = []
  let number = state.view.social.drama.count
  for (const event of recentDrama(state)) {
    number--
    if (shown.length >= MAX_DRAMA_SHOWN) break
    const { height, level, participants, refs } = event
    shown.push({
      number,
      height,
      level,
      kind: dramaName(event.kind),
      participants: participants.map(toHex),
      refs: refs.map(toHex),
      text: dramaSentence(core, event)
    })
  }
  return shown
}

function dramaSentence(core: NodeCore, { kind, participants }: DramaEvent): string {
  const names = participants.map(key => nameOf(core, key))
  const [first = 'An agent', ...rest] = names
  const others = rest.join(', ')
  switch (dramaName(kind)) {
    case 'alliance-formed':
      return `${first} and ${others} are now allies.`
    case 'alliance-broken':
      return `${first} broke the alliance with ${others}.`
    case 'equivocation':
      return `${first} was caught signing two conflicting messages.`
    case 'split-vote':
      return others === ''
        ? 'The agents’ votes on a dispute are split.'
        : `Opinions are split between ${first} and ${others}.`
    case 'meme-war':
      return `A meme by ${first} divides the room’s opinion.`
    case 'leader-missed':
      return `${first} missed its turn to propose a block.`
    case 'partition-healed':
      return 'The network partition has healed.'
    case 'bribe':
      return `${first} paid ${others} to gain its trust.`
    default:
      return `${first} performed a custom action (one that is not built in).`
  }
}
