import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { TabTurns } from './tabTurns'
import type { Turn } from './tabTurns'

let turn: Turn | undefined
let chain: { height: number; provedNonce: number }

beforeEach(() => {
  vi.useFakeTimers()
  turn = undefined
  chain = { height: 1, provedNonce: 1 }
})
afterEach(() => vi.useRealTimers())

/** Returns a function that sends a transaction and resolves to its nonce. */
function openTab(slotName: string, updateTurn = async (change: (last?: Turn) => Turn) => (turn = change(turn))) {
  let signed = 0
  const nextNonce = () => Math.max(signed, chain.provedNonce)
  const turns = new TabTurns({ slotName, updateTurn, progress: () => ({ ...chain, nextNonce: nextNonce() }) })
  return () => turns.inTurn(async () => ({ ok: true, value: (signed = nextNonce() + 1) - 1 }))
}

it('lets one tab send without waiting for blocks', async () => {
  const send = openTab('a')
  expect(await Promise.all([send(), send()])).toMatchObject([{ value: 1 }, { value: 2 }])
})

it('holds a tab back until the transactions of another are final', async () => {
  const sent = Promise.all([openTab('a')(), openTab('b')()])
  await vi.advanceTimersByTimeAsync(5000)
  chain = { height: 2, provedNonce: 2 }
  await vi.advanceTimersByTimeAsync(1000)
  expect(await sent).toMatchObject([{ value: 1 }, { value: 2 }])
})

it('takes over from a tab whose transaction never arrives', async () => {
  await openTab('a')()
  const sent = openTab('b')()
  for (; chain.height < 12; chain.height++) await vi.advanceTimersByTimeAsync(1000)
  expect(await sent).toMatchObject({ value: 1 })
})

it('sends nothing while another tab is waiting for the room', async () => {
  await openTab('a')()
  const sent = openTab('b')()
  await vi.advanceTimersByTimeAsync(120_000)
  expect(await sent).toMatchObject({ ok: false, code: 'other-tab-pending' })
})

it('sends although storage fails', async () => {
  expect(await openTab('a', () => Promise.reject(new Error('full')))()).toMatchObject({ value: 1 })
})
