/** The playback state of a run: its trace, the current time and the selected node or message. */
import type { LabAction, LabScript, LabMessageId } from '#shared/lab/lab'
import { findMessageIndex, messageAfter, momentAt } from './moment.ts'
import type { Moment } from './moment.ts'
import { narrateMoment, sentences, type Narration } from './narration.ts'
import { Playhead } from './playhead.svelte.ts'
import { eventsOf } from './runEvents.ts'
import { stepTarget } from './stepping.ts'
import type { Trace } from './trace.ts'

/**
 * The playback speed, in milliseconds on the diagram's compressed time axis per real second. At
 * this speed, one block takes about four seconds.
 */
const PLAYBACK_MS_PER_SECOND = 95

export type Chosen = { node: number } | { message: LabMessageId }
export type StepBy = 'moment' | 'message' | 'block'

export class Playback extends Playhead {
  script = $state.raw<LabScript>(null!)
  trace = $state.raw<Trace | null>(null)
  /**
   * Increases whenever the trace changes, because the trace itself is not reactive. It is 0 until
   * there is a trace.
   */
  version = $state(0)
  chosen = $state.raw<Chosen | null>(null)
  /** The faults that the user has to discover, which the narration and the slider leave out. */
  hiddenFaults = $state.raw<readonly LabAction[]>([])
  /**
   * Where the diagram draws the current time, in pixels from the slider's left edge. Null if time
   * runs downwards.
   */
  band = $state.raw<{ left: number; right: number } | null>(null)

  /** The script without its hidden faults. */
  readonly visibleScript: LabScript = $derived.by(() => {
    const hidden = new Set(this.hiddenFaults.map(act => JSON.stringify(act)))
    if (hidden.size === 0) return this.script
    return { ...this.script, acts: this.script.acts.filter(act => !hidden.has(JSON.stringify(act))) }
  })

  readonly moment: Moment | null = $derived(this.version === 0 ? null : this.computeMoment(this.trace!, this.at))

  protected computeMoment(trace: Trace, time: number): Moment {
    return momentAt(trace, this.script, time)
  }

  /** Playback leaves out single events, which would change faster than anyone can read. */
  readonly narration: Narration | null = $derived.by(() => {
    if (this.moment === null) return null
    const narration = this.narrateShown(this.moment)
    return this.isPlaying ? narration : { ...narration, note: sentences(narration.event?.text, narration.note) }
  })

  protected narrate(moment: Moment): Narration {
    return narrateMoment(this.trace!, this.visibleScript, moment, this.hiddenFaults.length > 0)
  }

  /** Describes the moment on screen, which may be more than the run itself tells. */
  protected narrateShown(moment: Moment): Narration {
    return this.narrate(moment)
  }

  /** The index of the selected message in this run, or null. */
  get chosenMessage(): number | null {
    return this.chosen !== null && 'message' in this.chosen && this.version > 0
      ? findMessageIndex(this.trace!, this.chosen.message)
      : null
  }

  /** Selects the next message in flight. */
  chooseNext(): void {
    const { moment, trace, chosen } = this
    const current = chosen !== null && 'message' in chosen ? chosen.message : null
    const message = moment && messageAfter(trace!, moment.inFlight, current)
    if (message !== null) this.chosen = { message }
  }

  protected get end(): number | null {
    return this.trace?.until ?? null
  }

  advance(ms: number): void {
    const { trace } = this
    if (trace === null) return
    this.goTo(trace.scale.time(trace.scale.position(this.at) + (ms * PLAYBACK_MS_PER_SECOND) / 1000))
  }

  step(by: StepBy, forward: boolean): void {
    const { trace } = this
    if (trace === null) return
    this.isPlaying = false
    if (by === 'block') return this.#stepBlock(trace, forward)
    const narrate = (time: number): Narration => this.narrate(this.computeMoment(trace, time))
    const events = eventsOf(trace, this.visibleScript)
    this.goTo(stepTarget({ trace, events, narrate }, this.at, forward, by === 'message'))
  }

  #stepBlock({ timelines }: Trace, forward: boolean): void {
    const proposalTimes = timelines.map(({ proposedAt }) => proposedAt)
    const next = forward ? proposalTimes.find(time => time > this.at) : proposalTimes.findLast(time => time < this.at)
    this.goTo(next ?? (forward ? this.trace!.until : 0))
  }
}
