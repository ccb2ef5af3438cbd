/** Plays a whole match in workers of its own, so that the tab's node keeps voting. */
import { proxy } from 'comlink'
import { TURN_BLOCKS } from '#agent/script/tasteMap'
import type { MatchLevel } from '#agent/script/tasteMap'
import type { Entrant } from '#shared/contest/contest'
import type { MatchResults, MatchSettings, SeedJob } from '#shared/match/match'
import { turnsIn } from '#shared/match/rules'
import { runMatch } from '#shared/match/runMatch'
import { messageOf } from '#shared/text/errorMessage'
import { openMatchWorker } from '#shared/workers/matchWorker'
import { matchText } from '../../i18n/agent/match.ts'
import { MatchLane } from './matchLane.ts'

/** An author runs the match again and again, so the workers stay for this long after a run. */
const IDLE_MS = 180_000
const WARM_UP_BLOCKS = 12 * TURN_BLOCKS

export class MatchRun {
  status = $state<'idle' | 'running' | 'done' | 'stopped' | 'failed'>('idle')
  /** From 0 to 1. */
  progress = $state(0)
  /** The seeds that have ended. The first seed, which has the replay, need not be the first to end. */
  results = $state.raw<MatchResults | null>(null)
  /** A sentence with the cause and the remedy. */
  failure = $state<string | null>(null)
  readonly #openWorker: typeof openMatchWorker
  #lanes: MatchLane[] = []
  #warmingUp: Promise<void> | null = null
  #idleTimer: ReturnType<typeof setTimeout> | undefined
  /** Changes with every start and stop, so that an abandoned run changes nothing. */
  #generation = 0

  constructor(openWorker = openMatchWorker) {
    this.#openWorker = openWorker
  }

  /** Loads one worker ahead of the first run. A run replaces it if it has failed. */
  prepare(): void {
    if (this.#lanes.length > 0) return
    this.#openLanes(1)
    this.#closeLanesLater()
  }

  /** Lets the prepared worker play one short seed, because a browser runs new code several times slower. */
  warmUp(entrants: readonly Entrant[], level: MatchLevel): void {
    const [lane] = this.#lanes
    if (lane === undefined || lane.isUsed || this.status === 'running') return
    const job = { entrants, level, seed: 0, blocks: WARM_UP_BLOCKS, records: true }
    const ignore = (): void => undefined
    this.#warmingUp = lane.call(api => api.playSeed(job, proxy(ignore))).then(ignore, ignore)
  }

  /**
   * Abandons a run that is in progress.
   * @returns null if the run was stopped or has failed
   */
  async start(entrants: readonly Entrant[], settings: MatchSettings): Promise<MatchResults | null> {
    if (this.status === 'running') this.stop()
    clearTimeout(this.#idleTimer)
    const generation = ++this.#generation
    const isCurrent = (): boolean => generation === this.#generation
    this.status = 'running'
    this.progress = 0
    this.results = this.failure = null

    let turns = 0
    const countTurn = (): void => {
      if (isCurrent() && this.status === 'running')
        this.progress = ++turns / (settings.seeds * turnsIn(settings.blocks))
    }
    try {
      const cores = navigator.hardwareConcurrency || 2
      const lanes = this.#openLanes(Math.min(cores, settings.seeds)).map(lane => async (job: SeedJob) => {
        // A worker takes one call at a time.
        if (this.#warmingUp) await this.#warmingUp
        return lane.call(api => api.playSeed(job, proxy(countTurn)))
      })
      // A reactive proxy cannot be sent to a worker.
      const results = await runMatch($state.snapshot(entrants), $state.snapshot(settings), lanes, {
        onSeed: soFar => {
          if (isCurrent()) this.results = soFar
        }
      })
      if (!isCurrent()) return null
      this.status = 'done'
      this.progress = 1
      this.#closeLanesLater()
      return (this.results = results)
    } catch (error) {
      if (!isCurrent()) return null
      this.stop()
      this.status = 'failed'
      this.failure = matchText.workerFailed(messageOf(error))
      return null
    }
  }

  /** Ends the workers, and keeps the results so far. */
  stop(): void {
    this.#generation++
    if (this.status === 'running') this.status = 'stopped'
    this.#closeLanes()
  }

  #openLanes(count: number): MatchLane[] {
    this.#lanes = this.#lanes.filter(({ isOpen }) => isOpen)
    while (this.#lanes.length < count) this.#lanes.push(new MatchLane(this.#openWorker()))
    return this.#lanes.slice(0, count)
  }

  #closeLanesLater(): void {
    this.#idleTimer = setTimeout(() => this.#closeLanes(), IDLE_MS)
  }

  #closeLanes(): void {
    clearTimeout(this.#idleTimer)
    for (const lane of this.#lanes.splice(0)) lane.close()
  }
}
