/** Applies the rule in `guardedState.ts` to one action, by running it with various changes to `Object.prototype`. */
import { harmlessFormOf } from './inheritedNames'
import { interceptName, removeName } from './objectPrototype'
import type { Restore } from './objectPrototype'
import { isSameResult } from './twin'
import type { TrialResult } from './twin'

/** Changes `Object.prototype` for one call of `apply`. */
export type NameChanges = () => Restore[]

/** Runs the action with these changes, and undoes it. */
type Trial = (changes: NameChanges) => TrialResult

interface NameQuestion {
  /** The inherited names in the action and in its sender's name. */
  readonly sent: ReadonlySet<string>
  /** Those, and the ones that the state may hold. */
  readonly known: readonly string[]
  readonly real: Trial
  readonly twin: Trial
}

const REASON = 'JavaScript gives it a meaning. Use another word or name, or ask the author to keep words in a Map.'
const NO_CHANGES: NameChanges = () => []

const hasWritten = ({ items }: TrialResult): boolean => items.length > 1

/** Runs the action with `inherit` for each name, and notes which it reads from an object, and which from the prototype. */
function observe(run: Trial, names: readonly string[], inherit?: (name: string) => unknown) {
  const [read, onPrototype] = [new Set<string>(), new Set<string>()]
  function onRead(name: string, isOrdinaryObject: boolean): unknown {
    if (!isOrdinaryObject) return onPrototype.add(name)
    read.add(name)
    return inherit?.(name)
  }
  return { read, onPrototype, result: run(() => names.map(name => interceptName(name, onRead))) }
}

/** Runs the action with a zero for each read, and notes whether it calculates with those, as `counts[word] + 1` does. */
function runWithZeros(real: Trial, names: readonly string[]) {
  const values: (0 | 'unused')[] = []
  const zeroAt = (at: number): object => ({ [Symbol.toPrimitive]: () => (values[at] = 0) })
  const { result } = observe(real, names, () => zeroAt(values.push('unused') - 1))
  return { result, usesAny: values.includes(0), usesAll: !values.includes('unused') }
}

/** @throws Error if the action has sent a name as a key, and nothing confirms its result with that name hidden */
export function chooseHidden({ known, sent, real, twin }: NameQuestion): NameChanges {
  // The engine optimises the host's code again after each change to `Object.prototype`, so the first runs make none.
  const meant = twin(NO_CHANGES)
  const plain = real(NO_CHANGES)
  const isStoredByTwin = (name: string): boolean => sent.has(name) && meant.newKeys.has(harmlessFormOf(name))
  // Two runs that both change nothing may have stopped at different checks.
  if (hasWritten(meant) && !known.some(isStoredByTwin) && isSameResult(meant, plain)) return NO_CHANGES

  let isAskedWithIn = false as boolean
  function isKey(name: string): boolean {
    const lookups = observe(twin, [harmlessFormOf(name)])
    // No getter sees `in`, but it now finds the word, which changes the result.
    const isFound = !isSameResult(lookups.result, meant)
    isAskedWithIn ||= isFound
    if (isFound || isStoredByTwin(name) || lookups.read.size > 0) return true
    // The twin may have stopped at a check that only the real word passes.
    const without = real(() => [removeName(name)])
    const passesOnlyWithName = hasWritten(plain) && !hasWritten(without) && without.hasCrashed !== true
    const isStored = plain.newKeys.has(name) || without.newKeys.has(name)
    return passesOnlyWithName || isStored || runWithZeros(real, [name]).usesAny
  }
  const keys = known.filter(isKey)
  if (keys.length === 0) return NO_CHANGES

  const originals = new Map<string, unknown>(keys.map(name => [name, Reflect.get({}, name)]))
  const ofTwin = observe(twin, keys, name => originals.get(name))
  const onPrototype = new Set([...ofTwin.onPrototype, ...observe(real, keys).onPrototype])
  const hide: NameChanges = () =>
    keys.map(name => (onPrototype.has(name) ? interceptName(name, () => undefined) : removeName(name)))
  const hidden = real(hide)
  const isLike = (result: TrialResult): boolean => isSameResult(result, hidden)
  const counted = runWithZeros(real, keys)
  // A run that finds the name with `in`, or calculates with the inherited function, is wrong itself.
  const isRightWithoutTwin = counted.usesAny ? counted.usesAll && isLike(counted.result) : isLike(plain)
  const isConfirmed = isLike(meant) || (isRightWithoutTwin && !isAskedWithIn)
  const sentKeys = keys.filter(name => sent.has(name))
  // A stored key would also keep the inherited property from later actions.
  const conflict = sentKeys.find(name => ofTwin.read.has(name))
  if (isConfirmed && conflict === undefined) return hide
  // Refusing an action because of a word in the state would let one stranger stop the application permanently.
  if (sentKeys.length === 0) return NO_CHANGES
  throw new Error(`This application cannot take the word "${conflict ?? sentKeys[0]}" here, because ${REASON}`)
}
