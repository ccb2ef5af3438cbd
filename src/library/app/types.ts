/** The public types of `node.app`. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { NodeWaitOptions } from '../waitOptions.ts'

/** What `apply` knows about an action. Every reader gets the same values. */
export interface ActionContext {
  /** The sender's public key. */
  readonly sender: string
  /** The sender's name, which need not be unique. */
  readonly name: string
  /** The action's number in the channel, from 0. Refused actions count too. */
  readonly index: number
  /** The height of the action's block. */
  readonly height: number
  /** The block's time, in milliseconds since 1970. Use it instead of `Date.now()`. */
  readonly time: number
  /**
   * Returns a number from 0 up to 1, derived from the block's beacon. Use it instead of `Math.random()`.
   * The block's proposer can choose the numbers, by the position that it gives the action.
   */
  readonly random: () => number
  /** True while the action is only tried for `pendingState`. The other values are then guesses. */
  readonly isPending: boolean
}

/** A final action of any sender, and what `apply` made of it. */
export interface FinalAction<Action = unknown> extends Omit<ActionContext, 'random' | 'isPending'> {
  /** A refused action can be any JSON value, or undefined if its message was not JSON. */
  readonly action: Action
  /** The message that `apply` threw, or null if it accepted the action. */
  readonly refusal: string | null
}

export interface AppOptions<State, Action> extends Pick<NodeWaitOptions, 'signal'> {
  /** Up to 64 English letters, digits, dots, hyphens and underscores. */
  channel: string
  /** The state before the first action. It may hold plain objects, arrays, typed arrays, maps and sets. */
  initial: State
  /**
   * Returns the next state, or changes `state` and returns nothing. If it throws, the action is refused
   * and the state stays as it was. So it is after a return of anything else, and after a call of a clock or of
   * `Math.random()`. It may run more than once for an action, so it must have no other
   * effect. Anyone can send any JSON value as an action, whatever its declared type.
   */
  // oxlint-disable-next-line typescript/no-invalid-void-type -- a function without `return` has this type
  apply(state: NoInfer<State>, action: Action, context: ActionContext): NoInfer<State> | void
  /** Every action's signature is checked, whatever its value. Saved applications pass it. */
  requireSignatures?: boolean | undefined
  /** Is called while the application catches up, with the number of new messages that have arrived. */
  onProgress?: ((progress: { done: number; total: number }) => void) | undefined
  /**
   * Is called once for each final action, in order. It gets the channel's earlier actions before `app()`
   * resolves. Unlike `apply`, it may have effects. `state` includes the action, and perhaps later ones.
   */
  onAction?(final: FinalAction<NoInfer<Action>>): void
}

/** An action that is final, and that `apply` has accepted. */
export interface AcceptedAction {
  /** The id of its transaction. */
  id: string
  index: number
  /** Its block, and the position of its transaction there. */
  height: number
  position: number
}

/** All that a screen draws of an application, at one moment. */
export type AppSnapshot<State = unknown, Action = unknown> = Pick<
  App<State, Action>,
  'state' | 'pending' | 'pendingState' | 'failure'
>

/** One reader's copy of an application. Its functions can be passed on without their object. */
export interface App<State = unknown, Action = unknown> {
  readonly channel: string
  /** The state after all final actions. It is frozen, and its objects inherit nothing. After a change, whatever has not changed is the same object. */
  readonly state: State
  /** The number of final messages, including refused ones. */
  readonly length: number
  /** Always true. Saved applications read it. */
  readonly signaturesChecked: boolean
  /** This node's own actions that are not final yet, oldest first. */
  readonly pending: readonly Action[]
  /** What `state` would be if those actions came next. It skips those that `apply` would refuse. */
  readonly pendingState: State
  /** Why the application cannot read newer actions, such as `room-replaced`, or null. A lost connection is no failure. */
  readonly failure: ApiFailure | null
  /**
   * Sends an action, which must fit into 512 bytes of JSON, and waits until it is final and `state`
   * includes it. It fails with `bad-option` if JSON would change a value, such as a `Set` or `NaN`.
   * It fails with `refused` and the error's message if `apply` has thrown. After `timeout`,
   * `aborted`, `interrupted` or `stopped`, the action may still become final.
   *
   * The action survives a reload from this call on. In the room, it does so once the room's page has
   * received it from the frame, so one that is sent while the page is closing may be lost.
   * @example
   * const bid = await auction.send({ price: 12 })
   * if (!bid.ok) alert(bid.message)
   */
  readonly send: (action: Action, options?: NodeWaitOptions) => Promise<ApiResult<AcceptedAction>>
  /** Tries an action on `pendingState` without sending it. Others' actions may still come first. */
  readonly preview: (action: Action) => ApiResult<State>
  /**
   * Calls `listener` with `state` now, and whenever `state`, `pending` or `failure` changes.
   * @returns a function that unsubscribes
   */
  readonly subscribe: (listener: (state: State) => void) => () => void
  /**
   * A store for Svelte and React whose value includes the pending actions. The value is the same object
   * until something changes.
   * @example
   * const { pendingState } = useSyncExternalStore(app.store.subscribe, app.store.getSnapshot)
   */
  readonly store: {
    readonly subscribe: (listener: (snapshot: AppSnapshot<State, Action>) => void) => () => void
    readonly getSnapshot: () => AppSnapshot<State, Action>
  }
  /** Stops reading the channel. The node keeps running. */
  readonly stop: () => void
}
