/** Finds the first action at which two copies of an application differ, and says how. */
import { createHash } from 'node:crypto'
import type { ChannelMessage } from '#shared/apps/channels'
import { stateToJson } from '#library/app/stateJson'
import { TestnetError } from './testnetError.ts'

/** A state whose JSON is longer than this is recorded only now and then, or a long channel would take quadratic time. */
const LARGE_STATE_CHARS = 32_768
/** The characters of such a state that are recorded for each message, on average. */
const CHARS_PER_MESSAGE = 2048
/** A state whose JSON is longer than this is recorded as a hash. */
const MAX_RECORDED_CHARS = 4096
/** The length to which an error message cuts a value. */
const MAX_SHOWN_CHARS = 100

export interface Outcome {
  message: ChannelMessage
  refusal: string | null
  /** The JSON of the state after the message or of its hash, or null if it was not recorded. */
  state: string | null
}

export interface History {
  readonly name: string
  readonly outcomes: Outcome[]
  /** Returns the state after all outcomes. */
  state(): unknown
}

function shorten(json: string): string {
  if (json.length <= MAX_RECORDED_CHARS) return json
  return JSON.stringify(`a large state with the hash ${createHash('sha256').update(json).digest('hex').slice(0, 16)}`)
}

/** Returns a function that records the outcomes of one copy. Copies that agree record the same messages' states. */
export function outcomeRecorder(): (message: ChannelMessage, refusal: string | null, state: unknown) => Outcome {
  let nextRecorded = 0
  return (message, refusal, state) => {
    if (message.index < nextRecorded) return { message, refusal, state: null }
    const json = stateToJson(state)
    if (json.length > LARGE_STATE_CHARS) nextRecorded = message.index + json.length / CHARS_PER_MESSAGE
    return { message, refusal, state: shorten(json) }
  }
}

/** The wording of a refusal may differ between copies without harm. */
const verdictsDiffer = (a: Outcome, b: Outcome): boolean => (a.refusal === null) !== (b.refusal === null)

export function differ(a: Outcome, b: Outcome): boolean {
  if (verdictsDiffer(a, b)) return true
  const areBothRecorded = a.state !== null && b.state !== null
  return areBothRecorded && a.state !== b.state
}

const hasFields = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null

const show = (value: unknown): string =>
  value === undefined ? 'missing' : JSON.stringify(value).slice(0, MAX_SHOWN_CHARS)

/** Descends to the first place in which two JSON values differ. */
function narrow(a: unknown, b: unknown, path: string): [path: string, a: unknown, b: unknown] {
  if (!hasFields(a) || !hasFields(b)) return [path, a, b]
  const key = Object.keys({ ...a, ...b }).find(each => JSON.stringify(a[each]) !== JSON.stringify(b[each]))
  if (key === undefined) return [path, a, b]
  return narrow(a[key], b[key], Array.isArray(a) ? `${path}[${key}]` : `${path}.${key}`)
}

/** The outcomes must differ, so either their verdicts do, or both have a recorded state. */
function describe(names: readonly [string, string], a: Outcome, b: Outcome): string {
  if (verdictsDiffer(a, b)) {
    const [accepted, refused] = a.refusal === null ? names : names.toReversed()
    return `It was accepted by ${accepted}, but refused by ${refused}: ${a.refusal ?? b.refusal}`
  }
  const [path, left, right] = narrow(JSON.parse(a.state!), JSON.parse(b.state!), 'state')
  return `Afterwards, ${path} is ${show(left)} for ${names[0]}, but ${show(right)} for ${names[1]}.`
}

/** Compares the histories on their first `length` messages. */
export function firstDifference(channel: string, histories: readonly History[], length: number): TestnetError | null {
  const [first, ...others] = histories as [History, ...History[]]
  let agreedBelow = 0
  for (let index = 0; index < length; index++) {
    const outcomeIn = (history: History): Outcome => {
      const outcome = history.outcomes[index]!
      // A state that was not recorded can still be read while no later message has changed it.
      const isNewest = outcome.state === null && history.outcomes.length === index + 1
      return isNewest ? { ...outcome, state: shorten(stateToJson(history.state())) } : outcome
    }
    const own = outcomeIn(first)
    const other = others.find(history => differ(own, outcomeIn(history)))
    if (other !== undefined) {
      const { name, height, text } = own.message
      const sentences = [
        `The copies of ${channel} first differ at action ${index}, which ${name} sent in block ${height}: ${text}.`,
        describe([first.name, other.name], own, outcomeIn(other)),
        ...(agreedBelow < index ? [`The state is large, so the cause may be as early as action ${agreedBelow}.`] : []),
        'apply() must depend only on its arguments, so look for a variable outside it, or a library with its own clock or random numbers.'
      ]
      return Object.assign(new TestnetError('app-disagreement', sentences.join(' ')), { action: own.message })
    }
    if (own.state !== null) agreedBelow = index + 1
  }
  return null
}
