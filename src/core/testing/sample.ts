/**
 * Generates random values for any SSZ schema. It walks the schema, so new fields and messages are
 * covered automatically. Lists are short, and numbers are biased towards zero and their maximum.
 */
import {
  ByteListType,
  ByteVectorType,
  ContainerNodeStructType,
  ContainerType,
  ListBasicType,
  ListCompositeType,
  UintBigintType,
  UintNumberType,
  VectorCompositeType
} from '../encoding/ssz.ts'

/** Returns a random integer in [0, below). It is the only source of randomness for the samples. */
export type Draw = (below: number) => number

/** The maximum length of a generated list. Length limits have their own tests. */
const MAX_SAMPLE_LENGTH = 4

/**
 * Returns a random number that fits in `byteLength` bytes. Fields of 7 bytes or more hold
 * timestamps and stay below 2⁵³.
 */
function numberOf(byteLength: number, draw: Draw): number {
  const largest = byteLength >= 7 ? Number.MAX_SAFE_INTEGER : 2 ** (8 * byteLength) - 1
  const choice = draw(4)
  if (choice === 0) return 0
  if (choice === 1) return largest
  return byteLength <= 4 ? draw(largest) : draw(2 ** 21) * 2 ** 32 + draw(2 ** 31)
}

function bytesOf(length: number, draw: Draw): Uint8Array {
  return Uint8Array.from({ length }, () => draw(256))
}

/**
 * @param schema A schema from src/core/schema.ts.
 * @throws TypeError if the schema is of a kind that is not used there.
 */
export function sampleOf(schema: unknown, draw: Draw): unknown {
  if (schema instanceof UintNumberType) return numberOf(schema.byteLength, draw)
  if (schema instanceof UintBigintType)
    return draw(4) === 0 ? 2n ** 64n - 1n : BigInt(draw(2 ** 31)) * BigInt(draw(2 ** 31))
  if (schema instanceof ByteVectorType) return bytesOf(schema.lengthBytes, draw)
  if (schema instanceof ByteListType) return bytesOf(draw(Math.min(schema.limitBytes, 40) + 1), draw)
  if (schema instanceof ListBasicType || schema instanceof ListCompositeType)
    return Array.from({ length: draw(Math.min(schema.limit, MAX_SAMPLE_LENGTH) + 1) }, () =>
      sampleOf(schema.elementType, draw)
    )
  if (schema instanceof VectorCompositeType)
    return Array.from({ length: schema.length }, () => sampleOf(schema.elementType, draw))
  if (schema instanceof ContainerType || schema instanceof ContainerNodeStructType) {
    return Object.fromEntries(
      Object.entries(schema.fields as Record<string, unknown>).map(([name, field]) => [name, sampleOf(field, draw)])
    )
  }
  throw new TypeError('sampleOf does not support this kind of SSZ schema')
}
