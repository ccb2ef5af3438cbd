/** Loads a default testnet through the built library, in this process: in bursts, and steadily. */
import { setTimeout as pause } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { ensurePackageBuilt } from '../../scripts/build/buildPackage.mjs'
import type * as Library from '../../server/library/library'
import { formatDuration, formatNumber, formatRatio } from '../report'
import type { Report, Row } from '../report'

/** The sizes of the bursts. The ratios refer to the first. */
const BURSTS = [2000, 20_000]
/** A burst of this size runs first and is not reported, so that compilation does not count. */
const WARM_UP_TRANSFERS = 2000
/** The number of accounts that send, which is the most that a testnet funds. */
const ACCOUNTS = 100
/** The number of transfers that are pending at any time under steady load. It fills three blocks. */
const STEADY_TRANSFERS = 1500
/** The duration of the steady load unless `--minutes` is given. */
const DEFAULT_MINUTES = 2
/** The period that each row of the steady load describes. */
const MINUTE_MS = 60_000

/** Runs `work` on a new testnet. `send` makes the nth transfer, and resolves when that is final. */
async function withTestnet<T>(work: (send: (n: number) => Promise<unknown>) => Promise<T>): Promise<T> {
  await ensurePackageBuilt()
  const library = new URL('../../program/library.mjs', import.meta.url).href
  const { startTestnet } = (await import(library)) as typeof Library
  const net = await startTestnet({ accounts: ACCOUNTS })
  try {
    const accountAt = (n: number) => net.accounts[n % ACCOUNTS]!
    return await work(n => net.transfer({ from: accountAt(n), to: accountAt(n + 1), amount: 1 }))
  } finally {
    await net.stop()
  }
}

/** @returns a function that gives the wall time and the CPU time of all threads since this call */
function stopwatch(): () => { seconds: number; cpuMs: number } {
  const [startedAt, before] = [performance.now(), process.cpuUsage()]
  return () => {
    const { user, system } = process.cpuUsage(before)
    return { seconds: (performance.now() - startedAt) / 1000, cpuMs: (user + system) / 1000 }
  }
}

export async function burst(): Promise<Report> {
  const measure = (count: number) =>
    withTestnet(async send => {
      const elapsed = stopwatch()
      await Promise.all(Array.from({ length: count }, (_, n) => send(n)))
      return elapsed()
    })
  await measure(WARM_UP_TRANSFERS)
  const rows: Row[] = []
  let baseline: number | undefined
  for (const count of BURSTS) {
    const { seconds, cpuMs } = await measure(count)
    baseline ??= cpuMs / count
    rows.push({
      what: `${count} at once, all final after ${formatNumber(seconds)} s`,
      absolute: formatDuration(cpuMs / count),
      ratio: formatRatio(cpuMs / count / baseline)
    })
  }
  return { title: 'Bursts of transfers, CPU time per transfer', ratioOf: 'relative to the first', rows }
}

/** Describes the memory that is in use after a full collection. The stored blocks are buffers. */
function describeMemory(): string {
  setFlagsFromString('--expose-gc')
  const collectGarbage = runInNewContext('gc') as () => void
  collectGarbage()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return `heap ${formatNumber(heapUsed / 1e6)} MB, buffers ${formatNumber(arrayBuffers / 1e6)} MB`
}

export async function steady(options: { minutes?: string | undefined }): Promise<Report> {
  const minutes = Number(options.minutes ?? DEFAULT_MINUTES)
  if (!Number.isInteger(minutes) || minutes < 1)
    throw new Error(`--minutes is "${options.minutes}". Give a whole number of at least 1.`)
  const rows: Row[] = []
  await withTestnet(async send => {
    const load = { final: 0, isOn: true }
    const sendAgainAndAgain = async (n: number): Promise<void> => {
      for (; load.isOn; load.final++) await send(n)
    }
    const sending = Promise.all(Array.from({ length: STEADY_TRANSFERS }, (_, n) => sendAgainAndAgain(n)))
    let baseline: number | undefined
    for (let minute = 1; minute <= minutes; minute++) {
      const [before, elapsed] = [load.final, stopwatch()]
      // A transfer that fails ends the benchmark at once.
      await Promise.race([sending, pause(MINUTE_MS, null, { ref: false })])
      const [count, { seconds, cpuMs }] = [load.final - before, elapsed()]
      baseline ??= count / seconds
      const what = `minute ${minute}: ${formatDuration(cpuMs / count)} of CPU time each, ${describeMemory()}`
      const absolute = formatNumber(count / seconds)
      rows.push({ what, absolute, ratio: formatRatio(count / seconds / baseline) })
      console.log(`${what}, ${absolute} per second`)
    }
    load.isOn = false
    await sending
  })
  return { title: 'Steady load, final transfers per second', ratioOf: 'relative to the first', rows }
}
