/** @module-tag slow */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { FAMILIES } from '#core/families/registry'
import { startNode, startTestnet } from '../library/library.ts'
import type { TestnetOptions } from '../library/library.ts'
import { advance, balances, testnet, TESTNET_TEST } from '../testing/testnet.ts'

describe('startTestnet', TESTNET_TEST, () => {
  it('runs side by side, with keys from the seed and validators that vote from block 1', async () => {
    const [first, same, other] = await Promise.all([
      testnet(),
      testnet({ nodes: 1, seed: '1' }),
      testnet({ nodes: 2, seed: 2 })
    ])
    const keysOf = (net: typeof first) => [net.nodes[0]!.publicKey, net.accounts[0].secretKey]
    expect(keysOf(same)).toEqual(keysOf(first))
    expect(new Set([...keysOf(other), ...keysOf(first)]).size).toBe(4)
    expect(new Set([first, same, other].flatMap(({ url, networkId }) => [url, networkId])).size).toBe(6)
    expect(first.nodes.map(node => node.status().validator)).toEqual([true, true, true, true])
    expect(await first.nodes[0]!.block(1)).toMatchObject({ value: { notarisation: { totalWeight: 4 } } })
    expect(await (await fetch(`${other.url}/api/status`)).json()).toMatchObject({ networkId: other.networkId })
    expect(await (await fetch(`${other.url}/metrics`)).text()).toContain('quorumble_')
    await expect(startTestnet({ port: first.port })).rejects.toMatchObject({ code: 'cannot-listen' })
  })

  it.each(FAMILIES.flatMap(({ name, modes }) => modes.map(mode => [name, mode])))(
    'keeps balances exact in %s, mode %s',
    async (family, mode) => {
      const net = await testnet({ family, mode })
      const [alice, bob] = net.accounts
      await net.transfer({ from: alice, to: bob, amount: 100, fee: 5 })
      await advance(net, 3)
      expect(await balances(net)).toEqual(['895', '1100', '1000'])
      expect(net.nodes[0]!.status()).toMatchObject({ family, mode, quorum: { validators: 4 } })
    }
  )

  it('resumes from its data folder, and refuses other settings or a second user', async () => {
    const data = await mkdtemp(join(tmpdir(), 'testnet-'))
    onTestFinished(() => rm(data, { recursive: true }))
    const first = await testnet({ data, nodes: 2, seed: 7 })
    const receipt = await first.transfer({ from: first.accounts[0], to: first.accounts[1], amount: 1 })
    await expect(startTestnet({ data })).rejects.toMatchObject({ code: 'bad-data' })
    for (const node of [0, 1]) await first.crash(node)
    await expect(startTestnet({ data })).rejects.toMatchObject({ code: 'bad-data' })
    await first.stop()
    await expect(startTestnet({ data, seed: 8 })).rejects.toThrow("was created with seed '7', not '8'")
    await expect(startTestnet({ data, nodes: 4 })).rejects.toThrow('was created with nodes 2, not 4')

    const again = await testnet({ data })
    expect([first.resumed, again.resumed, again.networkId]).toEqual([false, true, first.networkId])
    expect(await again.waitForHeight(receipt.height)).toMatchObject({ hash: receipt.blockHash })
    await again.transfer({ from: again.accounts[0], to: again.accounts[1], amount: 1 })
    expect(await balances(again)).toEqual(['998', '1002', '1000'])
    await again.stop()
    await writeFile(join(data, 'testnet.json'), '{')
    await expect(startTestnet({ data })).rejects.toThrow('testnet.json cannot be read')
  })

  it('lets a node join through the relay and follow the chain without a vote', async () => {
    const net = await testnet()
    const node = await startNode({ join: net.url })
    onTestFinished(() => node.stop())
    const { height } = await advance(net, 3)
    expect(await node.until(({ finalHeight }) => finalHeight >= height)).toMatchObject({ validator: false })

    await net.restart(0)
    const later = await advance(net, 3)
    await node.until(({ finalHeight }) => finalHeight >= later.height)
    expect(await node.block(later.height)).toMatchObject({ value: { hash: later.hash } })
  })

  it('attaches a miner that wins its share although the clock has fallen behind, and stops it with the testnet', async () => {
    const net = await testnet({ family: 'spacetime' })
    await expect(net.attach({ agent: { toml: '[' } })).rejects.toMatchObject({ code: 'cannot-attach' })
    const validator = net.nodes[0]!
    // The testnet's clock pauses while a listener blocks the thread, as it does on a busy machine.
    await validator.until(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3000) === 'timed-out')
    const miner = await net.attach({ name: 'Miner', plotBytes: 1 << 20 })
    const times = [validator, miner, validator].map(node => node.status().at)
    expect(times).toEqual(times.toSorted((a, b) => a - b))

    const countsFrom = async () => {
      const space = await miner.space()
      return space.ok ? space.value.plots[0]!.countsFrom : null
    }
    await expect.poll(countsFrom, TESTNET_TEST).not.toBeNull()
    const proposers: string[] = []
    for await (const { proposer } of validator.finalBlocks((await countsFrom())!))
      if (proposers.push(proposer) === 20) break
    // The miner has 97 % of the space, but loses a block whenever its scan is late.
    expect(proposers.filter(proposer => proposer === miner.status().publicKey).length).toBeGreaterThan(10)
    await net.stop()
    await expect(miner.until(() => false)).rejects.toThrow('stopped')
  })

  it('rejects pending and later calls when it stops, and frees its port', async () => {
    const net = await testnet({ nodes: 1 })
    const waiting = Promise.allSettled([net.waitForHeight(1e6), net.attach(), net.restart(0)])
    await Promise.all([net.stop(), net[Symbol.asyncDispose]()])
    expect((await waiting).slice(0, 2)).toMatchObject([
      { reason: { code: 'stopped' } },
      { reason: { code: 'stopped' } }
    ])
    await expect(net.restart(0)).rejects.toMatchObject({ code: 'stopped' })
    expect(net.nodes[0]!.running).toBe(false)
    expect((await testnet({ nodes: 1, port: net.port })).url).toBe(net.url)
  })

  it.each<[unknown, string]>([
    [{ nodes: 0 }, 'nodes must be an integer from 1 to 32 (got 0).'],
    [{ nodes: '4' }, "nodes must be an integer from 1 to 32 (got '4')."],
    [{ conflicts: 'coin' }, "conflicts must be one of majority, personality, influence (got 'coin')."],
    [{ log: true }, 'log must be one of off, error, warn, info (got true).'],
    [{ seed: 1.5 }, 'seed must be an integer or a non-empty string (got 1.5).'],
    [{ balance: -1 }, 'balance must be a whole number of thousandths'],
    [{ blockIntervalMs: 50 }, 'blockIntervalMs must be an integer from 100 to 60000 (got 50).'],
    [{ family: 'raft' }, 'family must be one of chaos, midnight, spacetime, vision (got "raft")'],
    [{ family: 'vision', mode: 'vrf' }, 'the mode of vision must be one of fixed, adaptive'],
    [{ parameters: { speed: 1 } }, 'midnight has no parameter "speed"'],
    [null, 'The options must be an object (got null).']
  ])('refuses the options %j', async (options, message) => {
    await expect(startTestnet(options as TestnetOptions)).rejects.toThrow(message)
  })
})
