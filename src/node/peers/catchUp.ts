/**
 * Fetches the blocks that this node lacks. It requests missing bodies by hash. While a credible
 * peer is ahead, it also requests final blocks in ranges, each proved by a finalisation
 * certificate.
 */
import { equalBytes, toHex } from '../../core/bytes'
import { alwaysWanted, hashBytesOf } from '../../core/chain/blockTree'
import { epochOf } from '../../core/consensus/validatorSet'
import { HEIGHT_WINDOW, MAX_BODY_REQUEST, MAX_RANGE_BLOCKS } from '../../core/limits'
import { VOTE_FINALISE } from '../../core/schema'
import type { Genesis, RangeReply } from '../../core/schema'
import { blockHash } from '../../core/signing'
import { PROBE } from './ancestryProbes'
import { historiesCanConflict } from './conflicts'
import { ASK_EVERY_SLOTS } from './contact'
import type { Anchors } from '../blocks/anchors'
import type { BlockIntake } from '../blocks/blockIntake'
import type { Contact } from './contact'
import type { Desk } from '../desk'
import type { PeerId } from '../ports'
import type { StateSync } from './stateSync'

/**
 * The maximum number of blocks in a range reply. A range must reach the next certificate, which
 * after an inactivity leak (R12) can be a whole tentative chain away.
 */
export const longestRange = ({ leakAfter }: Pick<Genesis, 'leakAfter'>): number => (leakAfter > 0 ? HEIGHT_WINDOW : MAX_RANGE_BLOCKS)

/**
 * The number of consecutive ranges requested in parallel. With short epochs each range holds only a
 * few blocks, so sequential requests could be slower than the chain and never catch up.
 */
const RANGES_AT_ONCE = 4

interface Early {
  reply: RangeReply
  from: PeerId
}

export class CatchUp {
  /** The final height that this node is catching up to, or 0 if it is not behind. */
  #target = 0
  /** Ranges that arrived before the preceding range, keyed by the requested start height. */
  readonly #early = new Map<number, Early>()
  /**
   * The final height above which the last range had no certificate within the known validator sets.
   * The next request from that height asks for a longer range.
   */
  #asksFarAbove: number | null = null
  /**
   * For each missing body, how many times it has been requested and when the last request was sent.
   */
  readonly #sought = new Map<string, { times: number; at: number }>()

  constructor(
    readonly desk: Desk,
    readonly contact: Contact,
    readonly intake: BlockIntake,
    readonly anchors: Anchors,
    readonly stateSync: StateSync
  ) {}

  get target(): number {
    return this.#target
  }

