import { describe, expect, it } from 'vitest'
import { signTransaction } from '#core/crypto/signing'
import { signerAt } from '#core/testing/network'
import { TransactionJournal } from '#node/transactions/journal'
import { transferOf } from '#node/transactions/payloads'
import { OUTCOME_HEIGHTS, OutcomeChecks } from './outcomeChecks.ts'

const signer = signerAt(1)
function payment(nonce, amount) {
  const { transaction: kind, payload } = transferOf(signerAt(2).publicKey, amount)
  return signTransaction(new Uint8Array(32), { kind, sender: signer.publicKey, nonce, fee: 0n, payload }, signer)
}

/** A node that has accepted one payment. `see` shows the node a final block, which need not be the real one. */
function accepted() {
  const checks = new OutcomeChecks(height => `block ${height}`)
  const journal = new TransactionJournal(signer.publicKey)
  journal.add(payment(1, 5n), { submittedAt: 0, byAgent: false, isHeld: false })
  checks.checkJournal('node 1', journal)
  const see = (height, transactions) => {
    journal.noteFinalBlock({ height, hash: `block ${height}`, transactions })
    checks.checkJournal('node 1', journal)
  }
  return { checks, journal, see }
}

describe('the checks of outcomes', () => {
  it('accept a true report', () => {
    const { checks, see } = accepted()
    checks.checkFinalBlock(1, [payment(1, 5n)])
    see(1, [payment(1, 5n)])
    expect(checks.counts).toEqual({ final: 1, failed: 0 })
  })

  it('find a failed transaction that executes later', () => {
    const { checks, see } = accepted()
    see(1, [payment(1, 6n)])
    expect(() => checks.checkFinalBlock(2, [payment(1, 5n)])).toThrow(/^T1: .* failed, but block 2 executed it/)
  })

  it('find a transaction that is reported in a block that lacks it', () => {
    const { checks, see } = accepted()
    checks.checkFinalBlock(1, [])
    expect(() => see(1, [payment(1, 5n)])).toThrow(/^T1: .* of block 1, where it is not/)
  })

  it('find a payment that the node has signed again by itself', () => {
    const { checks } = accepted()
    expect(() => checks.checkFinalBlock(1, [payment(1, 6n), payment(2, 5n)])).toThrow(/^T1: .* again with nonce 2/)
  })

  it('find a transaction that stays pending', () => {
    const { checks, journal } = accepted()
    for (let i = 0; i < OUTCOME_HEIGHTS; i++) checks.checkProgress('node 1', journal)
    expect(() => checks.checkProgress('node 1', journal)).toThrow(/^T2: node 1 has no outcome/)
  })
})
