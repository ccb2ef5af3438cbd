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
  /** Those, and the names that the state may hold. */
  readonly known: readonly string[]
  readonly real: Trial
  readonly twin: Trial
}

const REASON = 'JavaScript gives it a meaning. Use another word or name, or ask the author to keep words in a Map.'
const NO_CHANGES: NameChanges = () => []

const hasWritten = ({ items }: TrialResult): boolean => items.length > 1

/** Runs the action, and notes which of the names it reads from an ordinary object, and which from the prototype. */
function observe(run: Trial, names: readonly string[], isMasked = false) {
  const read = new Set<string>()
  const onPrototype = new Set<string>()
  const watch = (name: string): Restore =>
    interceptName(
      name,
      original => {
        read.add(name)
        return isMasked ? undefined : original
      },
      () => onPrototype.add(name)
    )
  return { read, onPrototype, result: run(() => names.map(watch)) }
}

/** Runs the action with a zero for each name, and notes whether it calculates with those, as `counts[word] + 1` does. */
function runWithZeros(real: Trial, names: readonly string[]) {
  const zeros: { isUsed: boolean }[] = []
  function newZero(): object {
    const zero = { isUsed: false }
    zeros.push(zero)
    return {
      [Symbol.toPrimitive]() {
        zero.isUsed = true
        return 0
      }
    }
  }
  const result = real(() => names.map(name => interceptName(name, newZero)))
  return { result, usesAny: zeros.some(({ isUsed }) => isUsed), usesAll: zeros.every(({ isUsed }) => isUsed) }
}

/** @throws Error if the action has sent a name as a key, and nothing confirms its result with that name hidden */
export function chooseHidden({ known, sent, real, twin }: NameQuestion): NameChanges {
  const meant = twin(NO_CHANGES)
  const plain = real(NO_CHANGES)
  const isStoredByTwin = (name: string): boolean => sent.has(name) && meant.newKeys.has(harmlessFormOf(name))
  // Two runs that both change nothing may have stopped at different checks.
  const isRightAsItIs = hasWritten(meant) && !known.some(isStoredByTwin) && isSameResult(meant, plain)
  // The engine optimises the host's code again after each change to `Object.prototype`, so needless ones are avoided.
  if (isRightAsItIs) return NO_CHANGES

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

  const ofTwin = observe(twin, keys)
  const onPrototype = new Set([...ofTwin.onPrototype, ...observe(real, keys, true).onPrototype])
  const hide: NameChanges = () =>
    keys.map(name => (onPrototype.has(name) ? interceptName(name, () => undefined) : removeName(name)))
  const hidden = real(hide)
  const counted = runWithZeros(real, keys)
  const references = [meant]
  // A run that finds the name with `in`, or calculates with the inherited function, is wrong itself.
  if (!isAskedWithIn && !counted.usesAny) references.push(plain)
  if (counted.usesAll && !isAskedWithIn) references.push(counted.result)
  const isConfirmed = references.some(result => isSameResult(result, hidden))
  const sentKeys = keys.filter(name => sent.has(name))
  // A stored key would also keep the inherited property from later actions.
  const conflict = sentKeys.find(name => ofTwin.read.has(name))
  if (isConfirmed && conflict === undefined) return hide
  // To refuse an action for a word in the state would let one stranger stop the application for good.
  if (sentKeys.length === 0) return NO_CHANGES
  throw new Error(`This application cannot take the word "${conflict ?? sentKeys[0]}" here, because ${REASON}`)
}
