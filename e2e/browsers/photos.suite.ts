/** The studio leaves decoding and rotation to the browser, so each engine has to open a phone's photo. */
import { expect, it, onTestFinished } from 'vitest'
import { QUADRANTS, syntheticPhoto } from '#scripts/test/fixtures/syntheticPhoto'
import { startServer } from '../support/server.ts'
import { Browser } from './support/browser.ts'
import { ENGINES } from './support/driver.ts'
import { SECURE_HOST, startProxy } from './support/proxy.ts'

/** Runs in the page. Drops the photo on the studio, and returns the side and the corners' levels of what it keeps. */
async function dropPhoto(base64: string, lacksMemory: boolean) {
  const file = new File([Uint8Array.from(atob(base64), byte => byte.charCodeAt(0))], 'photo.jpg')
  const decode = createImageBitmap
  const kept = await new Promise<ImageBitmap>(resolve => {
    globalThis.createImageBitmap = async (source: Blob, options?: ImageBitmapOptions) => {
      const isPhoto = source.size === file.size
      if (isPhoto && lacksMemory && options === undefined) throw new Error('No memory')
      const bitmap = await decode(source, options)
      if (!isPhoto) resolve(bitmap)
      return bitmap
    }
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(file)
    const drop = Object.assign(new Event('drop', { bubbles: true }), { dataTransfer })
    document.querySelector('main input[type=radio]')!.dispatchEvent(drop)
  })
  globalThis.createImageBitmap = decode
  const context = new OffscreenCanvas(2, 2).getContext('2d')!
  context.imageSmoothingEnabled = false
  context.drawImage(kept, 0, 0, 2, 2)
  return { side: kept.width, levels: [...context.getImageData(0, 0, 2, 2).data].filter((_, i) => i % 4 === 1) }
}

it.each(ENGINES)(
  'opens a rotated photo of 50 megapixels upright in %s, even without the memory for it',
  async engine => {
    const server = await startServer()
    onTestFinished(() => server.stop())
    const proxy = await startProxy(server.port)
    onTestFinished(() => proxy.stop())
    const browser = await Browser.launch(engine, proxy.port, { device: 'phone' })
    onTestFinished(() => browser.close())
    const tab = await browser.newTab()
    await tab.open(`http://${SECURE_HOST}:${server.port}/#/memes`)
    await tab.waitForElement('main input[type=radio]')

    const photo = Buffer.from(syntheticPhoto(8160, 6144, 6)).toString('base64')
    for (const lacksMemory of [false, true]) {
      const { side, levels } = await tab.run(dropPhoto, photo, lacksMemory)
      expect(side).toBe(1024)
      expect(levels.map(level => QUADRANTS.findIndex(stored => Math.abs(stored - level) < 8))).toEqual([2, 0, 3, 1])
    }
    await tab.waitForText(/1024 × 1024/)
  }
)
