/**
 * Decides which of the inherited names that strangers have sent are hidden from one action.
 *
 * `counts[word]` needs "constructor" hidden, and `value.constructor === Object` needs it there, but both are
 * the same read to JavaScript. A twin of the application tells them apart. It has got every action with
 * harmless words in place of the names, so whatever reads a name there is the rules' own code. The real
 * run must then read each name as often as the twin predicts.
 */
import { harmlessFormOf } from './inheritedNames'
import { interceptName, removeName, watchName } from './objectPrototype'
import type { OnRead, Restore } from './objectPrototype'

/** Changes `Object.prototype` for one call of `apply`. */
export type NameChanges = () => Restore[]

/** Runs the action with these changes, and undoes it. */
export type DryRun = (changes: NameChanges) => void

export interface NameQuestion {
  /** The names that this action has sent, or that the state may hold. */
  readonly known: readonly string[]
  /** The names that this action has sent. */
  readonly sent: ReadonlySet<string>
  readonly real: DryRun
  /** Whether the action gives one of the state's objects this key. */
  readonly storesAsKey: (name: string) => boolean
  readonly twin: DryRun
  /** Does the same as `twin`, and describes the state that it reaches. That costs as much as the state is large. */
  readonly describeTwin: (changes: NameChanges) => string
}

class Reads {
  readonly onPrototype = new Set<string>()
  readonly #counts = new Map<string, number>()

  constructor(run: DryRun, names: readonly string[], change: (name: string, onRead: OnRead) => Restore) {
    const onRead: OnRead = (name, isOrdinaryObject) => {
      if (isOrdinaryObject) this.#counts.set(name, this.count(name) + 1)
      else this.onPrototype.add(name)
    }
    run(() => names.map(name => change(name, onRead)))
  }

  /** How often ordinary objects were asked for the name. */
  count(name: string): number {
    return this.#counts.get(name) ?? 0
  }
}

const maskName = (name: string, onRead?: OnRead): Restore => interceptName(name, undefined, onRead)

/** Counts how often the rules calculate with what they have read, as `counts[word] + 1` does and no library would. */
function countCalculations(real: DryRun, name: string): number {
  let calculations = 0
  real(() => [interceptName(name, { [Symbol.toPrimitive]: () => calculations++ })])
  return calculations
}

/** @throws Error if the action needs a name both hidden and there, or if that cannot be ruled out */
export function chooseHidden({ known, sent, real, storesAsKey, twin, describeTwin }: NameQuestion): NameChanges {
  if (sent.size === 0) {
    const plain = new Reads(real, known, watchName)
    if (known.every(name => plain.count(name) === 0)) return () => []
  }
  const own = new Reads(twin, [...new Set([...known, 'constructor'])], watchName)
  const isNeeded = (name: string): boolean => own.count(name) > 0
  const actual = new Reads(real, known, (name, onRead) => (isNeeded(name) ? watchName : maskName)(name, onRead))
  const staysOnPrototype = (name: string): boolean =>
    own.onPrototype.has(name) ||
    actual.onPrototype.has(name) ||
    // A common test for a plain object asks whether `value.constructor.prototype` has this one, which no getter sees.
    (name === 'isPrototypeOf' && isNeeded('constructor'))

  function isPredicted(name: string): boolean {
    const count = actual.count(name)
    // After `counts.hasOwnProperty = 1`, the rules could never call that method again.
    if (isNeeded(name)) return count === own.count(name) && !(sent.has(name) && storesAsKey(name))
    if (count === 0) return true
    const word = harmlessFormOf(name)
    // `in` finds a name that stays on the prototype, which must then make no difference.
    const isAskedWithIn = (): boolean => describeTwin(() => [maskName(word)]) !== describeTwin(() => [])
    if (sent.has(name) && staysOnPrototype(name) && isAskedWithIn()) return false
    // The twin takes another path if the rules have a list of allowed words, and the name is on it.
    return count <= new Reads(twin, [word], maskName).count(word) || count <= countCalculations(real, name)
  }

  const unclear = known.filter(name => !isPredicted(name))
  const conflict = unclear.find(name => sent.has(name))
  if (conflict !== undefined)
    throw new Error(`This application cannot take the word "${conflict}" here, because JavaScript gives it a meaning.`)
  // A name in the state is no reason to refuse an action. It is hidden if the rules' own code can do without it.
  const isDispensable = (name: string): boolean =>
    isNeeded(name) && describeTwin(() => [maskName(name)]) === describeTwin(() => [])
  const hidden = known.filter(name => (unclear.includes(name) ? isDispensable(name) : !isNeeded(name)))
  return () => hidden.map(name => (staysOnPrototype(name) ? maskName(name) : removeName(name)))
}
