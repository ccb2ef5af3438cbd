/**
 * Keeps rules such as `grid[y][x] = mark` from changing a built-in object, whatever `y` and `x` are. Nothing is
 * frozen, because packages write to built-ins too. The objects that a word leads to are compared afterwards.
 */

export const REACHES_BUILT_IN = 'A name in the action leads to one of JavaScript’s built-in objects.'

const CONSTRUCTORS = [
  ...[Object, Function, Array, Map, Set, String, Number, Boolean, BigInt, Date, RegExp, ArrayBuffer],
  ...[Int8Array, Int16Array, Int32Array, BigInt64Array, Float32Array, Float64Array],
  ...[Uint8Array, Uint8ClampedArray, Uint16Array, Uint32Array, BigUint64Array],
  Object.getPrototypeOf(Uint8Array) as typeof Uint8Array
]

/** What "constructor" leads to. `Object.prototype` is restored first, because every descriptor inherits from it. */
export const CONSTRUCTORS_AND_PROTOTYPES = CONSTRUCTORS.flatMap(each => [each.prototype as object, each])

const NO_METHODS = ['constructor', 'prototype', 'name', 'length']

/** Where the built-ins have a property, by its name in lower case. */
const PLACES = new Map<string, [builtIn: object, name: string][]>()
for (const builtIn of CONSTRUCTORS_AND_PROTOTYPES)
  for (const name of Object.getOwnPropertyNames(builtIn).filter(name => !NO_METHODS.includes(name)))
    PLACES.set(name.toLowerCase(), [...(PLACES.get(name.toLowerCase()) ?? []), [builtIn, name]])

/** A polyfill passes for native. A test's spy does not, and must not, because each call changes it. */
const isNativeFunction = (value: unknown): value is object =>
  typeof value === 'function' && Function.prototype.toString.call(value).includes('[native code]')

/** Returns the built-in methods that a word of the text names, as "push" does. */
export const methodsNamedIn = (text: string): object[] =>
  (text.toLowerCase().match(/\w+/g) ?? [])
    .flatMap(word => PLACES.get(word) ?? [])
    .map(([builtIn, name]): unknown => Reflect.getOwnPropertyDescriptor(builtIn, name)?.value)
    .filter(isNativeFunction)

/** They are read once, because the rules may have overwritten them by the time they are needed. */
const { getOwnPropertyNames, is: isSame } = Object

type Properties = readonly { key: string; descriptor: PropertyDescriptor; isAccessor: boolean }[]
const records = new Map<object, Properties>()

function isIntact(builtIn: object, properties: Properties): boolean {
  for (const { key, descriptor, isAccessor } of properties)
    if (!isAccessor && !isSame(Reflect.get(builtIn, key), descriptor.value)) return false
  return getOwnPropertyNames(builtIn).length === properties.length
}

/** Checking a record is cheaper than making one. `Object.prototype` is different in every call of `apply`. */
function record(builtIn: object): Properties {
  const earlier = records.get(builtIn)
  if (earlier !== undefined && builtIn !== Object.prototype && isIntact(builtIn, earlier)) return earlier
  const descriptors = Object.entries(Object.getOwnPropertyDescriptors(builtIn))
  const properties = descriptors.map(([key, descriptor]) => ({ key, descriptor, isAccessor: !('value' in descriptor) }))
  records.set(builtIn, properties)
  return properties
}

function restore(builtIn: object, properties: Properties): void {
  for (const key of getOwnPropertyNames(builtIn)) {
    let isKnown = false
    for (const property of properties) isKnown ||= property.key === key
    if (!isKnown) Reflect.deleteProperty(builtIn, key)
  }
  for (const { key, descriptor } of properties) Reflect.defineProperty(builtIn, key, descriptor)
}

/**
 * Runs `work`, and undoes what it does to these built-ins. Any method may be gone until then, so the check uses none.
 * @throws Error if there was something to undo
 */
export function protect<Outcome>(builtIns: readonly object[], work: () => Outcome): Outcome {
  const before = builtIns.map(builtIn => ({ builtIn, properties: record(builtIn) }))
  const undoChanges = (): void => {
    let hasChanged = false
    for (const { builtIn, properties } of before) {
      if (isIntact(builtIn, properties)) continue
      restore(builtIn, properties)
      hasChanged = true
    }
    if (hasChanged) throw new Error(REACHES_BUILT_IN)
  }
  try {
    return work()
  } finally {
    undoChanges()
  }
}
