/** @module-tag slow */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { describe, expect, it, vi } from 'vitest'
import { NodeRuntime } from '../../src/node/runtime/nodeRuntime'
import { startTestnet } from '../library/library'
import type { Testnet } from '../library/library'
import { advance, testnet, TESTNET_TEST } from '../testing/testnet'

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc') as () => void

const expectFreed = (reference: WeakRef<object>) =>
  expect
    .poll(() => {
      collectGarbage()
      return reference.deref() === undefined
    }, TESTNET_TEST)
    .toBe(true)

describe('a testnet', TESTNET_TEST, () => {
  it('keeps the listeners of a node across restarts, and ends them when it stops', async () => {
    const net = await testnet({ nodes: 1 })
    const node = net.nodes[0]!
    let seenHeight = 0
    node.subscribe(({ slices }) => (seenHeight = slices.status?.finalHeight ?? seenHeight))
    const unsubscribed = vi.fn()
    node.subscribe(unsubscribed)()
    const heights: number[] = []
    const loop = (async () => {
      for await (const { height } of node.finalBlocks(1)) heights.push(height)
    })()
    let target = Infinity
    const reached = node.until(({ finalHeight }) => finalHeight >= target)
    const never = node.until(() => false).catch((error: unknown) => error)

    await advance(net, 1)
    await net.crash(0)
    await expect(node.until(() => true)).rejects.toMatchObject({ code: 'crashed' })
    await net.restart(0)
    await net.restart(0)
    target = node.status().finalHeight + 2
    await reached
    await expect.poll(() => Math.min(seenHeight, heights.length), TESTNET_TEST).toBeGreaterThanOrEqual(target)

    await net.stop()
    await loop
    expect(heights).toEqual(heights.map((_, index) => index + 1))
    expect(await never).toMatchObject({ code: 'stopped' })
    expect(unsubscribed).not.toHaveBeenCalled()
  })

  it('frees its nodes when it stops, and the rest when the caller lets go of it', async () => {
    const open = NodeRuntime.open.bind(NodeRuntime)
    const parts: WeakRef<object>[] = []
    // A spy would keep the arguments and results in memory.
    NodeRuntime.open = async options => {
      NodeRuntime.open = open
      const node = await open(options)
      parts.push(new WeakRef(node), new WeakRef(options.store))
      return node
    }
    const held: Testnet[] = [await startTestnet({ nodes: 1, accounts: 1, timeoutMs: TESTNET_TEST.timeout })]
    const whole = new WeakRef(held[0]!)
    expect(await (await fetch(`${held[0]!.url}/metrics`)).text()).toContain('nodejs_gc_duration_seconds')
    held[0]!.nodes[0]!.subscribe(() => undefined)
    await held[0]!.stop()
    expect(parts).toHaveLength(2)
    for (const part of parts) await expectFreed(part)
    held.pop()
    await expectFreed(whole)
  })

  it('refuses the options, fields and arguments that it would ignore', async () => {
    const net = await testnet({ nodes: 1 })
    const [from, to] = net.accounts
    const transfer = { from, to, amount: 1 }
    const intent = { kind: 'transfer', to: to.publicKey, amount: '1' } as const
    const calls: [method: keyof Testnet, args: unknown[], message: string][] = [
      ['transfer', [{ ...transfer, fees: 3 }], "Unknown option 'fees'. The options are from, to, amount, fee, via,"],
      ['transfer', [{ ...transfer, nonce: 9 }], "Unknown option 'nonce'."],
      ['transfer', [transfer, { via: 0 }], 'takes no further argument (got { via: 0 }).'],
      ['submit', [from, intent, { node: 0 }], "Unknown option 'node'. The options are via, timeoutMs."],
      ['submit', [from, { ...intent, fees: '3' }], 'has no field “fees”. Its fields are to, amount, fee.'],
      ['balance', [from, { node: 9 }], 'balance(account) takes no further argument'],
      ['heal', [[0]], 'heal() takes no further argument'],
      ['crash', [0, 1], 'crash(node) takes no further argument (got 1).'],
      ['restart', [0, { wipe: true }], 'restart(node) takes no further argument'],
      ['setLatency', [5, [0], [1]], 'takes no further argument'],
      ['equivocate', [0, { on: false }], 'on must be true or false'],
      ['attach', [{ plot: 1 }], "Unknown option 'plot'."],
      ['attach', [{ agent: { config: '' } }], "Unknown option 'config'. The options are toml, script."],
      ['waitForHeight', [1, { via: 0 }], "Unknown option 'via'."],
      ['checkAgreement', [{ timeout: 5 }], "Unknown option 'timeout'. The options are timeoutMs."]
    ]
    for (const [method, args, message] of calls)
      await expect(Reflect.apply(net[method] as () => unknown, net, args), method).rejects.toMatchObject({
        code: 'bad-option',
        message: expect.stringContaining(message)
      })
    expect(await net.nodes[0]!.submit({ kind: 'heartbeat', fee: '1' } as never)).toMatchObject({ code: 'bad-intent' })
    await net.transfer({ ...transfer, fee: undefined, via: 0 })
    expect(await net.balance(to)).toBe('1001')
  })
})
