/** @module-tag slow */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { describe, expect, it, vi } from 'vitest'
import { NodeRuntime } from '#node/runtime/nodeRuntime'
import { startTestnet } from '../library/library.ts'
import type { Testnet } from '../library/library.ts'
import { advance, testnet, TESTNET_TEST } from '../testing/testnet.ts'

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
})
