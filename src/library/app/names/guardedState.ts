/**
 * An application's state, in which a stranger's "constructor" is a word like any other.
 *
 * Every object inherits a few such *names*. `counts[word]` needs the name hidden, `value.constructor === Object`
 * needs it there, and JavaScript cannot tell those reads apart. So an action that meets a name is first tried as
 * a *twin*, with a harmless word in the name's place. A name that either of them uses as a key is hidden while
 * the action runs, but only if the result is then exactly that of a run in which hiding has broken nothing: the
 * twin, ordinary JavaScript, or a run that gets zeros for the name and calculates with each. Otherwise, or if the twin
 * needs the property too, the action that sends the name is refused.
 */
import { muteThisRun } from '../printOnce'
import type { ActionRecord } from '../state/cell'
import { withLens } from '../state/lens'
import type { Lens } from '../state/lens'
import { stringsIn } from '../state/plainData'
import { TrackedState } from '../state/trackedState'
import { CONSTRUCTORS_AND_PROTOTYPES, methodsNamedIn, protect } from './builtIns'
import { chooseHidden } from './chooseHidden'
import type { NameChanges } from './chooseHidden'
import { namesIn, PROTO } from './inheritedNames'
import { removeName } from './objectPrototype'
import { AS_IT_IS, AS_TWIN, tryThrough, withHarmlessWords } from './twin'

export interface Run {
  readonly record: Readonly<ActionRecord>
  /** Whether the run only serves the guard, so that the author should hear nothing of it. */
  readonly isProbe?: true
  /** Must surround the call of `apply`, and nothing else. */
  readonly guard: <Outcome>(call: () => Outcome) => Outcome
  /** Must be applied to the action and to its sender's name. */
  readonly translate?: (<Value>(value: Value) => Value) | undefined
}

/** Calls the rules, and returns the next state. */
export type Action<State> = (state: State, run: Run) => State

const union = <Item>(old: readonly Item[], added: readonly Item[]): readonly Item[] =>
  added.length === 0 ? old : [...new Set([...old, ...added])]

export class GuardedState<State> {
  readonly tracked: TrackedState<State>
  /** What the words of `initial` and of the accepted actions lead to. The state may hold any of those words. */
  #known: { readonly names: readonly string[]; readonly methods: readonly object[] } = { names: [], methods: [] }

  /** @throws UnsupportedValueError */
  constructor(initial: State) {
    this.tracked = new TrackedState(initial)
    this.#learn(stringsIn(initial))
  }

  /**
   * @returns what the action has done
   * @throws why it is refused. The state is then as it was.
   */
  change(words: { action: unknown; name: string }, action: Action<State>): Readonly<ActionRecord> {
    const before = this.#known
    const sent = this.#learn([...stringsIn(words.action), words.name])
    try {
      const record = sent.size === 0 ? this.#runUntilName(action) : null
      return record ?? this.#runWithNames(sent, action)
    } catch (error) {
      this.#known = before
      throw error
    }
  }

  /** Runs `work`, undoes all of its changes, and returns a snapshot of what the state would have been. */
  tryOut(work: () => void): State {
    const before = this.#known
    try {
      return this.tracked.tryOut(work)
    } finally {
      this.#known = before
    }
  }

  /** @returns the inherited names in the texts */
  #learn(texts: readonly string[]): Set<string> {
    const { names, methods } = this.#known
    const sent = texts.flatMap(namesIn)
    this.#known = { names: union(names, sent), methods: union(methods, texts.flatMap(methodsNamedIn)) }
    return new Set(sent)
  }

  /** @returns null if it has undone the action, because that was about to get a name from the state */
  #runUntilName(action: Action<State>): Readonly<ActionRecord> | null {
    let hasMetName = false as boolean
    const stopAtName = (text = ''): string => {
      hasMetName ||= namesIn(text).length > 0
      if (!hasMetName) return text
      muteThisRun()
      throw new Error('The action starts again, because it reads a name that objects inherit.')
    }
    const guard: Run['guard'] = call => {
      const outcome = protect(this.#known.methods, call)
      // The rules may have caught the error.
      stopAtName()
      return outcome
    }
    const run = () => this.tracked.change((state, record) => action(state, { record, guard }))
    try {
      return withLens(this.#known.names.length > 0 ? { show: stopAtName } : null, run)
    } catch (error) {
      if (hasMetName) return null
      throw error
    }
  }

  #runWithNames(sent: ReadonlySet<string>, action: Action<State>): Readonly<ActionRecord> {
    const { tracked } = this
    const { names, methods } = this.#known
    const builtIns = [...(names.includes('constructor') ? CONSTRUCTORS_AND_PROTOTYPES : []), ...methods]
    const guardWith =
      (changes: NameChanges): Run['guard'] =>
      call => {
        // Rules have no use for `__proto__`, so it is always hidden.
        const restores = [...changes(), ...(names.includes(PROTO) ? [removeName(PROTO)] : [])]
        try {
          return protect(builtIns, call)
        } finally {
          for (const restore of restores) restore()
        }
      }
    const trial = (lens: Lens, translate?: Run['translate']) => (changes: NameChanges) =>
      tryThrough(lens, tracked, (state, record) =>
        action(state, { record, isProbe: true, guard: guardWith(changes), translate })
      )
    const known = names.filter(name => name !== PROTO)
    const hideNames = chooseHidden({ sent, known, real: trial(AS_IT_IS), twin: trial(AS_TWIN, withHarmlessWords) })
    return tracked.change((state, record) => action(state, { record, guard: guardWith(hideNames) }))
  }
}
