/** Decides when the owner of a node is warned that its disk is filling up. */

/** The free space below which a disk counts as nearly full. A busy room needs several days to fill it. */
export const LOW_SPACE_BYTES = 1_000_000_000
/** After a warning, the next one comes when the free space has shrunk by this factor. */
const WARNING_STEP = 2

export class LowSpaceWatch {
  #warnBelow = LOW_SPACE_BYTES

  /** Call it with each measurement. Space that comes and goes around a threshold causes only one warning. */
  shouldWarn(freeBytes: number): boolean {
    if (freeBytes < this.#warnBelow) {
      this.#warnBelow = freeBytes / WARNING_STEP
      return true
    }
    // Once much space has been freed, a disk that fills again deserves another warning.
    this.#warnBelow = Math.min(LOW_SPACE_BYTES, Math.max(this.#warnBelow, freeBytes / WARNING_STEP ** 2))
    return false
  }
}
