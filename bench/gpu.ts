/**
 * Estimates how much a GPU can speed up a tab's scan of a proof-of-space plot. Chromium emulates
 * the GPU in software, so the read and transfer times are realistic but the compute time is not.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import { build } from 'vite'
import type { Rolldown } from 'vite'
import { SOFTWARE_GPU_FLAGS, launchOptions } from '../e2e/support/chromium'
import type { GpuTimings } from './gpu.worker'
import { formatDuration, formatRatio } from './report'
import type { Report } from './report'

/**
 * WebGPU and the origin private file system need a secure origin. Every request is intercepted, so
 * this host is never contacted.
 */
const ORIGIN = 'https://card.test/'

async function bundleWorker(): Promise<string> {
  const entry = fileURLToPath(new URL('./gpu.worker.ts', import.meta.url))
  const built = (await build({
    configFile: false,
    logLevel: 'error',
    build: { write: false, target: 'esnext', lib: { entry, formats: ['iife'], name: 'card' } }
  })) as Rolldown.RolldownOutput[]
  return built[0]!.output[0].code
}

export async function gpu(): Promise<Report> {
  const code = await bundleWorker()
  const profile = await mkdtemp(join(tmpdir(), 'quorumble-bench-'))
  // Use a persistent profile, because an incognito window keeps its files in memory.
  const browser = await chromium.launchPersistentContext(profile, await launchOptions(SOFTWARE_GPU_FLAGS))
  try {
    const page = await browser.newPage()
    await page.route('**/*', route =>
      route.request().url().endsWith('.js')
        ? route.fulfill({ contentType: 'text/javascript', body: code })
        : route.fulfill({ contentType: 'text/html', body: '' })
    )
    await page.goto(ORIGIN)
    const timings = await page.evaluate(
      () =>
        new Promise<GpuTimings | string>(done =>
          new Worker('/card.js').addEventListener('message', ({ data }) => done(data as GpuTimings | string))
        )
    )
    if (typeof timings === 'string') throw new Error(timings)
    if (!timings.same) throw new Error('The GPU and the CPU found different best leaves.')
    const { reading, processor, handing, card: gpuMs } = timings
    return {
      title: 'Scanning 1 MiB of leaves on a GPU',
      ratioOf: 'vs the CPU',
      rows: [
        { what: 'reading from the origin private file system', absolute: formatDuration(reading), ratio: '' },
        { what: 'scoring on the CPU', absolute: formatDuration(processor), ratio: '' },
        {
          what: 'copying to the GPU and back',
          absolute: formatDuration(handing),
          ratio: `${formatRatio(processor / handing)} as fast`
        },
        {
          what: 'scoring on Chromium’s software device',
          absolute: formatDuration(gpuMs),
          ratio: `${formatRatio(processor / gpuMs)} as fast`
        },
        {
          what: 'a full scan, if GPU compute took no time',
          absolute: formatDuration(reading + handing),
          ratio: `${formatRatio((reading + processor) / (reading + handing))} as fast`
        }
      ]
    }
  } finally {
    await browser.close()
    await rm(profile, { recursive: true, force: true })
  }
}
