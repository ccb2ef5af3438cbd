/**
 * Holds the UI's read-only copy of one node's state. The worker publishes that state in parts
 * (slices). Each part is a raw Svelte state that an update replaces as a whole.
 */
import type { SocialView } from '#shared/social/alliances'
import type { PersuasionView } from '#shared/social/persuasion'
import { DISTINCT_FACES, faceFinder } from '#shared/social/faces'
import { castMemberOf, type CastMember } from '#shared/social/bots'
import type { Hex } from '#shared/hex'
import type { OwnTransaction } from '#shared/chain/lookups'
import type { AgentRunView, AgentView } from '#shared/views/agents'
import type { BlockView, ChainView, RoundView } from '#shared/views/chain'
import type { NodeInfoView, StorageView } from '#shared/views/diagnostics'
import type { EventView } from '#shared/views/events'
import type { PeerView, MessagePulse } from '#shared/views/network'
import type { MiningStatus } from '#shared/views/production'
import type { FamilyRules } from '#shared/views/room'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import type { ReceiptView } from './receipt.ts'
import type { ProposerRanking } from './proposerRanking.ts'
import { AgentRoster, isRecipient, type AgentNames } from './agentRoster.ts'
import { reuseUnchangedRows } from './reuseRows.ts'
import { avatarAt, UNKNOWN_AVATAR } from './avatars/avatars.ts'
import type { Avatar } from './avatars/avatars.ts'
import { batchChange } from './motion.ts'

/**
 * The maximum number of events retained for the feed. This covers about an hour in a quiet room and
 * still scrolls well on a phone.
 */
export const MAX_EVENTS = 200
/**
 * The maximum number of proposer rankings cached for the "Why?" panel, one per height. This covers
 * the recent blocks that the Live and Blocks screens show first.
 */
export const MAX_CACHED_RANKINGS = 64
/** The most servers that are remembered. A node connects to far fewer at a time. */
const MAX_SERVERS = 64

/** How many of the user's own memes, offers and answers are kept, however much else happens. */
const MAX_PERSONAL_EVENTS = 24

function retainedEvents(events: EventView[]): EventView[] {
  let excess = events.length - MAX_EVENTS
  if (excess <= 0) return events
  const personal = events.filter(({ kind, mine, aside }) => kind === 'social' && mine && !aside)
  const kept = new Set(personal.slice(-MAX_PERSONAL_EVENTS))
  return events.filter(event => kept.has(event) || excess-- <= 0)
}

export type MessageListener = (messages: readonly MessagePulse[], dropped: number) => void

export class NodeState {
  status = $state.raw<Status | null>(null)
  chain = $state.raw<ChainView | null>(null)
  round = $state.raw<RoundView | null>(null)
  /** Everyone who has ever registered, in that order. It can be huge, so nothing may read it after each block. */
  registry = $state.raw<AgentView[]>([])
  /** The agents that are present, and the few that departed last, in order of registration. */
  agents = $state.raw<AgentView[]>([])
  /** The number of light nodes that have ever registered. */
  lightNodes = $state(0)
  peers = $state.raw<PeerView[]>([])
  storage = $state.raw<StorageView | null>(null)
  info = $state.raw<NodeInfoView | null>(null)
  mining = $state.raw<MiningStatus | null>(null)
  social = $state.raw<SocialView | null>(null)
  persuasion = $state.raw<PersuasionView | null>(null)
  agent = $state.raw<AgentRunView | null>(null)
  /** This node's pending and latest finished transactions, newest first. */
  transactions = $state.raw<OwnTransaction[]>([])
  /** The latest payments to this node's agent, newest first. `watchPayments` finds them. */
  receipts = $state.raw<ReceiptView[]>([])
  /** Says which earlier payments `receipts` lacks, or is empty. */
  receiptsNote = $state('')
  /** At most MAX_EVENTS events, oldest first. */
  events = $state.raw<EventView[]>([])
  /**
   * The proposer ranking by height, as last seen during each round. Holds at most
   * MAX_CACHED_RANKINGS heights.
   */
  rankings = $state.raw<ReadonlyMap<number, ProposerRanking>>(new Map())
  /** When the last update arrived (Unix time in milliseconds), or 0 before the first update. */
  updatedAt = $state(0)
  /** When a peer was last connected (Unix time in milliseconds), or 0 if none has connected yet. */
  lastPeerAt = $state(0)
  /** The keys of the peers that this node has reached over a WebSocket, which only servers accept. */
  servers = $state.raw<ReadonlySet<Hex>>(new Set())

