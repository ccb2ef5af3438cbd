import { expect, it } from 'vitest'
import type { OwnTransaction } from '#shared/chain/lookups'
import { makerOf } from './makerOf.ts'

const sent = (kind: string, fields: object, byAgent: boolean, status = 'final') =>
  ({ status, byAgent, transaction: { kind, fields } }) as OwnTransaction

it('tells what the agent did from what the user did, and ignores failed transactions', () => {
  const transactions = [
    sent('meme', { meme: 'aa' }, true, 'dropped'),
    sent('react', { meme: 'aa' }, true),
    sent('meme', { meme: 'aa' }, false),
    sent('propose-alliance', { alliance: 'bb' }, true)
  ]
  expect(makerOf(transactions, 'meme', 'aa')).toBe('user')
  expect(makerOf(transactions, 'propose-alliance', 'bb')).toBe('agent')
  expect(makerOf(transactions, 'meme', 'cc')).toBeNull()
})
