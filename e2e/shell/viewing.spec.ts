/** Tests the ways in which people open, display and print the page. */
import { readFileSync } from 'node:fs'
import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { LOCATION, QUADRANTS, syntheticPhoto } from '#scripts/test/fixtures/syntheticPhoto'
import { INSECURE_HOST, sharedBrowser } from '../support/chromium.ts'
import { openPage, showScreen } from '../support/page.ts'
import { scanQrCode } from '../support/qrScanner.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { projectorHashOn, teacherUrlOf } from '../support/teacherUrl.ts'
import { waitFor } from '../support/wait.ts'

const SOON_MS = 20_000
const LAB = '#/lab?r=midnight.lowestHash&n=5&s=7&t=6090&a=split.0-1.5900'
/** Rewrites every colour, as a dark-mode extension does. */
const DARK_EXTENSION = '* { background: #181a1b !important; color: #e8e6e3 !important; fill: #e8e6e3 !important }'
/** An extension's other method: invert the page, and invert its images back. */
const INVERTING_EXTENSION = 'html, img { filter: invert(1) !important }'

let server: RunningServer
const contexts: BrowserContext[] = []

beforeAll(async () => {
  server = await startServer()
})
afterEach(async () => {
  for (const context of contexts.splice(0)) await context.close()
})
afterAll(() => server?.stop())

async function open(address: string, options: BrowserContextOptions = {}): Promise<Page> {
  const browser = await sharedBrowser()
  const context = await browser.newContext({ reducedMotion: 'reduce', colorScheme: 'dark', ...options })
  contexts.push(context)
  return openPage(context, new URL(address, server.url).href)
}

/** Returns the green channel of a PNG at points given as fractions of its width and height. */
function levelsAt(page: Page, png: Buffer, points: number[][]): Promise<number[]> {
  return page.evaluate(
    async ([base64, fractions]) => {
      const bitmap = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), byte => byte.charCodeAt(0))]))
      const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d')
      context.drawImage(bitmap, 0, 0)
      return fractions.map(([x, y]) => context.getImageData(x * bitmap.width, y * bitmap.height, 1, 1).data[1])
    },
    [png.toString('base64'), points] as const
  )
}

it('keeps the QR code black on white, however the page is recoloured', async () => {
  const classServer = await startServer()
  onTestFinished(() => classServer.stop())
  const teacher = await open(await teacherUrlOf(classServer))
  await teacher.getByText('Copy the link').waitFor()
  const page = await open(`${classServer.url}/${await projectorHashOn(teacher)}`)
  const code = page.locator('.projector .qr img')
  await code.waitFor()
  const address = await scanQrCode(page)
  const devtools = await page.context().newCDPSession(page)
  const restyle = (css: string) =>
    page.evaluate(async text => void (document.adoptedStyleSheets = [await new CSSStyleSheet().replace(text)]), css)
  const modes: Record<string, (isOn: boolean) => Promise<unknown>> = {
    'automatic dark mode': enabled => devtools.send('Emulation.setAutoDarkModeOverride', { enabled }),
    'forced colours': isOn => page.emulateMedia({ forcedColors: isOn ? 'active' : 'none' }),
    'a dark-mode extension': isOn => restyle(isOn ? DARK_EXTENSION : ''),
    'an inverting extension': isOn => restyle(isOn ? INVERTING_EXTENSION : ''),
    print: isOn => page.emulateMedia({ media: isOn ? 'print' : 'screen' })
  }
  for (const [mode, turn] of Object.entries(modes)) {
    await turn(true)
    for (const theme of ['light', 'dark']) {
      await page.evaluate(name => (document.documentElement.dataset.theme = name), theme)
      const marginAndFinder = [
        [0.03, 0.5],
        [0.18, 0.18]
      ]
      expect(await levelsAt(page, await code.screenshot(), marginAndFinder), `${mode}, ${theme}`).toEqual([255, 0])
    }
    expect(await scanQrCode(page), mode).toBe(address)
    await turn(false)
  }
})

