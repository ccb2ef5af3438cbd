/** Tests the studio, the gallery and the Agent screen on a small phone, and the ways to bring a photo in. */
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { joinTab } from '../support/node.ts'
import { showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { FAST_INTERVAL_MS, startServer, type RunningServer } from '../support/server.ts'

const PHONE = { width: 390, height: 664 }

let server: RunningServer
let page: Page

beforeAll(async () => {
  server = await startServer({ intervalMs: FAST_INTERVAL_MS })
  const browser = await sharedBrowser()
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true, reducedMotion: 'reduce' })
  page = await joinTab(context, `${server.url}/?role=full`)
})

afterAll(async () => {
  await page?.context().close()
  await server?.stop()
})

const report = reporter(
  () => [page],
  () => server.output()
)
const button = (name: string) => page.getByRole('button', { name, exact: true })

async function edgesOf(element: Locator) {
  const { y, height } = (await element.boundingBox())!
  return { top: y, bottom: y + height }
}

/** Returns a picture that is red in its top left quarter. The rest is blue in a JPEG and transparent in a PNG. */
async function drawPhoto(type: 'image/jpeg' | 'image/png'): Promise<number[]> {
  return page.evaluate(async type => {
    const canvas = new OffscreenCanvas(200, 200)
    const context = canvas.getContext('2d')!
    context.fillStyle = 'blue'
    if (type === 'image/jpeg') context.fillRect(0, 0, 200, 200)
    context.fillStyle = 'red'
    context.fillRect(0, 0, 100, 100)
    return [...new Uint8Array(await (await canvas.convertToBlob({ type })).arrayBuffer())]
  }, type)
}

function withOrientation(jpeg: number[], orientation: number): number[] {
  const tiff = [...Buffer.from('II*\0'), 8, 0, 0, 0, 1, 0, 0x12, 1, 3, 0, 1, 0, 0, 0, orientation, 0, 0, 0, 0, 0, 0, 0]
  const exif = [...Buffer.from('Exif\0\0'), ...tiff]
  return [...jpeg.slice(0, 2), 0xff, 0xe1, 0, exif.length + 2, ...exif, ...jpeg.slice(2)]
}

/** @returns whether the page took the file, rather than leaving it to the browser */
const bringIn = (how: 'drop' | 'paste', bytes: number[]) =>
  page.locator('.stage canvas').evaluate(
    (canvas, { how, bytes }) => {
      const data = new DataTransfer()
      data.items.add(new File([Uint8Array.from(bytes)], 'photo'))
      const init = { bubbles: true, cancelable: true, dataTransfer: data, clipboardData: data }
      const events =
        how === 'drop'
          ? [new DragEvent('dragover', init), new DragEvent('drop', init)]
          : [new ClipboardEvent('paste', init)]
      return events.every(event => !canvas.dispatchEvent(event))
    },
    { how, bytes }
  )

/** Names the colours in the canvas's corners in reading order, and removes the photo. */
async function takeCorners(): Promise<string[]> {
  await button('Remove the picture').waitFor()
  const corners = await page.locator('.stage canvas').evaluate(async (canvas: HTMLCanvasElement) => {
    await new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve)))
    const edges = [2, canvas.width - 3]
    return edges.flatMap(y =>
      edges.map(x => {
        const [red, green, blue] = [...canvas.getContext('2d')!.getImageData(x, y, 1, 1).data].map(value => value > 200)
        return green ? 'white' : red ? 'red' : blue ? 'blue' : 'black'
      })
    )
  })
  await button('Remove the picture').click()
  return corners
}

