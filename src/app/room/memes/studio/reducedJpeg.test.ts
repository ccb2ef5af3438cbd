import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { QUADRANTS, syntheticPhoto } from '#scripts/test/fixtures/syntheticPhoto'
import { jpegOrientation, jpegSize } from './jpegHeader'
import { decodeReducedJpeg } from './reducedJpeg'

const photo = (name: string) =>
  new Uint8Array(readFileSync(new URL(`../../../testing/photos/${name}`, import.meta.url)))
const FILES = ['baseline420.jpg', 'baseline444.jpg', 'progressive422.jpg']
const [RED, GREEN, BLUE, GREY] = [
  [200, 40, 40],
  [40, 160, 60],
  [40, 60, 200],
  [220, 220, 220]
]

it.each(FILES)('decodes each 8 × 8 block of %s to its mean colour', async name => {
  const { width, height, rgba } = (await decodeReducedJpeg(photo(name)))!
  expect([width, height]).toEqual([5, 3])
  const upper = [RED, RED, GREEN, GREEN, GREEN]
  const expected = [...upper, ...upper, BLUE, BLUE, GREY, GREY, GREY].flatMap(colour => [...colour, 255])
  expect(Math.max(...expected.map((value, i) => Math.abs(value - rgba[i])))).toBeLessThan(8)
})

it('decodes a file with restart markers and incomplete blocks at its edges', async () => {
  const { width, height, rgba } = (await decodeReducedJpeg(syntheticPhoto(317, 301)))!
  expect([width, height]).toEqual([40, 38])
  expect([0, 39, 37 * 40, 38 * 40 - 1].map(pixel => rgba[4 * pixel])).toEqual(QUADRANTS)
})

it('rejects a file that is cut short, or declares more pixels than it holds', async () => {
  expect(await decodeReducedJpeg(photo('baseline444.jpg').subarray(0, 1500))).toBeNull()
  const inflated = photo('baseline420.jpg')
  inflated.set([0x2f, 0xd0, 0x3f, 0xc0], Buffer.from(inflated).indexOf('ffc0', 0, 'hex') + 5)
  expect(jpegSize(inflated)).toEqual({ width: 16_320, height: 12_240 })
  expect(await decodeReducedJpeg(inflated)).toBeNull()
})

it('reads the EXIF orientation, and treats a missing or invalid one as upright', () => {
  expect([6, 8, 0, 9].map(orientation => jpegOrientation(syntheticPhoto(8, 8, orientation)))).toEqual([6, 8, 1, 1])
  expect(jpegOrientation(photo('baseline420.jpg'))).toBe(1)
})

it('returns either null or the declared size for a file with damaged bytes', async () => {
  const files = [...FILES.map(photo), syntheticPhoto(40, 24, 6)]
  const damage = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { minLength: 1, maxLength: 4 })
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...files), damage, async (file, changes) => {
      const bytes = file.slice()
      for (const [at, value] of changes) bytes[at % bytes.length] = value
      expect(jpegOrientation(bytes)).toBeLessThanOrEqual(8)
      const pixels = await decodeReducedJpeg(bytes)
      expect([undefined, Math.ceil((jpegSize(bytes)?.width ?? 0) / 8)]).toContain(pixels?.width)
    })
  )
})
