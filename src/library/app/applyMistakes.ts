/** Recognises the usual mistakes in `apply`, and reports each once. */
import type { ChannelMessage } from '#bridge/apps/channels'
import { describeError } from '../failures'
import { isObject, kindOf } from './state/plainData'

/** The most reports for one application, because a stranger can provoke a mistake with every action. */
const MAX_REPORTS = 20

/** The errors that JavaScript itself throws. Any other is taken for a deliberate refusal. */
const BUG_NAMES: ReadonlySet<unknown> = new Set(['TypeError', 'ReferenceError', 'RangeError', 'SyntaxError'])

const USE_BRACES = 'Return the next state or nothing. An arrow function without braces returns its expression.'

const NO_PROPERTIES = 'A map, a set, a typed array or a method takes no property. Use an object, or the map’s set().'

type ReportedAction = Pick<ChannelMessage, 'index' | 'name' | 'text'> & { isPending?: true }

/** One call of `apply` that has returned a value. */
export interface Returned {
  state: unknown
  value: unknown
  /** Whether the call may also have written to the state. */
  hasWritten: boolean
}

const describeValue = (value: unknown): string => (typeof value === 'string' ? 'a string' : String(value))

/** Whether an object could be a later version of the state. */
function resembles(state: object, value: object): boolean {
  const kind = kindOf(state)
  if (kind !== kindOf(value)) return false
  if (kind !== 'object') return true
  const keys = Object.keys(state)
  return keys.length === 0 || keys.some(key => Object.hasOwn(value, key))
}

export class ApplyMistakes {
  readonly #reported = new Set<string>()

  /** @param startsAsObject whether the initial state is an object. If not, any value may be the next state. */
  constructor(
    private readonly report: (text: string) => void,
    private readonly startsAsObject: boolean
  ) {}

  /**
   * Warns of a value that is probably not meant as the next state.
   * @throws TypeError if it cannot be meant so
   */
  checkReturned(action: ReportedAction, { state, value, hasWritten }: Returned): void {
    if (typeof (value as Partial<Promise<unknown>> | null)?.then === 'function') {
      void Promise.resolve(value).catch(() => undefined)
      throw new TypeError('apply() must not be async. Compute the next state from its arguments alone.')
    }
    if (!this.startsAsObject || !isObject(state) || value === state) return
    if (value === false)
      throw new TypeError(
        `apply() returned false instead of a state. To refuse an action, throw an error. ${USE_BRACES}`
      )
    if (value === true || (typeof value === 'number' && hasWritten))
      throw new TypeError(`apply() returned ${String(value)} instead of a state. ${USE_BRACES}`)
    if (isObject(value)) {
      if (hasWritten && !resembles(state, value))
        this.#warn(action, `apply() changed the state, and then replaced it with another object. ${USE_BRACES}`)
    } else if (value !== null || hasWritten) {
      this.#warn(action, `apply() returned ${describeValue(value)}, which has replaced the whole state. ${USE_BRACES}`)
    }
  }

  noteThrown(action: ReportedAction, error: unknown): void {
    // Plain data may come from the action.
    if (!isObject(error) || kindOf(error) !== null || !BUG_NAMES.has((error as Partial<Error>).name)) return
    const remedy = /not extensible/.test((error as Error).message) ? ` ${NO_PROPERTIES}` : ''
    this.#warn(action, `apply() failed, so the action is refused.${remedy}\n${describeError(error)}`)
  }

  noteUnsteadyCall(action: ReportedAction, call: string, stack = ''): void {
    const remedy = call.includes('Date') ? 'time' : 'random()'
    const advice = `Readers can then reach different states. Use ${remedy} from the third argument of apply() instead.`
    this.#warn(action, `apply() called ${call}. ${advice}`, `\n${stack.replace(/^Error:? ?\n/, '')}`)
  }

  noteDroppedKey(action: ReportedAction): void {
    this.#warn(action, 'apply() set a property of an array that is no index, so it is lost. Use an object or a Map.')
  }

  noteFilledArray(action: ReportedAction): void {
    const remedy = 'Use Array.from({ length }, () => …) instead of fill(), also for a board that you reset.'
    this.#warn(action, `apply() stored an array that repeats one object, so a change to one changes all. ${remedy}`)
  }

  #warn({ index, name, text, isPending }: ReportedAction, problem: string, stack = ''): void {
    if (this.#reported.has(problem) || this.#reported.size >= MAX_REPORTS) return
    this.#reported.add(problem)
    const which = isPending === true ? 'a pending action' : `action ${index}`
    this.report(`${which} from ${JSON.stringify(name)}, ${text}: ${problem}${stack}`)
  }
}
