/** Fetching what this node lacks: bodies by hash, and while a credible peer has more final blocks those, range by range, each under its finalisation certificate. */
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

/** Blocks in one answer: up to the next certificate, which over a leak (R12) may be as far away as a tentative chain is long there. */
export const longestRange = ({ leakAfter }: Pick<Genesis, 'leakAfter'>): number => (leakAfter > 0 ? HEIGHT_WINDOW : MAX_RANGE_BLOCKS)

/** Ranges that are asked for at once, one behind the other: where epochs are short each holds a few blocks, and a room that makes them faster than answers come would never be caught up with. */
const RANGES_AT_ONCE = 4

interface Early {
  reply: RangeReply
  from: PeerId
}

export class CatchUp {
  /** The final height that this node is fetching; 0: it is not behind. */
  #target = 0
  /** Ranges that came before the one below them, by the height that was asked for. */
  readonly #early = new Map<number, Early>()
  /** Above this final block the last range held no certificate within the sets that are known here. */
  #asksFarAbove: number | null = null
  /** Bodies that are wanted: how often they were asked for, and when last. */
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
    // A liar's blocks may have hundreds of parents that never were: this is asked after every message.
    for (const hash of wanted) {
      if (due.length === MAX_BODY_REQUEST) break
      if (!asked.has(hash) && this.#maySeek(hash, peers, again)) due.push(hash)
    }
    for (const [peer, hashes] of this.#whomToAsk(due)) {
      if (desk.request(peer, 'bodiesRequest', { hashes: hashes.map(hashBytesOf) }, { hashes }) === null) return
      for (const hash of hashes) this.#sought.set(hash, { times: (this.#sought.get(hash)?.times ?? 0) + 1, at: now })
    }
  }

  /** First the one who announced it: of many peers nobody else has a new body yet. Then one after the other. */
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

  /** Every peer is asked once without delay; what nobody has may not exist, and is asked for again only with the rounds. */
  #maySeek(hash: string, peers: number, again: number): boolean {
    const sought = this.#sought.get(hash)
    return sought === undefined || sought.times % peers !== 0 || sought.at <= again
  }

  /** Takes the range that is next, if it has come already. */
  takeEarly(now: number): void {
    if (this.#early.size === 0) return
    const next = this.desk.tree.final.height + 1
    const early = this.#early.get(next)
    this.#early.delete(next)
    if (early !== undefined) this.takeRange(early.reply, next, early.from, now)
  }

  /** Fetches final blocks while a credible peer has more of them. @returns whether the next range is here */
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
    // Those that begin elsewhere are left over from an answer that was shorter than asked for.
    const early = new Map(this.#early)
    this.#early.clear()
    let from = final.height + 1
    for (let ahead = 0; ahead < RANGES_AT_ONCE; ahead++) {
      // Only so far as the validator sets are known from what is final below.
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

  /** Whether a block of this range has another parent than the block that is final here. */
  #conflicts({ blocks }: RangeReply): boolean {
    const { desk } = this
    if (!historiesCanConflict(desk.genesis)) return false
    const header = blocks.findLast(block => block.header.height <= desk.tree.final.height + 1)?.header
    const own = header === undefined || header.height <= 1 ? null : desk.finalAt(header.height - 1)
    return own !== null && own !== toHex(header!.parent)
  }

  /** Final blocks of a peer: the certificate is checked under the set that this node knows, then the links back to our own final block, then all is executed. */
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
      // Where a tentative stretch was anchored there is no certificate for a while: the next question reaches further.
      this.#asksFarAbove = this.#asksFarAbove === desk.tree.final.height ? null : desk.tree.final.height
      // Or the blocks are pruned there: then only a state can be had.
      this.stateSync.noteBlocksGone(from)
      return desk.peers.noteClaim(from, false)
    }
    if (reply.blocks.length > longestRange(desk.genesis)) return refuse('range longer than asked for')
    const far = this.#asksFarAbove !== null
    this.#asksFarAbove = null
    const hashes = reply.blocks.map(block => blockHash(desk.networkId, block.header))
    if (certificate.kind !== VOTE_FINALISE || !equalBytes(certificate.hash, hashes.at(-1)!)) return refuse('range without its certificate')
    for (let i = 1; i < reply.blocks.length; i++) if (!equalBytes(reply.blocks[i]!.header.parent, hashes[i - 1]!)) return refuse('range is not a chain')
    // What had been final here before it was asked for is no answer; what has become so meanwhile is.
    if (certificate.height < asked) return desk.peers.noteClaim(from, false)
    if (certificate.height <= desk.tree.final.height) return
    // An anchor on the way changes the set that the certificate is judged by; behind a leak the set is that of the blocks themselves.
    const leaks = desk.genesis.leakAfter > 0 && desk.rounds.setAt(certificate.height) === null
    if (leaks || reply.blocks.some(block => this.anchors.isIn(block))) this.intake.takeBlocks(reply.blocks, from, now)
    const failure = desk.rounds.addCertificate(certificate)
    // An anchor has made blocks final since, and names the set of so many heights only: the next question begins above it.
    if (failure?.code === 'unknown-set' && desk.tree.final.height >= asked) return desk.peers.noteClaim(from, true)
    // Who was asked for more than can be judged here has done nothing wrong.
    if (failure?.code === 'unknown-set' && far) return
    if (failure !== null && failure.code !== 'duplicate' && failure.code !== 'below-final') {
      // A peer that has missed a forced restart still has certificates of the replaced set.
      return this.anchors.held === null ? refuse(failure.code) : desk.peers.noteClaim(from, false)
    }
    desk.peers.noteClaim(from, true)
    this.intake.takeBlocks(reply.blocks, from, now, alwaysWanted)
  }
}
