/**
 * Manages this node's own abstention, its signed commitment to stop voting (R13). The node abstains
 * when the authority asks it to, or when it leaves or steps aside (a "goodbye"). Either kind ends with
 * a recovery checkpoint or by expiry. A goodbye also ends when the node returns and the authority
 * permits it to vote again.
 */
import { equalBytes, toHex } from '#core/encoding/bytes'
import { GOODBYE, abstentionFromRows, abstentionToRow, forbidsVoteAt, serialToBytes } from '#core/consensus/abstention'
import type { AbstentionRange } from '#core/consensus/abstention'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import { assert } from '#core/result'
import { ABSTENTION_BEGIN, ABSTENTION_CALL, ABSTENTION_RELEASE, ABSTENTION_RELEASE_REQUEST } from '#core/schema'
import type { AbstentionMessage as RestMessage } from '#core/schema'
import { signAbstention } from '#core/crypto/signing'
import { isAuthority } from '#core/transactions/rule'
import type { NodeContext } from '../base/nodeContext.ts'
import { announceOf } from '../network/replies.ts'

/**
 * A leaving node abstains only if it has seen the authority within this many slots (two presence
 * periods).
 */
const REACHABLE_SLOTS = 4
/**
 * How often an abstaining node resends its abstention, or asks the authority for permission to vote
 * again.
 */
const REPEAT_MS = 600
/**
 * How many recent requests for permission to vote again are remembered, so that their replies are
 * accepted. This covers about ten seconds.
 */
const MAX_REQUESTS = 16

export class OwnAbstention {
  readonly context: NodeContext
  /** The abstention recorded in the database. Only a stored abstention is signed (R6). */
  stored: AbstentionRange | null = null
  /** True once the user has left. */
  isLeaving = false
  /** The serial number of the newest record, which may not be stored yet. */
  #serial = 0
  /** The serial number of `stored`. */
  #storedSerial = 0
  /** The round of the latest goodbye, which the store may have refused. */
  #goodbyeRound = 0
  #repeatAt = 0
  /** When this node began to repeat its current message, or null. */
  #repeatingSince: number | null = null
  /** The newest record if the store failed to write it, and when to try again. */
  #failed: { row: VoteRow; retryAt: number } | null = null
  /**
   * The ids of this node's pending requests for permission to vote again. Matching replies by id
   * stops a reply about an earlier abstention from ending the current one.
   */
  #requests: number[] = []

  constructor(context: NodeContext) {
    this.context = context
  }

  restore(rows: readonly VoteRow[]): void {
    const { abstention, serial } = abstentionFromRows(rows)
    this.#serial = this.#storedSerial = serial
    this.stored = abstention
    this.context.rounds.setAbstention(abstention)
    // An abstention is a commitment to the authority, so the authority can safely end its own after
    // a restart.
    if (this.#isAuthority) this.end()
  }

  get #isAuthority(): boolean {
    return isAuthority(this.context.genesis, this.context.publicKey)
  }

  /** The abstention that keeps this node from voting in the current round. */
  get active(): AbstentionRange | null {
    const { rounds, genesis } = this.context
    return forbidsVoteAt(rounds.abstention, rounds.round, genesis) ? rounds.abstention : null
  }

