/**
 * Decides whether a full node takes part in gossip or follows a server's feed (R20).
 *
 * Gossip costs every participant work for every other, so it is for those that vote or propose. A
 * newcomer cannot tell from the genesis whether it arrives alone or with 300 others. It therefore
 * follows until the current chain shows that there is room for it. So does a phone that wakes in a
 * hall, where hundreds may be waking with it.
 */
import { isNextForSeat, isOnCommittee, memberPredicate } from '../../core/consensus/committee'
import { forbidsVoteAt } from '../../core/consensus/abstention'
import { TENTATIVE_AFTER_SLOTS } from '../../core/consensus/rankedRounds'
import { awayLifetime, readyBlocks } from '../../core/consensus/seatTiming'
import { cachedHex } from '../../core/encoding/bytes'
import { memo } from '../../core/memo'
import { expectedAgents } from '../../core/state/attendance'
import { seatingOf } from '../../core/state/seating'
import { isAlive } from '../../core/state/worldState'
import type { WorldState } from '../../core/state/worldState'
import { TX_REGISTER } from '../../core/transactions/dispatcher'
import { hasLightMark } from '../../core/transactions/lightMark'
import { isLightRegistration } from '../../core/transactions/lightRegistration'
import { isAuthority } from '../../core/transactions/rule'
import type { NodeContext } from '../base/nodeContext'
import type { PeerContact } from '../network/peerContact'
import type { PeerId } from '../ports'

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

export class FollowPolicy {
  /** Whether the node asks for the feed. It still takes part in gossip where no server offers one. */
  wantsFeed = false
  /** The servers that send this node their feed. */
  servers: readonly PeerId[] = []
  readonly #mayFollow: boolean
  /** The final height at which this node last had a duty. */
  #dutyAt = -Infinity
  /** A newcomer's wait for its registration, and the peer that it has asked at the end of it. */
  #admission: { until: number; asked: PeerId | null } | null = null
  /** When `decide` last ran. */
  #decidedAt: number
  /** Set from waking until a server has told this node its height. */
  #waking: { asked: PeerId | null } | null = null
  /** Counts the full nodes that have been in the room lately, all of which may return at once. */
  readonly #regularsOf = memo(
    (state: WorldState): number =>
      state
        .agents()
        .filter(
          agent => agent.lastHeartbeat + awayLifetime(this.context.genesis) >= state.height && !hasLightMark(agent)
        ).length
  )
  /** The keys (hex) of a state's members. */
  readonly #membersOf = memo((state: WorldState): ReadonlySet<string> => {
    const members = expectedAgents(state).filter(memberPredicate(state, state.height, this.context.genesis))
    return new Set(members.map(({ publicKey }) => cachedHex(publicKey)))
  })

  constructor(
    readonly context: NodeContext,
    readonly contact: Pick<PeerContact, 'hello'>
  ) {
    const { genesis, isRelay, publicKey } = context
    this.#mayFollow = genesis.committeeSize > 0 && !isRelay && !isAuthority(genesis, publicKey)
    this.#decidedAt = context.tree.final.header.timestamp
  }

  /** Call this once the node's checkpoint and abstention have been restored. */
  start(): void {
    this.#noteSleep(this.context.now)
    this.wantsFeed = this.#mayFollow && (this.#waking !== null || !this.#hasDuty())
    this.#updateMode()
  }

  /** Call this after the peer book has taken the same links. */
  takeLinks(servers: readonly PeerId[]): void {
    this.servers = servers
    this.#updateMode()
  }

  /** A member of a crowded room is still a follower while it waits for its server to return. */
  #updateMode(): void {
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
    this.#noteSleep(now)
    if (this.wantsFeed ? this.#shouldJoin(now) : this.#shouldLeave()) {
      this.wantsFeed = !this.wantsFeed
      this.#admission = null
      this.context.effect({ type: 'follow', feed: this.wantsFeed ? 'blocks' : null })
      this.#updateMode()
    }
    const until = this.#admission?.until ?? 0
    return until > now ? until : Infinity
  }

  #noteSleep(now: number): void {
    const { rounds, tree } = this.context
    const hasSlept =
      now - this.#decidedAt > STALE_INTERVALS * Math.max(rounds.intervalMs, tree.final.state!.config.slotMs)
    this.#decidedAt = now
    if (hasSlept && this.#mayFollow && this.#isHall(tree.final.state!)) this.#waking = { asked: null }
  }

  /** Asks a server for its height if this node has slept since it last heard one. */
  #knowsHeight(): boolean {
    const { context } = this
    const waking = this.#waking
    if (waking === null) return true
    if (this.servers.length === 0) return false
    waking.asked ??= this.#greet()
    if (context.inFlight('helloRequest', waking.asked!)) return false
    this.#waking = context.peers.isAvailable(waking.asked!) ? null : { asked: null }
    return this.#waking === null
  }

  #shouldJoin(now: number): boolean {
    const { context } = this
    if (!this.#knowsHeight()) return false
    if (this.#hasDuty()) return context.blocksBehind <= MAX_LAG_BLOCKS
    if (!this.#hasRoom() || !this.#isCurrent()) return false
    const isApplying = !this.#isMember(context.tree.final.state!) && context.mempool.of(context.publicKey).length > 0
    return !isApplying || this.#hasWaitedForAdmission(now)
  }

  #shouldLeave(): boolean {
    const { height } = this.context.tree.final
    if (this.#waking !== null) return true
    if (this.#hasDuty()) this.#dutyAt = height
    return height > this.#dutyAt + LINGER_BLOCKS && !this.#hasRoom() && !this.#mayBeSeatedWithoutServer()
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

  #isHall(state: WorldState): boolean {
    return this.#regularsOf(state) > this.context.genesis.committeeSize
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
