/**
 * The objects that the running action has stored, which get their cells only when it ends. They lose their
 * prototypes at once, because `(polls[id] ??= {})[option]` reads one without asking the state again.
 */
import { cellOf } from './cell.ts'
import type { ActionRecord } from './cell.ts'
import { withoutPrototype } from './inheritance.ts'
import { keysOf, kindOf, objectsIn } from './plainData.ts'
import { unchangedElements, unmatchedIndices } from './similarArrays.ts'

/**
 * No trap sees what an action adds to a new object, so each read from the state examines that object again. This
 * limits the entries that one action examines again, because filling a new object would otherwise take quadratic time.
 */
const MAX_REEXAMINED_ENTRIES = 10_000

function entryCountOf(value: object): number {
  if (Array.isArray(value)) return value.length
  if (value instanceof Map || value instanceof Set) return value.size
  return kindOf(value) === 'object' ? keysOf(value).length : 0
}

function partsOf(value: object, action: ActionRecord): object[] {
  const indices = Array.isArray(value) ? unmatchedIndices(value, unchangedElements(action)) : null
  return indices?.map(at => (value as object[])[at]!) ?? objectsIn(value)
}

export class NewObjects {
  /** Each object that has been examined, with the prototype that it had. */
  readonly #prototypes = new Map<object, object | null>()
  #reexaminedEntries = 0

  get isEmpty(): boolean {
    return this.#prototypes.size === 0
  }

  /** Takes the prototype from each new plain object within a value. */
  removePrototypes(root: object, action: ActionRecord): void {
    if (cellOf(root) !== undefined) return
    const found = new Set([root])
    // The loop also visits the objects that it adds.
    for (const object of found) {
      if (!this.#prototypes.has(object)) this.#add(object)
      else if (this.#reexaminedEntries < MAX_REEXAMINED_ENTRIES) this.#reexaminedEntries += 1 + entryCountOf(object)
      else continue
      for (const part of partsOf(object, action)) if (cellOf(part) === undefined) found.add(part)
    }
  }

  /** Call it when the action ends. The state keeps copies, and an original may be a constant of the rules. */
  restorePrototypes(): void {
    for (const [object, prototype] of this.#prototypes) Reflect.setPrototypeOf(object, prototype)
    this.#prototypes.clear()
  }

  #add(object: object): void {
    this.#prototypes.set(object, Reflect.getPrototypeOf(object))
    if (kindOf(object) === 'object') withoutPrototype(object)
  }
}
