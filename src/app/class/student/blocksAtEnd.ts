/** Remembers how many final blocks this tab's node had proposed when the class ended, because the node goes on proposing. */
import type { Hex } from '#shared/hex'
import { loadFields, saveJson } from '#app/session/browserStorage'

const STORAGE_KEY = 'quorumble.class.blocksAtEnd'

export interface BlockCount {
  networkId: Hex
  publicKey: Hex
  blocks: number
}

export class BlocksAtEnd {
  private readonly storage: Storage | null
  #latest: Partial<Record<keyof BlockCount, unknown>>

  /** @param storage lets the count survive a reload */
  constructor(storage: Storage | null) {
    this.storage = storage
    this.#latest = loadFields(storage, STORAGE_KEY)
  }

  /** Returns the first count that was passed for this room and key. */
  settle(current: BlockCount): number {
    const { networkId, publicKey, blocks } = this.#latest
    if (networkId === current.networkId && publicKey === current.publicKey && typeof blocks === 'number') return blocks
    this.#save(current)
    return current.blocks
  }

  /** Call this while the class is open, because the teacher can continue one that has ended. */
  forget(): void {
    if (this.#latest.blocks !== undefined) this.#save({})
  }

  #save(count: Partial<BlockCount>): void {
    this.#latest = count
    saveJson(this.storage, STORAGE_KEY, count)
  }
}
