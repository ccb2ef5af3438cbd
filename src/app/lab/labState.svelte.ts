/**
 * The state of the lab's workspace: the script, the simulated run, the playback position and the
 * undo history.
 */
import type { SimApi } from '#shared/api'
import type { Connection } from '#shared/workers/client'
import { messageOf } from '#shared/text/errorMessage'
import { DEFAULT_PACE_MS, PIECE_MS, digestHorizonMs } from '#shared/lab/lab'
import type { LabAction, Cast, LabScript } from '#shared/lab/lab'
import { scriptWithCastNames } from '#shared/lab/labLink'
import { narrateChange, type Change } from './changeNarration.ts'
import type { Moment } from './moment.ts'
import type { Narration } from './narration.ts'
import { Playback, type StepBy } from './playback.svelte.ts'
import { endsDuringRecovery } from './recovery.ts'
import { Trace } from './trace.ts'

/**
 * How far past the current time a run is simulated before it is first shown, in virtual ms. During
 * playback, the simulation runs `LOOKAHEAD_MS` ahead instead.
 */
const PRELOAD_MS = 5000
const LOOKAHEAD_MS = 15_000
/** The most pieces that one step waits for, because a halted run may never have another event. */
const MAX_STEP_PIECES = 4
/** Scales a duration so that it covers the same number of blocks at any block interval. */
const scaleToPace = (ms: number, { pace = DEFAULT_PACE_MS }: LabScript): number => (ms * pace) / DEFAULT_PACE_MS

const settingsOf = ({ family, mode, nodes, seed, pace, own, rulesVersion }: LabScript): string =>
  JSON.stringify([family, mode, nodes, seed, pace, own, rulesVersion])

export class Lab extends Playback {
  readonly connection: Connection<SimApi>
  readonly cast: Cast | null
  readonly preloadMs: number
  /**
   * The script that produced `trace`. While a change is being simulated, `script` already holds the
   * new version.
   */
  shownScript = $state.raw<LabScript | null>(null)
  failure = $state<string | null>(null)
  /** The run as it was before the last change. */
  previous = $state.raw<{ script: LabScript; trace: Trace } | null>(null)
  /** The user's last change, which is narrated until the time moves. */
  #change = $state.raw<Change | null>(null)
  #redoStack = $state.raw<readonly LabScript[]>([])
  #undoStack = $state.raw<readonly LabScript[]>([])
  /** The script that is being simulated and will replace the one on screen. */
  #pending = $state.raw<LabScript | null>(null)
  /** Increases whenever a run starts, so that results from a superseded run are ignored. */
  #generation = 0
  #runId = 0
  /** The request for the next piece of the run, or null if none is pending. */
  #extension: Promise<void> | null = null

  /**
   * @param cast the names and avatars of the nodes, or null for the lab's defaults
   * @param preloadMs how far past the current time a run is simulated before it is shown
   */
  constructor(connection: Connection<SimApi>, cast: Cast | null = null, preloadMs = PRELOAD_MS) {
    super()
    this.connection = connection
    this.cast = cast
    this.preloadMs = preloadMs
    connection.onFailure(message => (this.failure = message))
  }

  get isSimulating(): boolean {
    return this.#pending !== null
  }

  get canUndo(): boolean {
    return this.#undoStack.length > 0
  }

  get canRedo(): boolean {
    return this.#redoStack.length > 0
  }

  /** Starts a new run and clears the undo history, the comparison and the selection. */
  async open(script: LabScript, at: number): Promise<void> {
    this.#undoStack = []
    this.#redoStack = []
    await this.#replaceRun(script, at)
  }

