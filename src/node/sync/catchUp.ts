/**
 * Fetches the blocks that this node lacks. It requests missing bodies by hash. While a credible
 * peer is ahead, it also requests final blocks in ranges, each proved by a finalisation
 * certificate.
 */
import { equalBytes, toHex } from '#core/encoding/bytes'
import { alwaysWanted, hashBytesOf } from '#core/chain/blockTree'
import { needsNewerRules } from '#core/chain/newerRules'
import { epochOf } from '#core/consensus/validatorSet'
import { HEIGHT_WINDOW, MAX_BODY_REQUEST, MAX_RANGE_BLOCKS, MAX_REQUESTS } from '#core/limits'
import { VOTE_FINALISE } from '#core/schema'
import type { Genesis, RangeReply } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { PROBE } from './ancestryProbes.ts'
import { historiesCanConflict } from '../network/historyConflicts.ts'
import { POLL_INTERVAL_SLOTS } from '../network/roundPoller.ts'
import type { RecoveryCheckpoints } from '../chain/recoveryCheckpoints.ts'
import type { BlockIntake } from '../chain/blockIntake.ts'
import type { PeerContact } from '../network/peerContact.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { PeerId } from '../ports.ts'
import type { StateSync } from './stateSync.ts'

/**
 * The maximum number of blocks in a range reply, which must end at a certified block. The limit is
 * higher in a room with an inactivity leak (R12), where validators go on building without a quorum
 * and so leave long runs of blocks without certificates.
 */
export const maxRangeLength = ({ leakAfter }: Pick<Genesis, 'leakAfter'>): number =>
  leakAfter > 0 ? HEIGHT_WINDOW : MAX_RANGE_BLOCKS

/**
 * The number of consecutive ranges requested in parallel. With short epochs each range holds only a
 * few blocks, so sequential requests could be slower than the chain and never catch up.
 */
const MAX_PARALLEL_RANGES = 4

/** The most requests for bodies in flight. The other half stays free for ranges and polls during a flood of headers. */
const MAX_PARALLEL_BODY_REQUESTS = MAX_REQUESTS / 2

/** In a large room, a body is requested this many times without delay before the requests back off. */
const PROMPT_BODY_REQUESTS = 4
/** The first delay of those requests, as a fraction of the polling interval. It doubles up to that interval. */
const FIRST_BODY_DELAY_FRACTION = 1 / 32

interface BufferedRange {
  reply: RangeReply
  from: PeerId
}

export class CatchUp {
  readonly context: NodeContext
  readonly contact: PeerContact
  readonly intake: BlockIntake
  readonly checkpoints: RecoveryCheckpoints
  readonly stateSync: StateSync
  /** The final height that this node is catching up to, or 0 if it is not behind. */
  #target = 0
  /** Ranges that arrived before the preceding range, keyed by the requested start height. */
  readonly #buffered = new Map<number, BufferedRange>()
  /**
   * This node's final height when a range reply last arrived without a certificate, or null. The
   * node asks for a longer range for as long as it stays at that height.
   */
  #longRangeAbove: number | null = null
  /**
   * For each missing body, how many times it has been requested and when the last request was sent.
   */
  readonly #bodyRequests = new Map<string, { times: number; at: number }>()

  constructor(
    context: NodeContext,
    contact: PeerContact,
    intake: BlockIntake,
    checkpoints: RecoveryCheckpoints,
    stateSync: StateSync
  ) {
    this.context = context
    this.contact = contact
    this.intake = intake
    this.checkpoints = checkpoints
    this.stateSync = stateSync
  }

  get target(): number {
    return this.#target
  }

