/**
 * Opens a picture file from the user's device.
 *
 * The header is checked before anything is decoded, so a decompression bomb is rejected by its
 * declared size. Only raster formats are accepted, which excludes SVG and HTML. An accepted picture
 * is re-encoded, so none of its metadata, such as the location, or original bytes remain.
 */
import { jpegOrientation } from './jpegHeader'
import { isJpeg, pictureSize, unsupportedFormat, type PictureSize } from './pictureHeader'
import { decodeReducedJpeg } from './reducedJpeg'

/** The largest picture file that is read. It leaves room for a detailed 200-megapixel photograph. */
export const FILE_BYTES_MAX = 128 * 1024 * 1024
/** The most pixels of a PNG, GIF or WebP picture, which limits the bitmap to 64 MB of memory. */
const DRAWING_PIXELS_MAX = 16_000_000
/**
 * The most pixels of a photograph that the browser decodes at full size. The bitmap takes 260 MB
 * and is released immediately.
 */
const PHOTO_PIXELS_MAX = 65_000_000
/** The most pixels of a JPEG, which can be decoded at a reduced size. Phones reach 200 million. */
const JPEG_PIXELS_MAX = 210_000_000
const PIXELS_MAX: Record<PictureSize['type'], number> = {
  png: DRAWING_PIXELS_MAX,
  gif: DRAWING_PIXELS_MAX,
  webp: DRAWING_PIXELS_MAX,
  heic: PHOTO_PIXELS_MAX,
  avif: PHOTO_PIXELS_MAX,
  jpeg: JPEG_PIXELS_MAX
}
/** The longest side in pixels, which is enough for a panorama. */
const SIDE_MAX = 16_384
/** Limits for the re-encoded picture: its size in bytes and its side length in pixels. */
const ENCODED_BYTES_MAX = 100 * 1024
const ENCODED_SIDE = 1024
/** How much of a file is read to identify it. */
const HEADER_BYTES = 512 * 1024
const QUALITIES = [0.9, 0.8, 0.65, 0.5, 0.35] as const
const SIDES = [ENCODED_SIDE, 768, 512] as const

export type PictureError =
  | 'empty-file'
  | 'not-a-picture'
  | 'raw'
  | 'video'
  | 'heic'
  | 'avif'
  | 'too-large-file'
  | 'too-many-pixels'
  | 'cannot-decode'
  | 'too-large-encoded'

/**
 * Checks whether a file is safe to decode.
 * @param fileBytes The length of the whole file.
 * @param head The first bytes of the file.
 * @returns The reason for rejecting the file, or null if it can be opened.
 */
export function checkPictureFile(fileBytes: number, head: Uint8Array): PictureError | null {
  if (fileBytes === 0) return 'empty-file'
  const unsupported = unsupportedFormat(head)
  if (unsupported !== null) return unsupported
  if (fileBytes > FILE_BYTES_MAX) return 'too-large-file'
  const size = pictureSize(head)
  if (size === null || size.width === 0 || size.height === 0) return isJpeg(head) ? 'cannot-decode' : 'not-a-picture'
  return size.width > SIDE_MAX || size.height > SIDE_MAX || size.width * size.height > PIXELS_MAX[size.type]
    ? 'too-many-pixels'
    : null
}

export interface LocalPicture {
  bitmap: ImageBitmap
  bytes: number
}

/**
 * Crops a picture to its central square and re-encodes it at decreasing quality and size until it
 * fits the byte limit.
 */
export async function openPicture(file: Blob): Promise<LocalPicture | PictureError> {
  // Reading, decoding and drawing can each fail: a cloud file may be offline, or memory may run
  // out.
  return decodeAndShrink(file).catch(() => 'cannot-decode')
}

const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer())

async function decodeAndShrink(file: Blob): Promise<LocalPicture | PictureError> {
  let bytes = await bytesOf(file.slice(0, HEADER_BYTES))
  // A portrait photograph can have megabytes of depth data before its dimensions.
  if (isJpeg(bytes) && file.size <= FILE_BYTES_MAX) bytes = await bytesOf(file)
  const error = checkPictureFile(file.size, bytes)
  if (error !== null) return error
  const { type, width, height } = pictureSize(bytes)!
  let decoded =
    width * height > PHOTO_PIXELS_MAX
      ? null
      : await createImageBitmap(new Blob([file], { type: `image/${type}` })).catch(() => null)
  // This also rescues a smaller photograph on a device that lacks the memory for its bitmap.
  if (type === 'jpeg') decoded ??= await reducedBitmap(bytes)
  if (decoded === null) return type === 'heic' || type === 'avif' ? type : 'cannot-decode'
  try {
    return await encodeSmall(decoded)
  } finally {
    decoded.close()
  }
}