  fetchBodies(now: number): void {
    const { desk } = this
    const missing = [...desk.rounds.missingBodies(), ...this.anchors.missing(), ...this.intake.missingParents()]
    if (missing.length + this.#sought.size === 0) return
    const wanted = new Set(missing)
    for (const hash of this.#sought.keys()) if (!wanted.has(hash)) this.#sought.delete(hash)
    if (wanted.size === 0) return
    const asked = new Set([...desk.underWay()].flatMap(pending => pending.hashes))
    const again = now - ASK_EVERY_SLOTS * desk.tree.final.state!.config.slotMs
    const peers = desk.peers.size
    const due: string[] = []
    // This runs after every message, and Byzantine blocks can name hundreds of nonexistent parents,
    // so the loop stops once a request is full.
    for (const hash of wanted) {
      if (due.length === MAX_BODY_REQUEST) break
      if (!asked.has(hash) && this.#maySeek(hash, peers, again)) due.push(hash)
    }
    for (const [peer, hashes] of this.#whomToAsk(due)) {
      if (desk.request(peer, 'bodiesRequest', { hashes: hashes.map(hashBytesOf) }, { hashes }) === null) return
      for (const hash of hashes) this.#sought.set(hash, { times: (this.#sought.get(hash)?.times ?? 0) + 1, at: now })
    }
  }

  /**
   * Chooses a peer for each body. The first request goes to the announcer, because other peers may
   * not have a new body yet. Later requests go to the peers in turn.
   */
  #whomToAsk(due: readonly string[]): Map<PeerId, string[]> {
    const { peers } = this.desk
    const asked = new Map<PeerId, string[]>()
    let next: PeerId | null = null
    for (const hash of due) {
      const announcer = this.#sought.has(hash) ? null : this.intake.announcerOf(hash)
      const peer = announcer !== null && peers.maySend(announcer) ? announcer : (next ??= peers.next())
      if (peer !== null) asked.set(peer, [...(asked.get(peer) ?? []), hash])
    }
    return asked
  }

  /**
   * Allows each peer to be asked once without delay. A body that no peer has may not exist, so the
   * next pass waits for the round polling interval.
   */
  #maySeek(hash: string, peers: number, again: number): boolean {
    const sought = this.#sought.get(hash)
    return sought === undefined || sought.times % peers !== 0 || sought.at <= again
  }

  /** Processes the next range if it has already arrived. */
  takeEarly(now: number): void {
    if (this.#early.size === 0) return
    const next = this.desk.tree.final.height + 1
    const early = this.#early.get(next)
    this.#early.delete(next)
    if (early !== undefined) this.takeRange(early.reply, next, early.from, now)
  }

  /**
   * Requests final blocks while a credible peer is ahead.
   * @returns whether the next range is already buffered
   */
  synchronise(): boolean {
    const { desk } = this
    const { final } = desk.tree
    const best = desk.peers.nextAhead(final.height)
    const behind = best === null ? 0 : best.finalHeight - final.height
    if (behind <= 1 && this.#target > 0) {
      desk.event({ kind: 'synced', height: final.height })
      this.#target = 0
      this.contact.askAgain()
    }
    if (best === null || behind <= 1) {
      if (this.#early.size > 0) this.#early.clear()
      return false
    }
    if (behind > 2 && this.#target === 0) desk.event({ kind: 'syncing', height: final.height, target: best.finalHeight })
    this.#target = best.finalHeight
    const { epochLength, lookahead } = desk.genesis
    const asked = new Set([...desk.underWay()].flatMap(({ name, from }) => (name === 'rangeRequest' ? [from] : [])))
    // Buffered ranges that do not start at an expected height are left over from a short reply, and
    // are dropped.
    const early = new Map(this.#early)
    this.#early.clear()
    let from = final.height + 1
    for (let ahead = 0; ahead < RANGES_AT_ONCE; ahead++) {
      // A range extends only as far as the preceding final blocks determine the validator sets.
      const lastKnown = (epochOf(from, epochLength) + lookahead + 1) * epochLength
      const isFar = this.#asksFarAbove === final.height
      const count = isFar ? longestRange(desk.genesis) : Math.min(lastKnown - from + 1, MAX_RANGE_BLOCKS)
      const whom = ahead === 0 ? best : desk.peers.nextAhead(from)
      if (whom === null) break
      if (early.has(from)) this.#early.set(from, early.get(from)!)
      else if (!asked.has(from)) desk.request(whom.peer, 'rangeRequest', { from, count }, { from })
      if (isFar) break
      from += count
    }
    return this.#early.has(final.height + 1)
  }

  /** Returns whether the range builds on a block that conflicts with this node's final chain. */
  #conflicts({ blocks }: RangeReply): boolean {
    const { desk } = this
    if (!historiesCanConflict(desk.genesis)) return false
    const header = blocks.findLast(block => block.header.height <= desk.tree.final.height + 1)?.header
    const own = header === undefined || header.height <= 1 ? null : desk.finalAt(header.height - 1)
    return own !== null && own !== toHex(header!.parent)
  }

  /**
   * Processes a range of final blocks from a peer. It checks the parent links, checks the
   * certificate against the validator set known to this node, and then imports and executes the
   * blocks.
   */
  takeRange(reply: RangeReply, asked: number, from: PeerId, now: number): void {
    const { desk } = this
    const conflicts = this.#conflicts(reply)
    if (conflicts) desk.peers.noteConflict(from)
    if (asked === PROBE) return this.stateSync.probes.takeRange(from)
    if (conflicts) return
    if (asked > desk.tree.final.height + 1) {
      this.#early.set(asked, { reply, from })
      return
    }
    const refuse = (reason: string): void => {
      desk.peers.noteClaim(from, false)
      desk.penalise(from, reason)
    }
    const certificate = reply.certificate[0]
    const last = reply.blocks.at(-1)
    if (certificate === undefined || last === undefined) {
      // Tentative blocks that a recovery checkpoint finalised have no certificates, so the next
      // request asks for a longer range.
      this.#asksFarAbove = this.#asksFarAbove === desk.tree.final.height ? null : desk.tree.final.height
      // The peer may also have pruned the blocks, in which case only state sync can help.
      this.stateSync.noteBlocksGone(from)
      return desk.peers.noteClaim(from, false)
    }
    if (reply.blocks.length > longestRange(desk.genesis)) return refuse('range longer than requested')
    const far = this.#asksFarAbove !== null
    this.#asksFarAbove = null
    const hashes = reply.blocks.map(block => blockHash(desk.networkId, block.header))
    if (certificate.kind !== VOTE_FINALISE || !equalBytes(certificate.hash, hashes.at(-1)!)) return refuse('range lacks a matching certificate')
    for (let i = 1; i < reply.blocks.length; i++) if (!equalBytes(reply.blocks[i]!.header.parent, hashes[i - 1]!)) return refuse('range is not a chain')
    // A range that ends below the requested height does not support the peer's claim. A range that
    // this node finalised while waiting is not the peer's fault.
    if (certificate.height < asked) return desk.peers.noteClaim(from, false)
    if (certificate.height <= desk.tree.final.height) return
    // A recovery checkpoint in the range changes the validator set for the certificate, and after a
    // leak the set depends on the blocks themselves. In both cases the blocks must be imported
    // first.
    const leaks = desk.genesis.leakAfter > 0 && desk.rounds.setAt(certificate.height) === null
    if (leaks || reply.blocks.some(block => this.anchors.isIn(block))) this.intake.takeBlocks(reply.blocks, from, now)
    const failure = desk.rounds.addCertificate(certificate)
    // A recovery checkpoint has just finalised more blocks, but it determines the set for only a
    // limited number of heights. The next request starts above it.
    if (failure?.code === 'unknown-set' && desk.tree.final.height >= asked) return desk.peers.noteClaim(from, true)
    // This node asked for more than it can verify, so the peer is not at fault.
    if (failure?.code === 'unknown-set' && far) return
    if (failure !== null && failure.code !== 'duplicate' && failure.code !== 'below-final') {
      // A peer that has missed a forced restart still has certificates of the replaced set.
      return this.anchors.held === null ? refuse(failure.code) : desk.peers.noteClaim(from, false)
    }
    desk.peers.noteClaim(from, true)
    this.intake.takeBlocks(reply.blocks, from, now, alwaysWanted)
  }
}
