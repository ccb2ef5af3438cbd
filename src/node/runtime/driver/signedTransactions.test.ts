import { expect, it } from 'vitest'
import { signTransaction } from '#core/crypto/signing'
import { signerAt } from '#core/testing/network'
import { TX_LEAVE } from '#core/transactions/dispatcher'
import { ownStatus } from '../../views/ownTransactionView.ts'
import { fromAdoption, toSigned } from './signedTransactions.ts'

const signer = signerAt(1)
const unsigned = { kind: TX_LEAVE, sender: signer.publicKey, nonce: 1, fee: 0n, payload: new Uint8Array(0) }
const transaction = signTransaction(new Uint8Array(32), unsigned, signer)

it.each(['bad-recipient', 'insufficient-balance', 'already-reacted', 'rejected', 'not-included', 'nonce-used'])(
  'passes the reason %s of a failed transaction on to another tab',
  code => {
    const outcome = { status: 'failed', reason: { code, detail: '' }, replacedBy: 'ab' }
    const reported = ownStatus({ id: 'cd', transaction, outcome }, () => 'sent')
    const adopted = fromAdoption({ signed: toSigned(transaction), submittedAt: 0, outcome: reported })
    expect(adopted?.outcome).toEqual(outcome)
  }
)
