import { describe, expect, it } from 'vitest'
import { clockRow, directLinksRow, pageRow, storageRow, summaryOf, webSocketRow } from './checkRows.ts'
import type { LinkProblem } from './diagnoseServerLink.ts'
import type { PageOutcome } from './probePage.ts'

const page = (outcome: PageOutcome) => pageRow({ outcome, elapsedMs: 5, clockAheadMs: 0 }, 'host')
const link = (problem: LinkProblem | null) => ({ problem, host: 'host', elapsedMs: 5 })
const healthy = {
  page: page('server'),
  webSocket: webSocketRow(link(null), page('server'), true),
  directLinks: directLinksRow('works', [{ transport: 'webrtc', sinceS: 1 }], true),
  storage: storageRow({ outcome: 'works', freeBytes: null }),
  clock: clockRow(900)
}

describe('the rows of the connection check', () => {
  it('passes direct links only when the node has one', () => {
    const verdict = (...ages: number[]) =>
      directLinksRow(
        'works',
        ages.map(sinceS => ({ transport: 'relayed', sinceS })),
        true
      ).verdict
    expect([verdict(), verdict(3), verdict(3, 60)]).toEqual(['untested', 'untested', 'warning'])
    expect(healthy.directLinks.verdict).toBe('ok')
  })

  it('reports a cause that stops both the page and the WebSocket once', () => {
    expect(webSocketRow(link('portal'), page('portal'), true).verdict).toBe('untested')
    expect(webSocketRow(link('refused'), page('server'), true).verdict).toBe('failure')
  })

  it('warns of storage that works but has almost no space', () => {
    expect(storageRow({ outcome: 'works', freeBytes: 1000 })).toMatchObject({ verdict: 'warning', result: 'full' })
  })

  it('summarises failures before warnings, and leaves out what works', () => {
    expect(summaryOf(healthy)).toEqual({ verdict: 'ok', heading: 'No problem found.', details: '' })
    const clock = clockRow(-3 * 3_600_000)
    expect(summaryOf({ ...healthy, clock }).verdict).toBe('warning')
    expect(summaryOf({ ...healthy, clock, webSocket: webSocketRow(link('cut'), healthy.page, true) })).toEqual({
      verdict: 'failure',
      heading: 'This device cannot reach the server.',
      details: 'WebSocket: cut after opening. Clock: 3 hours behind.'
    })
  })
})
