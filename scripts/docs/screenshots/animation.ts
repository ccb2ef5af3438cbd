/**
 * Records a page as an animated WebP. Each frame is cropped to the area that changed and encoded by
 * Chromium. The frames are then assembled into one WebP container (RFC 9649, section 2.7).
 */
import type { Page } from 'playwright-core'

export interface Frame {
  /** The frame's position on the canvas. Both coordinates must be even. */
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  readonly durationMs: number
  /** A WebP file that holds one opaque image. */
  readonly webp: Buffer
}

/** Chunks must start at even offsets. */
const padded = (bytes: Buffer): Buffer => (bytes.length % 2 === 0 ? bytes : Buffer.concat([bytes, Buffer.alloc(1)]))

function chunk(name: string, ...parts: Buffer[]): Buffer {
  const data = Buffer.concat(parts)
  const head = Buffer.alloc(8)
  head.write(name, 'latin1')
  head.writeUInt32LE(data.length, 4)
  return Buffer.concat([head, padded(data)])
}

function littleEndian(...values: [value: number, bytes: number][]): Buffer {
  const data = Buffer.alloc(values.reduce((sum, [, bytes]) => sum + bytes, 0))
  let at = 0
  for (const [value, bytes] of values) at = data.writeUIntLE(value, at, bytes)
  return data
}

/** Extracts the compressed image chunk, including its header, from a WebP file. */
function imageChunkOf(webp: Buffer): Buffer {
  for (let at = 12; at + 8 <= webp.length;) {
    const name = webp.toString('latin1', at, at + 4)
    const end = at + 8 + webp.readUInt32LE(at + 4)
    if (name === 'VP8 ' || name === 'VP8L') return padded(webp.subarray(at, end))
    at = end + (end % 2)
  }
  throw new Error('The WebP file contains no image chunk.')
}

/**
 * Builds an animation that loops forever.
 * @param frames the first frame must cover the whole canvas
 */
export function animatedWebp(width: number, height: number, frames: readonly Frame[]): Buffer {
  const ANIMATED = 2
  const OVERWRITE = 2
  const body = Buffer.concat([
    Buffer.from('WEBP'),
    chunk('VP8X', littleEndian([ANIMATED, 1], [0, 3], [width - 1, 3], [height - 1, 3])),
    chunk('ANIM', littleEndian([0, 4], [0, 2])),
    ...frames.map(each =>
      chunk(
        'ANMF',
        littleEndian(
          [each.x / 2, 3],
          [each.y / 2, 3],
          [each.width - 1, 3],
          [each.height - 1, 3],
          [each.durationMs, 3],
          [OVERWRITE, 1]
        ),
        imageChunkOf(each.webp)
      )
    )
  ])
  return Buffer.concat([Buffer.from('RIFF'), littleEndian([body.length, 4]), body])
}

/**
 * Encodes the screenshots as an animation. `page` is a blank page that provides the browser's image
 * decoder and encoder.
 */
export async function encodeAnimation(
  page: Page,
  shots: readonly { png: string; durationMs: number }[],
  quality: number
): Promise<{ width: number; height: number; webp: Buffer }> {
  let size = { width: 0, height: 0 }
  const frames: Frame[] = []
  for (const { png, durationMs } of shots) {
    const cropped = await page.evaluate(cropToChanges, { png, quality })
    size = cropped.canvas
    const last = frames.at(-1)
    if (cropped.webp === null && last !== undefined)
      frames[frames.length - 1] = { ...last, durationMs: last.durationMs + durationMs }
    if (cropped.webp !== null) frames.push({ ...cropped.place, durationMs, webp: Buffer.from(cropped.webp, 'base64') })
  }
  return { ...size, webp: animatedWebp(size.width, size.height, frames) }
}

interface CroppedFrame {
  canvas: { width: number; height: number }
  place: { x: number; y: number; width: number; height: number }
  /** The cropped frame in base64, or null if nothing changed. */
  webp: string | null
}

async function cropToChanges({ png, quality }: { png: string; quality: number }): Promise<CroppedFrame> {
  const memory = window as unknown as { before?: Uint32Array }
  const picture = await createImageBitmap(await (await fetch(`data:image/png;base64,${png}`)).blob())
  const { width, height } = picture
  const whole = new OffscreenCanvas(width, height).getContext('2d', { alpha: false, willReadFrequently: true })!
  whole.drawImage(picture, 0, 0)
  const now = new Uint32Array(whole.getImageData(0, 0, width, height).data.buffer)
  const { before } = memory
  memory.before = now
  let [left, top, right, bottom] = [width, height, 0, 0]
  for (let i = 0; i < now.length; i++) {
    if (before !== undefined && before[i] === now[i]) continue
    const [x, y] = [i % width, Math.floor(i / width)]
    left = Math.min(left, x)
    right = Math.max(right, x + 1)
    top = Math.min(top, y)
    bottom = Math.max(bottom, y + 1)
  }
  const canvas = { width, height }
  const place = { x: left - (left % 2), y: top - (top % 2), width: 0, height: 0 }
  place.width = right - place.x
  place.height = bottom - place.y
  if (right === 0) return { canvas, place, webp: null }
  const part = new OffscreenCanvas(place.width, place.height)
  part.getContext('2d', { alpha: false })!.drawImage(picture, -place.x, -place.y)
  const bytes = new Uint8Array(await (await part.convertToBlob({ type: 'image/webp', quality })).arrayBuffer())
  let text = ''
  for (const byte of bytes) text += String.fromCharCode(byte)
  return { canvas, place, webp: btoa(text) }
}
