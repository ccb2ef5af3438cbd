/**
 * Inspects SSZ schemas to list their fields and to map the bytes of an encoded value to those
 * fields.
 */
import type { CatalogueField } from '#shared/chain/catalogue'
import {
  ByteListType,
  ByteVectorType,
  ContainerNodeStructType,
  ContainerType,
  ListBasicType,
  ListCompositeType,
  UintBigintType,
  UintNumberType
} from '#core/encoding/ssz'

/** The size properties of an SSZ type. */
interface Sized {
  readonly fixedSize: number | null
  readonly minSize: number
  readonly maxSize: number
}
type Container = Sized & { readonly fields: Readonly<Record<string, unknown>> }
type List = Sized & { readonly elementType: unknown; readonly limit: number }

/**
 * The size of an SSZ offset. In a list of variable-size elements, the first offset also gives the
 * element count.
 */
const OFFSET_BYTES = 4
export const OFFSET = 'offset'
const RECORD = 'record'

/** Maps a schema to the name of the catalogue entry that describes it. */
export type EntryNames = ReadonlyMap<unknown, string>
/** Maps a schema to its display name, which can differ from the name of its entry. */
export type TypeTitles = ReadonlyMap<unknown, string>

export const isContainer = (schema: unknown): schema is Container =>
  schema instanceof ContainerType || schema instanceof ContainerNodeStructType
const isList = (schema: unknown): schema is List =>
  schema instanceof ListBasicType || schema instanceof ListCompositeType

/**
 * @throws TypeError for an SSZ type that the protocol does not use yet and that must be added here
 *   first
 */
function typeName(schema: unknown, titles: TypeTitles): string {
  const title = titles.get(schema)
  if (title !== undefined) return title
  if (schema instanceof UintNumberType)
    return schema.byteLength === 8 ? 'uint64 below 2^53' : `uint${8 * schema.byteLength}`
  if (schema instanceof UintBigintType) return `uint${8 * schema.byteLength}`
  if (schema instanceof ByteVectorType) return `Bytes${schema.lengthBytes}`
  if (schema instanceof ByteListType) return `ByteList[${schema.limitBytes}]`
  if (isList(schema)) return `List[${typeName(schema.elementType, titles)}, ${schema.limit}]`
  if (isContainer(schema)) return RECORD
  throw new TypeError('The catalogue does not support this SSZ type. Add it to typeName().')
}

/** Returns the innermost element type of a list, or the schema itself if it is not a list. */
const elementOf = (schema: unknown): unknown => (isList(schema) ? elementOf(schema.elementType) : schema)

export function fieldsOf(schema: unknown, names: EntryNames, titles: TypeTitles, depth = 0): CatalogueField[] {
  if (!isContainer(schema)) return []
  return Object.entries(schema.fields).flatMap(([name, type]) => {
    const { minSize, maxSize } = type as Sized
    const inner = elementOf(type)
    const own = {
      name,
      type: typeName(type, titles),
      min: minSize,
      max: maxSize,
      depth,
      entry: names.get(inner) ?? null
    }
    return titles.has(inner) || !isContainer(inner) ? [own] : [own, ...fieldsOf(inner, names, titles, depth + 1)]
  })
}

/** A contiguous byte range that holds either a leaf value or an offset. */
export interface Span {
  readonly path: string
  readonly type: string
  readonly bytes: Uint8Array
}

/**
 * Splits an encoded value into spans, in byte order and without gaps (see "Serialization" in the
 * SSZ specification). An empty list is a span of zero bytes.
 * @param bytes a valid encoding of `schema`
 */
export function spansOf(schema: unknown, bytes: Uint8Array, titles: TypeTitles, path = ''): Span[] {
  const at = (step: string | number) => (path === '' ? String(step) : `${path}/${step}`)
  const whole = [{ path, type: typeName(schema, titles), bytes }]
  if (isContainer(schema))
    return spansOfParts(
      Object.entries(schema.fields).map(([name, type]) => ({ type, path: at(name) })),
      bytes,
      titles
    )
  if (!isList(schema) || bytes.length === 0) return whole
  const { fixedSize } = schema.elementType as Sized
  const count = fixedSize === null ? readOffset(bytes, 0) / OFFSET_BYTES : bytes.length / fixedSize
  return spansOfParts(
    Array.from({ length: count }, (_, i) => ({ type: schema.elementType, path: at(i) })),
    bytes,
    titles
  )
}

/**
 * Returns the spans of the fixed-size parts and offsets, followed by those of the variable-size
 * parts.
 */
function spansOfParts(
  parts: readonly { type: unknown; path: string }[],
  bytes: Uint8Array,
  titles: TypeTitles
): Span[] {
  const head: Span[] = []
  const variableParts: { type: unknown; path: string; start: number }[] = []
  let position = 0
  for (const { type, path } of parts) {
    const { fixedSize } = type as Sized
    const end = position + (fixedSize ?? OFFSET_BYTES)
    const own = bytes.subarray(position, end)
    if (fixedSize !== null) head.push(...spansOf(type, own, titles, path))
    else {
      head.push({ path, type: OFFSET, bytes: own })
      variableParts.push({ type, path, start: readOffset(bytes, position) })
    }
    position = end
  }
  const tail = variableParts.flatMap(({ type, path, start }, i) =>
    spansOf(type, bytes.subarray(start, variableParts[i + 1]?.start ?? bytes.length), titles, path)
  )
  return [...head, ...tail]
}

function readOffset(bytes: Uint8Array, position: number): number {
  return new DataView(bytes.buffer, bytes.byteOffset + position, OFFSET_BYTES).getUint32(0, true)
}
