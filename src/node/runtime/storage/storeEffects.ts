/** Performs a full node's effects on its store, and reports each result to the core as an input. */
import type { Effect, Input } from '../../base/messages.ts'
import type { StoredChunk } from '../../ports.ts'
import type { StoreWriter } from '../../storage/storeWriter.ts'

interface StoreEffectsHost {
  input(input: Extract<Input, { type: 'stored' | 'chunks' | 'chunksKept' }>): void
  /** Increments one of the node's counters. */
  count(name: 'proposalsStored' | 'votesCast'): void
}

export class StoreEffects {
  readonly #writer: StoreWriter
  readonly #host: StoreEffectsHost

  constructor(writer: StoreWriter, host: StoreEffectsHost) {
    this.#writer = writer
    this.#host = host
  }

  perform(effect: Extract<Effect, { type: 'store' | 'commit' | 'findChunks' | 'keepChunks' }>): void {
    switch (effect.type) {
      case 'store':
        return void this.#store(effect)
      case 'commit':
        return this.#writer.commit(effect.batch)
      case 'findChunks':
        return void this.#findChunks(effect.roots)
      case 'keepChunks':
        return void this.#keepChunks(effect.chunks)
    }
  }

  /**
   * Persists a vote record before its signature is sent (R6). The core abstains unless the store
   * confirms the write.
   */
  async #store({ row, blocks }: Extract<Effect, { type: 'store' }>): Promise<void> {
    const outcome = await this.#writer.castVote(row, blocks)
    if (outcome?.ok === true) this.#host.count(row.kind === 'propose' ? 'proposalsStored' : 'votesCast')
    this.#host.input({ type: 'stored', row, outcome })
  }

  async #findChunks(roots: readonly string[]): Promise<void> {
    for await (const chunks of this.#writer.findChunks(roots)) this.#host.input({ type: 'chunks', chunks, last: false })
    this.#host.input({ type: 'chunks', chunks: [], last: true })
  }

  /**
   * A failed write does not stop state sync. The chunks are simply downloaded again after a reload.
   */
  async #keepChunks(chunks: StoredChunk[]): Promise<void> {
    if (await this.#writer.keepChunks(chunks))
      this.#host.input({ type: 'chunksKept', roots: chunks.map(({ root }) => root) })
  }
}
