/** Deals with objects that stand in several places of an application's `initial`, which is rarely meant. */
import { GraphCopy } from './state/graphCopy'
import { isObject, objectsIn } from './state/plainData'
import { forEachElement } from './state/sparseArrays'

const newCopy = (): GraphCopy => new GraphCopy({ reuse: () => undefined })

/** Typed arrays can share a buffer only on purpose. */
const partsOf = (holder: object): object[] => (ArrayBuffer.isView(holder) ? [] : objectsIn(holder))

function describeStep(holder: object, part: object, isLast: boolean): string {
  if (Array.isArray(holder)) return `[${isLast ? holder.lastIndexOf(part) : holder.indexOf(part)}]`
  const keys = Object.keys(holder).filter(key => Reflect.get(holder, key) === part)
  return keys.length === 0 ? '[…]' : `.${keys.at(isLast ? -1 : 0)}`
}

/** Returns two paths to the same object, such as `initial.red` and `initial.blue`, or null if there are none. */
function findSharedObject(root: object): [string, string] | null {
  const firstHolders = new Map<object, object | undefined>([[root, undefined]])
  const pathTo = (target: object): string => {
    let path = ''
    for (let part = target, holder; (holder = firstHolders.get(part)) !== undefined; part = holder)
      path = describeStep(holder, part, false) + path
    return `initial${path}`
  }
  // The loop also visits the entries that it adds.
  for (const holder of firstHolders.keys())
    for (const part of partsOf(holder)) {
      if (firstHolders.has(part)) return [pathTo(part), pathTo(holder) + describeStep(holder, part, true)]
      firstHolders.set(part, holder)
    }
  return null
}

/** Gives each occurrence its own copy, unless the object holds the array, which would never end. */
function separateRepeats(array: unknown[]): void {
  const counts = new Map<object, number>()
  for (const element of objectsIn(array)) counts.set(element, (counts.get(element) ?? 0) + 1)
  forEachElement(array, (element, at) => {
    if (!isObject(element) || counts.get(element) === 1) return
    const graph = newCopy()
    const copy = graph.copy(element)
    if (graph.copies.has(array)) counts.set(element, 1)
    else array[at] = copy
  })
}

/**
 * Returns the state before the first action. An object that is repeated within one array, as in
 * `Array(3).fill([])`, is copied. Any other object that occurs twice stays one object.
 * @param warn is told of the first such object
 * @throws UnsupportedValueError
 */
export function prepareInitial<State>(initial: State, warn: (text: string) => void): State {
  if (!isObject(initial) || findSharedObject(initial) === null) return initial
  const state = newCopy().copy(initial)
  const objects = new Set<object>([state])
  // The loop also visits the objects that it adds.
  for (const holder of objects) {
    if (Array.isArray(holder)) separateRepeats(holder)
    for (const part of partsOf(holder)) objects.add(part)
  }
  const paths = findSharedObject(state)
  if (paths !== null)
    warn(
      `${paths.join(' and ')} are the same object, so a change to one changes both. If you did not mean that, give each its own copy with structuredClone().`
    )
  return state
}
