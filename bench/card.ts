/**
 * Estimates how much a GPU can speed up plot scanning in a tab. Chromium's software device replaces
 * the GPU, so the read and transfer times are realistic but the compute time is not.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import { build } from 'vite'
import type { Rolldown } from 'vite'
import { GRAPHICS_CARD, launchOptions } from '../e2e/support/chromium'
import type { CardFigures } from './card.worker'
import { duration, times } from './report'
import type { Report } from './report'

/**
 * WebGPU and the origin private file system need a secure origin. Every request is intercepted, so
 * this host is never contacted.
 */
const ORIGIN = 'https://card.test/'

async function codeOfWorker(): Promise<string> {
  const entry = fileURLToPath(new URL('./card.worker.ts', import.meta.url))
  const built = (await build({
    configFile: false,
    logLevel: 'error',
    build: { write: false, target: 'esnext', lib: { entry, formats: ['iife'], name: 'card' } }
  })) as Rolldown.RolldownOutput[]
  return built[0]!.output[0].code
}

export async function card(): Promise<Report> {
  const code = await codeOfWorker()
  const profile = await mkdtemp(join(tmpdir(), 'quorumble-bench-'))
  // Use a persistent profile, because an incognito window keeps its files in memory.
  const browser = await chromium.launchPersistentContext(profile, await launchOptions(GRAPHICS_CARD))
  try {
    const page = await browser.newPage()
    await page.route('**/*', route =>
      route.request().url().endsWith('.js')
        ? route.fulfill({ contentType: 'text/javascript', body: code })
        : route.fulfill({ contentType: 'text/html', body: '' })
    )
    await page.goto(ORIGIN)
    const figures = await page.evaluate(
      () => new Promise<CardFigures | string>(done => new Worker('/card.js').addEventListener('message', ({ data }) => done(data as CardFigures | string)))
    )
    if (typeof figures === 'string') throw new Error(figures)
    if (!figures.same) throw new Error('The GPU and the CPU found different best leaves.')
    const { reading, processor, handing, card: working } = figures
    return {
      title: 'Scanning 1 MiB of leaves on a GPU',
      ratioOf: 'vs the CPU',
      rows: [
        { what: 'reading from the origin private file system', absolute: duration(reading), ratio: '' },
        { what: 'scoring on the CPU', absolute: duration(processor), ratio: '' },
        { what: 'copying to the GPU and back', absolute: duration(handing), ratio: `${times(processor / handing)} as fast` },
        { what: 'scoring on Chromium’s software device', absolute: duration(working), ratio: `${times(processor / working)} as fast` },
        {
          what: 'a full scan, if GPU compute took no time',
          absolute: duration(reading + handing),
          ratio: `${times((reading + processor) / (reading + handing))} as fast`
        }
      ]
    }
  } finally {
    await browser.close()
    await rm(profile, { recursive: true, force: true })
  }
}
