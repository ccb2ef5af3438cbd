/** Reads a QR code from a screenshot of a page, as a phone's camera would. */
import decodeQR from 'qr/decode.js'
import type { Page } from 'playwright-core'

/**
 * The time limit for decoding a QR code. It is much longer than one video frame, because a real
 * camera would keep trying over many frames.
 */
const DECODE_TIMEOUT_MS = 5000

/**
 * Returns the text of the QR code on the page.
 * @throws if the page shows no readable code
 */
export async function scanQrCode(screen: Page): Promise<string> {
  const picture = `data:image/png;base64,${(await screen.screenshot()).toString('base64')}`
  // Decode the screenshot in a blank page, which has no content security policy to block the data
  // URL.
  const blankPage = await screen.context().newPage()
  try {
    const { height, seen, width } = await blankPage.evaluate(async from => {
      const bitmap = await createImageBitmap(await (await fetch(from)).blob())
      const canvas = new OffscreenCanvas(bitmap.width, bitmap.height)
      const drawing = canvas.getContext('2d')!
      drawing.drawImage(bitmap, 0, 0)
      const { data } = drawing.getImageData(0, 0, canvas.width, canvas.height)
      let brightness = ''
      for (let i = 0; i < data.length; i += 4)
        brightness += String.fromCharCode((data[i]! + data[i + 1]! + data[i + 2]!) / 3)
      return { width: canvas.width, height: canvas.height, seen: brightness }
    }, picture)
    const data = new Uint8Array(3 * seen.length)
    for (let i = 0; i < seen.length; i++) data.fill(seen.charCodeAt(i), 3 * i, 3 * i + 3)
    return decodeQR({ width, height, data }, { format: 'RGB', timeLimit: DECODE_TIMEOUT_MS })
  } finally {
    await blankPage.close()
  }
}
