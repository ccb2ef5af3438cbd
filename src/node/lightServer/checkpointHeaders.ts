/**
 * Retains the state headers of the blocks that a room link may name as its trusted checkpoint (see
 * "Trusted checkpoints" in docs/internals/protocol.md).
 * A checkpoint is a block hash, and only that block's own state header proves its validator sets.
 * All full nodes therefore retain headers at the same heights, for as long as a link should work.
 * The headers are held in memory only. Any node that was online at the time can serve them, and
 * links expire anyway.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import { decode, encode } from '#core/encoding/codec'
import { StateHeader } from '#core/light/schema'
import { inspectStateHeader, makeStateHeader } from '#core/light/stateHeader'
import type { LightNetwork } from '#core/light/stateHeader'
import type { Certificate, Header } from '#core/schema'

/**
 * The number of heights between blocks that can serve as trusted checkpoints, about half a minute
 * at 2 s per block. It must not exceed MAX_DESCENDANTS, the number of block headers that a state
 * header can carry between its block and a later certified block.
 */
export const CHECKPOINT_INTERVAL = 16
/**
 * Maximum number of checkpoint headers in memory. They cover 4,096 heights, over two hours at 2 s
 * per block. A header takes 2 kB with ten validators and 14 kB with the largest sets.
 */
export const RETAINED_CHECKPOINTS = 256

export class CheckpointHeaders {
  readonly #network: LightNetwork
  /** Encoded headers by height, in ascending order. */
  readonly #headers = new Map<number, Uint8Array>()
  /**
   * The newest checkpoint block, if no certificate proves it yet. `above` holds the headers of its
   * final descendants, whose certificate can prove it too.
   */
  #pending: { entry: BlockEntry; above: Header[]; tip: string } | null = null

  constructor(network: LightNetwork) {
    this.#network = network
  }

  /**
   * @param finals newly finalised and executed blocks, in ascending order
   * @param certificate the certificate of the last block, or null if a recovery checkpoint
   *   finalised it
   */
  note(finals: readonly BlockEntry[], certificate: Certificate | null): void {
    for (const entry of finals) {
      if (entry.height % CHECKPOINT_INTERVAL === 1) this.#pending = { entry, above: [], tip: entry.hash }
      else if (this.#pending !== null && entry.parent === this.#pending.tip) {
        this.#pending.above.push(entry.header)
        this.#pending.tip = entry.hash
      } else this.#pending = null
    }
    if (certificate !== null) this.#certify(certificate)
  }

  #certify(certificate: Certificate): void {
    if (!this.#pending?.entry.state) return
    const { entry, above } = this.#pending
    // `above` (the descendants' headers) never exceeds MAX_DESCENDANTS. The next checkpoint block
    // replaces the pending one before the list can grow that long.
    const header = makeStateHeader(entry.header, entry.state!, certificate, above)
    // The last block of an epoch cannot be proved alone, because its state no longer lists the
    // validators that signed it. Wait for a descendant's certificate.
    if (!inspectStateHeader(this.#network, header).ok) return
    this.#headers.set(entry.height, encode(StateHeader, header))
    this.#pending = null
    if (this.#headers.size > RETAINED_CHECKPOINTS) this.#headers.delete(this.#headers.keys().next().value!)
  }

  /**
   * @param height defaults to the newest checkpoint
   * @returns the header, or null if none is retained at that height
   */
  at(height = [...this.#headers.keys()].at(-1)): StateHeader | null {
    const header = decode(StateHeader, this.#headers.get(height ?? 0) ?? new Uint8Array(0))
    return header.ok ? header.value : null
  }
}
