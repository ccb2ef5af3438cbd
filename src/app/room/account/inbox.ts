/**
 * Turns the changes of the user's balance into receipts. A light node sees no blocks, and any node misses some
 * while its device sleeps. So the inbox remembers the last balance that it has explained, and reads blocks only
 * once the account has gained something.
 */
import type { ApiResult } from '#shared/apiResult'
import type { FinalBalance, OwnFunds, OwnTransaction, Payment, PaymentPage } from '#shared/chain/lookups'
import type { Hex } from '#shared/hex'
import { findPayments } from './findPayments.ts'
import type { Gain } from './findPayments.ts'
import type { Receipt } from '../../session/receipt.ts'
import { loadInbox, saveInbox } from './storedInbox.ts'

/** The most received payments that a page lists. Older ones are in the blocks. */
export const MAX_RECEIPTS = 30
/** After this many failed searches in a row, the blocks are taken to be pruned. */
const MAX_ATTEMPTS = 3
/** A balance that has not changed is stored again after this many blocks, which shortens the next search. */
const SAVE_BLOCKS = 16

export interface InboxNode {
  paymentsFrom(height: number): Promise<ApiResult<PaymentPage>>
  /** Resolves with '' if the name cannot be looked up. */
  nameOf(publicKey: Hex): Promise<string>
}

function costOf({ transaction: { kind, fields, fee } }: OwnTransaction): bigint {
  const movesUnits = kind === 'transfer' || kind === 'deposit' || (kind === 'interact' && fields.what === 'offer')
  return BigInt(fee) + (movesUnits ? BigInt(fields.amount) : 0n)
}

function gainBetween(before: FinalBalance, after: OwnFunds, own: readonly OwnTransaction[]): Gain {
  const known = own.filter(
    each => each.status === 'final' && each.height > before.height && each.height <= after.height
  )
  const spent = known.reduce((sum, each) => sum + costOf(each), 0n)
  const amount = BigInt(after.balance) - BigInt(before.balance) + spent
  // An imported key has sent more than its registration, although this node knows of nothing.
  const hasUnknownPast = before.height === (after.opening?.height ?? 0) && known.length === 0 && after.nonce > 1
  return { amount, since: before.height, until: after.height, mayHidePayments: amount < 0n || hasUnknownPast }
}

export class Inbox {
  readonly account: string
  private readonly node: InboxNode
  private readonly storage: Storage | null
  /** Newest first. */
  receipts: Receipt[]
  /** The newest block that may hold a payment which is not listed, or null if the inbox knows of no such block. */
  unreadUpTo: number | null
  #explained: FinalBalance | undefined
  #failures = 0

  /** @param account the room's id and the public key */
  constructor(account: string, node: InboxNode, storage: Storage | null) {
    this.account = account
    this.node = node
    this.storage = storage
    const stored = loadInbox(storage, account)
    this.receipts = stored?.receipts ?? []
    this.unreadUpTo = stored?.unreadUpTo ?? null
    this.#explained = stored?.explained
  }

  /**
   * Explains the balance in `funds`. Await one call before making the next.
   * @param own the node's own transactions, because what they spend could hide a payment
   * @returns the new receipts
   */
  async update(funds: OwnFunds, own: readonly OwnTransaction[]): Promise<Receipt[]> {
    const now = { height: funds.height, balance: funds.balance }
    // A founder's first balance is not known, so only its blocks can show what it has received.
    const before = (this.#explained ??= funds.opening ?? { height: 0, balance: now.balance })
    // A light node's proof can include a transaction before the node has found its block.
    const isSpendingKnown = own.every(
      each => each.status !== 'pending' || each.transaction.nonce >= funds.nonce || costOf(each) === 0n
    )
    if (now.height <= before.height || !isSpendingKnown) return []

    const gain = gainBetween(before, funds, own)
    const isUnchanged = gain.amount === 0n && now.balance === before.balance && !gain.mayHidePayments
    if (isUnchanged && now.height < before.height + SAVE_BLOCKS) return []
    const { payments, rest, hasFailed } = await findPayments(gain, height => this.node.paymentsFrom(height))
    if (hasFailed && ++this.#failures < MAX_ATTEMPTS) return []

    const found = await Promise.all(payments.slice(0, MAX_RECEIPTS).map(payment => this.#receiptFor(payment)))
    if (rest?.mayHidePayments === true) this.unreadUpTo = rest.until
    if (rest !== null && rest.amount > 0n)
      found.push({ id: `gain ${rest.until}`, amount: String(rest.amount), height: rest.until, payer: null })
    if (found.length > 0) this.receipts = [...found, ...this.receipts].slice(0, MAX_RECEIPTS)
    this.#explained = now
    this.#failures = 0
    const { account, receipts, unreadUpTo } = this
    saveInbox(this.storage, { account, explained: now, receipts, unreadUpTo })
    return found
  }

  async #receiptFor({ id, kind, from, amount, height, timestamp }: Payment): Promise<Receipt> {
    const name = await this.node.nameOf(from)
    return { id, amount, height, payer: { publicKey: from, name, timestamp, buysTrust: kind === 'offer' } }
  }
}
