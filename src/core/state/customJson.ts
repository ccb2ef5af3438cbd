/**
 * Converts a custom kind's actions and memory to and from JSON by their schemas, so that a new kind
 * needs no code outside its own file. A byte list is text, a byte vector is hex, and a bigint is a
 * decimal string.
 */
import { fromHex, fromUtf8, toHex, utf8 } from '../encoding/bytes.ts'
import {
  ByteListType,
  ByteVectorType,
  ContainerType,
  ListBasicType,
  ListCompositeType,
  UintBigintType,
  UintNumberType
} from '../encoding/ssz.ts'
import { assert, fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { AgentPosition } from '../schema.ts'

type Fields = Record<string, unknown>

const isList = (schema: unknown): schema is { elementType: unknown; limit: number } =>
  schema instanceof ListCompositeType || schema instanceof ListBasicType

function fieldsOf(schema: unknown): Fields {
  assert(schema instanceof ContainerType, 'a custom kind must use only containers, lists, bytes and unsigned integers')
  return schema.fields as Fields
}

/** @param keyAt returns an agent's public key. If it is omitted, an `AgentPosition` stays a number. */
export function toJson(schema: unknown, value: unknown, keyAt?: (position: number) => Uint8Array): unknown {
  if (schema === AgentPosition && keyAt !== undefined) return toHex(keyAt(value as number))
  if (schema instanceof UintNumberType) return value
  if (schema instanceof UintBigintType) return String(value)
  if (schema instanceof ByteVectorType) return toHex(value as Uint8Array)
  if (schema instanceof ByteListType) return fromUtf8(value as Uint8Array) ?? ''
  if (isList(schema)) return (value as unknown[]).map(item => toJson(schema.elementType, item, keyAt))
  return Object.fromEntries(
    Object.entries(fieldsOf(schema)).map(([name, field]) => [name, toJson(field, (value as Fields)[name], keyAt)])
  )
}

/**
 * Reads a value that a user gave. Every field is required, and no other is allowed.
 * @param path the value's name in a failure's detail
 */
export function fromJson(schema: unknown, json: unknown, path: string): Result<unknown> {
  const mustBe = (expected: string) => fail('malformed', `${path} must be ${expected}`)
  if (schema instanceof UintNumberType || schema instanceof UintBigintType) {
    const isBig = schema instanceof UintBigintType
    const bits = BigInt(Math.min(8 * schema.byteLength, isBig ? 256 : 53))
    const isExact = typeof json === 'string' || typeof json === 'bigint' || Number.isSafeInteger(json)
    const number = isExact && /^\d{1,78}$/.test(String(json)) ? BigInt(String(json)) : null
    if (number === null || number >> bits > 0n) return mustBe(`a whole number from 0 to ${(1n << bits) - 1n}`)
    return ok(isBig ? number : Number(number))
  }
  if (schema instanceof ByteVectorType) {
    const bytes = typeof json === 'string' ? fromHex(json) : null
    return bytes?.length === schema.lengthBytes ? ok(bytes) : mustBe(`${2 * schema.lengthBytes} hex digits`)
  }
  if (schema instanceof ByteListType) {
    const bytes = typeof json === 'string' ? utf8(json) : null
    return bytes !== null && bytes.length <= schema.limitBytes
      ? ok(bytes)
      : mustBe(`a string of at most ${schema.limitBytes} bytes`)
  }
  if (isList(schema)) {
    if (!Array.isArray(json) || json.length > schema.limit) return mustBe(`a list of at most ${schema.limit} items`)
    const items: unknown[] = []
    for (const [index, given] of json.entries()) {
      const item = fromJson(schema.elementType, given, `${path}[${index}]`)
      if (!item.ok) return item
      items.push(item.value)
    }
    return ok(items)
  }
  const fields = fieldsOf(schema)
  if (typeof json !== 'object' || json === null || Object.keys(json).some(name => !Object.hasOwn(fields, name)))
    return mustBe(`an object with exactly these fields: ${Object.keys(fields).join(', ')}`)
  const value: Fields = {}
  for (const [name, field] of Object.entries(fields)) {
    const part = fromJson(field, (json as Fields)[name], `${path}.${name}`)
    if (!part.ok) return part
    value[name] = part.value
  }
  return ok(value)
}
