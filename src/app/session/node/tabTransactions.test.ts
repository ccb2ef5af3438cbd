import { expect, it } from 'vitest'
import { TabTransactions } from './tabTransactions.svelte.ts'

const PENDING = { id: 'ab', status: 'pending', tentative: null, byAgent: false, transaction: { kind: 'transfer' } }
const FINAL = { ...PENDING, status: 'final' }
const TRANSFER = { kind: 'transfer', to: 'cd', amount: '1' } as const

function openTab() {
  const view = { transactions: [] as object[] }
  const ask = async () => ({ ok: true, value: { id: PENDING.id, view: PENDING } })
  return { view, transactions: new TabTransactions({ view, ask } as never) }
}

it('shows what submit returned until an update lists the transaction, and keeps that from the caller', async () => {
  const { view, transactions } = openTab()
  expect(await transactions.submit(TRANSFER)).toEqual({ ok: true, value: { id: 'ab' } })
  expect(transactions.find('ab')).toBe(PENDING)
  view.transactions = [FINAL]
  expect(transactions.find('ab')).toBe(FINAL)
  expect(transactions.awaited.takeFinished([FINAL] as never)).toEqual([FINAL])
  view.transactions = []
  expect(transactions.find('ab')).toBeNull()
})

it('does not await a transaction whose outcome has overtaken the reply', async () => {
  const { view, transactions } = openTab()
  view.transactions = [FINAL]
  await transactions.submit(TRANSFER)
  expect(transactions.awaited.has('ab')).toBe(false)
})
