/** Finds and replaces inherited names within a whole state. Each function costs as much as the state is large. */
import { cellOf } from '../state/cell'
import { isObject, kindOf, objectsIn } from '../state/plainData'
import { forEachElement } from '../state/sparseArrays'
import { withoutHandles } from '../state/trackedState'
import { screen } from './inheritedNames'

/** Returns each object of a state once, without its proxy. */
function objectsOf(state: unknown): Set<object> {
  const contentsOf = (value: object): object => cellOf(value)?.contents() ?? value
  const objects = new Set(isObject(state) ? [contentsOf(state)] : [])
  // The loop also visits the objects that it adds.
  for (const object of objects) for (const part of objectsIn(object)) objects.add(contentsOf(part))
  return objects
}

/** A set's members count as both keys and values. */
function entriesOf(object: object): [unknown, unknown][] {
  const kind = kindOf(object)
  if (kind === 'map' || kind === 'set') return [...(object as Map<unknown, unknown>).entries()]
  return kind === 'object' ? Object.entries(object) : []
}

export function namesIn(state: unknown): Set<string> {
  const texts = new Set<string>()
  const add = (value: unknown): unknown => typeof value === 'string' && texts.add(value)
  add(state)
  for (const object of objectsOf(state)) {
    if (Array.isArray(object)) forEachElement(object, add)
    else for (const entry of entriesOf(object)) entry.forEach(add)
  }
  return new Set([...texts].flatMap(text => screen(text).names))
}

/** Counts the objects whose own key hides the inherited property. */
export const countOwnKeys = (state: unknown, name: string): number =>
  [...objectsOf(state)].filter(object => Object.hasOwn(object, name)).length

const harmless = <Value>(value: Value): Value => (typeof value === 'string' ? (screen(value).harmless as Value) : value)

function replaceNames(object: object): void {
  if (Array.isArray(object)) return forEachElement(object, (element, at) => (object[at] = harmless(element)))
  const entries = entriesOf(object)
  if (entries.every(entry => entry.every(part => Object.is(harmless(part), part)))) return
  // All entries are added again, so that they keep their order.
  for (const [key] of entries) {
    if (object instanceof Map || object instanceof Set) object.delete(key)
    else Reflect.deleteProperty(object, key as string)
  }
  for (const [key, value] of entries) {
    if (object instanceof Map) object.set(harmless(key), harmless(value))
    else if (object instanceof Set) object.add(harmless(key))
    else Reflect.set(object, harmless(key) as string, harmless(value))
  }
}

/** Returns a copy that has a harmless word in place of each name. */
export function harmlessCopy<State>(state: State): State {
  const copy = harmless(withoutHandles(state))
  for (const object of objectsOf(copy)) replaceNames(object)
  return copy
}
