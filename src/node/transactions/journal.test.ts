import { describe, expect, it } from 'vitest'
import type { Transaction } from '#core/schema'
import { TX_TRANSFER } from '#core/transactions/dispatcher'
import { idOf, TransactionJournal } from './journal.ts'

const KEY = new Uint8Array(32).fill(1)

const transferWith = (nonce: number, signatureByte = 0): Transaction => ({
  kind: TX_TRANSFER,
  sender: KEY,
  nonce,
  fee: 0n,
  payload: new Uint8Array(40),
  signature: new Uint8Array(64).fill(signatureByte)
})

/** Returns a journal of 200 transfers, one in each block. Another holder of the key has taken the nonce 1. */
function busyJournal(): TransactionJournal {
  const journal = new TransactionJournal(KEY)
  for (let nonce = 0; nonce < 200; nonce++) {
    journal.add(transferWith(nonce), { submittedAt: 0, byAgent: false, isHeld: false })
    journal.noteFinalBlock({ height: nonce + 1, hash: 'ab', transactions: [transferWith(nonce, nonce === 1 ? 9 : 0)] })
  }
  return journal
}

describe('a transaction that the journal no longer lists', () => {
  it('keeps its outcome', () => {
    const journal = busyJournal()
    const [paid, lost] = [idOf(transferWith(0)), idOf(transferWith(1))]
    expect(journal.find(paid)).toBeUndefined()
    expect(journal.receiptOf(paid)?.outcome).toEqual({ status: 'final', height: 1, blockHash: 'ab', index: 0 })
    expect(journal.receiptOf(lost)?.outcome).toMatchObject({ status: 'failed', replacedBy: idOf(transferWith(1, 9)) })
  })

  it('is neither sent nor searched for again when an outbox hands it back', () => {
    const journal = busyJournal()
    expect(journal.adopt({ transaction: transferWith(0), submittedAt: 0, outcome: null })).toBe(false)
    expect(journal.inFlight).toEqual([])
  })
})

describe('the sum that scripts have spent', () => {
  it('is stored when it changes, and read at the next start', () => {
    const journal = new TransactionJournal(KEY)
    const stored: string[] = []
    journal.scriptSpent = 1500
    journal.emitEffects({ effect: effect => effect.type === 'keepJournal' && stored.push(effect.text) })
    expect(stored.map(text => new TransactionJournal(KEY, text).scriptSpent)).toEqual([1500])
  })

  it('is zero in a journal of release 0.9.0, which is written back unchanged', () => {
    const text = '{"version":1,"nextNonce":4,"entries":[]}'
    expect(new TransactionJournal(KEY, text)).toMatchObject({ nextNonce: 4, scriptSpent: 0, text })
  })
})
