/** @module-tag slow */
import { describe, expect, it, vi } from 'vitest'
import { MAX_MEMPOOL_PER_SENDER, MAX_MEMPOOL_TRANSACTIONS } from '#core/limits'
import { signTransaction } from '../library/library.ts'
import { advance, balances, testnet, TESTNET_TEST } from '../testing/testnet.ts'

describe("a testnet's transactions", TESTNET_TEST, () => {
  it.each([1, 4])('numbers more concurrent transfers than a mempool holds, with %i nodes', async nodes => {
    const net = await testnet({ nodes })
    const [alice, bob] = net.accounts
    const receipts = await Promise.all(
      Array.from({ length: 150 }, () => net.transfer({ from: alice, to: bob, amount: 2n }))
    )
    expect(receipts.map(({ nonce }) => nonce - receipts[0]!.nonce)).toEqual([...receipts.keys()])
    expect(await balances(net)).toEqual(['700', '1300', '1000'])
    const { id, height, blockHash, index } = receipts.at(-1)!
    const found = await fetch(`${net.url}/api/transactions/${id}`)
    expect(await found.json()).toMatchObject({ status: 'final', height, blockHash, index })
  })

  it('makes a burst that would overflow the mempool wait, and finalises all of it', async () => {
    const net = await testnet({ nodes: 1, accounts: 80, timeoutMs: TESTNET_TEST.timeout })
    const count = net.accounts.length * MAX_MEMPOOL_PER_SENDER
    expect(count).toBeGreaterThan(MAX_MEMPOOL_TRANSACTIONS)
    let fullest = 0
    net.nodes[0]!.subscribe(() => void (fullest = Math.max(fullest, net.nodes[0]!.status().mempool)))
    const receipts = await Promise.all(
      Array.from({ length: count }, (_, i) =>
        net.transfer({ from: net.accounts[i % 80]!, to: net.accounts[(i + 1) % 80]!, amount: 1n })
      )
    )
    expect(new Set(receipts.map(({ id }) => id)).size).toBe(count)
    expect(fullest).toBeGreaterThan(0)
    expect(fullest).toBeLessThan(MAX_MEMPOOL_TRANSACTIONS)
  })

  it('gives the reason for a refusal, and accepts the same transfer once it is valid', async () => {
    const net = await testnet()
    const [alice, bob] = net.accounts
    const tooMuch = { from: alice, to: bob, amount: 1500 }
    await expect(net.transfer(tooMuch)).rejects.toMatchObject({ code: 'insufficient-balance' })
    await expect(net.transfer({ ...tooMuch, to: 'ab'.repeat(32) })).rejects.toMatchObject({ code: 'bad-recipient' })
    await expect(net.transfer({ ...tooMuch, amount: 0.5 })).rejects.toThrow('amount must be a whole number')
    await expect(net.transfer({ ...tooMuch, from: 'ab'.repeat(32) })).rejects.toThrow('has no key for')
    await expect(net.submit(alice, { kind: 'profile', status: 'active' })).rejects.toThrow('cannot become active')
    await expect(net.balance('ab'.repeat(32))).rejects.toMatchObject({ code: 'unknown-agent' })
    await net.transfer({ from: bob, to: alice, amount: 500 })
    await net.transfer(tooMuch)
    expect(await balances(net)).toEqual(['0', '2000', '1000'])
  })

  it('drops the transfers that overdraw an account, without blocking later ones', async () => {
    const net = await testnet()
    const [alice, bob] = net.accounts
    const outcomes = await Promise.all(
      [600, 600, 600, 300, 200, 100].map(amount =>
        net.transfer({ from: alice, to: bob, amount }).then(
          () => 'final',
          (error: unknown) => (error as { code: string }).code
        )
      )
    )
    const dropped = 'insufficient-balance'
    expect(outcomes).toEqual(['final', dropped, dropped, 'final', dropped, 'final'])
    await net.transfer({ from: bob, to: alice, amount: 2000 })
    await advance(net, 3)
    expect(await balances(net)).toEqual(['2000', '0', '1000'])
  })

  it('pays once, and resolves, when a node pays just after a restart that left it behind the chain', async () => {
    const net = await testnet()
    const [alice, bob] = net.accounts
    const payer = net.nodes[3]!
    const { id } = (await payer.submit({ kind: 'transfer', to: alice.publicKey, amount: '1' })).value
    await vi.waitUntil(async () => (await net.nodes[0]!.transaction(id)).ok, { interval: 1, ...TESTNET_TEST })
    await net.crash(3)
    await advance(net, 3)
    await net.partition([0, 1, 2], [3])
    await net.restart(3)
    const second = net.transfer({ from: payer, to: bob, amount: 777 })
    await vi.waitUntil(() => payer.transactions().length === 2, TESTNET_TEST)
    await net.heal()
    const receipt = await second
    await advance(net, 5)
    expect(await balances(net)).toEqual(['1001', '1777', '1000'])
    expect(payer.transactions()).toMatchObject([
      { id: receipt.id, status: 'final', height: receipt.height },
      { id, status: 'final' }
    ])
  })

  it('finalises payments that spend tentative ones, whichever side of the partition loses its blocks', async () => {
    const net = await testnet({ accounts: 4 })
    await net.partition([0, 1], [2, 3])
    const payments = []
    for (const via of [0, 2]) {
      const [payer, payee] = net.accounts.slice(via)
      payments.push(net.transfer({ from: payer, to: payee, amount: 900, via }))
      const { height } = net.nodes[via].status()
      await net.nodes[via].until(status => status.height >= height + 4)
      payments.push(net.transfer({ from: payee, to: payer, amount: 1800, via }))
      await net.nodes[via].until(status => status.height >= height + 6)
    }
    await net.heal()
    await Promise.all(payments)
    expect(await balances(net)).toEqual(['1900', '100', '1900', '100'])
  })

  it('submits other kinds from accounts and nodes, beside transactions signed elsewhere', async () => {
    const net = await testnet()
    const [alice, bob] = net.accounts
    const poll = { question: 'Lunch?', options: ['Yes', 'No'] }
    await net.submit(net.nodes[2]!, { kind: 'poll', ...poll })
    const { nonce } = await net.submit(alice, { kind: 'answer', option: 1, poll })
    const intent = { kind: 'transfer', to: bob.publicKey, amount: '10' } as const
    const signed = await signTransaction({ key: alice.key, networkId: net.networkId, nonce: nonce + 1, intent })
    const posted = await fetch(`${net.url}/api/transactions`, { method: 'POST', body: signed.ok ? signed.value : '' })
    expect(posted.ok).toBe(true)
    expect(await net.submit(alice, intent)).toMatchObject({ nonce: nonce + 2 })
    await net.transfer({ from: net.nodes[1]!, to: bob, amount: 3 })
    expect(await balances(net)).toEqual(['980', '1023', '1000'])
  })
})
