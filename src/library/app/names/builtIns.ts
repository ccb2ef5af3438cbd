/**
 * Keeps rules such as `grid[y][x] = mark` from changing a built-in object, whatever `y` and `x` are.
 *
 * A value inherits methods, its `constructor` and `__proto__`. The methods are frozen permanently, and
 * `__proto__` is hidden once a stranger has sent it. Programs do extend constructors and prototypes, so
 * those stay writable, and a change by the rules is undone.
 */

export const REACHES_BUILT_IN = 'A name in the action leads to one of JavaScript’s built-in objects.'

const TYPED_ARRAYS = [Int8Array, Int16Array, Int32Array, BigInt64Array, Float32Array, Float64Array]
const UNSIGNED_ARRAYS = [Uint8Array, Uint8ClampedArray, Uint16Array, Uint32Array, BigUint64Array]
const CONSTRUCTORS = [
  ...[Object, Function, Array, Map, Set, String, Number, Boolean, BigInt, Date, RegExp, ArrayBuffer],
  ...TYPED_ARRAYS,
  ...UNSIGNED_ARRAYS,
  Object.getPrototypeOf(Uint8Array) as typeof Uint8Array
]

/** `Object.prototype` is the first, because what is added to it would show in every property descriptor. */
const BUILT_INS = CONSTRUCTORS.flatMap(constructor => [constructor.prototype as object, constructor])

/** A function of the host program, such as a test's spy, is not ours to freeze. */
const isNativeFunction = (value: unknown): boolean =>
  typeof value === 'function' && Function.prototype.toString.call(value).includes('[native code]')

let areMethodsFrozen = false

/** Freezes function objects such as `Array.prototype.push`. Programs can still replace them. */
export function freezeBuiltInMethods(): void {
  if (areMethodsFrozen) return
  areMethodsFrozen = true
  for (const builtIn of BUILT_INS)
    for (const { value } of Object.values(Object.getOwnPropertyDescriptors(builtIn)))
      if (isNativeFunction(value) && !BUILT_INS.includes(value as object)) Object.freeze(value)
}

interface Recorded {
  readonly builtIn: object
  readonly properties: readonly { key: string; descriptor: PropertyDescriptor; isAccessor: boolean }[]
}

function record(builtIn: object): Recorded {
  const properties = Object.entries(Object.getOwnPropertyDescriptors(builtIn))
  return {
    builtIn,
    properties: properties.map(([key, descriptor]) => ({ key, descriptor, isAccessor: !('value' in descriptor) }))
  }
}

/** They are read once, because the rules may have overwritten them by the time they are needed. */
const { getOwnPropertyNames, is: isSame } = Object

function isIntact({ builtIn, properties }: Recorded): boolean {
  let hasSameValues = true
  for (const { key, descriptor, isAccessor } of properties)
    if (!isAccessor && !isSame(Reflect.get(builtIn, key), descriptor.value)) hasSameValues = false
  return hasSameValues && getOwnPropertyNames(builtIn).length === properties.length
}

function restore({ builtIn, properties }: Recorded): void {
  for (const key of getOwnPropertyNames(builtIn)) {
    let isKnown = false
    for (const property of properties) isKnown ||= property.key === key
    if (!isKnown) Reflect.deleteProperty(builtIn, key)
  }
  for (const { key, descriptor } of properties) Reflect.defineProperty(builtIn, key, descriptor)
}

let records: Recorded[] | undefined

/** Checking a record is cheaper than making one. `Object.prototype` is different in every call of `apply`. */
const renew = (old: Recorded): Recorded =>
  old.builtIn !== Object.prototype && isIntact(old) ? old : record(old.builtIn)

/**
 * Runs `work`, and undoes what it does to a constructor or a prototype. Any method may be gone until
 * then, so the check uses none.
 * @throws Error if there was something to undo
 */
export function protectBuiltIns<Outcome>(work: () => Outcome): Outcome {
  const before = records?.map(renew) ?? BUILT_INS.map(record)
  records = before
  const undoChanges = (): void => {
    let hasChanged = false
    for (const recorded of before) {
      if (isIntact(recorded)) continue
      restore(recorded)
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
