/**
 * Applies messages to an application's state, and undoes whatever a refused one has changed.
 *
 * `apply` works in place. To undo, the machine returns to a saved copy and applies the accepted messages
 * since then again. A small state is saved after every message and a large one less often, so that
 * an accepted message costs the same however large the state grows. When to save depends only on the
 * messages, so all readers behave alike even if `apply` shares an object between two places.
 */
import type { ChannelMessage } from '../../bridge/channels'
import { copyState } from './plainState'
import type { ActionContext, AppOptions } from './types'

/** The number of values that may be copied for each message, on average. */
const VALUES_PER_MESSAGE = 1024

/** A message from the channel, or a guess at a pending one. */
export type Input = Pick<ChannelMessage, 'index' | 'sender' | 'name' | 'text' | 'height' | 'time' | 'seed'> & {
  isPending?: true
}

/** Returns a generator (sfc32) that depends only on the block's beacon and the message's index. */
function randomOf({ seed, index }: Input): () => number {
  let [a = 0, b = 0, c = 0] = [0, 8, 16].map(at => parseInt(seed.slice(at, at + 8), 16))
  let counter = index
  const next = (): number => {
    const result = (((a + b) | 0) + counter++) | 0
    a = b ^ (b >>> 9)
    b = (c + (c << 3)) | 0
    c = (((c << 21) | (c >>> 11)) + result) | 0
    return (result >>> 0) / 2 ** 32
  }
  // The first outputs for neighbouring indices are alike.
  for (let i = 0; i < 16; i++) next()
  return next
}

function contextOf(input: Input): ActionContext {
  const { sender, name, index, height, time, isPending = false } = input
  let random: (() => number) | null = null
  return { sender, name, index, height, time, isPending, random: () => (random ??= randomOf(input))() }
}

function parseAction(text: string): { action: unknown } | null {
  try {
    return { action: JSON.parse(text) }
  } catch {
    return null
  }
}

const reasonOf = (error: unknown): string => String((error as Partial<Error> | null)?.message ?? error)

export class StateMachine<State, Action> {
  /** The state after the latest message. Others may read it, but only until the next message. */
  working: State
  #saved: State
  #savedSize: number
  #accepted: Input[] = []

  /** @throws as `copyState` does */
  constructor(
    private readonly rules: Pick<AppOptions<State, Action>, 'apply'>,
    initial: State
  ) {
    const { value, size } = copyState(initial)
    this.#saved = value
    this.#savedSize = size
    this.working = copyState(value).value
  }

  /** Whether the state has been saved since the last accepted message. */
  get isSaved(): boolean {
    return this.#accepted.length === 0
  }

  /** About how many values the state holds. */
  get size(): number {
    return this.#savedSize
  }

  /** @returns why the message is refused, or null if it is accepted */
  take(input: Input): string | null {
    if (parseAction(input.text) === null) return 'The message is not JSON.'
    try {
      this.#run(input)
      if ((this.#accepted.length + 1) * VALUES_PER_MESSAGE >= this.#savedSize) this.#save()
      else this.#accepted.push(input)
      return null
    } catch (error) {
      this.#undo()
      return reasonOf(error)
    }
  }

  #run(input: Input): void {
    const next: unknown = this.rules.apply(this.working, JSON.parse(input.text) as Action, contextOf(input))
    if (typeof (next as Partial<Promise<unknown>> | null)?.then === 'function') {
      void Promise.resolve(next).catch(() => undefined)
      throw new TypeError('apply() must not be async. Compute the next state from its arguments alone.')
    }
    if (next !== undefined) this.working = next as State
  }

  #save(): void {
    const { value, size } = copyState(this.working)
    this.#saved = value
    this.#savedSize = size
    this.#accepted = []
    this.working = copyState(value).value
  }

  #undo(): void {
    const accepted = this.#accepted
    this.#accepted = []
    this.working = copyState(this.#saved).value
    if (accepted.length === 0) return
    try {
      for (const input of accepted) this.#run(input)
      this.#save()
    } catch {
      // Only an `apply` that is not deterministic, or has stored what cannot be copied, gets here.
      this.working = copyState(this.#saved).value
    }
  }
}
