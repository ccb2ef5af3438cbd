/** Records what each copy of an application makes of each action, and finds the first on which two differ. */
import { createHash } from 'node:crypto'
import type { ChannelMessage } from '../../src/bridge/channels'
import type { AppWatcher } from '../../src/library/app/openApp'
import type { App, AppOptions } from '../../src/library/app/types'
import { TestnetError } from './testnetError'

/** A state with more values than this is recorded only now and then, or a long channel would take quadratic time. */
const MAX_EXACT_VALUES = 8192
/** A longer state is recorded as a hash. */
const MAX_SHOWN_CHARS = 200

interface Outcome {
  message: ChannelMessage
  refusal: string | null
  /** The state after the message, or null if it was not recorded. */
  state: string | null
}

export interface AppCopy {
  readonly holder: { name: string; isRunning(): boolean }
  readonly app: App
  readonly options: AppOptions<unknown, unknown>
  readonly outcomes: Outcome[]
}

/** Writes what JSON would drop or refuse. */
function replacer(_: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value]
  const isLost = typeof value === 'bigint' || (typeof value === 'number' && !Number.isFinite(value))
  return isLost ? String(value) : value
}

function describeState(state: unknown): string {
  const text = JSON.stringify(state, replacer)
  if (text.length <= MAX_SHOWN_CHARS) return text
  return `a state with the hash ${createHash('sha256').update(text).digest('hex').slice(0, 16)}`
}

export class AppCopies {
  #copies: AppCopy[] = []

  watcherFor(holder: AppCopy['holder']): AppWatcher {
    return {
      watch: (app, options) => {
        const outcomes: Outcome[] = []
        this.#copies = [...this.#open, { holder, app, options, outcomes }]
        return (message, refusal, { working, size, isSaved }) =>
          outcomes.push({
            message,
            refusal,
            state: size <= MAX_EXACT_VALUES || isSaved ? describeState(working) : null
          })
      }
    }
  }

  get #open(): AppCopy[] {
    return this.#copies.filter(({ app }) => app.failure?.code !== 'stopped')
  }

  /** Returns the copies of a channel that have not been stopped, on the nodes that are running. */
  of(channel: string): AppCopy[] {
    return this.#open.filter(({ app, holder }) => app.channel === channel && holder.isRunning())
  }
}

/** Compares the copies on the first `length` messages, and on their states if they have no more than those. */
export function firstDifference(copies: readonly AppCopy[], length: number): TestnetError | null {
  const [first, ...others] = copies as [AppCopy, ...AppCopy[]]
  let agreedBelow = 0
  for (const [index, own] of first.outcomes.slice(0, length).entries()) {
    const isLast = index === length - 1
    const stateOf = ({ app, outcomes }: AppCopy): string | null =>
      outcomes[index]!.state ?? (isLast && app.length === length ? describeState(app.state) : null)
    // The wording of an error may differ between copies without harm.
    const differs = (other: AppCopy): boolean =>
      (own.refusal === null) !== (other.outcomes[index]!.refusal === null) ||
      (stateOf(first) !== null && stateOf(other) !== null && stateOf(first) !== stateOf(other))
    const other = others.find(differs)
    if (other !== undefined) {
      const describe = (copy: AppCopy): string => {
        const { refusal } = copy.outcomes[index]!
        const result = refusal === null ? `reached ${stateOf(copy) ?? 'a new state'}` : `refused it (${refusal})`
        return `${copy.holder.name} ${result}`
      }
      const { name, height, text } = own.message
      const earlier =
        agreedBelow < index ? ` The state is large, so the cause may be as early as action ${agreedBelow}.` : ''
      return Object.assign(
        new TestnetError(
          'app-disagreement',
          `The copies of ${first.app.channel} first differ at action ${index}, which ${name} sent in block ${height}: ${text}. ${describe(first)}, but ${describe(other)}.${earlier} apply() must depend only on its arguments, so use its random() and time instead of Math.random() and Date.now().`
        ),
        { action: own.message }
      )
    }
    if (own.state !== null) agreedBelow = index + 1
  }
  return null
}
