/**
 * Keeps a node's next nonce free while the page stores actions that the node has signed. A heartbeat or a leave would
 * take the first action's nonce, and a page that is closing cannot have that action signed again.
 */
import type { NodeApi } from '#shared/api'

/** A page whose store fails never asks for the adoption. The limit outlasts the worker of a closing page. */
const TIMEOUT_MS = 10_000

type Signing = ReturnType<NodeApi['sign']>

export class NonceReservation {
  private readonly onChange: (isReserved: boolean) => void
  #released: Promise<void> = Promise.resolve()
  #current: { timer: ReturnType<typeof setTimeout>; resolve: () => void } | null = null

  constructor(onChange: (isReserved: boolean) => void) {
    this.onChange = onChange
  }

  /** Resolves when the node may use its next nonce. */
  get released(): Promise<void> {
    return this.#released
  }

  /** Reserves the nonce if `sign` yields a transaction. An overdue heartbeat gets its turn first. */
  async reserveFor(sign: () => Signing): Signing {
    this.release()
    const results = await sign()
    if (results.ok && results.value.some(result => result?.ok === true)) this.#reserve()
    return results
  }

  /** Call this when the node has adopted or refused the transactions. */
  release(): void {
    if (this.#current === null) return
    clearTimeout(this.#current.timer)
    this.#current.resolve()
    this.#current = null
    this.onChange(false)
  }

  #reserve(): void {
    if (this.#current !== null) return
    this.#released = new Promise(resolve => {
      this.#current = { timer: setTimeout(() => this.release(), TIMEOUT_MS), resolve }
    })
    this.onChange(true)
  }
}
