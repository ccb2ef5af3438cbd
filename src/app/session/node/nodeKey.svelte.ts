/**
 * Holds what the UI may know about the node's key: how it is protected on this device, and the
 * passphrase that the user entered.
 */
import type { KeyProtection, LockedFailure } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { NodeClient } from './nodeClient.ts'

export class NodeKey {
  /** How the running node's key is protected on this device, or null if not yet known. */
  protection = $state<KeyProtection | null>(null)
  /**
   * The agent whose key could not be unlocked at the last start, or null if the start did not fail
   * for that reason.
   */
  locked = $state.raw<LockedFailure['agent'] | null>(null)
  /**
   * The passphrase entered in this tab, so that a restart does not ask again. It is held only in
   * memory.
   */
  passphrase: string | null = null
  readonly #node: NodeClient

  constructor(node: NodeClient) {
    this.#node = node
  }

  async refreshProtection(): Promise<void> {
    this.protection = null
    const found = await this.#node.ask(api => api.keyProtection())
    if (found.ok) this.protection = found.value
  }

  /**
   * Sets, changes or (if `next` is null) removes the key's passphrase.
   * @param current the current passphrase, or null if there is none
   */
  async changePassphrase(current: string | null, next: string | null): Promise<ApiResult<KeyProtection>> {
    const result = await this.#node.ask(api => api.changePassphrase(current, next))
    if (result.ok) {
      this.passphrase = next
      this.protection = result.value
    }
    return result
  }
}
