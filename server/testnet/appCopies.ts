/** Records what each copy of an application makes of each action, so that they can be compared. */
import type { ChannelMessage } from '#shared/apps/channels'
import type { AppWatcher } from '#library/app/openApp'
import { StateMachine } from '#library/app/stateMachine'
import type { App, AppOptions } from '#library/app/types'
import { differ, firstDifference, outcomeRecorder } from './appDifference.ts'
import type { History } from './appDifference.ts'
import type { TestnetError } from './testnetError.ts'

/** Four copies agree on a coin toss once in eight times, so a check replays the channel up to this often. */
const MAX_REPLAYS = 24
/** A long channel is replayed less often, for about this many actions in all. */
const REPLAYED_ACTIONS = 20_000

interface Copy extends History {
  readonly app: App
  readonly options: AppOptions<unknown, unknown>
  isRunning(): boolean
}

/** Applies the messages as a latecomer would. */
function replay({ options }: Copy, messages: readonly ChannelMessage[]): History {
  const machine = new StateMachine(options, options.initial)
  const record = outcomeRecorder()
  const outcomes = messages.map(message => record(message, machine.take(message), machine.working))
  return { name: 'a later replay', outcomes, state: () => machine.working }
}

export class AppCopies {
  #copies: Copy[] = []
  readonly #warnedChannels = new Set<string>()

  watcherFor(holder: Pick<Copy, 'name' | 'isRunning'>): AppWatcher {
    return {
      watch: (app, options) => {
        const copy: Copy = { ...holder, app, options, outcomes: [], state: () => app.state }
        this.#copies = [...this.#copies.filter(isOpen), copy]
        const record = outcomeRecorder()
        return (message, refusal, machine) => {
          copy.outcomes.push(record(message, refusal, machine.working))
          this.#warnIfDifferent(copy, message.index)
        }
      }
    }
  }

  /** Returns the copies of a channel that have not been stopped, on the nodes that are running. */
  of(channel: string): App[] {
    return this.#running(channel).map(({ app }) => app)
  }

  /** Compares the running copies, which must all have `length` messages, with each other and with replays. */
  compare(channel: string, length: number): TestnetError | null {
    const copies = this.#running(channel)
    const [first] = copies as [Copy]
    const messages = first.outcomes.slice(0, length).map(({ message }) => message)
    const count = Math.min(MAX_REPLAYS, Math.ceil(REPLAYED_ACTIONS / (length + 1)))
    const replays = Array.from({ length: count }, () => replay(first, messages))
    return firstDifference(channel, [...copies, ...replays], length)
  }

  #running(channel: string): Copy[] {
    return this.#copies.filter(copy => copy.app.channel === channel && isOpen(copy) && copy.isRunning())
  }

  /** A test's own assertion often fails before it gets to `checkApp`, and then hides the cause. */
  #warnIfDifferent(copy: Copy, index: number): void {
    const { channel } = copy.app
    const other = this.#running(channel).find(each => each !== copy && each.outcomes.length > index)
    if (other === undefined || this.#warnedChannels.has(channel)) return
    if (!differ(other.outcomes[index]!, copy.outcomes[index]!)) return
    this.#warnedChannels.add(channel)
    const { message } = firstDifference(channel, [other, copy], index + 1)!
    process.emitWarning(message, { code: 'QUORUMBLE_APP_DISAGREEMENT' })
  }
}

const isOpen = ({ app }: Copy): boolean => app.failure?.code !== 'stopped'
