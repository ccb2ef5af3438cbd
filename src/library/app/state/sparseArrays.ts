/** Visits and copies an array at the cost of its elements. One large index can give it millions of holes. */

/** The number by which holes may outnumber elements before it is cheaper to list the indices. */
const MAX_SURPLUS_HOLES = 1024

/** Returns the index that a property's name stands for, or null. */
export function indexOf(key: string | symbol): number | null {
  if (typeof key !== 'string') return null
  const index = Number(key) >>> 0
  return String(index) === key ? index : null
}

export function isSparse(array: readonly unknown[]): boolean {
  if (array.length <= MAX_SURPLUS_HOLES || !array.includes(undefined)) return false
  let surplus = 0
  for (let at = 0; at < array.length && surplus <= MAX_SURPLUS_HOLES; at++) surplus += at in array ? -1 : 1
  return surplus > MAX_SURPLUS_HOLES
}

/** Visits the elements in order, and skips the holes. */
export function forEachElement(array: readonly unknown[], visit: (element: unknown, at: number) => void): void {
  if (isSparse(array)) {
    for (const at of Object.keys(array).map(indexOf)) if (at !== null) visit(array[at], at)
    return
  }
  for (let at = 0; at < array.length; at++) {
    const element = array[at]
    if (element !== undefined || at in array) visit(element, at)
  }
}

/** Adds holes at the end. Assigning to `length` would make V8 reserve memory for each. */
export function lengthen(array: unknown[], length: number): void {
  if (length <= array.length) return
  array[length - 1] = undefined
  Reflect.deleteProperty(array, length - 1)
}

/** Appends the elements with their holes. Spreading them as arguments would overflow the stack. */
export function append(target: unknown[], elements: readonly unknown[]): unknown[] {
  const start = target.length
  forEachElement(elements, (element, at) => (target[start + at] = element))
  lengthen(target, start + elements.length)
  return target
}

/** Avoids `slice`, which V8 runs many times slower on a frozen array. */
export function copyArray(array: readonly unknown[]): unknown[] {
  if (!array.includes(undefined)) return [...array]
  return isSparse(array) ? append([], array) : array.concat()
}
