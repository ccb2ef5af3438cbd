/**
 * Measures a phone-like Chromium tab from navigation until it has verified the final head of a
 * 10,000-block chain, served by a real archive node over loopback. The first run takes minutes to
 * generate the chain, which is then cached in `.cache/`.
 */
import { rm } from 'node:fs/promises'
import { LightTab } from '#e2e/support/lightTab'
import type { LightSyncStats } from '#e2e/support/lightTab'
import { longChain } from '#e2e/support/longChain'
import { startServer } from '#e2e/support/server'
import { startWireMeter } from '#e2e/support/wireMeter'
import { median } from './measure.ts'
import { formatDuration, formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const CHAIN = { blocks: 10_001, agents: 1_000, validators: 30, changes: 10, replaced: 3 }
/**
 * The number of fresh browser profiles to measure, and the number of repeat visits that each
 * profile makes.
 */
const PROFILES = 5
const RETURN_VISITS = 3
/**
 * The product's targets for verifying the chain's head: the time on a first visit, the time on a
 * repeat visit, and the download size.
 */
const COLD_TARGET_MS = 2_000
const WARM_TARGET_MS = 500
const TARGET_BYTES = 64 * 1024

export async function tab(): Promise<Report> {
  const chain = await longChain(CHAIN)
  const server = await startServer({ dataDir: chain.dataDir })
  const meter = await startWireMeter(server.port)
  const cold: LightSyncStats[] = []
  const warm: LightSyncStats[] = []
  try {
    for (let i = 0; i < PROFILES; i++) {
      const phone = await LightTab.open(meter, chain.height)
      try {
        cold.push(await phone.visit())
        for (let visit = 0; visit < RETURN_VISITS; visit++) {
          await phone.leave()
          warm.push(await phone.visit())
        }
      } finally {
        await phone.close()
      }
    }
  } finally {
    await meter.stop()
    await server.stop()
    await rm(chain.dataDir, { recursive: true, force: true })
  }
  if ([...cold, ...warm].some(({ hash }) => hash !== chain.hash))
    throw new Error('a tab verified a different head than the chain has')
  const ms = (
    what: string,
    all: readonly LightSyncStats[],
    pick: (stats: LightSyncStats) => number,
    target: number
  ): Row => {
    const medianMs = median(all.map(pick))
    return { what, absolute: formatDuration(medianMs), ratio: formatRatio(medianMs / target) }
  }
  const bytes = (what: string, all: readonly LightSyncStats[], pick: (stats: LightSyncStats) => number): Row => {
    const max = Math.max(...all.map(pick))
    return { what, absolute: `${formatNumber(max / 1024)} KiB`, ratio: formatRatio(max / TARGET_BYTES) }
  }
  return {
    title: `Light tab: ${chain.height} blocks, ${CHAIN.agents} agents, ${CHAIN.validators} validators, ${CHAIN.changes} set changes; medians of ${cold.length} first and ${warm.length} return visits`,
    ratioOf: 'vs target',
    rows: [
      ms('first visit: final head verified', cold, each => each.headMs, COLD_TARGET_MS),
      ms('  of which page load', cold, each => each.pageMs, COLD_TARGET_MS),
      bytes('  peer replies, maximum', cold, each => each.answerBytes),
      bytes('  total WebSocket traffic, maximum', cold, each => each.wireBytes),
      ms('return visit: final head verified', warm, each => each.headMs, WARM_TARGET_MS),
      ms('  a peer has confirmed that it is the newest', warm, each => each.newestMs, WARM_TARGET_MS),
      bytes('  total WebSocket traffic, maximum', warm, each => each.wireBytes)
    ]
  }
}
