/** Tells the author of the usual mistakes in `apply`, each once. */
import type { ChannelMessage } from '#shared/apps/channels'
import { describeError } from '../failures'
import { isObject, kindOf } from './state/plainData'

/** The most reports for one application, because a stranger can provoke a mistake with every action. */
const MAX_REPORTS = 20

/** The errors that JavaScript itself throws. Any other is taken for a deliberate refusal. */
const BUG_NAMES: ReadonlySet<unknown> = new Set(['TypeError', 'ReferenceError', 'RangeError', 'SyntaxError'])

const NO_PROPERTIES = 'A map, a set, a typed array or a method takes no property. Use an object, or the map’s set().'

type ReportedAction = Pick<ChannelMessage, 'index' | 'name' | 'text'> & { isPending?: true }

export class ApplyMistakes {
  readonly #reported = new Set<string>()

  constructor(private readonly report: (text: string) => void) {}

  noteThrown(action: ReportedAction, error: unknown): void {
    // Plain data may come from the action.
    if (!isObject(error) || kindOf(error) !== null || !BUG_NAMES.has((error as Partial<Error>).name)) return
    const remedy = /not extensible/.test((error as Error).message) ? ` ${NO_PROPERTIES}` : ''
    this.#warn(action, `apply() failed, so the action is refused.${remedy}\n${describeError(error)}`)
  }

  noteFilledArray(action: ReportedAction): void {
    const remedy = 'Use Array.from({ length }, () => …) instead of fill(), also for a board that you reset.'
    this.#warn(action, `apply() stored an array that repeats one object, so a change to one changes all. ${remedy}`)
  }

  #warn({ index, name, text, isPending }: ReportedAction, problem: string): void {
    if (this.#reported.has(problem) || this.#reported.size >= MAX_REPORTS) return
    this.#reported.add(problem)
    const which = isPending === true ? 'a pending action' : `action ${index}`
    this.report(`${which} from ${JSON.stringify(name)}, ${text}: ${problem}`)
  }
}
