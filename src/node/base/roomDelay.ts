/**
 * Estimates how long the room's messages take, from the time between the end of a round and its finalisation
 * certificate. That is one vote's trip from the slowest member of the fastest quorum.
 *
 * No proposer and no taste delays a commit vote, and the honest validators are a quorum by themselves. Byzantine
 * validators can lengthen a sample only by splitting the honest votes, for which they need the turn to propose. The
 * median ignores such rounds unless they are the majority, and forgets them within a few blocks.
 */

/** The number of recent final blocks that count. Four of them must be slow to make the estimate slow. */
const SAMPLES = 7

export class RoomDelay {
  /** Oldest first. A node assumes a fast network until it has seen otherwise. */
  #samplesMs = new Array<number>(SAMPLES).fill(0)
  #medianMs = 0

  /** @param ms how long after the end of its round a block became final */
  addSample(ms: number): void {
    this.#samplesMs = [...this.#samplesMs.slice(1), ms]
    this.#medianMs = this.#samplesMs.toSorted((a, b) => a - b)[SAMPLES >> 1]!
  }

  /**
   * Returns how many slots of this length the network needs in place of one. A slot is meant to be twice the delay.
   * The factor is a whole number, so that validators with similar samples wait equally long.
   */
  slowness(slotMs: number): number {
    return Math.max(1, Math.ceil((2 * this.#medianMs) / slotMs))
  }
}
