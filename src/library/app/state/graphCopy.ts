/**
 * Copies plain data so that an object that occurs twice, or within itself, is copied once. It uses no
 * recursion, because the depth at which the stack overflows differs between readers.
 */
import { cellOf, isObject } from './cell'
import { checkArrayLength, kindOf, refuseValue, tagOf } from './plainData'
import type { Kind } from './plainData'

export interface CopyRules {
  /** Returns what stands for an object that needs no copy, or undefined if it needs one. */
  reuse(value: object): object | undefined
  /** Returns what stands for a new copy, which is not filled yet. By default, that is the copy itself. */
  wrap?(copy: object, kind: Kind | 'buffer'): object
  /** Is called for each array and typed array that a copy holds, with what stands for the two. */
  onArray?(holder: object, array: object): void
  /** Values that stand for themselves. An array that has them in the same order is copied faster. */
  reusable?: readonly unknown[]
}

type TypedArrayConstructor = new (buffer: ArrayBuffer, byteOffset: number, length: number) => ArrayBufferView

interface Unfilled {
  readonly kind: Kind
  readonly source: object
  readonly copy: object
  readonly wrapped: object
}

export class GraphCopy {
  /** What stands for each object that has been copied. */
  readonly copies = new Map<object, object>()
  readonly #unfilled: Unfilled[] = []

  constructor(private readonly rules: CopyRules) {}

  /** @throws UnsupportedValueError, after which this object must not be used again */
  copy<Value>(value: Value): Value {
    if (!isObject(value)) return value
    const result = this.#visit(value)
    for (let next = this.#unfilled.pop(); next !== undefined; next = this.#unfilled.pop()) this.#fill(next)
    return result as Value
  }

  #visit(value: object): object {
    const reused = this.rules.reuse(value)
    if (reused !== undefined) return reused
    const cell = cellOf(value)
    const original = cell?.handle ?? value
    const known = this.copies.get(original)
    if (known !== undefined) return known
    const source = cell?.contents() ?? value
    const kind = kindOf(source) ?? refuseValue(source)
    const copy = this.#shallowCopy(source, kind)
    const wrapped = this.rules.wrap?.(copy, kind) ?? copy
    this.copies.set(original, wrapped)
    if (kind !== 'typed array') this.#unfilled.push({ kind, source, copy, wrapped })
    return wrapped
  }

  #shallowCopy(source: object, kind: Kind): object {
    switch (kind) {
      case 'object':
        return { ...source }
      case 'array':
        checkArrayLength((source as unknown[]).length)
        return (source as unknown[]).slice()
      case 'map':
        return new Map()
      case 'set':
        return new Set()
      case 'typed array': {
        const { buffer, byteOffset, length } = source as Uint8Array
        const TypedArray = Reflect.get(globalThis, tagOf(source)) as TypedArrayConstructor
        return new TypedArray(this.#visitBuffer(buffer), byteOffset, length)
      }
    }
  }

  /** Typed arrays that share a buffer still do so in the copy. */
  #visitBuffer(buffer: ArrayBufferLike): ArrayBuffer {
    const known = this.rules.reuse(buffer) ?? this.copies.get(buffer)
    if (known !== undefined) return known as ArrayBuffer
    const copy = new Uint8Array(buffer).slice().buffer
    this.rules.wrap?.(copy, 'buffer')
    this.copies.set(buffer, copy)
    return copy
  }

  #visitPart(holder: object, value: unknown): unknown {
    if (!isObject(value)) return value
    const part = this.#visit(value)
    if (Array.isArray(part) || ArrayBuffer.isView(part)) this.rules.onArray?.(holder, part)
    return part
  }

  #fill({ kind, source, copy, wrapped }: Unfilled): void {
    if (kind === 'array') return this.#fillArray(wrapped, copy as unknown[])
    if (kind === 'object') {
      const fields = copy as Record<string, unknown>
      for (const key of Object.keys(fields))
        if (isObject(fields[key])) fields[key] = this.#visitPart(wrapped, fields[key])
      return
    }
    // The built-in methods bypass a cell, which would record the entries as changes.
    if (kind === 'map')
      for (const [key, value] of source as Map<unknown, unknown>)
        Map.prototype.set.call(copy, this.#visitPart(wrapped, key), this.#visitPart(wrapped, value))
    else for (const value of source as Set<unknown>) Set.prototype.add.call(copy, this.#visitPart(wrapped, value))
  }

  /** Comparing is much cheaper than looking up, and `[...list, item]` has the elements of `list` but one. */
  #fillArray(holder: object, elements: unknown[]): void {
    const { reusable = [] } = this.rules
    let expectedAt = 0
    for (let at = 0; at < elements.length; at++) {
      const value = elements[at]
      if (value === reusable[expectedAt]) expectedAt += 1
      else if (value === reusable[expectedAt + 1]) expectedAt += 2
      else if (isObject(value)) elements[at] = this.#visitPart(holder, value)
    }
  }
}
