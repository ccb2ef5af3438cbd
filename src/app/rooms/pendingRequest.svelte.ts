import type { ApiResult } from '#shared/apiResult'

/** The state of a request that the user has started with a button. */
export class PendingRequest {
  isBusy = $state(false)
  /** Why the latest request failed, or ''. */
  failure = $state('')
  hasSucceeded = $state(false)

  /** Does nothing while a request is under way. Its button stays enabled, because disabling it would drop the focus. */
  async send<Reply>(request: () => Promise<ApiResult<Reply>>, onreply?: (reply: Reply) => unknown): Promise<void> {
    if (this.isBusy) return
    this.reset()
    this.isBusy = true
    const result = await request()
    if (result.ok) await onreply?.(result.value)
    else this.failure = result.message
    this.hasSucceeded = result.ok
    this.isBusy = false
  }

  reset(): void {
    this.failure = ''
    this.hasSucceeded = false
  }
}
