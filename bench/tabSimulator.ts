/**
 * Benchmarks the simulator in a worker of a Chromium tab, with the real VRF and with every distinct
 * signature verified by the platform. There is one run for each combination of room size, consensus
 * family and block interval, with honest nodes and no faults. Every run starts a new worker, and
 * the time includes its start-up and the generation of keys and plots.
 */
import type { Browser } from 'playwright-core'
import { launchBrowser } from '../e2e/support/chromium'
import { openPage } from '../e2e/support/page'
import { startStaticServer } from '../e2e/support/staticServer'
import { FAMILIES } from '../src/core/families/registry'
import type { SimRun } from '../src/bridge/api'
import { formatNumber, formatRatio } from './report'
import type { Report, Row } from './report'
import { processesOf, threadTimes } from './threads'

/**
 * The room sizes and virtual durations to measure. The one-minute runs mostly measure start-up. The
 * five-minute run also reaches the first state snapshots if the block interval is short.
 */
const RUNS = [
  { nodes: 50, virtualSeconds: 60 },
  { nodes: 100, virtualSeconds: 60 },
  { nodes: 100, virtualSeconds: 300 }
]
/**
 * The block intervals to measure. They are the defaults of the consensus families: 2 s for the
 * vision family and 10 s for the others.
 */
const INTERVALS_MS = [10_000, 2000]
/** An unmeasured run that makes the page load the worker's files. */
const WARM_UP: SimRun = { family: 'vision', seed: 1, nodes: 10, virtualSeconds: 60 }
/**
 * Threads are sampled during the run, because the worker's CPU time cannot be read after it exits.
 */
const SAMPLE_INTERVAL_MS = 200

/**
 * Runs `body` while sampling the renderer threads.
 * @returns the result and the CPU time of the busiest thread in ms. That thread is the worker; the
 *   others verify signatures, collect garbage and paint.
 */
async function withThreadSampling<T>(browser: Browser, body: () => Promise<T>): Promise<{ result: T; busyMs: number }> {
  const renderers = (await processesOf(browser)).filter(({ type }) => type === 'renderer')
  const before = threadTimes(renderers)
  let busyMs = 0
  const sample = () => {
    for (const [thread, { ms }] of threadTimes(renderers)) busyMs = Math.max(busyMs, ms - (before.get(thread)?.ms ?? 0))
  }
  const timer = setInterval(sample, SAMPLE_INTERVAL_MS)
  try {
    const result = await body()
    sample()
    return { result, busyMs }
  } finally {
    clearInterval(timer)
  }
}

export async function tabSimulator(): Promise<Report> {
  const host = await startStaticServer()
  const browser = await launchBrowser()
  try {
    const page = await openPage(await browser.newContext(), host.url)
    await page.waitForFunction(() => window.quorumble !== undefined)
    const run = async (options: SimRun) => {
      const { result, busyMs } = await withThreadSampling(browser, () =>
        page.evaluate(settings => window.quorumble!.simulate(settings), options)
      )
      if (!result.ok) throw new Error(`${options.family}, ${options.nodes} nodes: ${result.message}`)
      return { ...result.value, busyMs }
    }
    await run(WARM_UP)
    const rows: Row[] = []
    for (const { nodes, virtualSeconds } of RUNS) {
      for (const family of FAMILIES) {
        for (const blockIntervalMs of INTERVALS_MS) {
          const { finalHeight, messages, virtualMs, wallMs, busyMs, signaturesVerified } = await run({
            family: family.name,
            seed: 1,
            nodes,
            virtualSeconds,
            blockIntervalMs
          })
          const thread =
            busyMs === 0
              ? ''
              : `, ${formatRatio(virtualMs / busyMs)} by worker CPU time (${formatNumber((busyMs * 1000) / messages)} µs per message, ${Math.round((100 * busyMs) / wallMs)} % of real time)`
          rows.push({
            what: `${family.name}, ${nodes} nodes, ${virtualSeconds} s, a block every ${blockIntervalMs / 1000} s, ${finalHeight} final`,
            absolute: `${formatNumber(messages / 1000)} thousand messages, ${signaturesVerified} signatures${thread}`,
            ratio: formatRatio(virtualMs / wallMs)
          })
        }
      }
    }
    return {
      title: 'Simulator in the worker of a tab (limited by the worker thread)',
      ratioOf: 'virtual s per real s',
      rows
    }
  } finally {
    await browser.close()
    await host.stop()
  }
}