  /** @returns when to call again */
  fetchBodies(now: number): number {
    const { context } = this
    // Any key can name blocks that do not exist, so those that the authority or a quorum has signed for go first.
    const missing = [
      ...this.intake.missingForCheckpoints(),
      ...context.rounds.missingBodies(),
      ...this.intake.missingParents()
    ]
    if (missing.length + this.#bodyRequests.size === 0) return Infinity
    const wanted = new Set(missing)
    for (const hash of this.#bodyRequests.keys()) if (!wanted.has(hash)) this.#bodyRequests.delete(hash)
    if (wanted.size === 0) return Infinity
    const pending = [...context.pendingRequests()].filter(({ name }) => name === 'bodiesRequest')
    const asked = new Set(pending.flatMap(({ hashes }) => hashes))
    let retryAt = Infinity
    const due: string[] = []
    // Stop as soon as there are enough hashes to fill one request. This loop runs after every
    // message, and Byzantine blocks can name hundreds of nonexistent parents.
    for (const hash of wanted) {
      if (due.length === MAX_BODY_REQUEST) break
      if (asked.has(hash)) continue
      const at = this.#requestTime(hash)
      if (at <= now) due.push(hash)
      else if (context.rounds.savesTraffic) retryAt = Math.min(retryAt, at)
    }
    for (const [peer, hashes] of [...this.#assignPeers(due)].slice(0, MAX_PARALLEL_BODY_REQUESTS - pending.length)) {
      if (context.request(peer, 'bodiesRequest', { hashes: hashes.map(hashBytesOf) }, { hashes }) === null) break
      for (const hash of hashes)
        this.#bodyRequests.set(hash, { times: (this.#bodyRequests.get(hash)?.times ?? 0) + 1, at: now })
    }
    return retryAt
  }

  /**
   * Chooses which peer to ask for each block body. The first request goes to the peer that
   * announced the block or supplied its child, because other peers may not have the body yet. Later requests go to the
   * peers in round-robin order. A large room tries that source again in between, because it is
   * usually the server, which is fetching the body too.
   */
  #assignPeers(due: readonly string[]): Map<PeerId, string[]> {
    const { peers, rounds } = this.context
    const asked = new Map<PeerId, string[]>()
    let next: PeerId | null = null
    for (const hash of due) {
      const times = this.#bodyRequests.get(hash)?.times ?? 0
      const source = times === 0 || (rounds.savesTraffic && times % 2 === 0) ? this.intake.sourceOf(hash) : null
      const peer = source !== null && peers.isAvailable(source) ? source : (next ??= peers.next())
      if (peer !== null) asked.set(peer, [...(asked.get(peer) ?? []), hash])
    }
    return asked
  }

  /**
   * Returns when a missing body may next be requested. Every peer is asked once without delay. If
   * none has the body, the node waits for the round polling interval before it asks them again. A
   * large room backs off sooner, or all its nodes would ask all others for a withheld body.
   */
  #requestTime(hash: string): number {
    const { peers, rounds, tree } = this.context
    const previous = this.#bodyRequests.get(hash)
    if (previous === undefined) return 0
    const { times, at } = previous
    const intervalMs = POLL_INTERVAL_SLOTS * tree.final.state!.config.slotMs
    if (!rounds.savesTraffic) return times % peers.size === 0 ? at + intervalMs : 0
    if (times < PROMPT_BODY_REQUESTS) return 0
    return at + Math.ceil(intervalMs * Math.min(1, FIRST_BODY_DELAY_FRACTION * 2 ** (times - PROMPT_BODY_REQUESTS)))
  }

  /** Allows every missing body to be requested again, after room time has stepped back. */
  resetTimers(): void {
    this.#bodyRequests.clear()
  }

  /** Processes the next range if it has already arrived. */
  takeBuffered(now: number): void {
    if (this.#buffered.size === 0) return
    const next = this.context.tree.final.height + 1
    const buffered = this.#buffered.get(next)
    this.#buffered.delete(next)
    if (buffered !== undefined) this.takeRange(buffered.reply, next, buffered.from, now)
  }

  /**
   * Requests final blocks while a credible peer is ahead.
   * @returns whether the next range is already buffered
   */
  synchronise(): boolean {
    if (this.stateSync.isRoomNewer) return false
    const { context } = this
    const { final } = context.tree
    // In gossip, a single missing block arrives by itself.
    const toleratedLag = context.isFollowing ? 0 : 1
    const best = context.peers.nextAhead(final.height + toleratedLag - 1)
    const behind = best === null ? 0 : best.finalHeight - final.height
    if (behind <= toleratedLag && this.#target > 0) {
      context.event({ kind: 'synced', height: final.height })
      this.#target = 0
      this.contact.resetPollBackoff()
    }
    if (best === null || behind <= toleratedLag) {
      if (this.#buffered.size > 0) this.#buffered.clear()
      return false
    }
    if (behind > 2 && this.#target === 0)
      context.event({ kind: 'syncing', height: final.height, target: best.finalHeight })
    if (behind > 1) this.#target = best.finalHeight
    const { epochLength, lookahead } = context.genesis
    const asked = new Set(
      [...context.pendingRequests()].flatMap(({ name, from }) => (name === 'rangeRequest' ? [from] : []))
    )
    // Buffered ranges that do not start at an expected height are left over from a short reply, and
    // are dropped.
    const buffered = new Map(this.#buffered)
    this.#buffered.clear()
    let from = final.height + 1
    for (let ahead = 0; ahead < MAX_PARALLEL_RANGES; ahead++) {
      // The last height whose validator set is decided by the blocks before `from`. An ordinary
      // range ends there, because this node could not verify a later certificate.
      const lastKnown = (epochOf(from, epochLength) + lookahead + 1) * epochLength
      const isLongRange = this.#longRangeAbove === final.height
      const count = isLongRange ? maxRangeLength(context.genesis) : Math.min(lastKnown - from + 1, MAX_RANGE_BLOCKS)
      const source = ahead === 0 ? best : context.peers.nextAhead(from)
      if (source === null) break
      if (buffered.has(from)) this.#buffered.set(from, buffered.get(from)!)
      else if (!asked.has(from)) context.request(source.peer, 'rangeRequest', { from, count }, { from })
      if (isLongRange) break
      from += count
    }
    return this.#buffered.has(final.height + 1)
  }

  /** Returns whether the range builds on a block that conflicts with this node's final chain. */
  #conflicts({ blocks }: RangeReply): boolean {
    const { context } = this
    if (!historiesCanConflict(context.genesis)) return false
    const header = blocks.findLast(block => block.header.height <= context.tree.final.height + 1)?.header
    const own = header === undefined || header.height <= 1 ? null : context.finalAt(header.height - 1)
    return own !== null && own !== toHex(header!.parent)
  }

  /**
   * Processes a range of final blocks from a peer. It checks the parent links, checks the
   * certificate against the validator set known to this node, and then imports and executes the
   * blocks.
   */
  takeRange(reply: RangeReply, asked: number, from: PeerId, now: number): void {
    const { context } = this
    const conflicts = this.#conflicts(reply)
    if (conflicts) context.peers.noteConflict(from)
    if (asked === PROBE) return this.stateSync.probes.takeRange(from)
    if (conflicts) return
    if (asked > context.tree.final.height + 1) {
      this.#buffered.set(asked, { reply, from })
      return
    }
    const reject = (reason: string): void => {
      context.peers.noteClaim(from, false)
      context.penalise(from, reason)
    }
    const certificate = reply.certificate[0]
    const last = reply.blocks.at(-1)
    if (certificate === undefined || last === undefined) {
      // The range may have been too short to reach a certificate, because blocks that a recovery
      // checkpoint finalised have none. Alternate between long and ordinary ranges until one works.
      this.#longRangeAbove = this.#longRangeAbove === context.tree.final.height ? null : context.tree.final.height
      // The peer may also have pruned the blocks, in which case only state sync can help.
      this.stateSync.noteBlocksPruned(from)
      return context.peers.noteClaim(from, false)
    }
    if (reply.blocks.length > maxRangeLength(context.genesis)) return reject('range longer than requested')
    const wasLongRange = this.#longRangeAbove !== null
    this.#longRangeAbove = null
    const hashes = reply.blocks.map(block => blockHash(context.networkId, block.header))
    if (certificate.kind !== VOTE_FINALISE || !equalBytes(certificate.hash, hashes.at(-1)!))
      return reject('range lacks a matching certificate')
    for (let i = 1; i < reply.blocks.length; i++)
      if (!equalBytes(reply.blocks[i]!.header.parent, hashes[i - 1]!)) return reject('range is not a chain')
    // The peer claimed to be ahead, but a range that ends below the requested height does not show
    // that. The peer is not at fault if this node has merely finalised the range while waiting for
    // the reply.
    if (certificate.height < asked) return context.peers.noteClaim(from, false)
    if (certificate.height <= context.tree.final.height) return
    // Import the blocks first if the certificate's validator set depends on them. This is the case
    // after an inactivity leak, or if the range includes a recovery checkpoint.
    const leaks = context.genesis.leakAfter > 0 && context.rounds.setAt(certificate.height) === null
    if (leaks || reply.blocks.some(block => this.checkpoints.isIncludedIn(block)))
      this.intake.takeBlocks(reply.blocks, from, now)
    const failure = context.rounds.addCertificate(certificate, { hasBlocks: true })
    // The certificate cannot be verified yet, but a recovery checkpoint in the range has finalised
    // more blocks. The peer's claim to be ahead was therefore true, and the next request starts
    // above the new final block.
    if (failure?.code === 'unknown-set' && context.tree.final.height >= asked)
      return context.peers.noteClaim(from, true)
    // This node asked for more than it can verify, so the peer is not at fault.
    if (failure?.code === 'unknown-set' && wasLongRange) return
    if (failure !== null && failure.code !== 'duplicate' && failure.code !== 'below-final') {
      // Do not penalise an invalid certificate while a recovery checkpoint is waiting to be
      // included in a final block. The peer may have missed a forced restart and still hold
      // certificates of the replaced validator set.
      return this.checkpoints.active === null ? reject(failure.code) : context.peers.noteClaim(from, false)
    }
    context.peers.noteClaim(from, true)
    // A follower may have asked for a block just before its server had stored it.
    if (context.isFollowing) this.stateSync.noteBlocksServed(from)
    // Without this, the node would ask for the same range for ever.
    if (hashes.some(hash => needsNewerRules(context.tree.get(toHex(hash))?.invalid))) this.stateSync.isRoomNewer = true
    this.intake.takeBlocks(reply.blocks, from, now, alwaysWanted)
  }
}
