import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { FILE_BYTES_MAX, backgroundFor, openPicture, checkPictureFile } from './pictureFile.ts'
import { pictureSize } from './pictureHeader.ts'

const bytesOf = (...parts: (string | number[])[]) => {
  const bytes = parts.flatMap(part =>
    typeof part === 'string' ? Array.from({ length: part.length }, (_, i) => part.charCodeAt(i)) : part
  )
  return Uint8Array.from([...bytes, ...new Array<number>(Math.max(0, 64 - bytes.length)).fill(0)])
}
const u32 = (n: number) => [n >>> 24, (n >>> 16) & 255, (n >>> 8) & 255, n & 255]
const u16 = (n: number) => [n >>> 8, n & 255]
const le16 = (n: number) => [n & 255, n >>> 8]
const le24 = (n: number) => [n & 255, (n >>> 8) & 255, n >>> 16]

const png = (w: number, h: number) => bytesOf([0x89], 'PNG\r\n', [0x1a], '\n', u32(13), 'IHDR', u32(w), u32(h))
const gif = (w: number, h: number) => bytesOf('GIF89a', le16(w), le16(h))
const jpeg = (w: number, h: number) =>
  bytesOf([0xff, 0xd8, 0xff, 0xe0], u16(16), new Array<number>(14).fill(0), [0xff, 0xc2], u16(17), [8], u16(h), u16(w))
const webpX = (w: number, h: number) =>
  bytesOf('RIFF', u32(0), 'WEBPVP8X', u32(10), [0, 0, 0, 0], le24(w - 1), le24(h - 1))
const webpLossless = (w: number, h: number) => {
  const bits = (w - 1) | ((h - 1) << 14)
  return bytesOf(
    'RIFF',
    u32(0),
    'WEBPVP8L',
    u32(10),
    [0x2f],
    [bits & 255, (bits >>> 8) & 255, (bits >>> 16) & 255, bits >>> 24]
  )
}
const webpLossy = (w: number, h: number) =>
  bytesOf('RIFF', u32(0), 'WEBPVP8 ', u32(10), [0, 0, 0, 0x9d, 0x01, 0x2a], le16(w), le16(h))

const box = (type: string, ...parts: number[][]) => [
  ...u32(8 + parts.flat().length),
  ...Buffer.from(type),
  ...parts.flat()
]
const ftyp = (brand: string) => box('ftyp', [...Buffer.from(brand)], u32(0))
const heif = (brand: string, ...sizes: number[][]) =>
  bytesOf(
    ftyp(brand),
    box('meta', u32(0), box('iprp', box('ipco', ...sizes.map(size => box('ispe', u32(0), ...size.map(u32))))))
  )

