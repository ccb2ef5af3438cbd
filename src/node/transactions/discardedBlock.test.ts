import { describe, expect, it } from 'vitest'
import { signTransaction } from '#core/crypto/signing'
import { signerAt } from '#core/testing/network'
import { TransactionJournal } from './journal.ts'
import { transferOf } from './payloads.ts'

const signer = signerAt(1)

describe('a payment that was final in block 118', () => {
  function paid() {
    const { transaction: kind, payload } = transferOf(signerAt(2).publicKey, 5n)
    const unsigned = { kind, sender: signer.publicKey, nonce: 1, fee: 0n, payload }
    const payment = signTransaction(new Uint8Array(32), unsigned, signer)
    const journal = new TransactionJournal(signer.publicKey)
    const id = journal.add(payment, { submittedAt: 0, byAgent: false, isHeld: false })
    journal.noteFinalBlock({ height: 118, hash: 'first', transactions: [payment] })
    return { journal, payment, outcome: () => journal.find(id).outcome }
  }

  it('stays final when the node meets that block again', () => {
    const { journal, outcome } = paid()
    journal.noteFinalBlock({ height: 117, hash: 'earlier', transactions: [] })
    journal.noteFinalBlock({ height: 118, hash: 'first', transactions: [] })
    expect(outcome()).toMatchObject({ status: 'final', blockHash: 'first' })
  })

  it('is pending again after a forced restart has replaced that block, until the new chain decides', () => {
    const { journal, outcome, payment } = paid()
    journal.noteFinalBlock({ height: 118, hash: 'second', transactions: [] })
    expect([outcome(), journal.inFlight.length]).toEqual([null, 1])
    journal.noteFinalBlock({ height: 119, hash: 'later', transactions: [payment] })
    expect(outcome()).toMatchObject({ status: 'final', height: 119 })
  })
})