  readonly #roster = new AgentRoster()
  /** The registry as it was at the last registration, so that other blocks do not recompute names and faces. */
  #named = $state.raw<readonly AgentView[]>([])
  /** The registry as it was when the recipients last changed. */
  #withRecipients = $state.raw<readonly AgentView[]>([])
  /** The names of all agents, including departed ones. */
  readonly names = $derived.by((): AgentNames => {
    const named = this.#named
    const get = (publicKey: Hex) => named[this.#roster.lookup.positionOf(publicKey) ?? -1]?.name
    return { get, has: publicKey => get(publicKey) !== undefined }
  })
  readonly #ownName = $derived(this.status?.name ?? '')
  /** Covers each agent, and then this node as if it were the next to register. */
  readonly #faceOf = $derived(faceFinder([...this.#named.slice(0, DISTINCT_FACES), { name: this.#ownName }]))
  readonly me = $derived(this.agents.find(a => a.mine) ?? null)
  /** Those of `agents` that can receive a transaction. */
  readonly others = $derived(this.agents.filter(isRecipient))
  /** All other agents that can receive a transaction, including departed ones, for a search. */
  readonly recipients: readonly Pick<AgentView, 'publicKey' | 'name'>[] = $derived(
    this.#withRecipients.filter(isRecipient)
  )
  /** The rules currently in force, as the default for views that do not carry their own rules. */
  readonly rules = $derived<FamilyRules>({ family: this.status?.family ?? '', mode: this.status?.mode ?? '' })
  readonly blocks = $derived(new Map<Hex, BlockView>(this.chain?.blocks.map(b => [b.hash, b]) ?? []))

  readonly #messageListeners = new Set<MessageListener>()

  avatarOf(publicKey: Hex): Avatar {
    const registered = this.names.has(publicKey) ? this.#roster.lookup.positionOf(publicKey) : undefined
    const index = registered ?? (publicKey === this.status?.publicKey ? this.#named.length : undefined)
    return index === undefined ? UNKNOWN_AVATAR : this.avatarAt(index)
  }

  protected avatarAt(index: number): Avatar {
    return avatarAt(this.#faceOf(index, this.#named[index]?.name ?? this.#ownName))
  }

  /** Finds any registered agent, including a departed one. */
  agentOf(publicKey: Hex): AgentView | undefined {
    return this.registry[this.#roster.lookup.positionOf(publicKey) ?? -1]
  }

  isBot(publicKey: Hex): boolean {
    return this.agentOf(publicKey)?.isBot === true
  }

  /** Returns the digits that tell an agent from others of that name, if there are any. */
  namesakeTagOf(publicKey: Hex): string | undefined {
    const name = this.names.get(publicKey)
    return name === undefined ? undefined : this.#roster.namesakes.tagOf(publicKey, name)
  }

  /** Returns the character that a bot plays, or null if the agent is not a bot. */
  characterOf(publicKey: Hex): CastMember | null {
    return this.isBot(publicKey) ? castMemberOf(this.names.get(publicKey)!) : null
  }

  /** Returns the time in milliseconds on the clock that `round.startAt` and message events use. */
  now(): number {
    return Date.now()
  }

  /** How fast the `now()` clock runs relative to real time. */
  get speed(): number {
    return 1
  }

  apply(update: Update): void {
    batchChange(() => this.#applyNow(update))
  }

  #applyNow(update: Update): void {
    const { status, chain, round, agents, peers, storage, info, mining, social, persuasion, agent } = update.slices
    this.updatedAt = Date.now()
    // The previous peers were connected until now, even if this update removes them. The time of
    // the previous update may be much older, because an idle node sends no updates.
    if (this.peers.length > 0) this.lastPeerAt = this.updatedAt
    if (status) this.status = status
    if (chain)
      this.chain = { ...chain, blocks: reuseUnchangedRows(this.chain?.blocks ?? [], chain.blocks, b => b.hash) }
    if (round !== undefined) this.#setRound(round)
    if (agents) this.#setAgents(agents)
    if (peers) this.peers = reuseUnchangedRows(this.peers, peers, p => p.peerId)
    if (this.peers.length > 0) this.lastPeerAt = this.updatedAt
    for (const { publicKey, transport } of peers ?? [])
      if (transport === 'websocket' && publicKey !== null && !this.servers.has(publicKey))
        this.servers = new Set([...this.servers, publicKey].slice(-MAX_SERVERS))
    if (storage) this.storage = storage
    if (info) this.info = info
    if (mining) this.mining = mining
    if (social) this.social = social
    if (persuasion !== undefined) this.persuasion = persuasion
    if (agent) this.agent = agent
    if (update.slices.transactions) this.transactions = update.slices.transactions
    if (update.events.length > 0) this.events = retainedEvents([...this.events, ...update.events])
    if (update.pulses.length > 0)
      for (const listener of this.#messageListeners) listener(update.pulses, update.droppedPulses)
  }

  /**
   * Passes message events to the listener as they arrive. They are drawn once and not stored.
   * @returns a function that unsubscribes
   */
  onMessages(listener: MessageListener): () => void {
    this.#messageListeners.add(listener)
    return () => this.#messageListeners.delete(listener)
  }

  #setAgents(all: AgentView[]): void {
    // A light node knows few agents, and its records are too old to show who has departed.
    const height = this.status?.role === 'light' ? null : (this.status?.height ?? 0)
    const { current, hasNewNames, hasNewRecipients } = this.#roster.update(all, height)
    this.registry = all
    this.agents = reuseUnchangedRows(this.agents, current, a => a.publicKey)
    this.lightNodes = this.#roster.lightNodes
    if (hasNewNames) this.#named = all
    if (hasNewRecipients) this.#withRecipients = all
  }

  #setRound(round: RoundView | null): void {
    this.round = round
    if (round?.previous) this.cacheRanking(round.height - 1, round.previous)
    if (round && round.candidates.length > 0)
      this.cacheRanking(round.height, { rules: round.rules, candidates: round.candidates })
  }

  /**
   * Caches the proposer ranking of a height. Screens call this to add rankings of earlier rounds
   * that they have fetched.
   */
  cacheRanking(height: number, ranking: ProposerRanking): void {
    const rankings = new Map(this.rankings)
    rankings.delete(height)
    rankings.set(height, ranking)
    while (rankings.size > MAX_CACHED_RANKINGS) rankings.delete(rankings.keys().next().value!)
    this.rankings = rankings
  }
}