  /** @returns false if the run could not be simulated */
  async #replaceRun(script: LabScript, at: number): Promise<boolean> {
    this.previous = null
    this.chosen = null
    this.#change = null
    const { trace, shownScript } = this
    const isShown = await this.#start(script, at)
    if (isShown === true && trace !== null && settingsOf(shownScript!) !== settingsOf(script))
      this.#change = { kind: 'opened', before: { script: shownScript!, trace } }
    return isShown !== false
  }

  protected override narrateShown(moment: Moment): Narration {
    const narration = this.narrate(moment)
    if (this.#change === null || this.isPlaying) return narration
    const { headline, note } = narrateChange(
      this.#change,
      this.script,
      this.trace!,
      this.at,
      this.hiddenFaults.length > 0
    )
    return { headline, note: note || narration.headline, quip: null }
  }

  /**
   * Simulates a script. The current run stays on screen until the new one has caught up with it.
   * @param at the time to show, or null to keep the playback position
   * @returns whether the run is now shown, or null if another run was started in the meantime
   */
  async #start(script: LabScript, at: number | null): Promise<boolean | null> {
    const generation = ++this.#generation
    this.#pending = script
    try {
      const opened = await this.connection.api.openLab(
        scriptWithCastNames({ script: $state.snapshot<LabScript>(script), cast: this.cast })
      )
      if (generation !== this.#generation) return null
      if (!opened.ok) {
        this.failure = opened.message
        return false
      }
      const { id, ...room } = opened.value
      // Nodes that `cast` does not name get the lab's default names.
      const names = room.names.map((name, node) => this.cast?.names[node] || name)
      const trace = new Trace({ ...room, names }, digestHorizonMs(script))
      const until = Math.max(
        this.trace?.until ?? 0,
        (at ?? this.at) + scaleToPace(this.preloadMs, script),
        trace.fingerprintAt
      )
      while (trace.until < until || (trace.broken === null && endsDuringRecovery(script, trace))) {
        const isFetched = await this.#fetchPiece(trace, id, generation, trace.until < until ? until : Infinity)
        if (!isFetched) return generation === this.#generation ? false : null
      }
      this.#runId = id
      this.failure = null
      this.script = script
      this.shownScript = script
      this.trace = trace
      this.version++
      this.goTo(at ?? this.at)
      return true
    } catch (error) {
      if (generation !== this.#generation) return null
      this.failure = messageOf(error)
      return false
    } finally {
      if (generation === this.#generation) this.#pending = null
    }
  }

  /**
   * Adds the next piece of the run to the trace.
   * @returns false if the run failed or was superseded
   */
  async #fetchPiece(trace: Trace, id: number, generation: number, until: number): Promise<boolean> {
    const next = Math.min(until, trace.until + PIECE_MS)
    const piece = await this.connection.api.playLab(
      id,
      trace.until < trace.fingerprintAt ? Math.min(next, trace.fingerprintAt) : next
    )
    if (generation !== this.#generation) return false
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
    const { at } = this
    super.goTo(time)
    if (this.at !== at) this.#change = null
    const { trace } = this
    if (
      trace === null ||
      this.#extension !== null ||
      this.at + scaleToPace(LOOKAHEAD_MS, this.script) / 2 <= trace.until
    )
      return
    this.#extension = this.#extend(trace).finally(() => (this.#extension = null))
  }

  /** A step that reaches the end of the trace continues once more of the run is simulated. */
  override step(by: StepBy, forward: boolean, piecesLeft = MAX_STEP_PIECES): void {
    super.step(by, forward)
    const { trace, at } = this
    if (!forward || at !== trace?.until || piecesLeft === 0) return
    void this.#extension?.then(() => {
      if (this.trace === trace && this.at === at && !this.isPlaying) this.step(by, forward, piecesLeft - 1)
    })
  }

  async #extend(trace: Trace): Promise<void> {
    const generation = this.#generation
    if (trace.broken !== null) return
    try {
      if (await this.#fetchPiece(trace, this.#runId, generation, this.at + scaleToPace(LOOKAHEAD_MS, this.script)))
        this.version++
    } catch (error) {
      if (generation === this.#generation) this.failure = messageOf(error)
    }
  }

  // --------------------------------------------------------------------------------------- changes

  /**
   * Replaces the faults and simulates the run again from the start. `script` changes immediately,
   * and the diagram follows when the new run has caught up.
   */
  async setFaults(acts: readonly LabAction[]): Promise<void> {
    await this.#undoably(() => this.#rerun(acts, 'faults'))
  }

  /** Opens a run with other settings, as a change that can be undone. */
  async change(script: LabScript, at = this.at): Promise<void> {
    if (JSON.stringify(script) !== JSON.stringify(this.#latest))
      await this.#undoably(() => this.#replaceRun(script, at))
  }

  get #latest(): LabScript {
    return this.#pending ?? this.script
  }

  async #undoably(apply: () => Promise<boolean>): Promise<void> {
    this.#undoStack = [...this.#undoStack, this.#latest]
    this.#redoStack = []
    if (!(await apply())) this.#undoStack = this.#undoStack.slice(0, -1)
  }

  /** @returns false if no run is open or the new run could not be simulated */
  async #rerun(acts: readonly LabAction[], kind: Change['kind']): Promise<boolean> {
    const { trace, shownScript } = this
    if (trace === null || shownScript === null) return false
    this.failure = null
    this.#change = { kind, before: { script: this.script, trace } }
    this.script = { ...this.script, acts }
    const isShown = await this.#start(this.script, null)
    if (isShown === true) this.previous = kind === 'undone' ? null : { script: shownScript, trace }
    if (isShown === false) {
      this.script = shownScript
      this.#change = null
    }
    return isShown !== false
  }

  async undo(): Promise<void> {
    const script = this.#undoStack.at(-1)
    if (script === undefined) return
    this.#undoStack = this.#undoStack.slice(0, -1)
    this.#redoStack = [...this.#redoStack, this.#latest]
    await this.#returnTo(script, 'undone')
  }

  async redo(): Promise<void> {
    const script = this.#redoStack.at(-1)
    if (script === undefined) return
    this.#redoStack = this.#redoStack.slice(0, -1)
    this.#undoStack = [...this.#undoStack, this.#latest]
    await this.#returnTo(script, 'redone')
  }

  /** Only runs that differ in nothing but their faults can be compared. */
  #returnTo(script: LabScript, kind: Change['kind']): Promise<boolean> {
    const hasSameSettings = settingsOf(script) === settingsOf(this.script)
    return hasSameSettings ? this.#rerun(script.acts, kind) : this.#replaceRun(script, this.at)
  }

  close(): void {
    this.#generation++
    this.isPlaying = false
    this.connection.close()
  }
}
