/**
 * PROTOCOL "Recovery": the authority of the genesis, and nobody else, may declare a block final and name who validates after it. A node whose own final block is not
 * below the anchored one refuses: what was final here stays.
 */
import { equalBytes, fromHex, toHex } from '../../core/bytes'
import type { BlockEntry } from '../../core/chain/blockTree'
import { decode, encode } from '../../core/codec'
import { weighted } from '../../core/consensus/validatorSet'
import { HEIGHT_WINDOW, MAX_TENTATIVE_HEIGHTS, MAX_VALIDATORS } from '../../core/limits'
import { assert, fail, ok } from '../../core/result'
import type { Failure, Result } from '../../core/result'
import { AGENT_ACTIVE, ReanchorPayload, Transaction } from '../../core/schema'
import type { Block } from '../../core/schema'
import { signTransaction, transactionId } from '../../core/signing'
import { spaceOf } from '../../core/state/provedSpace'
import { isAuthority } from '../../core/state/rule'
import { TX_REANCHOR } from '../../core/state/transactions'
import type { Desk } from '../desk'
import { EMPTY_BATCH } from '../ports'

/** Checkpoints that may wait for their block: one for each height at which blocks are accepted. */
const MAX_PENDING = HEIGHT_WINDOW

/** For whom, and from which block on. */
export interface AnchorOrder {
  target: BlockEntry
  /** Public keys (hex) that get no vote, though they were heard from. */
  without: ReadonlySet<string>
}

export class Anchors {
  /** The newest anchor that holds here and that no final block carries yet. */
  held: Transaction | null = null
  #anchored: string | null = null
  /** Checkpoints whose block has not been executed here yet, by the block's hash. */
  readonly #pending = new Map<string, { height: number; transaction: Transaction }>()
  /** One that this node has made, and that is not on its disk yet. */
  #unsaid: Transaction | null = null
  /** No anchor that this node has known is higher: who has a final block of this height has met them all. */
  newestHeight: number
  /** The height of the last checkpoint taken since the node started, or 0. */
  lastHeight = 0

  constructor(readonly desk: Desk) {
    this.newestHeight = desk.tree.final.height
  }

  /** What a block on this parent has to carry. Once only: a second time it would replace sets that are known by then. */
  toCarryOn(parent: BlockEntry): Transaction | null {
    const { tree } = this.desk
    const held = this.held
    return held === null || tree.path(tree.final, parent).some(entry => carries(entry, held)) ? null : held
  }

  /** For the mark of the final block: the anchor as long as no final block carries it. */
  kept(): { anchor?: string } {
    return this.held === null ? {} : { anchor: toHex(encode(Transaction, this.held)) }
  }

  /** At a start: the set that it names judges all that comes, from the first vote on. */
  restore(anchor: string | undefined, now: number): void {
    const bytes = anchor === undefined ? null : fromHex(anchor)
    const transaction = bytes === null ? null : decode(Transaction, bytes)
    const payload = transaction?.ok === true ? decode(ReanchorPayload, transaction.value.payload) : null
    if (transaction?.ok === true && payload?.ok === true) this.#hold(transaction.value, payload.value, this.desk.tree.final, now)
  }