  /** A node that is away ignores the authority's calls, and does not ask for permission to vote again. */
  get #isAway(): boolean {
    return this.isLeaving || this.context.isAside
  }

  leave(): void {
    this.isLeaving = true
    this.sayGoodbye()
  }

  /**
   * Starts to abstain, provided that the authority is reachable. Otherwise the abstention would not
   * help recovery, and it could not be cancelled later. A follower has no vote to give up.
   */
  sayGoodbye(): void {
    const { genesis, features, isFollowing, lastSeen, now, rounds, tree } = this.context
    const isReachable =
      lastSeen.get(toHex(genesis.authority)) >= now - REACHABLE_SLOTS * tree.final.state!.config.slotMs
    if (!features.recovery || this.#isAuthority || !isReachable || isFollowing) return
    this.#goodbyeRound = rounds.round
    if (rounds.stalledSince(now) !== null) this.#publishRoundProof()
    // If the node already abstains at the authority's request, keep that abstention's end height.
    // Only an abstention caused by leaving may be cancelled early.
    const until = this.active?.until ?? GOODBYE
    if (this.#requests.length === 0) return this.begin(until)
    // The authority may have released the goodbye in force. A new record makes it count again, and
    // that release must then have no effect here.
    this.#requests = []
    this.#store(rounds.beginAbstention(until))
  }

  /**
   * Publishes the block and the certificate that ended the previous round. If the network failed in
   * that round, only this node may have them, and its goodbye does not count until the authority
   * has left that round too.
   */
  #publishRoundProof(): void {
    const { context } = this
    const { rounds, tree } = context
    const [parent] = rounds.notarisedAt(rounds.round - 1)
    const proof = parent && rounds.parentProof(parent)
    if (!proof) return
    context.publish('announce', 'announce', announceOf(tree, rounds, parent))
    context.publish('announce', 'certificate', proof)
  }

  receive({ what, signer, about, height, until, number }: RestMessage): void {
    const { genesis, features, publicKey, tree } = this.context
    if (!features.recovery || this.#isAway || !isAuthority(genesis, signer)) return
    const goodbye = this.active?.until === GOODBYE ? this.active : null
    if (what === ABSTENTION_CALL && goodbye === null && until > tree.final.height) this.begin(until)
    // In a release (the authority's permission to vote again), `until` is at least the height of
    // every recovery checkpoint so far. One of them may rely on this node's abstention, so the node
    // must reach that height before voting again.
    const isRelease = what === ABSTENTION_RELEASE && equalBytes(about, publicKey) && tree.final.height >= until
    if (isRelease && height === goodbye?.from && this.#requests.includes(number)) this.end()
  }

  /** Starts or extends the abstention. @param until a checkpoint at or above this height ends it */
  begin(until: number): void {
    const abstention = this.context.rounds.beginAbstention(until)
    if (isSame(abstention, this.stored)) this.#announce(abstention)
    else this.#store(abstention)
  }

  end(): void {
    const { rounds } = this.context
    if (rounds.abstention === null) return
    this.recordEnd(rounds.abstention)
    rounds.setAbstention(null)
  }

  recordEnd({ from }: AbstentionRange): void {
    this.stored = null
    this.#requests = []
    this.storeMarker(from)
  }

  /**
   * Stores a row that marks an abstention as ended.
   * @returns the row's serial number, which the store's reply carries
   */
  storeMarker(from: number): number {
    this.#store({ from, until: 0 })
    return this.#serial
  }

  #store(abstention: AbstentionRange): void {
    this.#failed = null
    this.context.effect({
      type: 'store',
      row: abstentionToRow(abstention, ++this.#serial, this.context.genesis),
      blocks: []
    })
  }

  onStored(row: VoteRow, outcome: VoteOutcome | null): void {
    const { rounds, tree } = this.context
    const { abstention, serial } = abstentionFromRows([row])
    if (outcome === null && serial === this.#serial) this.#failed = { row, retryAt: Infinity }
    if (outcome === null || abstention === null || !isSame(abstention, rounds.abstention)) return
    if (outcome.ok) {
      this.#storedSerial = serial
      return this.#announce((this.stored = abstention))
    }
    // The store rejected the write because the key may no longer sign at that height. The new
    // abstention was never sent, so fall back to the stored one.
    rounds.setAbstention(this.stored)
    if (this.#isAway && abstention.from <= tree.final.height) this.sayGoodbye()
  }

  #announce(abstention: AbstentionRange): void {
    assert(isSame(abstention, this.stored), 'an abstention is stored before it is sent (R6)')
    assert(this.context.rounds.abstention !== null, 'a validator sends an abstention only while it abstains (R13)')
    if (!this.#isAuthority)
      publishAbstentionMessage(this.context, {
        what: ABSTENTION_BEGIN,
        height: abstention.from,
        until: abstention.until,
        about: serialToBytes(this.#storedSerial)
      })
  }

  /**
   * Resends an abstention that the authority asked for, in case the authority restarted and lost
   * it. If the node abstains because its user left earlier, it asks for permission to vote again
   * instead. It also repeats a failed write.
   * @returns when to call again
   */
  tick(now: number): number {
    if (this.context.isAside) this.#renewGoodbye()
    return Math.min(this.#repeatFailedWrite(now), this.#repeatMessage(now))
  }

  /** A hidden page may run for minutes before it is suspended, and may keep its seat beyond its goodbye. */
  #renewGoodbye(): void {
    const { genesis, rounds } = this.context
    const next = rounds.round + 1
    if (this.#goodbyeRound === rounds.round || forbidsVoteAt(rounds.abstention, next, genesis)) return
    if (rounds.isValidator(rounds.round) || rounds.isValidator(next)) this.sayGoodbye()
  }

  /**
   * An abstention binds this node from the start of its write, because the store may hold it despite
   * an error. Only a stored one is sent, and so can be released.
   */
  #repeatFailedWrite(now: number): number {
    const failed = this.#failed
    if (failed === null) return Infinity
    failed.retryAt = Math.min(failed.retryAt, now + REPEAT_MS)
    if (now < failed.retryAt) return failed.retryAt
    this.#failed = null
    this.context.effect({ type: 'store', row: failed.row, blocks: [] })
    return Infinity
  }

  #repeatMessage(now: number): number {
    const { stored, context } = this
    // A stall suggests that the authority lacks the goodbye of a node that has stepped aside.
    const isQuiet = this.isLeaving || (context.isAside && context.rounds.stalledSince(now) === null)
    if (stored === null || this.active === null || isQuiet || this.#isAuthority) {
      this.#repeatingSince = null
      return Infinity
    }
    const delayMs = context.rounds.repeatDelay(REPEAT_MS, now - (this.#repeatingSince ??= now))
    // Room time may have stepped back since the last message.
    this.#repeatAt = Math.min(this.#repeatAt, now + delayMs)
    if (now < this.#repeatAt) return this.#repeatAt
    if (stored.until !== GOODBYE || context.isAside) this.#announce(stored)
    else
      this.#requests = [
        publishAbstentionMessage(context, {
          what: ABSTENTION_RELEASE_REQUEST,
          height: stored.from,
          until: stored.until,
          // The newest record may yet be stored and sent, so the release must cover it too.
          about: serialToBytes(this.#serial)
        }),
        ...this.#requests
      ].slice(0, MAX_REQUESTS)
    return (this.#repeatAt = now + delayMs)
  }
}

/**
 * Signs and gossips an abstention message. Gossip drops duplicates, so `number` defaults to the
 * current time to make each message unique. A reply instead echoes the number of its request.
 * @returns the message's number
 */
export function publishAbstentionMessage(
  context: NodeContext,
  fields: Pick<RestMessage, 'what' | 'height' | 'until'> & Partial<Pick<RestMessage, 'number' | 'about'>>
): number {
  const message = { number: Math.floor(context.now) % 2 ** 32, about: new Uint8Array(32), ...fields }
  context.publish('rest', 'rest', signAbstention(context.networkId, message, context.signer))
  return message.number
}

const isSame = (a: AbstentionRange, b: AbstentionRange | null): boolean => a.from === b?.from && a.until === b.until