describe('checking a picture file’s header before decoding', () => {
  it.each([
    ['png', png],
    ['gif', gif],
    ['jpeg', jpeg],
    ['webp', webpX],
    ['webp', webpLossless],
    ['webp', webpLossy]
  ] as const)('reads the dimensions of a %s file', (type, make) => {
    expect(pictureSize(make(640, 480))).toEqual({ type, width: 640, height: 480 })
    expect(checkPictureFile(1000, make(640, 480))).toBeNull()
  })

  it.each([
    ['png', png(20_000, 20_000)],
    ['gif', gif(20_000, 20_000)],
    ['jpeg', jpeg(20_000, 20_000)],
    ['webp', webpX(20_000, 20_000)],
    ['lossless webp', webpLossless(16_384, 16_384)],
    ['a photograph of 108 megapixels', jpeg(12_000, 9000)],
    ['an AVIF whose thumbnail is listed first', heif('avif', [160, 120], [16_000, 16_000])],
    ['a PNG as large as a photograph', png(8000, 6000)],
    ['a very wide PNG that is one pixel high', png(20_000, 1)],
    ['a PNG whose pixel count overflows 32 bits', png(0xffff_ffff, 0xffff_ffff)]
  ])('rejects a picture with too many pixels: %s', (_, head) =>
    expect(checkPictureFile(1000, head)).toBe('too-many-pixels')
  )

  it.each([
    ['an SVG', bytesOf('<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"></svg>')],
    ['an HTML page', bytesOf('<!doctype html><script>alert(1)</script>')],
    ['an SVG with a byte order mark', bytesOf([0xef, 0xbb, 0xbf], '<svg onload=alert(1)>')],
    ['an SVG with a size', bytesOf('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"></svg>')],
    ['a zip', bytesOf('PK', [3, 4])],
    ['a truncated PNG', png(10, 10).slice(0, 20)],
    ['a picture with zero width', png(0, 10)]
  ])('rejects %s as not a picture', (_, head) => expect(checkPictureFile(1000, head)).toBe('not-a-picture'))

  it.each([
    ['no dimensions', bytesOf([0xff, 0xd8, 0xff, 0xe0], u16(16))],
    ['a zero-length segment', bytesOf([0xff, 0xd8, 0xff, 0xe0], u16(0), new Array<number>(40).fill(0xff))]
  ])('reports a JPEG with %s as damaged', (_, head) => expect(checkPictureFile(1000, head)).toBe('cannot-decode'))

  it.each(['heic', 'avif'])('reads the dimensions of a real %s file', type => {
    const file = readFileSync(new URL(`../../../testing/photos/photo.${type}`, import.meta.url))
    expect(pictureSize(file)).toMatchObject({ type, width: expect.closeTo(80, -1) })
    expect(checkPictureFile(40, file.subarray(0, 40))).toBe('cannot-decode')
    expect(checkPictureFile(3_000_000, heif(type, [512, 512], [8064, 6048]))).toBeNull()
  })

  it.each([
    ['DNG', bytesOf('II*', [0]), 'raw'],
    ['NEF', bytesOf('MM', [0], '*'), 'raw'],
    ['CR3', bytesOf(ftyp('crx ')), 'raw'],
    ['RAF', bytesOf('FUJIFILMCCD-RAW'), 'raw'],
    ['MOV', bytesOf(ftyp('qt  ')), 'video'],
    ['MP4', bytesOf(ftyp('isom')), 'video'],
    ['AVI', bytesOf('RIFF', u32(0), 'AVI '), 'video'],
    ['WebM', bytesOf([0x1a, 0x45, 0xdf, 0xa3]), 'video']
  ])('names the format of a %s file, however large it is', (_, head, error) =>
    expect(checkPictureFile(2 * FILE_BYTES_MAX, head)).toBe(error)
  )

  it('reports an empty file', async () => expect(await openPicture(new Blob([]))).toBe('empty-file'))

  it.each([
    [5712, 4284],
    [8064, 6048],
    [9248, 6936],
    [16_382, 3628]
  ])('accepts a phone photograph of %i × %i pixels', (width, height) =>
    expect(checkPictureFile(20_000_000, jpeg(width, height))).toBeNull()
  )

  it('reports a file that cannot be read', async () => {
    const offline = {
      size: 1000,
      slice: () => ({ arrayBuffer: () => Promise.reject(new DOMException('gone', 'NotReadableError')) })
    }
    expect(await openPicture(offline)).toBe('cannot-decode')
  })

  it('rejects a file that exceeds the size limit', () =>
    expect(checkPictureFile(FILE_BYTES_MAX + 1, png(10, 10))).toBe('too-large-file'))
})

it('chooses a background colour that keeps a partly transparent drawing visible', () => {
  const [black, white, transparent] = [
    [0, 0, 0, 255],
    [255, 255, 255, 255],
    [0, 0, 0, 0]
  ]
  expect(backgroundFor([black, transparent, transparent].flat())).toBe('#ffffff')
  expect(backgroundFor([white, transparent, transparent].flat())).toBe('#16181f')
  expect(backgroundFor(transparent)).toBe('#ffffff')
})
