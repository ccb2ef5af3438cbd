/**
 * The own agent of a light node: its record as it was proved last, its transactions until their
 * numbers are used, and its membership.
 */
import { equalBytes, toHex } from '../../core/bytes'
import { decode, encode } from '../../core/codec'
import { MAX_RANGE_BLOCKS, MAX_SUBMIT_TRANSACTIONS } from '../../core/limits'
import { checkName, nameToBytes } from '../../core/names'
import { fail, ok } from '../../core/result'
import type { Result } from '../../core/result'
import { AGENT_ACTIVE, RegisterPayload, TransferPayload } from '../../core/schema'
import type { AgentRecord, Block, Transaction } from '../../core/schema'
import { signTransaction, transactionId } from '../../core/signing'
import { mayRegister } from '../../core/state/rule'
import {
  TX_ALLIANCE,
  TX_ALLIANCE_BREAK,
  TX_ALLIANCE_SIGN,
  TX_CUSTOM,
  TX_LEAVE,
  TX_MEME,
  TX_REACT,
  TX_REGISTER,
  TX_SOCIAL,
  TX_TRANSFER
} from '../../core/state/transactions'
import type { Intent } from '../messages'
import type { PeerId } from '../ports'
import { leadTo } from './linked'
import type { LightDesk } from './lightDesk'

/** Own transactions that wait: what a mempool takes of one sender. */
const MAX_OWN = 64
/** Block intervals after which waiting own transactions are handed to a peer again. */
const RESUBMIT_INTERVALS = 2
/** Peers that are asked which transaction has used a number, one per block interval. */
const MAX_ASKED = 5

const NOT_LIGHT = fail('light', 'a light node makes no blocks and does not vote')
/** What makes sense without blocks and votes of one's own. */
const SENT: ReadonlySet<number> = new Set([TX_TRANSFER, TX_MEME, TX_REACT, TX_ALLIANCE, TX_ALLIANCE_SIGN, TX_ALLIANCE_BREAK, TX_SOCIAL, TX_CUSTOM])
/**
 * Blocks after which the next transaction in line counts as refused: the chain takes it within a few, or never.
 * All behind it would wait for ever.
 */
const REFUSED_AFTER_BLOCKS = 16

/** A final block, by a proof that is believed. */
interface Place {
  height: number
  hash: Uint8Array
}

/** What a transaction takes from its sender. */
function costOf({ kind, fee, payload }: Pick<Transaction, 'kind' | 'fee' | 'payload'>): bigint {
  const transfer = kind === TX_TRANSFER ? decode(TransferPayload, payload) : null
  return fee + (transfer?.ok ? transfer.value.amount : 0n)
}

export class Account {
  /**
   * As far as it was proved; `record` is null when the registry was seen without it. Null before.
   */
  known: { record: AgentRecord | null; height: number } | null = null
  /** Those whose numbers are free yet, as far as is known. */
  waiting: Transaction[] = []
  /**
   * Those whose numbers were used since the block `after`, by themselves or by others, and how many
   * peers were asked which.
   */
  #used: { transactions: Transaction[]; after: number; until: Place; asked: number } | null = null
  #resubmitAt = 0
  /** Height since which the first of those waiting is the next in line. */
  #nextSince = 0

  /** @param name to register under; null: it does not by itself */
  constructor(
    readonly desk: LightDesk,
    readonly name: string | null
  ) {}

  /** @param at the block after which the record is so */
  note(record: AgentRecord | null, at: Place): void {
    const after = this.known?.height ?? 0
    if (at.height < after) return
    this.known = { record, height: at.height }
    const nonce = record?.nonce ?? 0
    const used = this.waiting.filter(transaction => transaction.nonce < nonce)
    if (used.length === 0) return this.#letGo(at.height)
    this.waiting = this.waiting.filter(transaction => transaction.nonce >= nonce)
    this.#nextSince = at.height
    this.#used = { transactions: [...(this.#used?.transactions ?? []), ...used], after: this.#used?.after ?? after, until: at, asked: 0 }
  }

  /** The chain does not take the next one in line: somebody was faster, or an offer is gone. Those behind it move up. */
  #letGo(height: number): void {
    const [refused, ...behind] = this.waiting
    if (refused === undefined || height - this.#nextSince <= REFUSED_AFTER_BLOCKS) return
    const { network, signer } = this.desk
    this.#nextSince = height
    this.waiting = behind.map(({ signature: _, ...transaction }) =>
      signTransaction(network.networkId, { ...transaction, nonce: transaction.nonce - 1 }, signer)
    )
    this.#resubmitAt = 0
    this.desk.event({ kind: 'refused', id: toHex(transactionId(refused)) })
  }

  /** Several peers say that there is nobody of this key. */
  noteNobody(): void {
    this.known ??= { record: null, height: 0 }
  }

  // -------------------------------------------------------------------------------------- outcome

