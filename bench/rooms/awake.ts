/**
 * Compares an awake, idle room with a process of its own. That process is the release in `QUORUMBLE_RELEASE`, or else
 * the current code.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { findRelease } from '#e2e/support/release'
import { startServer } from '#e2e/support/server'
import type { RunningServer } from '#e2e/support/server'
import { median } from '../measure.ts'
import { formatNumber, formatRatio } from '../report.ts'
import type { Row } from '../report.ts'
import { makeRoom, statusOf, usageOf } from './measuredServer.ts'

const ROOMS = 20
/** The delay in which the servers collect the garbage of their start. */
const SETTLING_MS = 60_000
/** The readings of each server's memory, of which the median counts. */
const SAMPLES = 6
/** The pause before each reading. */
const SAMPLE_INTERVAL_MS = 10_000
/** The most memory that a room may take, as a part of its own process. */
const TARGET_PART = 0.1

async function idleUsage(server: RunningServer) {
  const before = await usageOf(server)
  const samples = []
  for (let i = 0; i < SAMPLES; i++) samples.push(await sleep(SAMPLE_INTERVAL_MS).then(() => usageOf(server)))
  const percent = (100 * (samples.at(-1)!.cpuMs - before.cpuMs)) / (SAMPLES * SAMPLE_INTERVAL_MS)
  return { megabytes: median(samples.map(({ megabytes }) => megabytes)), percent }
}

export async function awake(program: string): Promise<Row[]> {
  const release = findRelease()
  await using single = await startServer({ program: release?.serverProgram ?? program })
  await using bare = await startServer({ program })
  await using shared = await startServer({ program })
  for (let i = 0; i < ROOMS; i++) await statusOf(await makeRoom(shared, `Room ${i}`))
  await sleep(SETTLING_MS)
  const [own, none, many] = await Promise.all([idleUsage(single), idleUsage(bare), idleUsage(shared)])
  const added = { megabytes: (many.megabytes - none.megabytes) / ROOMS, percent: (many.percent - none.percent) / ROOMS }
  const row = (what: string, { megabytes, percent }: typeof own, ratio = ''): Row => ({
    what,
    absolute: `${formatNumber(megabytes)} MB, ${formatNumber(percent)} % of a core`,
    ratio
  })
  return [
    row(`an idle room in its own process (${release?.version ?? 'current code'})`, own),
    row('  the server with only its main room', none),
    row(`  each of ${ROOMS} further awake rooms`, added, formatRatio(added.megabytes / own.megabytes / TARGET_PART))
  ]
}
