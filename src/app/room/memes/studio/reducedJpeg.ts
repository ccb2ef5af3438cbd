/**
 * Decodes a JPEG at one eighth of its width and height.
 *
 * No browser API guarantees a reduced decode, and a 200-megapixel bitmap takes 800 MB. A JPEG
 * stores the mean of each 8 × 8 block as the block's DC coefficient, so reading only those gives
 * the same photograph in 12.5 MB.
 */
import { MARKER, isFrameMarker, jpegSegments, viewOf, type Segment } from './jpegHeader'
import { ScanReader, huffmanLookup } from './jpegScanReader'

/** JPEG encodes square blocks with this many pixels on each side. */
const BLOCK_SIDE = 8
/** The decoder yields after this many rows of blocks, so that the page stays responsive. */
const ROWS_PER_TASK = 16
/** The most blocks of one component along each side of a minimum coded unit (MCU). */
const MAX_SAMPLING_FACTOR = 4

export interface Pixels {
  width: number
  height: number
  rgba: Uint8ClampedArray<ArrayBuffer>
}

interface Component {
  id: number
  /** The sampling factors: how many blocks an MCU has across and down. */
  across: number
  down: number
  quantisationTable: number
  /** The mean of each block, row by row. It is null until a scan has supplied it. */
  means: Uint8ClampedArray | null
}

interface Frame {
  isProgressive: boolean
  width: number
  height: number
  components: Component[]
  maxAcross: number
  maxDown: number
  mcuColumns: number
  mcuRows: number
}

interface Tables {
  /** Huffman table definitions, by `class << 4 | id`. Class 0 is DC and class 1 is AC. */
  huffman: Map<number, Uint8Array>
  dcQuantisers: Map<number, number>
  restartInterval: number
}

/**
 * The caller must check the declared dimensions first, because they determine the memory used.
 * @returns null if the file is damaged, or is not an 8-bit Huffman-coded grey or YCbCr picture
 */
export async function decodeReducedJpeg(bytes: Uint8Array): Promise<Pixels | null> {
  const tables: Tables = { huffman: new Map(), dcQuantisers: new Map(), restartInterval: 0 }
  let frame: Frame | null = null
  for (const segment of jpegSegments(bytes)) {
    if (isFrameMarker(segment.marker)) {
      // A second frame header could declare dimensions that the caller has not checked.
      frame = frame === null ? readFrame(segment) : null
      if (frame === null) return null
    } else if (segment.marker === MARKER.scan) {
      if (frame === null || !(await readScan(bytes, segment, frame, tables))) return null
      if (frame.components.every(({ means }) => means !== null)) return toPixels(frame)
    } else readTables(segment, tables)
  }
  return null
}

function readTables({ marker, body }: Segment, tables: Tables): void {
  if (marker === MARKER.restartInterval && body.length >= 2) tables.restartInterval = viewOf(body).getUint16(0)
  for (let at = 0; marker === MARKER.huffmanTables && at + 17 <= body.length;) {
    const end = at + 17 + body.subarray(at + 1, at + 17).reduce((sum, count) => sum + count, 0)
    tables.huffman.set(body[at]!, body.subarray(at + 1, end))
    at = end
  }
  for (let at = 0; marker === MARKER.quantisationTables && at + 65 <= body.length;) {
    const hasWideValues = body[at]! >> 4 !== 0
    tables.dcQuantisers.set(body[at]! & 15, hasWideValues ? viewOf(body).getUint16(at + 1) : body[at + 1]!)
    at += hasWideValues ? 129 : 65
  }
}

function readFrame({ marker, body }: Segment): Frame | null {
  const count = body[5]
  if (marker > MARKER.progressive || body[0] !== 8 || (count !== 1 && count !== 3) || body.length < 6 + 3 * count)
    return null
  const components = Array.from({ length: count }, (_, i): Component => {
    // Sampling factors have no effect if there is only one component.
    const sampling = count === 1 ? 0x11 : body[7 + 3 * i]!
    const id = body[6 + 3 * i]!
    const quantisationTable = body[8 + 3 * i]!
    return { id, across: sampling >> 4, down: sampling & 15, quantisationTable, means: null }
  })
  const factors = components.flatMap(({ across, down }) => [across, down])
  if (factors.some(factor => factor < 1 || factor > MAX_SAMPLING_FACTOR)) return null
  const width = viewOf(body).getUint16(3)
  const height = viewOf(body).getUint16(1)
  const maxAcross = Math.max(...components.map(({ across }) => across))
  const maxDown = Math.max(...components.map(({ down }) => down))
  return {
    isProgressive: marker === MARKER.progressive,
    width,
    height,
    components,
    maxAcross,
    maxDown,
    mcuColumns: Math.ceil(width / (BLOCK_SIDE * maxAcross)),
    mcuRows: Math.ceil(height / (BLOCK_SIDE * maxDown))
  }
}

