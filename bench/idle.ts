/**
 * Measures how the CPU and memory use of an idle server depend on the number of stored blocks. The
 * server is alone in its room and produces a block every two seconds.
 *
 * Only the first blocks are real. The others are copies of an early block, written through the
 * server's own store, because only the store's size matters here and producing a chain that long
 * would take days.
 */
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { Status } from '#shared/views/status'
import { EMPTY_BATCH } from '#node/ports'
import { findFreePort } from '#platform/server/freePort'
import { openLevelStore } from '#platform/server/levelStore'
import { programFile } from '#scripts/build/testPrograms'
import { formatNumber, formatRatio } from './report.ts'
import type { Report } from './report.ts'
import { readMetrics } from './metrics.ts'

/**
 * The number of real blocks in the chain. It is enough for a first state snapshot, so the server
 * does not read the whole chain at start-up.
 */
const REAL_BLOCKS = 150
const FILLER_BLOCKS = 400_000
const BLOCKS_PER_BATCH = 1000
/**
 * The delay before the measurement, which lets the server collect its start-up garbage. MEASURED_MS
 * is the length of the measurement: six times the longest interval at which the server checks its
 * store.
 */
const SETTLING_MS = 20_000
const MEASURED_MS = 60_000
/**
 * The interval between memory samples. It is long because each sample costs the server a few
 * milliseconds.
 */
const MEMORY_SAMPLE_INTERVAL_MS = 10_000
const POLL_INTERVAL_MS = 1000

const spawnServer = async (data: string, ...options: string[]) => {
  const port = await findFreePort()
  const child = spawn(
    process.execPath,
    [await programFile('server'), '--port', String(port), '--data', data, ...options],
    {
      stdio: ['ignore', 'ignore', 'inherit']
    }
  )
  const url = `http://127.0.0.1:${port}`
  const until = async (condition: (status: Status) => boolean) => {
    for (;;) {
      const response = await fetch(`${url}/api/status`).catch(() => null)
      if (response?.ok === true && condition((await response.json()) as Status)) return
      if (child.exitCode !== null) throw new Error('The server exited unexpectedly.')
      await pause(POLL_INTERVAL_MS)
    }
  }
  const stop = async () => {
    child.kill('SIGTERM')
    await once(child, 'exit')
  }
  return { url, until, stop }
}

/** @returns the CPU use as a fraction of one core, and the peak memory in MB */
async function measureIdle(data: string) {
  const { url, until, stop } = await spawnServer(data, '--family', 'midnight', '--block-interval', '2000')
  await until(({ room }) => room.blockIntervalMs === 2000)
  await pause(SETTLING_MS)
  const cpuSeconds = async () => (await readMetrics(url))('process_cpu_seconds_total')
  const [before, at] = [await cpuSeconds(), performance.now()]
  let memory = 0
  while (performance.now() - at < MEASURED_MS) {
    await pause(MEMORY_SAMPLE_INTERVAL_MS)
    memory = Math.max(memory, (await readMetrics(url))('process_resident_memory_bytes') / 1e6)
  }
  const share = ((await cpuSeconds()) - before) / ((performance.now() - at) / 1000)
  await stop()
  return { share, memory }
}

async function addFillerBlocks(data: string) {
  const store = await openLevelStore(join(data, 'node'), null)
  const [block] = await store.range(1, 1)
  for (let written = 0; written < FILLER_BLOCKS; written += BLOCKS_PER_BATCH)
    await store.commit({
      ...EMPTY_BATCH,
      blocks: Array.from({ length: BLOCKS_PER_BATCH }, () => ({ ...block!, hash: randomBytes(32).toString('hex') }))
    })
  await store.close()
}

export async function idleServer(): Promise<Report> {
  await using data = await mkdtempDisposable(join(tmpdir(), 'quorumble-idle-'))
  const { until, stop } = await spawnServer(data.path, '--block-interval', '100')
  await until(({ finalHeight }) => finalHeight >= REAL_BLOCKS)
  await stop()
  const few = await measureIdle(data.path)
  await addFillerBlocks(data.path)
  const many = await measureIdle(data.path)
  const row = (what: string, { share, memory }: typeof few) => ({
    what,
    absolute: `${formatNumber(share * 100)} % of a core, ${formatNumber(memory)} MB`,
    ratio: formatRatio(share / few.share)
  })
  return {
    title: 'Idle server alone in its room, a block every 2 s',
    ratioOf: 'relative CPU time',
    rows: [row('about 200 blocks', few), row(`${FILLER_BLOCKS.toLocaleString('en')} more stored blocks`, many)]
  }
}
