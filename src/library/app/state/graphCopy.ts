/**
 * Copies plain data so that an object that occurs twice, or within itself, is copied once. The copies of plain
 * objects inherit nothing. It uses no recursion, because the depth at which the stack overflows differs between readers.
 */
import { cellOf } from './cell.ts'
import { withoutPrototype } from './inheritance.ts'
import { checkArrayLength, isObject, keysOf, kindOf, refuseValue, tagOf } from './plainData.ts'
import type { Kind } from './plainData.ts'
import { copyArray, forEachElement } from './sparseArrays.ts'

/** The beginning of an array's copy. */
export interface ArrayDraft {
  readonly copy: unknown[]
  /** The indices at which it may still have an object of the original. */
  readonly unfilled: readonly number[]
}

export interface CopyRules {
  /** Returns what stands for an object that needs no copy, or undefined if it needs one. */
  reuse(value: object, isBufferOfView?: true): object | undefined
  /** May begin an array's copy with what it knows, which is cheaper than `reuse` for each element. */
  draftArray?(elements: readonly unknown[], original: object): ArrayDraft | undefined
  /** Returns what stands for a new copy, which is not filled yet. By default, that is the copy itself. */
  wrap?(copy: object, kind: Kind | 'buffer'): object
  /** Is called for each copy that holds a typed array, with what stands for the copy. */
  onTypedArray?(holder: object): void
}

type TypedArrayConstructor = new (buffer: ArrayBuffer, byteOffset: number, length: number) => ArrayBufferView

interface Unfilled {
  readonly kind: Kind
  readonly indices: readonly number[] | undefined
  readonly source: object
  readonly copy: object
  readonly wrapped: object
}

export class GraphCopy {
  private readonly rules: CopyRules
  /** What stands for each object that has been copied. */
  readonly copies = new Map<object, object>()
  readonly #unfilled: Unfilled[] = []

  constructor(rules: CopyRules) {
    this.rules = rules
  }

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
    if (Array.isArray(source)) checkArrayLength(source.length)
    const draft = Array.isArray(source) ? this.rules.draftArray?.(source, original) : undefined
    const copy = draft?.copy ?? this.#shallowCopy(source, kind)
    const wrapped = this.rules.wrap?.(copy, kind) ?? copy
    this.copies.set(original, wrapped)
    if (kind !== 'typed array') this.#unfilled.push({ kind, indices: draft?.unfilled, source, copy, wrapped })
    return wrapped
  }

  #shallowCopy(source: object, kind: Kind): object {
    switch (kind) {
      case 'object':
        // V8 would store the result of `Object.create(null)` as a hash table, which is larger and slower.
        return withoutPrototype({ ...source })
      case 'array':
        return copyArray(source as unknown[])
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
    const known = this.rules.reuse(buffer, true) ?? this.copies.get(buffer)
    if (known !== undefined) return known as ArrayBuffer
    const copy = new Uint8Array(buffer).slice().buffer
    this.rules.wrap?.(copy, 'buffer')
    this.copies.set(buffer, copy)
    return copy
  }

  #visitPart(holder: object, value: unknown): unknown {
    if (!isObject(value)) return value
    const part = this.#visit(value)
    if (ArrayBuffer.isView(part)) this.rules.onTypedArray?.(holder)
    return part
  }

  #fill({ kind, indices, source, copy, wrapped }: Unfilled): void {
    if (kind === 'array') return this.#fillArray(wrapped, copy as unknown[], indices)
    if (kind === 'object') {
      const fields = copy as Record<string | symbol, unknown>
      for (const key of keysOf(fields)) if (isObject(fields[key])) fields[key] = this.#visitPart(wrapped, fields[key])
      return
    }
    // The built-in methods bypass a cell, which would record the entries as changes.
    if (kind === 'map')
      for (const [key, value] of source as Map<unknown, unknown>)
        Map.prototype.set.call(copy, this.#visitPart(wrapped, key), this.#visitPart(wrapped, value))
    else for (const value of source as Set<unknown>) Set.prototype.add.call(copy, this.#visitPart(wrapped, value))
  }

  #fillArray(holder: object, elements: unknown[], indices: readonly number[] | undefined): void {
    const fill = (element: unknown, at: number): void => {
      if (isObject(element)) elements[at] = this.#visitPart(holder, element)
    }
    if (indices === undefined) forEachElement(elements, fill)
    else for (const at of indices) fill(elements[at], at)
  }
}
