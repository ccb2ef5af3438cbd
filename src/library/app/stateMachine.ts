/** Applies messages to an application's state, and undoes whatever a refused one has changed. */
import type { ChannelMessage } from '#shared/apps/channels'
import { withApplyGlobals } from './applyGlobals.ts'
import { ApplyMistakes } from './applyMistakes.ts'
import { prepareInitial } from './initialState.ts'
import { printingOnce } from './printOnce.ts'
import { checkReturned } from './returnedState.ts'
import type { ActionRecord } from './state/cell.ts'
import { callsHasOwnProperty } from './state/inheritance.ts'
import { isObject, kindOf } from './state/plainData.ts'
import { TrackedState } from './state/trackedState.ts'
import type { ActionContext, AppOptions } from './types.ts'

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

/** @returns null if the text is not JSON */
export function parseAction(text: string): { action: unknown } | null {
  try {
    return { action: JSON.parse(text) }
  } catch {
    return null
  }
}

/** Rules can throw anything, even a part of the action that cannot be converted to a string. */
function reasonOf(error: unknown): string {
  try {
    return String((error as Partial<Error> | null)?.message ?? error)
  } catch {
    return 'The action is refused.'
  }
}

export class StateMachine<State, Action> {
  private readonly rules: Pick<AppOptions<State, Action>, 'apply'>
  readonly #state: TrackedState<State>
  readonly #mistakes: ApplyMistakes
  readonly #initialKeys: readonly string[] | null
  #fault: string | null = null

  /**
   * @param report is told of each kind of mistake in `apply`, once
   * @throws TypeError if `initial` is not plain data
   */
  constructor(
    rules: Pick<AppOptions<State, Action>, 'apply'>,
    initial: State,
    report: (text: string) => void = () => undefined
  ) {
    this.rules = rules
    this.#state = new TrackedState(prepareInitial(initial, report))
    this.#mistakes = new ApplyMistakes(report)
    this.#initialKeys = isObject(initial) ? (kindOf(initial) === 'object' ? Object.keys(initial) : []) : null
  }

  /** The state after the latest message. Others may read it, but only until the next message. */
  get working(): State {
    return this.#state.working
  }

  /** A frozen copy of the state after the latest message. Its unchanged parts are those of the previous copy. */
  get state(): State {
    return this.#state.snapshot
  }

  /**
   * Why the rules cannot continue, or null. Earlier releases let them call `state.hasOwnProperty`, so refusing
   * such an action would silently give a channel's history another outcome.
   */
  get fault(): string | null {
    return this.#fault
  }

  /** @returns why the message is refused, or null if it is accepted. After a `fault`, it takes no message. */
  take(input: Input): string | null {
    if (this.#fault !== null) return this.#fault
    if (parseAction(input.text) === null) return 'The message is not JSON.'
    const printOnce = printingOnce()
    const run = (state: State, record: Readonly<ActionRecord>): State =>
      printOnce(() => this.#apply(state, input, record))
    try {
      if (this.#state.change(run).hasFilledArray) this.#mistakes.noteFilledArray(input)
      return null
    } catch (error) {
      const reason = reasonOf(error)
      const mayStop = input.isPending !== true && reason.includes('hasOwnProperty')
      if (mayStop && callsHasOwnProperty(() => this.#state.probe(run)))
        this.#fault = this.#mistakes.noteStop(input, error)
      else this.#mistakes.noteThrown(input, error)
      return this.#fault ?? reason
    }
  }

  /** Returns what the state would be after these messages, and why the last is refused. Nothing changes. */
  tryOut(inputs: readonly Input[]): { state: State; refusal: string | null } {
    let refusal: string | null = null
    const state = this.#state.tryOut(() => {
      for (const input of inputs) refusal = this.take(input)
    })
    return { state, refusal }
  }

  #apply(state: State, input: Input, record: Readonly<ActionRecord>): State {
    // Each run gets its own copy, because an earlier one may have changed it.
    const action = JSON.parse(input.text) as Action
    const context = contextOf(input)
    const returned: unknown = withApplyGlobals(() => this.rules.apply(state, action, context))
    if (returned === undefined) return state
    checkReturned({ initialKeys: this.#initialKeys, state, returned, record })
    return returned as State
  }
}
