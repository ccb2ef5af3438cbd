/**
 * Loads a default testnet through the built library, in this process: in bursts, and steadily.
 * `QUORUMBLE_RELEASE` names the folder of a built release, with which the bursts are compared.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { findRelease } from '#e2e/support/release'
import { ensurePackageBuilt } from '#scripts/build/buildPackage'
import type * as Library from '#server/library/library'
import { median } from '../measure.ts'
import { formatDuration, formatNumber, formatRatio } from '../report.ts'
import type { Report, Row } from '../report.ts'

/** The sizes of the bursts. The ratios refer to the first. */
const BURSTS = [2000, 20_000]
/** A burst of this size runs first and is not reported, so that compilation does not count. */
const WARM_UP_TRANSFERS = 2000
/** A release and the current code take turns with bursts of this size, because the machine's speed drifts. */
const COMPARED_TRANSFERS = 8000
/** The number of such turns, whose median ratio is reported. */
const COMPARED_PAIRS = 7
/** The number of accounts that send, which is the most that a testnet funds. */
const ACCOUNTS = 100
/** The number of transfers that are pending at any time under steady load. It fills three blocks. */
const STEADY_TRANSFERS = 1500
/** The duration of the steady load unless `--minutes` is given. */
const DEFAULT_MINUTES = 2
/** The period that each row of the steady load describes. */
const MINUTE_MS = 60_000

/** Runs `work` on a new testnet. `send` makes the nth transfer, and resolves when that is final. */
async function withTestnet<T>(
  work: (send: (n: number) => Promise<unknown>) => Promise<T>,
  library = new URL('../../program/library.mjs', import.meta.url)
): Promise<T> {
  await ensurePackageBuilt()
  const { startTestnet } = (await import(library.href)) as typeof Library
  await using net = await startTestnet({ accounts: ACCOUNTS })
  const accountAt = (n: number) => net.accounts[n % ACCOUNTS]!
  return await work(n => net.transfer({ from: accountAt(n), to: accountAt(n + 1), amount: 1 }))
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
  const measure = (count: number, library?: URL) =>
    withTestnet(async send => {
      const elapsed = stopwatch()
      await Promise.all(Array.from({ length: count }, (_, n) => send(n)))
      return elapsed()
    }, library)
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
  const release = findRelease()
  if (release !== null) {
    const library = pathToFileURL(release.library)
    await measure(WARM_UP_TRANSFERS, library)
    const ratios: number[] = []
    while (ratios.length < COMPARED_PAIRS)
      ratios.push((await measure(COMPARED_TRANSFERS)).cpuMs / (await measure(COMPARED_TRANSFERS, library)).cpuMs)
    rows.push({
      what: `${COMPARED_TRANSFERS} at once, relative to release ${release.version}`,
      absolute: `${formatRatio(Math.min(...ratios))} to ${formatRatio(Math.max(...ratios))}`,
      ratio: formatRatio(median(ratios))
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
