import { expect, it } from 'vitest'
import { fakeStorage } from '../../testing/fakeStorage.ts'
import { MAX_PAYMENT_REQUESTS } from './findPayments.ts'
import { Inbox, MAX_RECEIPTS } from './inbox.ts'
import { receiptLine } from './receiptLine.ts'

const GRANT = 100_000

/** A chain on which an account has registered in block 1, and the phone that holds its key. */
function room() {
  const storage = fakeStorage()
  const chain = { height: 1, balance: GRANT, nonce: 1, prunedBelow: 0, blocksPerReply: 64 }
  const payments: { height: number }[] = []
  const requests: number[] = []
  const node = {
    nameOf: async (key: string) => (key === 'fern' ? 'Fern' : ''),
    async paymentsFrom(from: number) {
      requests.push(from)
      if (from < chain.prunedBelow) return { ok: false, code: 'history-unavailable' }
      const nextHeight = Math.min(from + chain.blocksPerReply, chain.height + 1)
      const found = payments.filter(({ height }) => height >= from && height < nextHeight)
      return { ok: true, value: { payments: found, nextHeight } }
    }
  }
  let inbox = new Inbox('room/me', node, storage)
  const lines = (receipts: typeof inbox.receipts) =>
    receipts.map(each => receiptLine(each, { namesakeTagOf: () => undefined }).replace(/[\u2066-\u2069]/g, ''))
  return {
    chain,
    requests,
    storage,
    pay(amount: number, from = 'fern', kind = 'transfer') {
      const height = ++chain.height
      chain.balance += amount
      payments.push({ id: `${height}`, kind, from, amount: String(amount), height, index: 0, timestamp: 0 })
    },
    reload: (account = 'room/me') => (inbox = new Inbox(account, node, storage)),
    unreadUpTo: () => inbox.unreadUpTo,
    listed: () => lines(inbox.receipts),
    async news(own: object[] = [], opening: object | null = { height: 0, balance: String(GRANT) }) {
      return lines(await inbox.update({ ...chain, balance: String(chain.balance), opening }, own))
    }
  }
}

it('tells of a payment once, and still lists it after a reload, for its own account only', async () => {
  const { pay, news, reload, listed, chain } = room()
  pay(12_900)
  expect(await news()).toEqual(['Fern sent you 12.9 units.'])
  chain.height++
  expect(await news()).toEqual([])
  reload()
  expect(await news()).toEqual([])
  expect(listed()).toEqual(['Fern sent you 12.9 units.'])
  reload('another room/me')
  expect(listed()).toEqual([])
})

it('reads no block while nothing arrives, and only the last few for a fresh payment', async () => {
  const { pay, news, chain, requests } = room()
  chain.height = 5000
  await news()
  expect(requests).toEqual([])
  chain.height = 5200
  pay(1000)
  await news()
  expect(requests).toEqual([5198])
})

it.each([64, 10])('finds what arrived while the phone was locked, with %i blocks in a reply', async blocksPerReply => {
  const { pay, news, chain } = room()
  chain.blocksPerReply = blocksPerReply
  pay(1000)
  chain.height += 100
  pay(2500, '0123456789', 'offer')
  chain.height += 100
  expect(await news()).toEqual(['The key 01234567… paid you 2.5 units for your trust.', 'Fern sent you 1 unit.'])
})

it('notices a payment that the user’s own spending hides, once that is known to be final', async () => {
  const { pay, news, chain } = room()
  const transaction = { kind: 'transfer', nonce: chain.nonce++, fee: '100', fields: { amount: '4900' } }
  pay(5000)
  chain.balance -= 5000
  chain.height = 40
  expect(await news([{ status: 'pending', transaction }])).toEqual([])
  expect(await news([{ status: 'final', height: 3, transaction }])).toEqual(['Fern sent you 5 units.'])
})

it('does not take a reward for a payment', async () => {
  const { news, chain } = room()
  chain.height = 100
  chain.balance += 7000
  expect(await news()).toEqual([])
})

it('tries again after a failed request, and names no sender if the blocks are gone', async () => {
  const { pay, news, chain } = room()
  pay(1000)
  chain.prunedBelow = Infinity
  expect(await news()).toEqual([])
  chain.prunedBelow = 0
  expect(await news()).toEqual(['Fern sent you 1 unit.'])

  pay(12_900)
  chain.height = 99
  pay(2000)
  chain.prunedBelow = 90
  expect([await news(), await news()]).toEqual([[], []])
  expect(await news()).toEqual([
    'Fern sent you 2 units.',
    expect.stringMatching(/^12.9 units reached you in or before block #96, as payments or rewards/)
  ])
})

it('limits the search after a long absence, and the list', async () => {
  const { pay, news, listed, chain, requests } = room()
  pay(1000)
  chain.height = 100_000
  expect(await news()).toEqual([expect.stringMatching(/^1 unit reached you/)])
  expect(requests).toHaveLength(MAX_PAYMENT_REQUESTS)
  for (let i = 0; i < 2 * MAX_RECEIPTS; i++) pay(1000)
  await news()
  expect(listed()).toHaveLength(MAX_RECEIPTS)
})

it('finds the payments again if the stored list is damaged', async () => {
  const { pay, news, reload, storage } = room()
  pay(1000)
  await news()
  storage.setItem('quorumble.receipts', storage.getItem('quorumble.receipts')!.replace('"101000"', '"much"'))
  reload()
  expect(await news()).toEqual(['Fern sent you 1 unit.'])
})

it.each([1000, 3000, 9000])('lists the payments to an imported key that has spent %i elsewhere', async spent => {
  const { pay, news, chain, unreadUpTo } = room()
  pay(1000)
  chain.height += 200
  pay(2000)
  chain.balance -= spent
  chain.nonce++
  expect(await news()).toEqual(['Fern sent you 2 units.', 'Fern sent you 1 unit.'])
  expect(unreadUpTo()).toBeNull()
})

it('lists the payments to a founder’s imported key', async () => {
  const { pay, news, chain } = room()
  pay(1000)
  chain.nonce++
  expect(await news([], null)).toEqual(['Fern sent you 1 unit.'])
})

it('finds a payment that is hidden by what the key has since spent in another browser', async () => {
  const { pay, news, chain } = room()
  chain.height = 40
  await news()
  pay(1000)
  chain.balance -= 5000
  expect(await news()).toEqual(['Fern sent you 1 unit.'])
})

it('remembers which blocks of an imported key it could not search', async () => {
  const { pay, news, chain, reload, unreadUpTo } = room()
  pay(1000)
  chain.balance -= 5000
  chain.height = 100_000
  expect(await news()).toEqual([])
  reload()
  expect(unreadUpTo()).toBe(100_000 - 4 - 64 * (MAX_PAYMENT_REQUESTS - 1))
})
