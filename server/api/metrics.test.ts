import { spawnSync } from 'node:child_process'
import { setImmediate } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { Registry } from '@prometheus-io/client'
import { findPromtool } from '#scripts/test/promtool'
import { scaledTimeout } from '#scripts/test/timeouts'
import { FakeNode } from '../testing/fakeNode.ts'
import { createMetrics } from './metrics.ts'
import type { ServerNode } from '../node/serverNode.ts'
import { RelayGate } from '../http/relayGate.ts'
import { processMetrics } from '../listener/processMetrics.ts'

it('reads each part of the node’s state only once per metrics scrape, and reads it afresh for the next scrape', async () => {
  const calls = { status: 0, slices: 0, mining: 0 }
  const node = {
    counters: { plotChallenges: 7 },
    status: () => ({
      height: ++calls.status,
      paused: null,
      finalHeight: 1,
      mempool: 0,
      room: { payout: null },
      roomAheadMs: 0,
      quorum: { validators: 1, weight: 1, present: 1 },
      peers: []
    }),
    slices: () => ({
      round: null,
      storage: { blocks: ++calls.slices, usedBytes: 1, problems: [], cache: { states: 0, hits: 0, misses: 0 } },
      info: {
        validation: { checkedHeight: 1, mismatch: null },
        worstGapMs: 0,
        signatures: {},
        verdicts: { accept: 0, ignore: 0, reject: 0, reasons: {} },
        deliveries: {}
      }
    }),
    mining: () => ({
      eligible_pool_size: ++calls.mining,
      my_slot: 0,
      claims_total: 0,
      blocks_produced: 0,
      winning_slots: []
    })
  }
  const metrics = createMetrics(() => node as unknown as ServerNode, new RelayGate(() => null))
  expect(await metrics.metrics()).toContain('quorumble_height 1\n')
  expect(calls).toEqual({ status: 1, slices: 1, mining: 1 })
  expect(await metrics.metrics()).toContain('event="plotChallenges"} 7')
  await setImmediate()
  expect(await metrics.metrics()).toContain('quorumble_store_blocks 2\n')
  expect(calls).toEqual({ status: 2, slices: 2, mining: 2 })
})

it('reports the followers of each feed and the traffic of the relay', async () => {
  const node = Object.assign(new FakeNode(), { followers: () => ({ blocks: 268, headers: 900 }) })
  const registry = createMetrics(() => node, { size: 0, traffic: () => ({ sent: 5000, received: 70 }) })
  await registry.metrics()
  expect((await registry.metrics()).split('\n')).toEqual(
    expect.arrayContaining([
      'quorumble_followers{feed="blocks"} 268',
      'quorumble_followers{feed="headers"} 900',
      'quorumble_relay_sent_bytes_total 5000',
      'quorumble_relay_received_bytes_total 70'
    ])
  )
})

describe('the Prometheus conventions', () => {
  /** Scrapes twice, so that a value that accumulates over scrapes shows. */
  async function scrape(counters: Record<string, number> = { votesCast: 9 }) {
    const node = Object.assign(new FakeNode(), { counters })
    const registry = Registry.merge([processMetrics(), createMetrics(() => node, new RelayGate(() => null))])
    await registry.metrics()
    const text = await registry.metrics()
    const families = [...text.matchAll(/^# HELP (\w+) (.*)\n# TYPE \1 (\w+)$/gm)].map(([, name, help, type]) => ({
      name: name!,
      help: help!,
      type: type!
    }))
    return { text, families }
  }

  it('hold for every name', async () => {
    const { text, families } = await scrape()
    expect(families).toHaveLength(text.match(/^# TYPE /gm)!.length)
    for (const { name, help, type } of families) {
      expect(name).toMatch(/^[a-z]+(_[a-z0-9]+)+$/)
      expect(name, 'times are in seconds and sizes in bytes').not.toMatch(/_(ms|milliseconds|minutes|[kmg]i?b)(_|$)/)
      expect(help, name).not.toBe('')
      expect(type === 'counter', `only counters end in _total: ${name}`).toBe(name.endsWith('_total'))
      if (help.includes('since the start')) expect(type, name).not.toBe('gauge')
    }
  })

  it('give a counter the node’s total, however often it is scraped', async () =>
    expect((await scrape()).text).toContain('quorumble_events_total{event="votesCast"} 9\n'))

  it('escape label values', async () =>
    expect((await scrape({ 'a"b\\c\nd': 1 })).text).toContain(String.raw`quorumble_events_total{event="a\"b\\c\nd"} 1`))

  it('pass `promtool check metrics`', { tags: 'slow', timeout: scaledTimeout(180_000) }, async ({ skip }) => {
    const promtool = findPromtool()
    if (promtool === undefined) return skip('promtool is not on the PATH. It comes with Prometheus.')
    const { text } = await scrape({ 'a"b\\c\nd': 1 })
    const { status, stdout, stderr } = spawnSync(promtool, ['check', 'metrics'], { input: text, encoding: 'utf8' })
    expect({ status, findings: `${stdout}${stderr}`.trim() }).toEqual({ status: 0, findings: '' })
  })
})
