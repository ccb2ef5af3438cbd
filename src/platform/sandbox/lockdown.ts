/**
 * A script that freezes everything that a protocol can reach without creating it, so that nothing
 * passes between nodes or between runs.
 *
 * JavaScript refuses `object.toString = …` if the object inherits a frozen `toString`. The properties
 * of prototypes therefore become accessors, whose setter gives the object a property of its own.
 * Strings and iterators keep plain properties, which are faster, because nobody assigns to them.
 *
 * `eval` sees only globals, because the variables of conditions.ts would tell a node that it is
 * Byzantine. JSON would silently turn a set or a map in a message into `{}`, so they refuse instead.
 * The guest's `noteUse` hears of every way to compile code or to make a proxy.
 */
export const LOCKDOWN = `(() => {
  'use strict'
  const { eval: evaluate, noteUse, Proxy } = globalThis
  delete globalThis.noteUse
  globalThis.eval = code => (noteUse('code'), evaluate(code))
  for (const example of [function () {}, function* () {}, async function () {}, async function* () {}]) {
    const compile = example.constructor, { name, prototype } = compile
    const value = function (...texts) { return noteUse('code'), Reflect.construct(compile, texts, new.target ?? compile) }
    Object.defineProperties(value, { name: { value: name }, prototype: { value: prototype } })
    Object.defineProperty(prototype, 'constructor', { value })
    if (name === 'Function') globalThis.Function = value
  }
  Object.defineProperty(globalThis, 'Proxy', { get: () => (noteUse('proxy'), Proxy) })
  for (const { name, prototype } of [Set, Map])
    Object.defineProperty(prototype, 'toJSON', { writable: true, configurable: true, value() {
      throw new TypeError('JSON data cannot contain a ' + name + '. Convert it to an array with [...' + name.toLowerCase() + '].')
    } })

  const syntaxOnly = [function* () {}, async function () {}, async function* () {}, [].values(), new Map().values(),
    new Set().values(), ''[Symbol.iterator](), 'a'.matchAll(/a/g), [].values().map(x => x), Iterator.from({ next() {} }), Iterator.concat?.()]
  const reached = new Set([globalThis, Proxy, ...syntaxOnly])
  const prototypes = new Set(Reflect.ownKeys(globalThis).map(name => globalThis[name]?.prototype))
  prototypes.delete(String.prototype)

  const overridable = (key, value) => ({
    get: () => value,
    set(own) {
      if (Object(this) !== this || Object.hasOwn(this, key) || !Reflect.defineProperty(this, key, { value: own, writable: true, enumerable: true, configurable: true }))
        throw new TypeError("'" + String(key) + "' is read-only")
    }
  })

  for (const object of reached) {
    if (Object(object) !== object) continue
    reached.add(Object.getPrototypeOf(object))
    for (const key of Reflect.ownKeys(object)) {
      let found = Object.getOwnPropertyDescriptor(object, key)
      reached.add(found.value)
      if (prototypes.has(object) && found.writable && found.configurable)
        Object.defineProperty(object, key, (found = overridable(key, found.value)))
      reached.add(found.get).add(found.set)
    }
    Object.freeze(object)
  }
})()`