  /**
   * A used number does not say by whom: this node before it was reloaded, or another tab with this
   * key, may have signed another transaction. The blocks say it.
   */
  askOutcome(peer: PeerId): void {
    const used = this.#used
    if (used === null || this.desk.inFlight('rangeRequest')) return
    if (used.asked++ >= MAX_ASKED) return this.#tell(used.transactions, [])
    const from = Math.max(used.after + 1, used.until.height - MAX_RANGE_BLOCKS + 1)
    const count = used.until.height - from + 1
    this.desk.ask(peer, 'rangeRequest', { from, count: MAX_RANGE_BLOCKS }, answer => {
      const blocks = answer.ok ? answer.value.blocks.slice(0, count) : []
      // Nobody's fault: its disk may be a little behind, or has let go of them.
      if (blocks.length < count || this.#used !== used) return
      if (leadTo(this.desk.network.networkId, used.until.hash, blocks)) this.#tell(used.transactions, blocks)
      else this.desk.doubt(peer, 'other-block')
    })
  }

  #tell(used: readonly Transaction[], blocks: readonly Block[]): void {
    this.#used = null
    const { publicKey } = this.desk.signer
    const final = blocks.flatMap(({ transactions }) => transactions.filter(({ sender }) => equalBytes(sender, publicKey)))
    for (const transaction of used) {
      const id = toHex(transactionId(transaction))
      const there = final.find(({ nonce }) => nonce === transaction.nonce)
      this.desk.event({ kind: there === undefined ? 'unclear' : toHex(transactionId(there)) === id ? 'included' : 'replaced', id })
    }
  }

  // ------------------------------------------------------------------------------------- new ones

  submit(intent: Intent, now: number): Result<{ id: string }> {
    const record = this.known?.record ?? null
    switch (intent.kind) {
      case 'compose': {
        const { transaction: kind, fee = 0n, payload } = intent
        if (!SENT.has(kind)) return NOT_LIGHT
        if (record === null) return fail('unknown-sender')
        const cost = [...this.waiting, { kind, fee, payload }].reduce((sum, each) => sum + costOf(each), 0n)
        return record.balance < cost ? fail('insufficient-balance') : this.#send(kind, fee, payload, now)
      }
      case 'leave':
        return record?.status === AGENT_ACTIVE ? this.#send(TX_LEAVE, 0n, new Uint8Array(0), now) : fail('not-active')
      case 'register': {
        const name = checkName(intent.name)
        if (!name.ok) return name
        return record === null
          ? this.#send(TX_REGISTER, 0n, encode(RegisterPayload, { name: nameToBytes(name.value), personality: 0, traitsHash: new Uint8Array(32) }), now)
          : fail('already-registered')
      }
      default:
        return NOT_LIGHT
    }
  }

  #send(kind: number, fee: bigint, payload: Uint8Array, now: number): Result<{ id: string }> {
    const { network, signer } = this.desk
    if (this.waiting.length >= MAX_OWN) return fail('mempool-sender-full')
    const nonce = Math.max(this.known?.record?.nonce ?? 0, ...this.waiting.map(other => other.nonce + 1))
    const transaction = signTransaction(network.networkId, { kind, sender: signer.publicKey, nonce, fee, payload }, signer)
    if (this.waiting.length === 0) this.#nextSince = this.known?.height ?? 0
    this.waiting.push(transaction)
    this.desk.publish('tx', 'transaction', transaction)
    this.#resubmitAt = Math.min(this.#resubmitAt, now)
    return ok({ id: toHex(transactionId(transaction)) })
  }

  /**
   * Registers, for a balance; and leaves at once, so that no validator set counts on somebody who
   * does not vote.
   */
  keepMembership(now: number): void {
    if (this.name === null || this.known === null || this.waiting.length > 0) return
    const { record } = this.known
    if (record === null && mayRegister(this.desk.genesis, this.desk.signer.publicKey)) {
      if (this.submit({ kind: 'register', name: this.name }, now).ok) this.#send(TX_LEAVE, 0n, new Uint8Array(0), now)
    } else if (record?.status === AGENT_ACTIVE) this.#send(TX_LEAVE, 0n, new Uint8Array(0), now)
  }

  /**
   * Hands what waits to a peer now and then: gossip is never the only path.
   * @returns when to call again, this node's clock
   */
  resubmit(now: number, intervalMs: number): number {
    if (this.waiting.length === 0) return Infinity
    if (now < this.#resubmitAt) return this.#resubmitAt
    this.#resubmitAt = now + RESUBMIT_INTERVALS * intervalMs
    const peer = this.desk.nextFull()
    if (peer !== null) this.desk.ask(peer, 'submitRequest', { transactions: this.waiting.slice(0, MAX_SUBMIT_TRANSACTIONS) }, () => undefined)
    return this.#resubmitAt
  }
}
