/** What the lab's players share: a position in a run, which the user moves or lets play. */

/** The most real time that one frame counts, so that a suspended tab resumes where it stopped. */
const MAX_FRAME_MS = 100

export abstract class Playhead {
  /** The position: a time in ms, or the index of a step in a workbench's run. */
  at = $state(0)
  #isPlaying = $state(false)

  /** The last position, or null while there is no run. */
  protected abstract get end(): number | null

  /** Plays on. @param ms the real time that has elapsed */
  abstract advance(ms: number): void

  get isPlaying(): boolean {
    return this.#isPlaying
  }

  set isPlaying(isPlaying: boolean) {
    if (isPlaying) this.beforePlaying?.()
    this.#isPlaying = isPlaying
  }

  /** Lets a player move before it starts, for example from its end back to its beginning. */
  protected beforePlaying?(): void

  /** Moves to the nearest position within the run. */
  goTo(position: number): void {
    if (this.end !== null) this.at = Math.max(0, Math.min(Math.round(position), this.end))
  }

  /** Pauses at a time. A player whose positions are not times overrides this. */
  seek(time: number): void {
    this.isPlaying = false
    this.goTo(time)
  }
}

/**
 * Advances the playback on every animation frame if `isPlaying` is set. Call it inside an effect.
 * @returns the effect's cleanup function
 */
export function startPlaybackLoop(playback: Pick<Playhead, 'isPlaying' | 'advance'>): (() => void) | undefined {
  if (!playback.isPlaying) return undefined
  let before = performance.now()
  let frame = requestAnimationFrame(function next(now) {
    playback.advance(Math.min(MAX_FRAME_MS, now - before))
    before = now
    frame = requestAnimationFrame(next)
  })
  return () => cancelAnimationFrame(frame)
}
