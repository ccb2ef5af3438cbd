/** Deals with objects that stand in several places of an application's `initial`, which is rarely meant. */
import { GraphCopy } from './state/graphCopy.ts'
import { isObject, objectsIn } from './state/plainData.ts'
import { forEachElement } from './state/sparseArrays.ts'

/** Maps each object to the first that holds it, and the root to undefined. */
type Holders = Map<object, object | undefined>

/** An element of an array that has been replaced with a copy. */
interface CopiedElement {
  readonly array: unknown[]
  readonly at: number
  /** The element and the objects within it. */
  readonly originals: readonly object[]
  /** Whether the array had no other element, as after `fill`. */
  readonly isFill: boolean
}

const newCopy = (): GraphCopy => new GraphCopy({ reuse: () => undefined })

/** Typed arrays can share a buffer only on purpose. */
const partsOf = (holder: object): object[] => (ArrayBuffer.isView(holder) ? [] : objectsIn(holder))

function describeStep(holder: object, part: object, isLast: boolean): string {
  if (Array.isArray(holder)) return `[${isLast ? holder.lastIndexOf(part) : holder.indexOf(part)}]`
  if (holder instanceof Map) {
    const keys = [...holder]
      .filter(([key, value]) => value === part && typeof key === 'string')
      .map(([key]): unknown => key)
    if (keys.length > 0) return `.get(${JSON.stringify(keys.at(isLast ? -1 : 0))})`
  }
  const keys = Object.keys(holder).filter(key => Reflect.get(holder, key) === part)
  return keys.length === 0 ? '[…]' : `.${keys.at(isLast ? -1 : 0)}`
}

function pathTo(target: object, holders: Holders): string {
  let path = ''
  for (let part = target, holder; (holder = holders.get(part)) !== undefined; part = holder)
    path = describeStep(holder, part, false) + path
  return `initial${path}`
}

/** Returns two paths to the same object, such as `initial.red` and `initial.blue`, or null if there are none. */
function findSharedObject(root: object): [string, string] | null {
  const holders: Holders = new Map([[root, undefined]])
  // The loop also visits the entries that it adds.
  for (const holder of holders.keys())
    for (const part of partsOf(holder)) {
      if (holders.has(part)) return [pathTo(part, holders), pathTo(holder, holders) + describeStep(holder, part, true)]
      holders.set(part, holder)
    }
  return null
}

/**
 * Gives each occurrence its own copy, unless the object holds the array, which would never end.
 * @returns the first occurrence of each object that it has copied
 */
function separateRepeats(array: unknown[]): CopiedElement[] {
  const counts = new Map<object, number>()
  for (const element of objectsIn(array)) counts.set(element, (counts.get(element) ?? 0) + 1)
  const copied = new Map<object, CopiedElement>()
  forEachElement(array, (element, at) => {
    if (!isObject(element) || counts.get(element) === 1) return
    const graph = newCopy()
    const copy = graph.copy(element)
    if (graph.copies.has(array)) return void counts.set(element, 1)
    array[at] = copy
    if (!copied.has(element))
      copied.set(element, { array, at, originals: [...graph.copies.keys()], isFill: counts.size === 1 })
  })
  return [...copied.values()]
}

/** An array that is filled with one object, which stands nowhere else, is surely meant to hold copies. */
function describeSurprise(copied: readonly CopiedElement[], holders: Holders): string | null {
  for (const { array, at, originals, isFill } of copied) {
    const elsewhere = originals.find(original => holders.has(original))
    if (isFill && elsewhere === undefined) continue
    const arrayPath = pathTo(array, holders)
    const unchanged = elsewhere === undefined ? 'the others' : pathTo(elsewhere, holders)
    return `${arrayPath} repeats an object, so each occurrence has become its own copy, and a change to ${arrayPath}[${at}] does not reach ${unchanged}. If you meant one object, store its index or id in the array. If you meant copies, call structuredClone() on each element.`
  }
  return null
}

/**
 * Returns the state before the first action. An object that is repeated within one array, as in
 * `Array(3).fill([])`, is copied. Any other object that occurs twice stays one object.
 * @param warn is told of the first copy and of the first shared object that may surprise the author
 * @throws UnsupportedValueError
 */
export function prepareInitial<State>(initial: State, warn: (text: string) => void): State {
  if (!isObject(initial) || findSharedObject(initial) === null) return initial
  const state = newCopy().copy(initial)
  const holders: Holders = new Map([[state, undefined]])
  const copied: CopiedElement[] = []
  // The loop also visits the entries that it adds.
  for (const holder of holders.keys()) {
    if (Array.isArray(holder)) for (const element of separateRepeats(holder)) copied.push(element)
    for (const part of partsOf(holder)) if (!holders.has(part)) holders.set(part, holder)
  }
  const surprise = describeSurprise(copied, holders)
  if (surprise !== null) warn(surprise)
  const paths = findSharedObject(state)
  if (paths !== null)
    warn(
      `${paths.join(' and ')} are the same object, so a change to one changes both. If you did not mean that, give each its own copy with structuredClone().`
    )
  return state
}
