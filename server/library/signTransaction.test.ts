import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { fromHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { publicKeyOf } from '#core/crypto/ed25519'
import { Transaction } from '#core/schema'
import { writeKeyFile } from '#node/storage/keyFile'
import { newKey, signTransaction } from './signTransaction.ts'

const networkId = 'ab'.repeat(32)
const secretKey = new Uint8Array(32).fill(3)
const key = writeKeyFile({ secretKey, name: 'Ada' }, networkId, { height: 0, promises: 0 })

describe('signing without a node', () => {
  it('encodes a transaction with the given key and nonce', () => {
    const signed = signTransaction({
      key,
      networkId,
      nonce: 4,
      intent: { kind: 'transfer', to: 'cd'.repeat(32), amount: '1500', fee: '10' }
    })
    expect(signed.ok).toBe(true)
    const read = decode(Transaction, fromHex(signed.ok ? signed.value : '')!)
    expect(read).toMatchObject({ ok: true, value: { sender: publicKeyOf(secretKey), nonce: 4, fee: 10n } })
  })

  it('generates a different key each time, and rejects an invalid name or network id', () => {
    const keys = [1, 2].map(() => newKey({ name: 'Ben', networkId }))
    const senders = keys.map(each => {
      const signed = signTransaction({
        key: each.ok ? each.value : '',
        networkId,
        nonce: 0,
        intent: { kind: 'register', name: 'Ben' }
      })
      const read = decode(Transaction, fromHex(signed.ok ? signed.value : '')!)
      return read.ok ? read.value.sender.join() : read.detail
    })
    expect(new Set(senders).size).toBe(2)
    expect(newKey({ name: ' ', networkId })).toMatchObject({ ok: false, code: 'bad-name' })
    expect(newKey({ name: 'Ben', networkId: 'ab' })).toMatchObject({ ok: false, code: 'bad-network' })
  })

  it('says so if the chain stores only the start of a name', () => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    for (const name of ['a'.repeat(32), 'b'.repeat(33)]) newKey({ name, networkId })
    expect(warn.mock.calls.map(([text]) => text)).toEqual([expect.stringContaining(`as "${'b'.repeat(32)}"`)])
  })

  it.each([
    [{ key: 'no key' }, 'bad-key'],
    [{ networkId: 'ab' }, 'bad-network'],
    [{ intent: { kind: 'heartbeat' } }, 'needs-node'],
    [{ intent: { kind: 'transfer', to: 'x', amount: '1' } }, 'bad-recipient']
  ] as const)('refuses to sign, with an error code, when given the input %j', (wrong, code) => {
    const signed = signTransaction({ key, networkId, nonce: 0, intent: { kind: 'leave' }, ...wrong } as Parameters<
      typeof signTransaction
    >[0])
    expect(signed).toMatchObject({ ok: false, code })
  })
})
