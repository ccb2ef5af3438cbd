/** The options with which a program limits a wait. */

/** The part of an `AbortSignal` that the library uses, so that its types need neither DOM nor Node.js types. */
export interface Abortable {
  readonly aborted: boolean
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

export interface NodeWaitOptions {
  /** After this time, the wait fails with `timeout` and a message that gives the cause. It may be `Infinity`. */
  timeoutMs?: number | undefined
  /** Ends the wait with the failure `aborted`. */
  signal?: Abortable | undefined
}