describe('the meme studio', () => {
  async function choose(page: Page, bytes: Uint8Array): Promise<string> {
    await page.locator('label', { has: page.getByRole('radio', { name: 'Photo' }) }).click()
    const picker = page.locator('.own')
    const remove = picker.getByRole('button', { name: 'Remove the picture' })
    if (await remove.isVisible()) await remove.click()
    await picker.locator('input').setInputFiles({ name: 'photo.jpg', mimeType: '', buffer: Buffer.from(bytes) })
    await picker.getByText('Opening the picture').waitFor({ state: 'detached' })
    return picker.getByText('after compression').or(picker.getByRole('alert')).innerText()
  }

  it('opens phone photos of 48 to 64 megapixels upright, and saves them without their location', async () => {
    const page = await open('#/memes')
    // Each case lists the stored quadrants in the order in which an upright picture shows them.
    for (const [width, height, orientation, upright] of [
      [8000, 6000, 6, [2, 0, 3, 1]],
      [8160, 6144, 1, [0, 1, 2, 3]],
      [8160, 6144, 8, [1, 3, 0, 2]],
      [9248, 6936, 7, [3, 1, 2, 0]]
    ] as const) {
      expect(await choose(page, syntheticPhoto(width, height, orientation, 10))).toContain('1024 × 1024')
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: 'Save as PNG' }).click()
      ])
      const png = readFileSync(await download.path())
      expect(png.includes(LOCATION)).toBe(false)
      const corners = [0.01, 0.99].flatMap(y => [0.01, 0.99].map(x => [x, y]))
      const levels = await levelsAt(page, png, corners)
      expect(levels.map(level => QUADRANTS.findIndex(stored => Math.abs(stored - level) < 8))).toEqual(upright)
    }
  })

  it('names the limit for a larger photo', async () => {
    const page = await open('#/memes')
    expect(await choose(page, syntheticPhoto(12_000, 9000))).toContain('The limits are 65 megapixels')
  })

  it('recognises AVIF and HEIC files that are named .jpg, and advises on the one that Chromium cannot read', async () => {
    const page = await open('#/memes')
    const photo = (type: string) => readFileSync(new URL(`../../src/app/testing/photos/photo.${type}`, import.meta.url))
    expect(await choose(page, photo('avif'))).toContain('48 × 48')
    expect(await choose(page, photo('heic'))).toContain('cannot read this HEIC photo. Export it as JPEG')
  })
})

describe('the lab', () => {
  /** Runs in the page. Lists the diagram's opaque colours that cover more than a few pixels. */
  function diagramColours(): string[] {
    const canvas = document.querySelector<HTMLCanvasElement>('.stage canvas')!
    const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height)
    const counts = new Map<number, number>()
    for (const pixel of new Uint32Array(data.buffer))
      if (pixel >>> 24 === 255) counts.set(pixel, (counts.get(pixel) ?? 0) + 1)
    return [...counts].flatMap(([pixel, count]) => (count > 200 ? [pixel.toString(16)] : []))
  }
  /** The light theme's `--card` and `--text`, as little-endian pixels. */
  const LIGHT_COLOURS = /fffbfeff|ff1f1816/
  const hasLightColours = (colours: string[]) => colours.some(colour => LIGHT_COLOURS.test(colour))

  it('prints from the dark theme in light colours, without navigation, and then returns to the dark theme', async () => {
    const page = await open(LAB)
    await page.locator('.stage .node').first().waitFor()
    await page.evaluate(`addEventListener('beforeprint', () => (window.printed = (${String(diagramColours)})()))`)
    await page.evaluate(() => (document.documentElement.dataset.theme = 'dark'))
    expect(hasLightColours(await page.evaluate(diagramColours))).toBe(false)
    await page.pdf()
    expect(await page.evaluate('window.printed')).toSatisfy(hasLightColours)
    expect(await page.locator('html').getAttribute('data-theme')).toBe('dark')
    await page.emulateMedia({ media: 'print' })
    expect(await page.evaluate(() => getComputedStyle(document.body).color)).toBe('rgb(22, 24, 31)')
    expect(await page.getByRole('navigation').count()).toBe(0)
  })

  it('keeps its diagram, time cursor and selected tab visible under forced colours', async () => {
    const page = await open(LAB, { forcedColors: 'active', colorScheme: 'light' })
    await page.locator('.stage .node').first().waitFor()
    await page.evaluate(() => (document.documentElement.dataset.theme = 'dark'))
    await waitFor('the light palette', () => page.evaluate(diagramColours), hasLightColours, SOON_MS)
    const styleOf = (selector: string, name: string) =>
      page
        .locator(selector)
        .first()
        .evaluate((element, property) => getComputedStyle(element).getPropertyValue(property), name)
    expect(await styleOf('main i[style*=left]', 'background-color')).toBe('rgb(59, 63, 182)')
    expect(await styleOf('nav [aria-current]', 'outline-style')).toBe('solid')
  })
})

