/**
 * The objects of a state inherit nothing, so `counts[word]` is undefined until the word is counted, even if a
 * stranger has sent "constructor". Arrays keep their methods, but those do not lead to JavaScript's built-in objects.
 */

export type Method = (this: unknown, ...args: unknown[]) => unknown

/** Null, except during `callsHasOwnProperty`. One variable is enough, because `apply` is synchronous. */
let inherited: object | null = null

/** @returns the same object, which is unchanged if it is frozen */
export function withoutPrototype<Fields extends object>(fields: Fields): Fields {
  Reflect.setPrototypeOf(fields, inherited)
  return fields
}

/** Returns what an object of the state gives for a key that it lacks. */
export const missingValue = (key: string | symbol): unknown =>
  inherited === null ? undefined : Reflect.get(inherited, key)

/**
 * Tells whether `work` calls `hasOwnProperty` on an object of a state. An error's message is no proof of that,
 * because it can quote a stranger's text. The caller must undo what `work` changes.
 */
export function callsHasOwnProperty(work: () => void): boolean {
  let wasCalled = false
  const hasOwnProperty = standInFor(() => {
    wasCalled = true
    throw new TypeError('The state’s objects do not inherit hasOwnProperty.')
  })
  inherited = { __proto__: null, hasOwnProperty }
  try {
    work()
  } finally {
    inherited = null
  }
  return wasCalled
}

/** All that a stand-in inherits. */
const STAND_IN_METHODS = Object.create(null) as Record<string | symbol, Method>

/** Returns a frozen function that does the same, so that `grid[y][x] = 1` changes no built-in if `y` is "push". */
export function standInFor(original: Method): Method {
  function standIn(this: unknown, ...args: unknown[]): unknown {
    // Libraries copy an array with `new array.constructor()`.
    const isConstructed = (new.target as unknown) !== undefined
    return isConstructed ? Reflect.construct(original, args) : Reflect.apply(original, this, args)
  }
  standIn.prototype = undefined
  Object.setPrototypeOf(standIn, STAND_IN_METHODS)
  return Object.freeze(standIn)
}

for (const name of ['apply', 'bind', 'call'])
  STAND_IN_METHODS[name] = standInFor(Reflect.get(Function.prototype, name) as Method)
STAND_IN_METHODS[Symbol.toPrimitive] = standInFor(hint => {
  // Libraries such as Ramda read the text of an array's constructor to compare arrays.
  if (hint === 'string') return 'function () {}'
  throw new TypeError('The rules calculate with a method. Check the index with Number.isInteger.')
})
Object.freeze(STAND_IN_METHODS)
