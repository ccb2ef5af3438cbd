/** An application's state, together with what it takes to treat a stranger's "constructor" like any other word. */
import { stateToJson } from '../stateJson'
import type { ActionRecord } from '../state/cell'
import { TrackedState } from '../state/trackedState'
import type { Change } from '../state/trackedState'
import { freezeBuiltInMethods, protectBuiltIns } from './builtIns'
import { chooseHidden } from './chooseHidden'
import type { DryRun, NameChanges } from './chooseHidden'
import { PROTO, screen } from './inheritedNames'
import { removeName } from './objectPrototype'
import { countOwnKeys, harmlessCopy, namesIn } from './stateWords'

/** What a stranger chooses: an action's JSON, and their own name. */
export interface Words {
  readonly text: string
  readonly name: string
}

export interface Run {
  readonly words: Words
  /** Whether it only serves the guard, so that the author should hear nothing of it. */
  readonly isProbe: boolean
  /** Must surround the call of `apply`, and nothing else. */
  readonly guard: <Outcome>(call: () => Outcome) => Outcome
}

/** Returns the change that one action makes. */
export type Action<State> = (run: Run) => Change<State>

function attempt(work: () => unknown): void {
  try {
    work()
  } catch {
    // Only the real run decides whether the action is refused.
  }
}

export class GuardedState<State> {
  readonly #real: TrackedState<State>
  /** See `chooseHidden`. It exists from the first name that rules may also read themselves. */
  #twin: TrackedState<State> | null = null
  /** The inherited names that the state may hold, because it began with them or strangers have sent them. */
  #known: ReadonlySet<string>

  /** @throws UnsupportedValueError */
  constructor(initial: State) {
    freezeBuiltInMethods()
    this.#real = new TrackedState(initial)
    this.#known = namesIn(initial)
  }

  get working(): State {
    return this.#real.working
  }

  get snapshot(): State {
    return this.#real.snapshot
  }

  /**
   * @returns what the action has done
   * @throws why it is refused. The state is then as it was.
   */
  change(words: Words, action: Action<State>): Readonly<ActionRecord> {
    const [text, name] = [screen(words.text), screen(words.name)]
    const sent = new Set([...text.names, ...name.names])
    if (sent.size > 0) this.#known = new Set([...this.#known, ...sent])
    // Rules have no use for `__proto__`, so it is always hidden.
    const known = [...this.#known].filter(each => each !== PROTO)
    const runReal = (changes: NameChanges, isProbe = false): Readonly<ActionRecord> =>
      this.#real.change(action({ words, isProbe, guard: this.#guard(changes, this.#known.has('constructor')) }))
    if (known.length === 0) return runReal(() => [])

    const twin = (this.#twin ??= new TrackedState(harmlessCopy(this.#real.working)))
    const harmless = { text: text.harmless, name: name.harmless }
    const runTwin: DryRun = changes =>
      attempt(() => twin.change(action({ words: harmless, isProbe: true, guard: this.#guard(changes, false) })))
    const hideNames = chooseHidden({
      known,
      sent,
      real: changes => this.#real.dryRun(() => attempt(() => runReal(changes, true))),
      storesAsKey: key =>
        this.#real.dryRun(() => {
          const before = countOwnKeys(this.working, key)
          attempt(() => runReal(() => [], true))
          return countOwnKeys(this.working, key) > before
        }),
      twin: changes => twin.dryRun(() => runTwin(changes)),
      describeTwin: changes =>
        twin.dryRun(() => {
          runTwin(changes)
          return stateToJson(twin.working)
        })
    })
    const record = runReal(hideNames)
    runTwin(() => [])
    return record
  }

  /** Runs `work`, undoes all of its changes, and returns a snapshot of what the state would have been. */
  tryOut(work: () => void): State {
    const [twin, known] = [this.#twin, this.#known]
    try {
      return this.#real.tryOut(twin === null ? work : () => twin.dryRun(work))
    } finally {
      this.#twin = twin
      this.#known = known
    }
  }

  #guard(changes: NameChanges, mayReachConstructors: boolean): Run['guard'] {
    return call => {
      const restores = changes()
      if (this.#known.has(PROTO)) restores.push(removeName(PROTO))
      try {
        return mayReachConstructors ? protectBuiltIns(call) : call()
      } finally {
        for (const restore of restores) restore()
      }
    }
  }
}
