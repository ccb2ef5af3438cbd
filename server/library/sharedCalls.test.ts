/**
 * Runs the calls that full and light nodes share against a testnet.
 * @module-tag slow
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { advance, testnet, TESTNET_TEST } from '../testing/testnet.ts'
import { newKey, signTransaction, startNode } from './library.ts'
import type { NodeOptions, Payment, Result, RunningNode, Testnet } from './library.ts'

function valueOf<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.message)
  return result.value
}

async function take(payments: AsyncIterable<Payment>, count: number): Promise<Payment[]> {
  const taken: Payment[] = []
  for await (const payment of payments) if (taken.push(payment) === count) break
  return taken
}

it('pays once for each run of a program that has a key and no data folder', TESTNET_TEST, async () => {
  const net = await testnet({ nodes: 1, blockIntervalMs: 1000 })
  const to = net.accounts[0].publicKey
  const key = valueOf(await newKey({ name: 'Kiosk', networkId: net.networkId }))
  const ids = new Set<string>()
  for (let run = 0; run < 3; run++) {
    const node = await startNode({ join: net.url, role: 'light', key })
    onTestFinished(() => node.stop())
    ids.add(valueOf(await node.submit({ kind: 'transfer', to, amount: '1' })).id)
    await node.stop()
  }
  expect(ids.size).toBe(3)
  await expect.poll(() => net.balance(to), TESTNET_TEST).toBe('1003')
})

it('starts a node whose agent, or the listener of its agent, is switched off', TESTNET_TEST, async () => {
  const net = await testnet({ nodes: 1 })
  for (const agent of [false, { toml: '', onMessage: null }] as const) {
    const node = await startNode({ join: net.url, agent })
    onTestFinished(() => node.stop())
    expect(await node.waitUntilCurrent()).toMatchObject({ ok: true })
  }
})

describe.each(['light', 'full'])('a %s node', role => {
  async function start(net: Testnet, data?: string): Promise<RunningNode> {
    const node = await startNode({ join: net.url, role, data } as NodeOptions)
    onTestFinished(() => node.stop())
    return node
  }

  it('waits for its transfer, and after a restart reports what it was paid meanwhile', TESTNET_TEST, async () => {
    const data = await mkdtemp(join(tmpdir(), 'quorumble-wallet-'))
    onTestFinished(() => rm(data, { recursive: true, force: true }))
    const net = await testnet({ nodes: 1, blockIntervalMs: 200 })
    const [ada, ben] = net.accounts
    const first = await start(net, data)
    const { publicKey: to } = valueOf(await first.waitUntilCurrent())
    const live = first.payments()
    expect(await first.account()).toMatchObject({ value: { publicKey: to } })
    const { id, height, blockHash, index } = await net.transfer({ from: ada, to, amount: 7 })
    const [seen] = await take(live, 1)
    expect(seen).toMatchObject({ id, kind: 'transfer', from: ada.publicKey, to, amount: '7', height, blockHash, index })

    const sent = valueOf(await first.submit({ kind: 'transfer', to: ben.publicKey, amount: '5' }))
    expect(await first.waitForTransaction(sent.id)).toMatchObject({ value: { id: sent.id, status: 'final' } })
    expect(await first.waitForTransaction('00'.repeat(32))).toMatchObject({ code: 'unknown-transaction' })
    await first.stop()
    expect(await first.waitUntilCurrent()).toMatchObject({ code: 'stopped' })

    await net.transfer({ from: ben, to, amount: 11 })
    await net.transfer({ from: ben, to: ada, amount: 1 })
    // More blocks than one reply holds, or than the node remembers the hashes of.
    await advance(net, 70)
    await net.submit(ada, { kind: 'interact', to, what: 'offer', amount: '13' })
    const again = await start(net, data)
    expect(await again.account()).toMatchObject({ value: { balance: await net.balance(to) } })
    expect(await take(again.payments({ after: seen }), 2)).toMatchObject([
      { kind: 'transfer', amount: '11' },
      { kind: 'offer', amount: '13' }
    ])

    const newcomer = await start(net)
    const history = await take(newcomer.payments({ to, fromHeight: 0 }), 3)
    expect(history.map(({ amount }) => amount)).toEqual(['7', '11', '13'])
  })

  it('counts each payment in the balance as soon as it is known to be final', TESTNET_TEST, async () => {
    const net = await testnet({ nodes: 1, blockIntervalMs: 400 })
    const [ada] = net.accounts
    const node = await start(net)
    const { publicKey: to } = valueOf(await node.waitUntilCurrent())
    let balance = BigInt(valueOf(await node.account()).balance)
    const received = node.payments()[Symbol.asyncIterator]()
    const expectBalance = async (height: number): Promise<void> => {
      const account = valueOf(await node.account())
      expect(account.height).toBeGreaterThanOrEqual(height)
      // A full node may also earn rewards.
      if (role === 'light') expect(account.balance).toBe(String(balance))
    }
    // Each payment is sent after an even and after an odd block, and an epoch has two.
    const waitForParity = (parity: number) => node.until(({ finalHeight }) => finalHeight % 2 === parity)
    for (const parity of [0, 1, 0, 1]) {
      await waitForParity(parity)
      const transfer = net.transfer({ from: ada, to, amount: 9 })
      const { height } = (await received.next()).value as Payment
      balance += 9n
      await expectBalance(height)
      await transfer

      await waitForParity(parity)
      const sent = valueOf(await node.submit({ kind: 'transfer', to: ada.publicKey, amount: '2', fee: '0' }))
      const paid = valueOf(await node.waitForTransaction(sent.id))
      balance -= 2n
      await expectBalance(paid.height)
    }
  })

  it('reads personality, reputation, trust and disputes as the API does, many at once', TESTNET_TEST, async () => {
    const net = await testnet({ nodes: 1 })
    const [ada, ben, cleo] = net.accounts
    const get = async (path: string): Promise<object> => (await fetch(`${net.url}/api/${path}`)).json() as object
    const node = await start(net)
    const accounts = await Promise.all(Array.from({ length: 300 }, () => node.account(ada.publicKey)))
    expect(accounts.filter(({ ok }) => !ok)).toEqual([])
    expect(await node.disputes()).toMatchObject({ value: { disputes: [] } })
    expect(await node.trust(ben.publicKey)).toMatchObject({ value: { trustedBy: [] } })
    expect(await node.trust('11'.repeat(32))).toMatchObject({ code: 'unknown-agent' })
    expect(await node.account(42 as never)).toMatchObject({ code: 'bad-agent-key' })

    await net.submit(ben, { kind: 'profile', personality: 'greedy' })
    await net.submit(ada, { kind: 'interact', to: ben.publicKey, what: 'oppose' })
    const [first, second] = await Promise.all(
      ['1', '2'].map(async amount => {
        const intent = { kind: 'transfer', to: ada.publicKey, amount } as const
        return valueOf(await signTransaction({ key: cleo.key, networkId: net.networkId, nonce: 9, intent }))
      })
    )
    await net.submit(ada, { kind: 'dispute-divergent', first: first!, second: second! })
    const [open] = valueOf(await net.nodes[0]!.disputes()).disputes
    const { height } = await net.submit(ben, { kind: 'judge', conflict: open!.id, choice: 'void' })
    await node.until(({ finalHeight }) => finalHeight >= height)

    const character = { personality: 'greedy', reputation: 500 }
    expect(valueOf(await node.account(ben.publicKey))).toMatchObject(character)
    expect(await get(`agents/${ben.publicKey}`)).toMatchObject(character)
    expect(await get('agents')).toMatchObject({ items: expect.arrayContaining([expect.objectContaining(character)]) })
    const trust = { trustedBy: [{ publicKey: ada.publicKey, trust: expect.toSatisfy((value: number) => value < 0) }] }
    expect(valueOf(await node.trust(ben.publicKey))).toMatchObject(trust)
    expect(await get(`trust/${ben.publicKey}`)).toMatchObject(trust)
    const opinions = expect.arrayContaining([{ publicKey: ben.publicKey, choice: 'void' }])
    const disputes = [{ id: open!.id, kind: 'divergent', subject: cleo.publicKey, openedBy: ada.publicKey, opinions }]
    expect(valueOf(await node.disputes())).toMatchObject({ disputes })
    expect(await get('disputes')).toMatchObject({ disputes })
  })
})
