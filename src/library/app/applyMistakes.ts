/** Tells the author of the usual mistakes in `apply`, each once. */
import type { ChannelMessage } from '#shared/apps/channels'
import { describeError } from '../failures.ts'
import { isObject, kindOf } from './state/plainData.ts'

/** The most reports for one application, because a stranger can provoke a mistake with every action. */
const MAX_REPORTS = 20

/** The errors that JavaScript itself throws. Any other is taken for a deliberate refusal. */
const BUG_NAMES: ReadonlySet<unknown> = new Set(['TypeError', 'ReferenceError', 'RangeError', 'SyntaxError'])

const USE_HAS_OWN = 'Objects in the state inherit nothing, so write Object.hasOwn(object, key).'

/** By what the engines say. */
const REMEDIES: readonly [RegExp, string][] = [
  [/not extensible/, 'A map, a set, a typed array or a method takes no property. Use an object, or the map’s set().'],
  [/hasOwnProperty is not a function/, USE_HAS_OWN],
  [
    /(toString|toLocaleString|valueOf) is not a function|convert .* to (primitive|string|number)|No default value/,
    'Objects in the state inherit nothing, so use JSON.stringify(object) for a text.'
  ]
]

type ReportedAction = Pick<ChannelMessage, 'index' | 'name' | 'text'> & { isPending?: true }

function describeAction({ index, name, text, isPending }: ReportedAction): string {
  const which = isPending === true ? 'a pending action' : `action ${index}`
  return `${which} from ${JSON.stringify(name)}, ${text}`
}

export class ApplyMistakes {
  private readonly report: (text: string) => void
  readonly #reported = new Set<string>()

  constructor(report: (text: string) => void) {
    this.report = report
  }

  noteThrown(action: ReportedAction, error: unknown): void {
    // Plain data may come from the action.
    if (!isObject(error) || kindOf(error) !== null || !BUG_NAMES.has((error as Partial<Error>).name)) return
    const remedy = REMEDIES.find(([pattern]) => pattern.test((error as Error).message))?.[1]
    const problem = ['apply() failed, so the action is refused.', remedy].join(' ').trim()
    this.#warn(action, `${problem}\n${describeError(error)}`)
  }

  /** @returns the reason for the application's failure */
  noteStop(action: ReportedAction, error: unknown): string {
    const problem = `apply() called hasOwnProperty on an object of the state, so the application has stopped. ${USE_HAS_OWN}`
    this.report(`${describeAction(action)}: ${problem}\n${describeError(error)}`)
    return problem
  }

  noteFilledArray(action: ReportedAction): void {
    const remedy = 'Use Array.from({ length }, () => …) instead of fill(), also for a board that you reset.'
    this.#warn(action, `apply() stored an array that repeats one object, so a change to one changes all. ${remedy}`)
  }

  #warn(action: ReportedAction, problem: string): void {
    if (this.#reported.has(problem) || this.#reported.size >= MAX_REPORTS) return
    this.#reported.add(problem)
    this.report(`${describeAction(action)}: ${problem}`)
  }
}
