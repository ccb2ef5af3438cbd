import { describe, expect, it } from 'vitest'
import type { Transport } from '#shared/views/network'
import type { LinkProblem } from './diagnoseServerLink.ts'
import { DIAGNOSIS_INTERVAL_MS, GRACE_MS, ServerLinkMonitor, STABLE_LINK_MS } from './serverLinkMonitor.ts'

const STEP_MS = 250

function monitored(diagnose: () => Promise<LinkProblem | null>) {
  const monitor = new ServerLinkMonitor(diagnose)
  let now = 0
  /** Lets the node have links of these transports for a while, and returns the last state. */
  return async (transports: Transport[], ms: number) => {
    const peers = transports.map(transport => ({ transport }))
    for (const end = now + ms; now < end; now += STEP_MS) {
      monitor.observe(peers, now)
      await Promise.resolve()
    }
    return monitor.observe(peers, now)
  }
}

describe('ServerLinkMonitor', () => {
  it('sends no probe for a node that connects promptly', async () => {
    let probes = 0
    const run = monitored(async () => (probes++, null))
    expect(await run([], GRACE_MS / 2)).toEqual({ problem: 'connecting', isIsolated: true })
    expect(await run(['websocket'], 60_000)).toEqual({ problem: null, isIsolated: false })
    expect(probes).toBe(0)
  })

  it('names the current cause until the link is back', async () => {
    let cause: LinkProblem = 'portal'
    const run = monitored(async () => cause)
    expect(await run(['tab'], 2 * GRACE_MS)).toEqual({ problem: 'portal', isIsolated: true })
    cause = 'refused'
    expect(await run(['webrtc'], 2 * DIAGNOSIS_INTERVAL_MS)).toEqual({ problem: 'refused', isIsolated: false })
    expect((await run(['websocket'], 0)).problem).toBeNull()
  })

  it('stops blaming the connection when WebSockets work and the node still has no link', async () => {
    const run = monitored(async () => null)
    expect((await run([], 2 * GRACE_MS)).problem).toBe('connecting')
    expect((await run([], 2 * DIAGNOSIS_INTERVAL_MS)).problem).toBeNull()
  })

  it('discards a diagnosis that finishes after the node has connected', async () => {
    let finish!: (problem: LinkProblem) => void
    const run = monitored(() => new Promise(resolve => (finish = resolve)))
    await run([], 2 * GRACE_MS)
    await run(['websocket'], STABLE_LINK_MS)
    await run([], STEP_MS)
    finish('dropped')
    expect((await run([], STEP_MS)).problem).toBe('connecting')
  })

  it('reports links that are cut again and again, until one lasts', async () => {
    const run = monitored(async () => null)
    const seen = []
    for (let cuts = 0; cuts < 4; cuts++) {
      seen.push((await run(['websocket'], 5000)).problem)
      await run([], 500)
    }
    expect(seen).toEqual([null, null, null, 'cut'])
    expect((await run(['websocket'], STABLE_LINK_MS)).problem).toBeNull()
  })
})
