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
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { Status } from '../src/bridge/views'
import { EMPTY_BATCH } from '../src/node/ports'
import { freePort } from '../src/platform/headless/freePort'
import { openLevelStore } from '../src/platform/headless/levelStore'
import { programFile } from '../scripts/lib/programs.mjs'
import { figure, times } from './report'
import type { Report } from './report'

/** Enough to pass the first snapshot, which bounds what the server reads at start-up. */
const OWN_BLOCKS = 150
const MORE_BLOCKS = 400_000
const AT_ONCE = 1000
/**
 * The measurement begins once start-up garbage has been collected. It lasts six times the longest
 * interval between two of the server's store checks.
 */
const SETTLING_MS = 20_000
const MEASURED_MS = 60_000
/** Memory is sampled rarely, because each sample costs the server a few milliseconds. */
const MEMORY_EVERY_MS = 10_000
const LOOK_EVERY_MS = 1000

const started = async (data: string, ...options: string[]) => {
  const port = await freePort()
  const child = spawn(process.execPath, [await programFile('server'), '--port', String(port), '--data', data, ...options], {
    stdio: ['ignore', 'ignore', 'inherit']
  })
  const read = (path: string) => fetch(`http://127.0.0.1:${port}/${path}`)
  const until = async (holds: (status: Status) => boolean) => {
    for (;;) {
      const response = await read('api/status').catch(() => null)
      if (response?.ok === true && holds((await response.json()) as Status)) return
      if (child.exitCode !== null) throw new Error('The server exited unexpectedly.')
      await pause(LOOK_EVERY_MS)
    }
  }
  const metric = async () => {
    const text = await (await read('metrics')).text()
    return (name: string) => Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(text)![1])
  }
  const stop = async () => {
    child.kill('SIGTERM')
    await once(child, 'exit')
  }
  return { until, metric, stop }
}

/** @returns the CPU use as a fraction of one core, and the peak memory in MB */
async function idle(data: string) {
  const { until, metric, stop } = await started(data, '--family', 'midnight', '--block-interval', '2000')
  await until(({ room }) => room.blockIntervalMs === 2000)
  await pause(SETTLING_MS)
  const cpuSeconds = async () => (await metric())('process_cpu_seconds_total')
  const [before, at] = [await cpuSeconds(), performance.now()]
  let memory = 0
  while (performance.now() - at < MEASURED_MS) {
    await pause(MEMORY_EVERY_MS)
    memory = Math.max(memory, (await metric())('process_resident_memory_bytes') / 1e6)
  }
  const share = ((await cpuSeconds()) - before) / ((performance.now() - at) / 1000)
  await stop()
  return { share, memory }
}

async function fill(data: string) {
  const store = await openLevelStore(join(data, 'node'), null)
  const [block] = await store.range(1, 1)
  for (let written = 0; written < MORE_BLOCKS; written += AT_ONCE)
    await store.commit({ ...EMPTY_BATCH, blocks: Array.from({ length: AT_ONCE }, () => ({ ...block!, hash: randomBytes(32).toString('hex') })) })
  await store.close()
}

export async function idleServer(): Promise<Report> {
  const data = await mkdtemp(join(tmpdir(), 'quorumble-idle-'))
  try {
    const { until, stop } = await started(data, '--block-interval', '100')
    await until(({ finalHeight }) => finalHeight >= OWN_BLOCKS)
    await stop()
    const few = await idle(data)
    await fill(data)
    const many = await idle(data)
    const row = (what: string, { share, memory }: typeof few) => ({
      what,
      absolute: `${figure(share * 100)} % of a core, ${figure(memory)} MB`,
      ratio: times(share / few.share)
    })
    return {
      title: 'Idle server alone in its room, a block every 2 s',
      ratioOf: 'relative CPU time',
      rows: [row('about 200 blocks', few), row(`${MORE_BLOCKS.toLocaleString('en')} more stored blocks`, many)]
    }
  } finally {
    await rm(data, { recursive: true })
  }
}
