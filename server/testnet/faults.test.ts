/** @module-tag slow */
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { FAMILIES } from '#core/families/registry'
import { advance, balances, finalHeights, testnet, TESTNET_TEST } from '../testing/testnet.ts'

describe("a testnet's faults", TESTNET_TEST, () => {
  it.each(FAMILIES.map(({ name }) => [name, name === 'midnight' ? 300 : 50] as const))(
    'finalises nothing in %s during an even split of %i intervals, and then resumes',
    async (family, intervals) => {
      const net = await testnet({ family, blockIntervalMs: 100 })
      const timeoutMs = 100 * intervals
      const [alice, bob, carol] = net.accounts
      await net.partition([0, 1], [2, 3])
      // Only a block that was notarised before the split can still become final.
      const limit = Math.max(...net.nodes.map(node => node.status().height))
      const transfers = await Promise.allSettled([
        net.transfer({ from: alice, to: carol, amount: 1, via: 0, timeoutMs }),
        net.transfer({ from: bob, to: carol, amount: 2, via: 3, timeoutMs })
      ])
      const message = expect.stringMatching(/still pending.*partitioned into \[0, 1\] and \[2, 3\]/) as string
      expect(transfers).toMatchObject([{ reason: { code: 'timeout', message } }, { reason: { code: 'timeout' } }])
      expect(Math.max(...finalHeights(net))).toBeLessThanOrEqual(limit)
      await net.heal()
      await Promise.all([alice, bob].map(from => net.transfer({ from, to: carol, amount: 10 })))
      await net.checkAgreement()
      expect(await balances(net)).toEqual(['989', '988', '1023'])
    }
  )

  it('keeps a validator in the set when it is cut off for longer than its heartbeat lasts', async () => {
    const net = await testnet({ mode: 'leader', blockIntervalMs: 100 })
    const [alice, bob] = net.accounts
    await net.partition([0])
    const { height } = await net.transfer({ from: alice, to: bob, amount: 1 })
    for (let step = 0; step < 4; step++) await advance(net, 42)
    expect(net.nodes[0]!.status().finalHeight).toBeLessThan(height)
    await expect(net.checkAgreement({ timeoutMs: 1 })).rejects.toMatchObject({ code: 'timeout' })
    // The new majority has a quorum only if node 0 catches up and votes.
    await net.partition([3])
    await net.transfer({ from: alice, to: bob, amount: 1 })
    await net.heal()
    await net.checkAgreement()
    expect(net.nodes.map(node => node.status().quorum.validators)).toEqual([4, 4, 4, 4])
    expect(await balances(net)).toEqual(['998', '1002', '1000'])
  })

  it('survives the crash of node 0, and of all nodes with a transfer pending', async () => {
    const net = await testnet()
    const transfer = { from: net.accounts[0], to: net.accounts[1], amount: 1 }
    await net.crash(0)
    expect((await fetch(`${net.url}/api/status`)).status).toBe(503)
    expect(() => net.nodes[0]!.status()).toThrow('Node 0 is not running. Start it with restart(0).')
    await expect(net.transfer({ ...transfer, via: 0 })).rejects.toMatchObject({ code: 'crashed' })
    await net.transfer(transfer)
    await net.crash(1)
    const pending = net.transfer(transfer)
    await sleep(500)
    await Promise.all([net.crash(2), net.crash(3)])
    for (const { index } of net.nodes) await net.restart(index)
    await pending
    await net.checkAgreement()
    expect((await fetch(`${net.url}/api/status`)).status).toBe(200)
    expect(await balances(net)).toEqual(['998', '1002', '1000'])
  })

  it('finalises blocks when the latency far exceeds the block interval', async () => {
    const net = await testnet()
    await net.setLatency(2000)
    await advance(net, 3)
    await net.setLatency(0)
    await advance(net, 3)
    expect((await net.checkAgreement()).height).toBeGreaterThan(6)
  })

  it('penalises a node that equivocates, and keeps one chain', async () => {
    const net = await testnet()
    await net.equivocate(3)
    const statusOf = async () => (await fetch(`${net.url}/api/agents/${net.nodes[3]!.publicKey}`)).json()
    await expect.poll(statusOf, TESTNET_TEST).toMatchObject({ status: 'penalised' })
    await advance(net, 5)
    await net.checkAgreement()
    expect(await balances(net)).toEqual(['1000', '1000', '1000'])
  })

  it('continues without two crashed validators if recovery is on', async () => {
    const net = await testnet({ recovery: true })
    await advance(net, 26)
    expect(net.nodes[0]!.status().quorum.validators).toBe(4)
    await Promise.all([net.crash(2), net.crash(3)])
    await net.transfer({ from: net.accounts[0], to: net.accounts[1], amount: 1 })
    await Promise.all([net.restart(2), net.restart(3)])
    await net.checkAgreement()
    expect(await balances(net)).toEqual(['999', '1001', '1000'])
  })

  it('finalises nothing while node 0 is down if recovery is on, and resumes when it returns', async () => {
    const net = await testnet({ recovery: true })
    await advance(net, 3)
    await net.crash(0)
    const transfer = net.transfer({ from: net.accounts[0], to: net.accounts[1], amount: 1 })
    const lag = () => net.nodes[1]!.status().height - net.nodes[1]!.status().finalHeight
    await expect.poll(lag, TESTNET_TEST).toBeGreaterThan(5)
    await net.restart(0)
    await transfer
    await net.checkAgreement()
  })

  it('continues without node 0 if recovery is on without an anchor', async () => {
    const net = await testnet({ recovery: true, anchor: false })
    await advance(net, 3)
    await net.crash(0)
    await net.transfer({ from: net.accounts[0], to: net.accounts[1], amount: 1 })
    await net.checkAgreement()
  })

  it('refuses faults that name no valid nodes', async () => {
    const net = await testnet({ nodes: 2 })
    await expect(net.crash(2)).rejects.toThrow('The node index must be an integer from 0 to 1 (got 2).')
    await expect(net.partition([0], [0, 1])).rejects.toThrow('Node 0 is listed twice.')
    await expect(net.partition([0, 1])).rejects.toThrow('at least two sides')
    await expect(net.partition(0 as never, 1 as never)).rejects.toThrow('must be an array of node indices (got 0)')
    await expect(net.setLatency(2001)).rejects.toThrow('The latency must be an integer from 0 to 2000')
    await expect(net.attach({ plotBytes: 1 << 20 })).rejects.toThrow('Plots have no use in the midnight family.')
  })
})
