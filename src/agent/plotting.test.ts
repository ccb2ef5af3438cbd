import { describe, expect, it } from 'vitest'
import { AGENT_LEFT, AGENT_PENALISED } from '#core/schema'
import { plotRoot } from '#core/families/spacetime/plot'
import { AUTO_PLOT_LEAVES, plotIntent, plotSeedAt } from './plotting.ts'
import type { PlottingView } from './plotting.ts'
import { agentRecord } from '#core/testing/agents'

const record = agentRecord(new Uint8Array(32).fill(1), { nonce: 1, registeredAt: 1, lastHeartbeat: 10 })
const plot = {
  owner: record.publicKey,
  seed: plotSeedAt(0),
  leaves: 256,
  leafFunction: 1,
  root: new Uint8Array(32),
  registeredAt: 5
}
const view: PlottingView = {
  spaceCounts: true,
  record,
  own: () => [],
  counts: () => true,
  pending: () => false,
  leaving: false
}

describe('plotIntent', () => {
  it('requests the same small proof-of-space plot on every call', () => {
    expect(plotIntent(view)).toEqual({ seed: new Uint8Array(32), leaves: AUTO_PLOT_LEAVES })
    expect(plotIntent(view)).toEqual(plotIntent(view))
  })

  it.each<[string, Partial<PlottingView>]>([
    ['the room does not use space', { spaceCounts: false }],
    ['the agent is not registered', { record: null }],
    ['the agent has left', { record: { ...record, status: AGENT_LEFT } }],
    ['the agent is penalised', { record: { ...record, status: AGENT_PENALISED } }],
    ['the user has asked to leave', { leaving: true }],
    ['a plot registration is pending', { pending: () => true }],
    ['the agent already has a plot', { own: () => [plot] }]
  ])('requests no proof-of-space plot when %s', (_, change) => {
    expect(plotIntent({ ...view, ...change })).toBeNull()
  })

  it('requests a new proof-of-space plot when the existing plot is unusable under the current rules', () => {
    expect(plotIntent({ ...view, own: () => [plot], counts: ({ leafFunction }) => leafFunction === 2 })).toEqual({
      seed: plotSeedAt(1),
      leaves: AUTO_PLOT_LEAVES
    })
  })

  it('derives proof-of-space plots that differ for each sequence number and for each owner', () => {
    expect(new Set([0, 1, 256, 65_536].map(number => plotSeedAt(number).join())).size).toBe(4)
    expect(plotRoot(record.publicKey, plotSeedAt(0), 4)).not.toEqual(
      plotRoot(new Uint8Array(32).fill(2), plotSeedAt(0), 4)
    )
  })
})
