import type { NodeApi } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { NodeState } from '../nodeState.svelte.ts'
import { sessionText } from '../../i18n/shell/session.ts'

export const NOT_A_NODE: ApiResult<never> = {
  ok: false,
  code: 'not-a-node',
  message: sessionText.notANode
}

/**
 * The interface for calling this tab's node. It is used by the helpers that manage the key, the
 * agent program and the subscription to social data.
 */
export interface NodeClient {
  readonly view: NodeState
  /**
   * Calls the running node. Resolves to null if no node is running or it stops before responding.
   */
  query<T>(request: (api: NodeApi) => Promise<T>): Promise<T | null>
  /** Like `query`, for calls that return a `ApiResult`. Resolves to NOT_A_NODE instead of null. */
  ask<T>(request: (api: NodeApi) => Promise<ApiResult<T>>): Promise<ApiResult<T>>
}

/**
 * Tracks in-flight requests to a worker. A terminated worker never responds, so its requests must
 * be cancelled explicitly.
 */
export class PendingRequests {
  readonly #cancellers = new Set<(ended: null) => void>()

  /** @returns the response, or null if `cancelAll` is called first */
  async wait<T>(response: Promise<T>): Promise<T | null> {
    let cancel: (ended: null) => void = () => undefined
    const ended = new Promise<null>(resolve => (cancel = resolve))
    this.#cancellers.add(cancel)
    try {
      return await Promise.race([response, ended])
    } finally {
      this.#cancellers.delete(cancel)
    }
  }

  cancelAll(): void {
    for (const cancel of this.#cancellers) cancel(null)
  }
}
