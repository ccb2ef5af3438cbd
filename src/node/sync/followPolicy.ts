/**
 * Decides whether a full node takes part in gossip or follows a server's feed (R20).
 *
 * Gossip costs every participant work for every other, so it is for those that vote or propose. A
 * newcomer cannot tell from the genesis whether it arrives alone or with 300 others. It therefore
 * follows until the current chain shows that there is room for it. So does a phone that wakes in a
 * hall, where hundreds may be waking with it. This file finds the facts, and followState.ts has the transitions.
 */
import { isNextForSeat, isOnCommittee, memberPredicate } from '#core/consensus/committee'
import { forbidsVoteAt } from '#core/consensus/abstention'
import { TENTATIVE_AFTER_SLOTS } from '#core/consensus/rankedRounds'
import { awayLifetime, readyBlocks } from '#core/consensus/seatTiming'
import { cachedHex } from '#core/encoding/bytes'
import { memo } from '#core/memo'
import { AgentOrdering } from '#core/state/agentOrdering'
import { expectedAgents } from '#core/state/attendance'
import { seatingOf } from '#core/state/seating'
import { isAlive } from '#core/state/worldState'
import type { WorldState } from '#core/state/worldState'
import { TX_REGISTER } from '#core/transactions/dispatcher'
import { hasLightMark } from '#core/transactions/lightMark'
import { isLightRegistration } from '#core/transactions/lightRegistration'
import { isAuthority } from '#core/transactions/rule'
import type { NodeContext } from '../base/nodeContext.ts'
import type { PeerContact } from '../network/peerContact.ts'
import type { PeerId } from '../ports.ts'
import { firstState, isInGossip, nextState } from './followState.ts'
import type { FollowState } from './followState.ts'

/** A node stays in gossip for this many final blocks after its last duty, to answer peers that lag. */
const LINGER_BLOCKS = 2
/** A node that is more final blocks behind than this does not know the current committee. */
const MAX_LAG_BLOCKS = 2
/**
 * How long a newcomer waits for its registration before it joins gossip without one. That takes two
 * slots or so, unless the room is slow or paused.
 */
const ADMISSION_SLOTS = 5
/** A node that has not run for this many block intervals cannot know whether it still has a seat. */
const STALE_INTERVALS = 8

const FULL_NODES_BY_HEARTBEAT = new AgentOrdering(agent => (hasLightMark(agent) ? null : agent.lastHeartbeat))