/** The state of one component during a scan. */
interface Channel {
  across: number
  down: number
  stride: number
  means: Uint8ClampedArray
  dcLookup: Uint16Array
  /** Null in a progressive file, which stores the AC coefficients in scans of their own. */
  acLookup: Uint16Array | null
  /** Converts a DC coefficient to the block's mean. */
  scale: number
  dc: number
}

/** @returns false if the scan is damaged */
async function readScan(bytes: Uint8Array, { body, end }: Segment, frame: Frame, tables: Tables): Promise<boolean> {
  const count = body[0] ?? 0
  if (count === 0 || body.length !== 4 + 2 * count) return false
  const firstCoefficient = body[1 + 2 * count]!
  const approximation = body[3 + 2 * count]!
  // Later scans of a progressive file only add detail.
  if (frame.isProgressive && (firstCoefficient > 0 || approximation >> 4 > 0)) return true
  const channels: Channel[] = []
  let columns = frame.mcuColumns
  let rows = frame.mcuRows
  for (let i = 0; i < count; i++) {
    const component = frame.components.find(({ id, means }) => id === body[1 + 2 * i] && means === null)
    const channel = component && openChannel(frame, component, body[2 + 2 * i]!, tables)
    if (!channel) return false
    if (frame.isProgressive) channel.scale *= 2 ** (approximation & 15)
    // A scan of one component lists its blocks row by row, without grouping them (A.2.2).
    if (count === 1) {
      columns = Math.ceil((frame.width * channel.across) / (BLOCK_SIDE * frame.maxAcross))
      rows = Math.ceil((frame.height * channel.down) / (BLOCK_SIDE * frame.maxDown))
      channel.across = channel.down = 1
    }
    channels.push(channel)
  }
  const reader = new ScanReader(bytes, end)
  for (let row = 0; row < rows && !reader.isDamaged; row++) {
    readRow(reader, channels, row, columns, tables.restartInterval)
    if ((row + 1) % ROWS_PER_TASK === 0) await nextTask()
  }
  return !reader.isDamaged
}

/** Unlike a timer, a message is not delayed in a background tab. */
function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel()
  return new Promise(resolve => {
    port1.onmessage = () => resolve(port1.close())
    port2.postMessage(null)
  })
}

function openChannel(frame: Frame, component: Component, tableIds: number, tables: Tables): Channel | null {
  const dcTable = tables.huffman.get(tableIds >> 4)
  const acTable = frame.isProgressive ? null : tables.huffman.get(0x10 | (tableIds & 15))
  const quantiser = tables.dcQuantisers.get(component.quantisationTable)
  if (dcTable === undefined || acTable === undefined || quantiser === undefined) return null
  const { across, down } = component
  const stride = frame.mcuColumns * across
  component.means = new Uint8ClampedArray(stride * frame.mcuRows * down)
  return {
    across,
    down,
    stride,
    means: component.means,
    dcLookup: huffmanLookup(dcTable),
    acLookup: acTable && huffmanLookup(acTable),
    scale: quantiser / BLOCK_SIDE,
    dc: 0
  }
}

function readRow(reader: ScanReader, channels: Channel[], row: number, columns: number, restartInterval: number): void {
  for (let column = 0; column < columns; column++) {
    const index = row * columns + column
    if (restartInterval > 0 && index > 0 && index % restartInterval === 0) {
      reader.skipRestartMarker()
      for (const channel of channels) channel.dc = 0
    }
    for (const channel of channels) readBlocks(reader, channel, row, column)
  }
}

function readBlocks(reader: ScanReader, channel: Channel, row: number, column: number): void {
  const { across, down, stride, means, dcLookup, acLookup, scale } = channel
  for (let y = row * down; y < (row + 1) * down; y++)
    for (let x = column * across; x < (column + 1) * across; x++) {
      channel.dc += reader.readDcDifference(dcLookup)
      means[y * stride + x] = 128 + channel.dc * scale
      if (acLookup !== null) reader.skipAcCoefficients(acLookup)
    }
}

function toPixels(frame: Frame): Pixels {
  const width = Math.ceil(frame.width / BLOCK_SIDE)
  const height = Math.ceil(frame.height / BLOCK_SIDE)
  const rgba = new Uint8ClampedArray(4 * width * height).fill(255)
  const sample = (component: Component | undefined, x: number, y: number): number => {
    if (component === undefined) return 128
    const { across, down, means } = component
    const row = Math.floor((y * down) / frame.maxDown)
    return means![row * frame.mcuColumns * across + Math.floor((x * across) / frame.maxAcross)]!
  }
  const [lumaPlane, bluePlane, redPlane] = frame.components
  for (let y = 0, at = 0; y < height; y++)
    for (let x = 0; x < width; x++, at += 4) {
      // Convert YCbCr to RGB as JFIF defines it.
      const luma = sample(lumaPlane, x, y)
      const blue = sample(bluePlane, x, y) - 128
      const red = sample(redPlane, x, y) - 128
      rgba[at] = luma + 1.402 * red
      rgba[at + 1] = luma - 0.344_136 * blue - 0.714_136 * red
      rgba[at + 2] = luma + 1.772 * blue
    }
  return { width, height, rgba }
}
