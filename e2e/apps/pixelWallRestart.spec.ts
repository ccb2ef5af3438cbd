/** Paints the pixel wall on the server that `npm start` runs, while a page reloads and the server restarts. */
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { INSECURE_HOST, sharedBrowser } from '../support/chromium.ts'
import { FAST_INTERVAL_MS, startServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const PATIENCE_MS = 120_000
const SIZE = 24

/** More strokes than a node signs at once, so that some are stored without a signature. */
const OFFLINE_STROKES = 40

interface Painter {
  page: Page
  /** The pixels that it has painted, in order. */
  pixels: number[]
  nextPixel: number
}

async function join(url: string, name: string, firstRow: number): Promise<Painter> {
  const context = await (await sharedBrowser()).newContext()
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(`${url}/examples/pixels.html`)
  await page.getByLabel('Your name').fill(name)
  await page.getByRole('button', { name: 'Join' }).click()
  await wallIsShown(page)
  return { page, pixels: [], nextPixel: firstRow * SIZE }
}

const wallIsShown = (page: Page) => page.locator('#wall div').first().waitFor({ timeout: PATIENCE_MS })

/** Paints strokes of one pixel, in alternating colours. */
async function paint(painter: Painter, count: number): Promise<void> {
  const { page } = painter
  for (let i = 0; i < count; i++) {
    const pixel = painter.nextPixel++
    await page.getByRole('radio', { name: pixel % 2 === 0 ? 'Red' : 'Blue' }).check()
    const { x, y, width } = (await page.locator('#wall').boundingBox())!
    const centre = (index: number) => ((index + 0.5) * width) / SIZE
    await page.mouse.click(x + centre(pixel % SIZE), y + centre(Math.floor(pixel / SIZE)))
    painter.pixels.push(pixel)
    const waitingOrFinal = page.locator(`#wall :nth-child(${pixel + 1}):is(.pending, [style*="background-color: rgb"])`)
    await waitingOrFinal.waitFor({ timeout: PATIENCE_MS })
  }
}

async function showsFinal(page: Page, count: number): Promise<void> {
  const counts = () =>
    Promise.all(['[style*="background-color: rgb"]', '.pending'].map(kind => page.locator(`#wall ${kind}`).count()))
  await waitFor(`${count} final pixels`, counts, ([final, pending]) => final === count && pending === 0, PATIENCE_MS)
}

it('two browsers end with every stroke exactly once', async () => {
  const first = await startServer({ by: 'npm start', intervalMs: FAST_INTERVAL_MS })
  onTestFinished(() => first.stop())
  const ada = await join(first.url, 'Ada', 0)
  const bob = await join(first.url.replace('127.0.0.1', INSECURE_HOST), 'Bob', 12)
  const bothPaint = (count: number) => Promise.all([paint(ada, count), paint(bob, count)])

  await bothPaint(4)
  await ada.page.reload()
  await wallIsShown(ada.page)
  await bothPaint(4)
  await first.kill()
  await bothPaint(OFFLINE_STROKES)
  // Ada leaves while all of these strokes wait.
  await ada.page.goto('about:blank')
  const second = await startServer({ by: 'npm start', port: first.port, dataDir: first.dataDir })
  onTestFinished(() => second.stop())
  await Promise.all([ada.page.goto(`${second.url}/examples/pixels.html`), bob.page.reload()])
  for (const { page } of [ada, bob]) await wallIsShown(page)
  await bothPaint(4)

  for (const { page } of [ada, bob]) await showsFinal(page, ada.pixels.length + bob.pixels.length)
  const response = await fetch(`${second.url}/api/channels/pixels-1`)
  const { messages } = (await response.json()) as { messages: { name: string; text: string }[] }
  const pixelsOf = (painter: string): number[] =>
    messages.filter(({ name }) => name === painter).flatMap(({ text }) => (JSON.parse(text) as Painter).pixels)
  expect([pixelsOf('Ada'), pixelsOf('Bob')]).toEqual([ada.pixels, bob.pixels])
})
