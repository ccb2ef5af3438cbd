/** Applies the rule in `guardedState.ts` to one action, by running it with various changes to `Object.prototype`. */
import { harmlessFormOf } from './inheritedNames'
import { interceptName, removeName, watchName } from './objectPrototype'
import type { OnRead, Restore } from './objectPrototype'
import { isSameResult } from './twin'
import type { TrialResult } from './twin'

/** Changes `Object.prototype` for one call of `apply`. */
export type NameChanges = () => Restore[]

export interface SentWords {
  /** The action's strings and its sender's name. */
  readonly texts: readonly string[]
  /** The inherited names in those. */
  readonly sent: ReadonlySet<string>
  readonly isInAction: boolean
}

interface NameQuestion extends SentWords {
  /** The names that were sent, or that the state may hold. */
  readonly known: readonly string[]
  /** Runs the action with these changes, and undoes it. */
  readonly real: (changes: NameChanges) => TrialResult
  readonly twin: (changes: NameChanges) => TrialResult
}

const REASON = 'JavaScript gives it a meaning. Use another word or name, or ask the author to keep words in a Map.'
const NO_CHANGES: NameChanges = () => []

const maskName = (name: string, onRead?: OnRead): Restore => interceptName(name, undefined, onRead)

/** Runs the action, and counts how often it reads each name from an ordinary object. */
function countReads<Result>(run: (changes: NameChanges) => Result, names: readonly string[], change = watchName) {
  const counts = new Map<string, number>()
  const onPrototype = new Set<string>()
  const count = (name: string): number => counts.get(name) ?? 0
  const onRead: OnRead = (name, isOrdinary) => (isOrdinary ? counts.set(name, count(name) + 1) : onPrototype.add(name))
  return { count, onPrototype, result: run(() => names.map(name => change(name, onRead))) }
}

/** Counts how often the rules calculate with what they have read, as `counts[word] + 1` does and no library would. */
function countCalculations(real: NameQuestion['real'], name: string): number {
  let calculations = 0
  real(() => [interceptName(name, { [Symbol.toPrimitive]: () => calculations++ })])
  return calculations
}

/** @throws Error if the action has sent a name that it needs both hidden and there */
export function chooseHidden({ known, sent, texts, isInAction, real, twin }: NameQuestion): NameChanges {
  const storesAsKey = ({ newKeys }: TrialResult, name: string) => sent.has(name) && newKeys.has(harmlessFormOf(name))
  // Two runs that both change nothing may have stopped at different checks.
  const doesSameAsTwin = (result = twin(NO_CHANGES)): boolean =>
    result.items.length > 1 && !known.some(name => storesAsKey(result, name)) && isSameResult(result, real(NO_CHANGES))
  // The engine optimises the host's code again after each change to `Object.prototype`, so needless ones are avoided.
  if (!isInAction && doesSameAsTwin()) return NO_CHANGES

  const own = countReads(twin, [...new Set([...known, 'constructor'])])
  const isNeeded = (name: string): boolean => own.count(name) > 0
  const actual = countReads(real, known, (name, onRead) => (isNeeded(name) ? watchName : maskName)(name, onRead))
  const staysOnPrototype = (name: string): boolean =>
    own.onPrototype.has(name) ||
    actual.onPrototype.has(name) ||
    // A common test for a plain object asks whether `value.constructor.prototype` has this one, which no getter sees.
    (name === 'isPrototypeOf' && isNeeded('constructor'))

  function isHidden(name: string): boolean {
    const count = actual.count(name)
    if (count === 0 && !isNeeded(name)) return true
    const word = harmlessFormOf(name)
    const lookups = countReads(twin, [word], maskName)
    const isKey = storesAsKey(own.result, name) || lookups.count(word) > 0
    // No getter sees `in`, but it now finds the word, as it would find a name that has to stay.
    const isAskedWithIn = !isSameResult(lookups.result, own.result)
    const conflicts = isNeeded(name) ? isKey || isAskedWithIn : staysOnPrototype(name) && isAskedWithIn
    if (conflicts && sent.has(name)) {
      // A library that copies the state also looks up its keys, which does no harm.
      if (doesSameAsTwin(own.result)) return false
      throw new Error(`This application cannot take the word "${name}" here, because ${REASON}`)
    }

    // More reads than the twin's mean that it has taken another path.
    const isWholeString = texts.some(text => [text.trim(), text.trim().toLowerCase()].includes(name))
    const isTakenForKey = isWholeString && (actual.result.hasCrashed !== true || real(NO_CHANGES).newKeys.has(name))
    if (!isNeeded(name)) return count <= lookups.count(word) || isTakenForKey || count <= countCalculations(real, name)
    const mayBeKey = isKey || (isTakenForKey && count > own.count(name))
    return mayBeKey && isSameResult(countReads(twin, [name], maskName).result, own.result)
  }

  const hidden = known.filter(isHidden)
  return () => hidden.map(name => (staysOnPrototype(name) ? maskName(name) : removeName(name)))
}
