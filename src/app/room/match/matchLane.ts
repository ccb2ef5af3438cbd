/** One match worker, whose calls reject if it fails or is closed. A bare connection would leave them pending. */
import type { MatchApi } from '#shared/match/matchApi'
import type { Connection } from '#shared/workers/client'

export class MatchLane {
  isOpen = true
  isUsed = false
  readonly #connection: Connection<MatchApi>
  readonly #pending = new Set<(reason: Error) => void>()
  #endReason = new Error('it was closed')

  constructor(connection: Connection<MatchApi>) {
    this.#connection = connection
    connection.onFailure(message => {
      this.#endReason = new Error(message)
      this.close()
    })
  }

  call<T>(request: (api: MatchApi) => Promise<T>): Promise<T> {
    if (!this.isOpen) return Promise.reject(this.#endReason)
    this.isUsed = true
    return new Promise((resolve, reject) => {
      this.#pending.add(reject)
      request(this.#connection.api)
        .then(resolve, reject)
        .finally(() => this.#pending.delete(reject))
    })
  }

  close(): void {
    this.isOpen = false
    this.#connection.close()
    for (const reject of this.#pending) reject(this.#endReason)
  }
}