  /** @param entry a block that is final by the anchor, or above it */
  #hold(transaction: Transaction, { height, hash, validators }: ReanchorPayload, entry: BlockEntry, now: number): void {
    this.newestHeight = Math.max(this.newestHeight, height)
    this.lastHeight = height
    this.#anchored = toHex(hash)
    this.held = transaction
    this.desk.rounds.anchor(entry, validators, block => carries(block, transaction), now)
  }

  /** A final block carries an anchor: perhaps an earlier one, in a tentative block that a later one has made final. */
  carried({ payload }: Transaction): void {
    if (this.held !== null && equalBytes(this.held.payload, payload)) this.held = null
  }

  /** A later state was taken over: whatever was declared final below is in it. */
  forget(): void {
    this.held = null
    this.#pending.clear()
    this.newestHeight = Math.max(this.newestHeight, this.desk.tree.final.height)
  }

  /** Blocks that a waiting checkpoint names and that are missing here, and the missing bodies on their branches. */
  missing(): string[] {
    const { tree } = this.desk
    return [...this.#pending.keys()].flatMap(hash => {
      const entry = tree.get(hash)
      if (entry === undefined) return [hash]
      const branch = tree.isAncestor(tree.final, entry) ? tree.path(tree.final, entry) : [entry]
      return branch.filter(({ transactions }) => transactions === null).map(block => block.hash)
    })
  }

  /** Does this block carry an anchor by the authority? Then it changes the set that later certificates are judged by. */
  isIn({ transactions }: Block): boolean {
    return transactions.some(({ kind, sender }) => kind === TX_REANCHOR && isAuthority(this.desk.genesis, sender))
  }

  /** A block may carry the authority's anchor of its own parent: that decides which votes for it count. */
  find(entry: BlockEntry, now: number): void {
    const anchor = entry.transactions?.find(({ kind }) => kind === TX_REANCHOR)
    if (anchor !== undefined) this.take(anchor, now)
  }

  /**
   * Takes waiting checkpoints, oldest first. Call it before the rules advance: they must not count
   * votes by the old set for a block that carries a checkpoint (R15).
   * @returns whether one has taken effect
   */
  retry(now: number): boolean {
    if (this.#pending.size === 0) return false
    const waiting = [...this.#pending.values()].sort((a, b) => a.height - b.height)
    this.#pending.clear()
    return waiting.map(({ transaction }) => this.take(transaction, now)).includes(null)
  }

  take(transaction: Transaction, now: number): Failure | null {
    const { desk } = this
    const payload = decode(ReanchorPayload, transaction.payload)
    if (!payload.ok) return payload
    if (!isAuthority(desk.genesis, transaction.sender)) return fail('not-authority')
    const { height, hash, validators } = payload.value
    const key = toHex(hash)
    if (this.#anchored === key) {
      // The same anchor, signed again (see `renew`).
      const held = this.held
      if (held === null || !equalBytes(transaction.payload, held.payload) || transaction.nonce <= held.nonce) return fail('duplicate', 'that block is anchored')
      this.held = transaction
      return null
    }
    const { final } = desk.tree
    const finalThere = desk.finalAt(height)
    if (finalThere !== null && finalThere !== key) return this.#refuse(height, key)
    if (height < final.height) return fail('below-final')
    const entry = desk.tree.get(key)
    if (entry === undefined || desk.tree.stateOf(entry) === null) {
      if (this.#pending.size < MAX_PENDING) this.#pending.set(key, { height, transaction })
      return fail('unknown-parent')
    }
    if (!desk.tree.isAncestor(final, entry)) return this.#refuse(height, key)
    this.#hold(transaction, payload.value, entry, now)
    // A block that was final before goes to the disk no more, and the mark has to name the new set before anybody votes by it.
    if (entry === final) desk.effect({ type: 'commit', batch: { ...EMPTY_BATCH, final: { height, hash: key, ...this.kept() } } })
    desk.touchAt = 0
    desk.event({ kind: 'anchored', height, hash: key, validators: validators.length })
    return null
  }

  #refuse(height: number, hash: string): Failure {
    this.desk.event({ kind: 'anchor-refused', height, hash })
    return fail('conflicts-with-final', 'the anchored block does not descend from what is final here')
  }

  /**
   * An anchor has a nonce like any transaction, and a block that was made before it was known may have used that one for something else. Its author then signs the same
   * anchor again: until a block carries it, nobody who catches up can know the new set.
   */
  renew(): void {
    const { desk } = this
    const held = this.toCarryOn(desk.head)
    const own = desk.agent(desk.publicKey)
    if (held === null || own === null || !isAuthority(desk.genesis, desk.publicKey) || own.nonce <= held.nonce) return
    this.held = signTransaction(desk.networkId, { ...held, nonce: own.nonce }, desk.signer)
    desk.publish('tx', 'transaction', this.held)
  }

  /**
   * The authority's act: a block becomes final, and those who were heard from lately validate from there
   * on. It is said once it is on the disk (`tell`): an authority that forgot it could make another one.
   * @param order left out: the own head, and everybody who is here
   */
  submit(now: number, order: AnchorOrder = { target: this.desk.head, without: new Set() }): Result<{ id: string }> {
    const transaction = this.#compose(now, order)
    if (!transaction.ok) return transaction
    const failure = this.take(transaction.value, now)
    if (failure !== null) return failure
    this.#unsaid = transaction.value
    if (!this.desk.knowsLeaving) this.tell()
    return ok({ id: toHex(transactionId(transaction.value)) })
  }

  /** The newest anchor, for whoever may have missed it; null: there is none, or it waits for the disk. */
  get told(): Transaction | null {
    return this.#unsaid === null ? this.held : null
  }

  /** An own anchor waits for the disk. */
  get isUnsaid(): boolean {
    return this.#unsaid !== null
  }

  /** All that was handed to the disk together with the own anchor is written. */
  tell(): void {
    if (this.#unsaid === null) return
    this.desk.publish('tx', 'transaction', this.#unsaid)
    this.#unsaid = null
  }

  #compose(now: number, { target, without }: AnchorOrder): Result<Transaction> {
    const { desk } = this
    if (!isAuthority(desk.genesis, desk.publicKey)) return fail('not-authority', 'only the key that opened this network can do that')
    let head = target
    // No honest chain is longer.
    while (head.height > desk.tree.final.height + MAX_TENTATIVE_HEIGHTS) head = desk.tree.get(head.parent)!
    const { state } = head
    assert(state !== null, 'the head has been executed')
    const own = state.agent(desk.publicKey)
    if (own === null || head.height === 0) return fail('too-early', 'there is no block yet')
    const since = desk.presentSince(now)
    const isHere = (key: string): boolean => desk.isPresent(key, since) && !without.has(key)
    const present = state.agents().filter(({ status, publicKey }) => status === AGENT_ACTIVE && isHere(toHex(publicKey)))
    // By the room's membership: where votes are earned, a key that costs nothing must not get one because others are gone.
    const voters = weighted(present, spaceOf(state), head.height, desk.genesis.membership).slice(0, MAX_VALIDATORS)
    const named = voters.map(({ agent, weight }) => ({ publicKey: agent.publicKey, weight }))
    const self = named.filter(({ publicKey }) => equalBytes(publicKey, desk.publicKey))
    // Two or three would be stopped by the next closed tab. The authority could anchor against them anyway, so it decides alone.
    const isFew = state.knowsLeaving && named.length < desk.genesis.minCommittee && self.length > 0
    // A key that had to keep silent until now may speak above its own anchor: better than nobody.
    const validators = isFew ? self : named.length > 0 ? named : [{ publicKey: desk.publicKey, weight: 1 }]
    const payload = encode(ReanchorPayload, { height: head.height, hash: head.hashBytes, validators })
    return ok(signTransaction(desk.networkId, { kind: TX_REANCHOR, sender: desk.publicKey, nonce: own.nonce, fee: 0n, payload }, desk.signer))
  }
}

/** Does this block carry that anchor, whichever of its signatures? */
function carries({ transactions }: BlockEntry, { payload }: Transaction): boolean {
  return transactions?.some(other => other.kind === TX_REANCHOR && equalBytes(other.payload, payload)) ?? false
}