/** The linear transforms that turn a picture upright, for the EXIF orientations from 1 to 8. */
const UPRIGHT_TRANSFORMS = [
  [1, 0, 0, 1],
  [-1, 0, 0, 1],
  [-1, 0, 0, -1],
  [1, 0, 0, -1],
  [0, 1, 1, 0],
  [0, 1, -1, 0],
  [0, -1, -1, 0],
  [0, -1, 1, 0]
] as const

/** Returns the upright central square of a JPEG, at an eighth of its size. */
async function reducedBitmap(bytes: Uint8Array): Promise<ImageBitmap | null> {
  const pixels = await decodeReducedJpeg(bytes)
  if (pixels === null) return null
  const { rgba, width, height } = pixels
  const stored = await createImageBitmap(new ImageData(rgba, width, height))
  const side = Math.min(width, height)
  const canvas = new OffscreenCanvas(side, side)
  const context = canvas.getContext('2d')!
  const [a, b, c, d] = UPRIGHT_TRANSFORMS[jpegOrientation(bytes) - 1]!
  context.setTransform(a, b, c, d, side / 2, side / 2)
  context.drawImage(stored, -width / 2, -height / 2)
  stored.close()
  return canvas.transferToImageBitmap()
}

const [LIGHT_BACKGROUND, DARK_BACKGROUND] = ['#ffffff', '#16181f']
/**
 * The side length of the sample used to choose a background, in pixels. It is large enough to
 * preserve outlines.
 */
const SAMPLE_SIDE = 64
/** The mean lightness (0 to 255) above which a drawing would be hard to see on white. */
const LIGHT_DRAWING_THRESHOLD = 200

/**
 * Chooses a background on which a partly transparent picture stays visible. JPEG has no
 * transparency and would turn those areas black.
 * @param pixels The picture's RGBA values.
 */
export function backgroundFor(pixels: ArrayLike<number>): string {
  let lightnessSum = 0
  let alphaSum = 0
  for (let i = 0; i < pixels.length; i += 4) {
    const alpha = pixels[i + 3]!
    // Weight the channels by perceived brightness (ITU-R BT.601).
    lightnessSum += alpha * (0.299 * pixels[i]! + 0.587 * pixels[i + 1]! + 0.114 * pixels[i + 2]!)
    alphaSum += alpha
  }
  return lightnessSum > LIGHT_DRAWING_THRESHOLD * alphaSum ? DARK_BACKGROUND : LIGHT_BACKGROUND
}

async function encodeSmall(decoded: ImageBitmap): Promise<LocalPicture | PictureError> {
  const square = Math.min(decoded.width, decoded.height)
  const left = (decoded.width - square) / 2
  const top = (decoded.height - square) / 2
  const sample = new OffscreenCanvas(SAMPLE_SIDE, SAMPLE_SIDE).getContext('2d')!
  sample.drawImage(decoded, left, top, square, square, 0, 0, SAMPLE_SIDE, SAMPLE_SIDE)
  const background = backgroundFor(sample.getImageData(0, 0, SAMPLE_SIDE, SAMPLE_SIDE).data)
  for (const maxSide of SIDES) {
    const side = Math.min(maxSide, square)
    const canvas = new OffscreenCanvas(side, side)
    const context = canvas.getContext('2d')!
    context.imageSmoothingQuality = 'high'
    context.fillStyle = background
    context.fillRect(0, 0, side, side)
    context.drawImage(decoded, left, top, square, square, 0, 0, side, side)
    for (const quality of QUALITIES) {
      const blob = await canvas.convertToBlob({ type: 'image/jpeg', quality })
      if (blob.size <= ENCODED_BYTES_MAX) return { bitmap: await createImageBitmap(blob), bytes: blob.size }
    }
  }
  return 'too-large-encoded'
}
