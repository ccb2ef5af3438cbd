/**
 * The state of the lab's workspace: the script, the simulated run, the playback position and the
 * undo history.
 */
import type { SimApi } from '../../bridge/api'
import type { Connection } from '../../bridge/client'
import { messageOf } from '../../bridge/failure'
import { PACE_MS, PIECE_MS, wordsUntil } from '../../bridge/lab'
import type { Act, Cast, LabScript } from '../../bridge/lab'
import { played } from '../../bridge/labLink'
import { Reel } from './reel.svelte'
import { Trace } from './trace'

/**
 * How far past the current time a run is simulated, in virtual ms: first before it is shown, and
 * then during playback.
 */
const NEAR_MS = 5000
const AHEAD_MS = 15_000
/** Scales a duration so that it covers the same number of blocks at any block interval. */
const asBlocks = (ms: number, { pace = PACE_MS }: LabScript): number => (ms * pace) / PACE_MS

export class Lab extends Reel {
  /**
   * The script that produced `trace`. `script` is ahead of it while a change is being simulated.
   */
  played = $state.raw<LabScript | null>(null)
  failure = $state<string | null>(null)
  /** The run as it was before the last change. */
  before = $state.raw<{ script: LabScript; trace: Trace } | null>(null)
  #undone = $state.raw<readonly (readonly Act[])[]>([])
  #done = $state.raw<readonly (readonly Act[])[]>([])
  /** Increases whenever a run starts, so that results from a superseded run are ignored. */
  #run = 0
  #id = 0
  #isGrowing = false

  /**
   * @param cast the names and avatars of the nodes, or null for the lab's defaults
   * @param preloadMs how far past the current time a run is simulated before it is shown
   */
  constructor(
    readonly connection: Connection<SimApi>,
    readonly cast: Cast | null = null,
    readonly nearMs = NEAR_MS
  ) {
    super()
    connection.onFailure(message => (this.failure = message))
  }

  get canUndo(): boolean {
    return this.#done.length > 0
  }

  get canRedo(): boolean {
    return this.#undone.length > 0
  }

  /** Starts a new run and clears the undo history, the comparison and the selection. */
  async open(script: LabScript, at: number): Promise<void> {
    this.#done = []
    this.#undone = []
    this.before = null
    this.chosen = null
    await this.#begin(script, at)
  }

  /**
   * Simulates a script. The current run stays on screen until the new one has caught up with it.
   * @param at the time to show, or null to keep the playback position
   * @returns whether the run is now shown, or null if another run was started in the meantime
   */
  async #begin(script: LabScript, at: number | null): Promise<boolean | null> {
    const run = ++this.#run
    try {
      const opened = await this.connection.api.openLab(
        played({ script: $state.snapshot<LabScript>(script), ...(this.cast === null ? {} : { cast: this.cast }) })
      )
      if (run !== this.#run) return null
      if (!opened.ok) {
        this.failure = opened.message
        return false
      }
      const { id, ...room } = opened.value
      // Nodes that have no name in the cast get the lab's default name.
      const names = room.names.map((name, node) => this.cast?.names[node] || name)
      const trace = new Trace({ ...room, names }, wordsUntil(script))
      const until = Math.max(this.trace?.until ?? 0, (at ?? this.at) + asBlocks(this.nearMs, script), trace.wordsAt)
      while (trace.until < until) if (!(await this.#play(trace, id, run, until))) return run === this.#run ? false : null
      this.#id = id
      this.failure = null
      this.script = script
      this.played = script
      this.trace = trace
      this.told++
      this.goTo(at ?? this.at)
      return true
    } catch (error) {
      if (run !== this.#run) return null
      this.failure = messageOf(error)
      return false
    }
  }

  /**
   * Adds the next piece of the run to the trace.
   * @returns false if the run failed or was superseded
   */
  async #play(trace: Trace, id: number, run: number, until: number): Promise<boolean> {
    const next = Math.min(until, trace.until + PIECE_MS)
    const piece = await this.connection.api.playLab(id, trace.until < trace.wordsAt ? Math.min(next, trace.wordsAt) : next)
    if (run !== this.#run) return false
    if (!piece.ok) {
      this.failure = piece.message
      return false
    }
    trace.add(piece.value)
    return true
  }

  // -------------------------------------------------------------------------------------- playback

  /** Moves to another time and simulates further if the end of the trace is near. */
  override goTo(time: number): void {
    super.goTo(time)
    const { trace } = this
    if (trace === null || this.#isGrowing || this.at + asBlocks(AHEAD_MS, this.script) / 2 <= trace.until) return
    this.#isGrowing = true
    void this.#grow(trace).finally(() => (this.#isGrowing = false))
  }

  async #grow(trace: Trace): Promise<void> {
    const run = this.#run
    if (trace.broken !== null) return
    try {
      if (await this.#play(trace, this.#id, run, this.at + asBlocks(AHEAD_MS, this.script))) this.told++
    } catch (error) {
      if (run === this.#run) this.failure = messageOf(error)
    }
  }

  // ---------------------------------------------------------------------------------------- faults

  /**
   * Replaces the faults and simulates the run again from the start. `script` changes immediately,
   * and the diagram follows when the new run has caught up.
   */
  async act(acts: readonly Act[]): Promise<void> {
    this.#done = [...this.#done, this.script.acts]
    this.#undone = []
    if (!(await this.#change(acts, true))) this.#done = this.#done.slice(0, -1)
  }

  /**
   * @param keepsPrevious whether to keep the old run for comparison
   * @returns false if no run is open or the new run could not be simulated
   */
  async #change(acts: readonly Act[], isCompared: boolean): Promise<boolean> {
    const { trace, played } = this
    if (trace === null || played === null) return false
    this.failure = null
    this.script = { ...this.script, acts }
    const isShown = await this.#begin(this.script, null)
    if (isShown === true) this.before = isCompared ? { script: played, trace } : null
    if (isShown === false) this.script = played
    return isShown !== false
  }

  async undo(): Promise<void> {
    const acts = this.#done.at(-1)
    if (acts === undefined) return
    this.#done = this.#done.slice(0, -1)
    this.#undone = [...this.#undone, this.script.acts]
    await this.#change(acts, false)
  }

  async redo(): Promise<void> {
    const acts = this.#undone.at(-1)
    if (acts === undefined) return
    this.#undone = this.#undone.slice(0, -1)
    this.#done = [...this.#done, this.script.acts]
    await this.#change(acts, true)
  }

  close(): void {
    this.#run++
    this.isPlaying = false
    this.connection.close()
  }
}
