/**
 * Records the outcome of this node's turns to propose a block. Each turn gets a receipt before the
 * node proposes. The receipt is closed with the outcome and then retained for display.
 * Receipts exist only in memory. Equivocation is prevented by the vote record in the store (R6),
 * not by this ledger.
 */
import type { ClaimReceipt } from '../base/turnReports.ts'

/**
 * The number of proposer turn records (receipts) retained, which covers a few minutes in a small
 * room.
 */
export const MAX_RETAINED_CLAIMS = 100
/** The number of proposer turn records (receipts) shown in the mining status. */
const CLAIMS_SHOWN = 10
/**
 * The number of buckets in the histogram of final blocks by proposer rank: one for the primary, six
 * for backups, and one for all later ranks.
 */
const SLOT_BUCKETS = 8

/** The fields of a final block that the ledger needs. */
export interface FinalBlock {
  height: number
  hash: string
  /** The parent's hash, in hex. */
  parent: string
  rank: number
}

export class ClaimLedger {
  readonly #receipts = new Map<string, ClaimReceipt>()
  readonly #winningSlots: number[] = Array.from({ length: SLOT_BUCKETS }, () => 0)
  #claimed = 0
  #produced = 0

  /** The numbers of proposer turns claimed and of blocks published since the node started. */
  get totals(): { claimed: number; produced: number } {
    return { claimed: this.#claimed, produced: this.#produced }
  }

  /** The number of final blocks for each proposer rank since the node started. */
  get winningSlots(): readonly number[] {
    return this.#winningSlots
  }

  /**
   * @returns false if this node has already claimed this height on this parent, since only one
   *   attempt is allowed
   */
  recordClaim(claim: Pick<ClaimReceipt, 'winnerId' | 'height' | 'tipHash' | 'claimedAt' | 'slotIndex'>): boolean {
    if (this.isHeightClaimed(claim.height, claim.tipHash)) return false
    this.#receipts.set(keyOf(claim.height, claim.tipHash), { ...claim, status: 'claimed', hash: null, reason: null })
    this.#claimed++
    // A Map iterates in insertion order, so the oldest receipts are evicted first.
    for (const key of this.#receipts.keys()) if (this.#receipts.size > MAX_RETAINED_CLAIMS) this.#receipts.delete(key)
    return true
  }

  isHeightClaimed(height: number, tipHash: string): boolean {
    return this.#receipts.has(keyOf(height, tipHash))
  }

  /**
   * Records that this node has published the block of a claimed proposer turn.
   * @returns the turn's updated receipt, or null if there is no open claim
   */
  markProduced(height: number, tipHash: string, hash: string): ClaimReceipt | null {
    const receipt = this.#updateOpen(height, tipHash, { status: 'produced', hash })
    if (receipt !== null) this.#produced++
    return receipt
  }

  /**
   * Records the outcome of a claimed proposer turn and retains its receipt.
   * @returns the updated receipt, or null if there is no open claim
   */
  closeClaim(
    height: number,
    tipHash: string,
    status: 'accepted' | 'lost' | 'failed',
    reason: string | null = null
  ): ClaimReceipt | null {
    return this.#updateOpen(height, tipHash, { status, reason })
  }

  /**
   * Records the outcomes of this node's proposer turns at the heights of these final blocks. It
   * also counts the blocks by proposer rank.
   * @returns the receipts of those turns
   */
  settle(finals: readonly FinalBlock[]): ClaimReceipt[] {
    const closed: ClaimReceipt[] = []
    for (const final of finals) {
      this.#winningSlots[Math.min(final.rank, SLOT_BUCKETS - 1)]!++
      for (const receipt of this.#receipts.values()) {
        if (receipt.height !== final.height || !isOpen(receipt)) continue
        // This node's proposer turn has failed if it built on a different parent than the final
        // block did.
        const failed = receipt.tipHash !== final.parent
        const status = receipt.hash === final.hash ? 'accepted' : failed ? 'failed' : 'lost'
        const done = this.closeClaim(receipt.height, receipt.tipHash, status, failed ? 'tip-changed' : null)
        if (done !== null) closed.push(done)
      }
    }
    return closed
  }

  /** Returns the most recent receipts, newest first. */
  recent(count: number = CLAIMS_SHOWN): ClaimReceipt[] {
    return [...this.#receipts.values()].slice(-count).reverse()
  }

  #updateOpen(height: number, tipHash: string, change: Partial<ClaimReceipt>): ClaimReceipt | null {
    const receipt = this.#receipts.get(keyOf(height, tipHash))
    if (receipt === undefined || !isOpen(receipt)) return null
    const changed = { ...receipt, ...change }
    this.#receipts.set(keyOf(height, tipHash), changed)
    return changed
  }
}

function keyOf(height: number, tipHash: string): string {
  return `${height}/${tipHash}`
}

function isOpen({ status }: ClaimReceipt): boolean {
  return status === 'claimed' || status === 'produced'
}