export class FollowPolicy {
  readonly context: NodeContext
  readonly contact: Pick<PeerContact, 'hello'>
  /** The servers that send this node their feed. */
  servers: readonly PeerId[] = []
  readonly #mayFollow: boolean
  #state: FollowState = 'gossiping'
  /** For `waking`: the server that this node has asked for its height. */
  #askedForHeight: PeerId | null = null
  /** For `joining`: the end of the wait, and the peer that is then asked. Only entering gossip resets it. */
  #admission: { until: number; asked: PeerId | null } | null = null
  /** For `lingering`: the final height at which this node last had a duty in gossip. */
  #dutyAt = -Infinity
  /** When `decide` last ran. */
  #decidedAt: number
  /** Whether more full nodes than seats have been in the room lately, all of which may return at once. */
  readonly #isHall = memo((state: WorldState): boolean => {
    const since = state.height - awayLifetime(this.context.genesis)
    const regulars = FULL_NODES_BY_HEARTBEAT.atLeast(state, since)
    return regulars.length > this.context.genesis.committeeSize
  })
  /** The keys (hex) of a state's members. */
  readonly #membersOf = memo((state: WorldState): ReadonlySet<string> => {
    const members = expectedAgents(state).filter(memberPredicate(state, state.height, this.context.genesis))
    return new Set(members.map(({ publicKey }) => cachedHex(publicKey)))
  })

  constructor(context: NodeContext, contact: Pick<PeerContact, 'hello'>) {
    this.context = context
    this.contact = contact
    const { genesis, isRelay, publicKey } = context
    this.#mayFollow = genesis.committeeSize > 0 && !isRelay && !isAuthority(genesis, publicKey)
    this.#decidedAt = context.tree.final.header.timestamp
  }

  get wantsFeed(): boolean {
    return !isInGossip(this.#state)
  }

  /** Call this once the node's checkpoint and abstention have been restored. */
  start(): void {
    if (this.#mayFollow)
      this.#state = firstState({ hasSlept: this.#noteSleep(this.context.now), hasDuty: this.#hasDuty() })
    this.#updateIsFollowing()
  }

  /** Call this after the peer book has taken the same links. */
  takeLinks(servers: readonly PeerId[]): void {
    this.servers = servers
    this.#updateIsFollowing()
  }

  /**
   * The state is what the node asks for, and `isFollowing` is what its network has made of that. A
   * member of a crowded room is still a follower while it waits for its server to return.
   */
  #updateIsFollowing(): void {
    const { context } = this
    const isFollowing =
      this.servers.length > 0 || (this.wantsFeed && context.peers.size === 0 && this.#isFull(context.tree.final.state!))
    // The node may propose again, or must stop.
    if (isFollowing !== context.isFollowing) context.rounds.markDirty()
    context.isFollowing = isFollowing
  }

  /**
   * Asks the network to follow or to gossip if that should change. Call it after the node has sent
   * its routine transactions.
   * @returns when to call again
   */
  decide(now: number): number {
    if (!this.#mayFollow) return Infinity
    const { context, wantsFeed: wantedFeed } = this
    const { height } = context.tree.final
    const hasSlept = this.#noteSleep(now)
    const hasDuty = this.#hasDuty()
    this.#state = nextState(this.#state, {
      hasSlept,
      hasDuty,
      hadDutyLately: height <= this.#dutyAt + LINGER_BLOCKS,
      isLagging: () => context.blocksBehind > MAX_LAG_BLOCKS,
      isCurrent: () => this.#isCurrent(),
      hasRoom: () => this.#hasRoom(),
      mayBeSeatedWithoutServer: () => this.#mayBeSeatedWithoutServer(),
      knowsHeight: () => this.#knowsHeight(),
      awaitsAdmission: () => this.#isApplying() && !this.#hasWaitedForAdmission(now)
    })
    if (hasDuty && !wantedFeed && !hasSlept) this.#dutyAt = height
    if (this.wantsFeed !== wantedFeed) {
      this.#admission = null
      context.effect({ type: 'follow', feed: this.wantsFeed ? 'blocks' : null })
      this.#updateIsFollowing()
    }
    const until = this.#admission?.until ?? 0
    return until > now ? until : Infinity
  }

  /** Returns whether this node has slept in a hall since the last call. It must then ask for the height again. */
  #noteSleep(now: number): boolean {
    const { rounds, tree } = this.context
    const state = tree.final.state!
    const hasSlept =
      now - this.#decidedAt > STALE_INTERVALS * Math.max(rounds.intervalMs, state.config.slotMs) && this.#isHall(state)
    this.#decidedAt = now
    if (hasSlept) this.#askedForHeight = null
    return hasSlept
  }

  /** Asks a server for its height, and returns whether it has answered. */
  #knowsHeight(): boolean {
    if (this.servers.length === 0) return false
    const server = (this.#askedForHeight ??= this.#greet()!)
    if (this.context.inFlight('helloRequest', server)) return false
    this.#askedForHeight = null
    return this.context.peers.isAvailable(server)
  }

  #isApplying(): boolean {
    const { mempool, publicKey, tree } = this.context
    return !this.#isMember(tree.final.state!) && mempool.of(publicKey).length > 0
  }

  /** While the authority is silent there may be no feed, on which this node could hear of a new seat. */
  #mayBeSeatedWithoutServer(): boolean {
    const { context } = this
    const { genesis, head, now, publicKey } = context
    const record = context.agent(publicKey)
    const isReady = record !== null && isAlive(record, head.height, readyBlocks(genesis))
    return isReady && !context.isPresent(cachedHex(genesis.authority), context.presentSince(now))
  }

  /** The states of the final block and the head. */
  get #states(): WorldState[] {
    const { tip, tree } = this.context
    return [tree.final.state!, ...(tip === tree.final || tip.state === null ? [] : [tip.state])]
  }

  /**
   * Whether this node is due to vote or propose, or needs the authority to end its abstention. The
   * rounds know the set of a recovery checkpoint before any state does. A member that is next for a
   * seat counts too, because without links of its own it could not take that seat if the server failed.
   */
  #hasDuty(): boolean {
    const { genesis, publicKey, rounds } = this.context
    if (rounds.isValidator(rounds.round) || forbidsVoteAt(rounds.abstention, rounds.round, genesis)) return true
    return this.#states.some(state =>
      seatingOf(state) === null
        ? state.sets.some(({ weights }) => weights.has(cachedHex(publicKey)))
        : isOnCommittee(state, publicKey) || isNextForSeat(state, publicKey)
    )
  }

  #isMember(state: WorldState): boolean {
    return this.#membersOf(state).has(cachedHex(this.context.publicKey))
  }

  /** Members count as soon as they register, whereas a room becomes crowded only when the epoch ends. */
  #isFull(state: WorldState): boolean {
    return seatingOf(state) !== null || this.#membersOf(state).size > this.context.genesis.committeeSize
  }

  /** Whether the room has a seat for every member and, unless this node is one, for all that may follow. */
  #hasRoom(): boolean {
    const { genesis, mempool } = this.context
    const states = this.#states
    if (states.some(state => this.#isFull(state))) return false
    if (this.#isMember(states[0]!)) return true
    if (this.#isHall(states[0]!)) return false
    const newest = states.at(-1)!
    const applications = mempool
      .inArrivalOrder()
      .filter(each => each.kind === TX_REGISTER && newest.agent(each.sender) === null && !isLightRegistration(each))
    return this.#membersOf(newest).size + applications.length <= genesis.committeeSize
  }

  /**
   * Whether this node has caught up with every height that it has heard of. A server counts even if
   * requests to it fail, because that is when a crowd is most likely to be arriving.
   */
  #isCurrent(): boolean {
    const { peers, tree } = this.context
    const known = peers.all().filter(({ publicKey, light, conflicts }) => publicKey !== null && !light && !conflicts)
    const hasHeard =
      this.servers.length === 0 ? known.length > 0 : known.some(({ peer }) => this.servers.includes(peer))
    return hasHeard && known.every(({ finalHeight }) => finalHeight <= tree.final.height + 1)
  }

  /** The wait ends with an answered hello, which tells a slow or paused room from an overloaded server. */
  #hasWaitedForAdmission(now: number): boolean {
    const { context } = this
    const { peers, rounds, tree } = context
    const { slotMs } = tree.final.state!.config
    const latest = now + ADMISSION_SLOTS * slotMs
    const stalledAt = rounds.dueAt(tree.final) + TENTATIVE_AFTER_SLOTS * slotMs
    const admission = (this.#admission ??= { until: stalledAt, asked: null })
    admission.until = Math.min(admission.until, latest)
    if (now < admission.until) return false
    admission.asked ??= this.#greet()
    if (admission.asked === null || context.inFlight('helloRequest', admission.asked)) return false
    if (peers.isAvailable(admission.asked)) return true
    this.#admission = { until: latest, asked: null }
    return false
  }

  #greet(): PeerId | null {
    const { peers } = this.context
    const peer = this.servers.find(server => peers.isAvailable(server)) ?? this.servers[0] ?? peers.next()
    if (peer !== null) this.context.requestOnce(peer, 'helloRequest', this.contact.hello())
    return peer
  }
}