it('shows the picture and its tools first, and Publish next to the forecast', () =>
  report('studio layout', async () => {
    await showScreen(page, '#/memes')
    const forecast = page.getByRole('heading', { name: 'How the room will take it' })
    await forecast.waitFor()
    const picture = await edgesOf(page.locator('.stage canvas'))
    const tools = await edgesOf(page.getByRole('radio', { name: 'Sticker' }))
    const navigation = await edgesOf(page.getByRole('navigation', { name: 'Screens' }))
    expect(picture.bottom).toBeLessThan(tools.top)
    expect(tools.bottom).toBeLessThan(navigation.top)
    expect((await edgesOf(button('Publish'))).top).toBeGreaterThan(tools.bottom)
    expect(await page.getByText('With a keyboard').isVisible()).toBe(false)

    await button('Publish').evaluate(element => element.scrollIntoView({ block: 'start' }))
    expect((await edgesOf(page.locator('.stage canvas'))).bottom).toBeLessThanOrEqual(0)
    expect((await edgesOf(forecast)).bottom).toBeLessThan(PHONE.height / 2)
  }))

it('takes a dropped or pasted photo upright and without a black background, and explains another file', () =>
  report('photos', async () => {
    const jpeg = await drawPhoto('image/jpeg')
    const redCorners = [0, 1, 3, 2, 0, 1, 3, 2]
    for (const [index, redCorner] of redCorners.entries()) {
      expect(await bringIn('drop', withOrientation(jpeg, index + 1))).toBe(true)
      expect(await takeCorners()).toEqual(['blue', 'blue', 'blue', 'blue'].with(redCorner, 'red'))
    }
    expect(await bringIn('paste', await drawPhoto('image/png'))).toBe(true)
    await button('Publish without the photo').waitFor()
    expect(await takeCorners()).toEqual(['red', 'white', 'white', 'white'])
    await bringIn('drop', [...Buffer.from('This is a letter, not a photo.')])
    await page.getByRole('alert').getByText('This file is not a picture').waitFor()
  }))

it('keeps the focus in Tags, publishes any script intact, and says that tags do not make a new meme', () =>
  report('tags', async () => {
    const caption = 'שלום Raft 👩🏽‍💻'
    await page.getByLabel('Caption').fill(caption)
    await page.getByLabel('Tags').fill('#one')
    await button('Add').click()
    await page.keyboard.type('#friends')
    expect(await page.getByLabel('Tags').inputValue()).toBe('#friends')
    await button('Publish').click()
    await page.getByTestId('progress').getByText('Final in').waitFor()
    await page.getByText('Other tags or another caption do not make a new meme.').waitFor()
    expect(await page.getByLabel('Caption').inputValue()).toBe('')
    await showScreen(page, '#/memes/gallery')
    expect(await page.locator('[data-meme] .caption').innerText()).toBe(caption)
    expect(await page.locator('[data-meme] .tags').innerText()).toBe('#one #friends')
  }))

it('holds the gallery still when a meme arrives, and offers it', () =>
  report('gallery order', async () => {
    const first = page.locator('[data-meme]').first()
    const before = [await first.getAttribute('data-meme'), (await edgesOf(first)).top]
    const draft = {
      content: { format: 'text', text: 'Later' },
      caption: 'Later',
      tags: [],
      references: [],
      targets: []
    }
    await page.evaluate(
      intent => (window.quorumble as unknown as { submit(intent: unknown): Promise<unknown> }).submit(intent),
      { kind: 'meme', draft, attach: false }
    )
    await button('Show new memes').waitFor()
    expect([await first.getAttribute('data-meme'), (await edgesOf(first)).top]).toEqual(before)
    await button('Show new memes').click()
    await first.locator('.caption').getByText('Later').waitFor()
    expect(await button('Show new memes').count()).toBe(0)
  }))

it('fits the tables of the Agent screen', () =>
  report('agent tables', async () => {
    const overflowOf = (name: string) =>
      page
        .getByRole('group', { name })
        .and(page.locator('.scroll-x'))
        .evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)
    await showScreen(page, '#/agent')
    await openDisclosure(page, 'Attempts to propose')
    expect(await overflowOf('Attempts to propose')).toBe(0)
    await page.getByRole('group', { name: 'Edit as' }).getByText('Script').click()
    await button('Attentive').click()
    await button('Dry run').click()
    expect(await overflowOf('Dry run')).toBe(0)
    expect(await page.getByText('Tab indents').isVisible()).toBe(false)
  }))
