/**
 * Opens a picture file from the user's device.
 *
 * The header is checked before anything is decoded, so a decompression bomb is rejected by its
 * declared size. Only raster formats are accepted, which excludes SVG and HTML. An accepted picture
 * is re-encoded, so none of its metadata, such as the location, or original bytes remain.
 */
import { otherFormat, pictureSize, type PictureType } from './pictureHeader.ts'

/** The largest picture file that is read. It leaves room for the most detailed photograph that opens. */
export const FILE_BYTES_MAX = 128 * 1024 * 1024
/** The most pixels of a PNG, GIF or WebP picture, which limits the bitmap to 64 MB of memory. */
const DRAWING_PIXELS_MAX = 16_000_000
/** The most pixels of a photograph. Its bitmap takes 260 MB and is released immediately. */
const PHOTO_PIXELS_MAX = 65_000_000
const PIXELS_MAX: Record<PictureType, number> = {
  png: DRAWING_PIXELS_MAX,
  gif: DRAWING_PIXELS_MAX,
  webp: DRAWING_PIXELS_MAX,
  heic: PHOTO_PIXELS_MAX,
  avif: PHOTO_PIXELS_MAX,
  jpeg: PHOTO_PIXELS_MAX
}
/** The longest side in pixels, which is enough for a panorama. */
const SIDE_MAX = 16_384
/** Limits for the re-encoded picture: its size in bytes and its side length in pixels. */
const ENCODED_BYTES_MAX = 100 * 1024
const ENCODED_SIDE = 1024
/** The width of a bitmap that does not fit in memory at full size. A photograph's central square still fills the side. */
const REDUCED_WIDTH = 2 * ENCODED_SIDE
/** How much of a file is read to identify it. A portrait can have megabytes of depth data before its dimensions. */
const HEADER_BYTES = 16 * 1024 * 1024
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
  const size = pictureSize(head)
  if (size === null) return otherFormat(head)
  if (size.width === 0 || size.height === 0) return 'not-a-picture'
  if (fileBytes > FILE_BYTES_MAX) return 'too-large-file'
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

async function decodeAndShrink(file: Blob): Promise<LocalPicture | PictureError> {
  const head = new Uint8Array(await file.slice(0, HEADER_BYTES).arrayBuffer())
  const error = checkPictureFile(file.size, head)
  if (error !== null) return error
  const { type } = pictureSize(head)!
  const picture = new Blob([file], { type: `image/${type}` })
  // The browser turns a photograph upright. A phone may lack the memory for its full bitmap.
  const decoded = await createImageBitmap(picture)
    .catch(() => createImageBitmap(picture, { resizeWidth: REDUCED_WIDTH, resizeQuality: 'high' }))
    .catch(() => null)
  if (decoded === null) return type === 'heic' || type === 'avif' ? type : 'cannot-decode'
  try {
    return await encodeSmall(decoded)
  } finally {
    decoded.close()
  }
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