it('needs no horizontal scrolling at 400 % zoom, with a large default font or on a phone held sideways', async () => {
  // The shared server has an open class, whose join form would replace the Live screen.
  const room = await startServer()
  onTestFinished(() => room.stop())
  const page = await open(room.url)
  const devtools = await page.context().newCDPSession(page)
  for (const [hash, ready, joins] of [
    ['#/', '.ring li'],
    [LAB, '.stage .node'],
    ['#/lab/lesson/1', 'main fieldset'],
    ['#/', '[aria-label="Next step"]', 'as a node']
  ]) {
    if (joins) await page.evaluate(() => window.quorumble!.join())
    await showScreen(page, hash)
    await page.locator(ready).first().waitFor()
    for (const [width, height, standard] of [
      [320, 256, 16],
      [844, 390, 16],
      [1280, 800, 32],
      [390, 844, 24]
    ]) {
      await page.setViewportSize({ width, height })
      await devtools.send('Page.setFontSizes', { fontSizes: { standard } })
      const pageWidth = () => page.evaluate(() => document.documentElement.scrollWidth)
      await waitFor(`${hash} to fit ${width} px with a ${standard} px font`, pageWidth, now => now <= width, SOON_MS)
    }
  }
})

it('says what to do when it is opened from a file or without JavaScript', async () => {
  const fromFile = await open(new URL('../../dist/index.html', import.meta.url).href)
  await fromFile.getByText('the page needs a web server').waitFor()
  const withoutScripts = await open('', { javaScriptEnabled: false })
  expect(await withoutScripts.locator('noscript p').isVisible()).toBe(true)
  expect(await withoutScripts.locator('#unstarted').boundingBox()).toBeNull()
})

it('opens a lesson and the projector view from links that were percent-encoded and tagged for tracking', async () => {
  const lesson = await open('/%23/lab/lesson/1?utm_source=moodle')
  await lesson.getByRole('button', { name: 'Run the simulation' }).waitFor()
  const projector = await open('/?fbclid=IwA#%2Fclass&utm_medium=chat')
  await projector.getByText('No class is open. To show one here').waitFor()
})

it('copies on plain HTTP, and shows the content where an app’s browser blocks copying and saving', async () => {
  const userAgent = 'Mozilla/5.0 (Linux; Android 14; Pixel 7; wv) AppleWebKit/537.36 Chrome/130.0.0.0 Safari/537.36'
  const page = await open(`http://${INSECURE_HOST}:${server.port}/${LAB}`, { userAgent })
  const copy = page.getByRole('button', { name: /^Copy/ }).first()
  await copy.click()
  await page.getByText(/copied/i).waitFor()
  await page.evaluate('document.execCommand = () => false')
  await copy.click()
  expect(await page.getByLabel('Text to copy').inputValue()).toContain('#/lab?r=midnight')
  // Safari refuses to copy a text that was not ready during the tap, but allows it on the next one.
  await page.evaluate('delete document.execCommand')
  await page.getByRole('dialog').getByRole('button', { name: 'Copy' }).click()
  await page.getByRole('dialog').getByText('Copied.').waitFor()
  await page.getByRole('button', { name: 'Close' }).click()
  await showScreen(page, '#/memes')
  await page.getByRole('button', { name: 'Save as PNG' }).click()
  await page.getByRole('dialog', { name: 'Check that the file was saved' }).getByRole('img').waitFor()
})
