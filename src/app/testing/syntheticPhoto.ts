/** Writes a JPEG of any size without ever holding its pixels. */

const u16 = (value: number) => [value >> 8, value & 0xff]
const segment = (marker: number, body: number[]) => [0xff, marker, ...u16(body.length + 2), ...body]
const asciiBytes = (text: string) => [...new TextEncoder().encode(text)]
const repeat = (count: number, value: number) => Array.from({ length: count }, () => value)

/** The grey levels of the stored picture: top left, top right, bottom left and bottom right. */
export const QUADRANTS = [30, 100, 170, 240] as const
/** Stands in for the location that a phone records. */
export const LOCATION = 'GPS 51.4779 N 0.0015 W'

function exif(orientation: number): number[] {
  const directory = [...u16(1), ...u16(0x0112), ...u16(3), 0, 0, 0, 1, ...u16(orientation), ...repeat(6, 0)]
  return segment(0xe1, [...asciiBytes('Exif\0\0MM\0*'), 0, 0, 0, 8, ...directory, ...asciiBytes(LOCATION)])
}

/** Encodes one row of flat blocks. A DC size is its own 4-bit code, and a 0 bit ends a block. */
function blockRow(columns: number, left: number, right: number): number[] {
  let bits = ''
  for (let column = 0, previous = 128; column < columns; column++) {
    const level = column < columns / 2 ? left : right
    const difference = level - previous
    const size = 32 - Math.clz32(Math.abs(difference))
    const value = difference < 0 ? difference + 2 ** size - 1 : difference
    bits += `${size.toString(2).padStart(4, '0')}${size === 0 ? '' : value.toString(2).padStart(size, '0')}0`
    previous = level
  }
  return bits
    .match(/.{1,8}/g)!
    .map(byte => Number.parseInt(byte.padEnd(8, '1'), 2))
    .flatMap(byte => (byte === 0xff ? [byte, 0] : [byte]))
}

/**
 * Returns a grey baseline JPEG with four flat quadrants and a restart marker after each row.
 * @param paddingSegments how many 64 kB segments precede the dimensions, as depth maps do
 */
export function syntheticPhoto(width: number, height: number, orientation = 1, paddingSegments = 0): Uint8Array {
  const [columns, rows] = [Math.ceil(width / 8), Math.ceil(height / 8)]
  const [top, bottom] = [blockRow(columns, QUADRANTS[0], QUADRANTS[1]), blockRow(columns, QUADRANTS[2], QUADRANTS[3])]
  const parts = [
    [0xff, 0xd8, ...exif(orientation)],
    ...Array.from({ length: paddingSegments }, () => segment(0xe4, repeat(65_000, 0))),
    segment(0xdb, [0, ...repeat(64, 8)]),
    segment(0xc0, [8, ...u16(height), ...u16(width), 1, 1, 0x11, 0]),
    segment(0xc4, [0x00, 0, 0, 0, 12, ...repeat(12, 0), ...repeat(12, 0).keys()]),
    segment(0xc4, [0x10, 1, ...repeat(15, 0), 0]),
    segment(0xdd, u16(columns)),
    segment(0xda, [1, 1, 0, 0, 63, 0])
  ]
  for (let row = 0; row < rows; row++)
    parts.push(row < rows / 2 ? top : bottom, [0xff, row === rows - 1 ? 0xd9 : 0xd0 + (row % 8)])
  return Uint8Array.from(parts.flat())
}
