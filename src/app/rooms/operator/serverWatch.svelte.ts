import type { ApiResult } from '#shared/apiResult'
import type { ServerCalls, ServerListing, ServerRequest } from '#shared/rooms/roomsApi'
import { askServer } from '#app/session/roomsClient'
import { isWrongSecret } from '../wrongSecret.ts'

/** The pause between two requests for the list. It is short enough to watch a class arrive. */
const REFRESH_MS = 4000

/** Keeps the operator's list of rooms current, and sends the operator's requests. */
export class ServerWatch {
  readonly server: URL
  listing = $state.raw<ServerListing | null>(null)
  /** When the list arrived, in Unix milliseconds. */
  listedAt = $state(0)
  /** Why the latest request for the list failed, or ''. */
  failure = $state('')
  isRefused = $state(false)
  readonly #secret: string
  #requests = 0
  #shownRequest = 0

  constructor(server: URL, secret: string) {
    this.server = server
    this.#secret = secret
  }

  /**
   * Refreshes the list now, and then repeatedly while the page is visible.
   * @returns a function that stops it
   */
  start(): () => void {
    let isWaiting = false
    const poll = async (): Promise<void> => {
      if (isWaiting || document.hidden || this.isRefused) return
      isWaiting = true
      await this.refresh()
      isWaiting = false
    }
    const onTick = (): void => void poll()
    const timer = setInterval(onTick, REFRESH_MS)
    document.addEventListener('visibilitychange', onTick)
    void this.refresh()
    return () => {
      clearInterval(timer)
      document.removeEventListener('visibilitychange', onTick)
    }
  }

  async refresh(): Promise<void> {
    const request = ++this.#requests
    const result = await this.ask({ kind: 'list' })
    // A reply that a change has overtaken would put back what was changed.
    if (request < this.#shownRequest) return
    this.#shownRequest = request
    this.failure = result.ok ? '' : result.message
    this.isRefused = !result.ok && isWrongSecret(result)
    if (!result.ok) return
    this.listing = result.value
    this.listedAt = Date.now()
  }

  /** Sends one of many requests, whose effects the list shows at its usual pace. */
  ask<Request extends ServerRequest>(call: Request): Promise<ApiResult<ServerCalls[Request['kind']]['reply']>> {
    return askServer(this.server, this.#secret, call)
  }

  /** Resolves once the list shows the request's effect. */
  async send<Request extends ServerRequest>(call: Request): Promise<ApiResult<ServerCalls[Request['kind']]['reply']>> {
    const result = await this.ask(call)
    if (result.ok) await this.refresh()
    return result
  }
}
