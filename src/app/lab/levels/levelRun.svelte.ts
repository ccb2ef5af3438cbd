/** One attempt at a level: the user's prediction, moves and answer, and the verdict on them. */
import { untrack } from 'svelte'
import type { LabScript } from '#shared/lab/lab'
import { levelText } from '#app/i18n/lab/levels'
import { loadWork, saveWork } from '#app/session/drafts/tabWork'
import { endFault, slowdownAt } from '../faults.ts'
import type { Lab } from '../labState.svelte.ts'
import type { Trace } from '../trace.ts'
import type { Answer, Success, Verdict } from './checks/attempt.ts'
import { loadSolvedLevels, type Level } from './levels.ts'
import type { verdictOf } from './levelVerdict.ts'
import { classifyFaults, countMoves } from './moves.ts'

/** The predictions by level. They outlast the screen, so that a user who returns is not asked again. */
const guesses = $state(loadWork('predictions'))

/** Create it while a component initialises, because it registers effects. */
export class LevelRun {
  readonly level: Level
  readonly lab: Lab
  #answer = $state.raw<Answer>({})
  /** The script of the solution that the user asked to see. It does not count as solving. */
  #revealed = $state.raw<LabScript | null>(null)
  /** The script of the link that opened the level, which may be someone else's solution. */
  #linked: LabScript | null = null
  /** The trace of the unmodified run, which level checks use for comparison. */
  #baseline = $state.raw<Trace | null>(null)
  /** The same for a saved link that names older rules, which draw other proposers. */
  #olderBaseline = $state.raw<Trace | null>(null)

  /** The checks of all levels, which load only when a level opens. */
  #verdictOf: typeof verdictOf | null = null

  /** Null before the first attempt, and while a change is being simulated. */
  readonly verdict: Verdict | null = $derived.by(() => {
    const { lab } = this
    // The lab has no script until its first run has opened.
    if (lab.version === 0 || lab.script !== lab.shownScript || this.question !== undefined) return null
    const baseline = lab.script.rulesVersion === undefined ? this.#baseline : this.#olderBaseline
    if (baseline === null) return null
    return this.#verdictOf!(this.level, { script: lab.script, trace: lab.trace!, baseline, answer: this.#answer })
  })
  readonly success: Success | null = $derived(this.verdict?.isSolved === true ? this.verdict : null)
  readonly isSolved: boolean = $derived(this.success !== null)

  constructor(level: Level, lab: Lab) {
    this.level = level
    this.lab = lab
    const progress = loadSolvedLevels()
    $effect(() => {
      if (!this.isSolved) return
      // The explanation takes the place of the selection's panel, and the diagram shows what it describes.
      lab.chosen = null
      untrack(() => this.show(this.success!.at))
    })
    $effect(() => {
      const isOnlyOpened = lab.script === this.#linked && Object.keys(this.#answer).length === 0
      if (this.isSolved && !this.isRevealed && !isOnlyOpened) progress.add(level.name, this.moves)
    })
  }

  /** Opens the level's own run and then the linked attempt, if there is one. */
  async open(linked: { script: LabScript; at: number } | null): Promise<void> {
    const [checks] = await Promise.all([
      import('./levelVerdict.ts').catch(() => null),
      this.lab.open(this.level.script, this.level.at)
    ])
    if (checks === null) {
      this.lab.failure = levelText.missing
      return
    }
    this.#verdictOf = checks.verdictOf
    this.#baseline = this.lab.trace
    this.#linked = linked?.script ?? null
    if (linked === null) return
    const { rulesVersion } = linked.script
    if (rulesVersion !== undefined) {
      await this.lab.open({ ...this.level.script, rulesVersion }, this.level.at)
      this.#olderBaseline = this.lab.trace
    }
    await this.lab.open(linked.script, linked.at)
  }

  async restart(): Promise<void> {
    this.#answer = {}
    this.lab.isPlaying = false
    await this.lab.open(this.level.script, this.level.at)
  }

  async revealSolution(): Promise<void> {
    const { lab, level } = this
    const script = { ...level.script, ...level.solution.script }
    this.#answer = {}
    this.#revealed = script
    await lab.open(script, level.at)
    this.#answer = level.solution.answer ?? {}
    if (this.success !== null) this.show(this.success.at)
  }

  /** Pauses at a time that a verdict refers to. */
  show(time: number): void {
    this.lab.seek(time)
  }

  submitTime(): void {
    this.lab.isPlaying = false
    this.#answer = { at: this.lab.at }
  }

  /** Submits a node as the answer. If it is the level's slow node, this restores its speed. */
  submitNode(node: number): void {
    const { lab, level } = this
    this.#answer = { node }
    const at = Math.max(lab.at, level.at)
    const slowdown = level.mayEnd.includes('slow') ? slowdownAt(lab.script, node, at) : null
    if (slowdown !== null) void lab.setFaults(endFault(lab.script.acts, slowdown, at))
  }

  /** The index of the answer that the user predicted. */
  get guess(): number | null {
    const guess = guesses[this.level.name]
    return typeof guess === 'number' ? guess : null
  }

  predict(index: number): void {
    guesses[this.level.name] = index
    saveWork('predictions', $state.snapshot(guesses))
  }

  get submittedNode(): number | null {
    return this.#answer.node ?? null
  }

  get isRevealed(): boolean {
    return this.#revealed !== null && this.#revealed === this.lab.script
  }

  /** The prediction that the level asks for, until the user has made it. */
  get question() {
    return this.guess === null ? levelText.predictions[this.level.name] : undefined
  }

  get moves(): number {
    return this.lab.shownScript === null ? 0 : countMoves(this.level, this.lab.script)
  }

  /** The faults that the user has to discover. A crash is visible in any case. */
  get hiddenFaults(): LabScript['acts'] {
    return this.level.isHidden ? this.level.script.acts.filter(act => act.do !== 'off') : []
  }

  /** The level's own faults, which the list of the user's faults leaves out. */
  get givenFaults(): LabScript['acts'] {
    return this.lab.shownScript === null ? [] : classifyFaults(this.level, this.lab.script).unchanged
  }
}
