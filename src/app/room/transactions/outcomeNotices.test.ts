import { describe, expect, it } from 'vitest'
import type { OwnTransaction } from '#shared/chain/lookups'
import { AwaitedTransactions } from '../../session/node/awaitedTransactions.ts'
import { fakeStorage } from '../../testing/fakeStorage.ts'
import { outcomeNotices } from './outcomeNotices.ts'

const own = (id: string, status: OwnTransaction['status'], { kind = 'transfer', byAgent = false } = {}) =>
  ({
    id,
    status,
    byAgent,
    height: 7,
    message: 'Why.',
    transaction: { kind, fields: { to: 'ab' }, text: `Moth does ${id}` }
  }) as OwnTransaction
const tell = (awaited: AwaitedTransactions, ...listed: OwnTransaction[]) =>
  outcomeNotices(awaited.takeFinished(listed), id => id === 'visible')

describe('notices about the outcomes of transactions', () => {
  it('reports a failure once, even if it is found after a reload', () => {
    const storage = fakeStorage()
    new AwaitedTransactions(storage).add('a')
    const reloaded = new AwaitedTransactions(storage)
    expect(tell(reloaded, own('a', 'pending'))).toEqual([])
    expect(tell(reloaded, own('a', 'dropped'))).toEqual(['Failed: “Moth does a”. Why.'])
    expect(tell(reloaded, own('a', 'dropped'))).toEqual([])
    expect(tell(new AwaitedTransactions(storage), own('a', 'dropped'))).toEqual([])
  })

  it('reports a final transaction only if it is a payment whose form is out of sight', () => {
    const awaited = new AwaitedTransactions(null)
    for (const id of ['a', 'visible', 'meme']) awaited.add(id)
    const listed = [own('a', 'final'), own('visible', 'final'), own('meme', 'final', { kind: 'meme' })]
    expect(tell(awaited, ...listed)).toEqual(['Final in block #7: Moth does a.'])
  })

  it('leaves failed actions to an open application', () => {
    const failed = [own('a', 'dropped'), own('b', 'dropped', { kind: 'post' })]
    expect(outcomeNotices(failed, () => false, true)).toEqual(['Failed: “Moth does a”. Why.'])
    expect(outcomeNotices(failed, () => false)).toEqual([expect.stringContaining('2 transactions failed')])
  })

  it('says nothing about the agent’s transactions, or the leave that a closing tab sends', () => {
    const awaited = new AwaitedTransactions(null)
    for (const status of ['pending', 'dropped'] as const)
      expect(tell(awaited, own('a', status, { byAgent: true }), own('b', status, { kind: 'leave' }))).toEqual([])
  })

  it('sums up many failures in one notice', () => {
    const awaited = new AwaitedTransactions(null)
    const ids = Array.from({ length: 30 }, (_, i) => String(i))
    tell(awaited, ...ids.map(id => own(id, 'pending')))
    expect(tell(awaited, ...ids.map(id => own(id, 'dropped')))).toEqual([
      expect.stringMatching(/^30 transactions failed/)
    ])
  })

  it('keeps what another tab awaits, and ignores a damaged list', () => {
    const storage = fakeStorage(new Map([['quorumble.awaitedTransactions', '{"a":1}']]))
    const [first, second] = [new AwaitedTransactions(storage), new AwaitedTransactions(storage)]
    first.add('a')
    second.add('b')
    tell(first, own('a', 'final'))
    expect(['a', 'b'].filter(id => new AwaitedTransactions(storage).has(id))).toEqual(['b'])
  })
})
