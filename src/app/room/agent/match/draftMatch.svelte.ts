/** The match of the Agent screen's draft, and the runs before it. */
import type { AgentProgram } from '#agent/config/config'
import type { Entrant } from '#shared/contest/contest'
import { compareVersions } from '#shared/match/compareVersions'
import type { MatchResults } from '#shared/match/match'
import { DEFAULT_MATCH } from '#shared/match/rules'
import { matchText } from '#app/i18n/agent/match'
import { fetchHouseField, hasBeatenLevelOne } from '../../match/houseField.ts'
import { levelProgress } from '../../match/levelProgress.svelte.ts'
import { MatchRun } from '../../match/matchRun.svelte.ts'
import { fetchRivals } from './fields.ts'
import type { Field } from './fields.ts'
import { haveSameDraft, OWN, verdictOf } from './verdictOf.ts'

/** The complete runs that are kept for comparisons, which is enough to move between the levels and fields. */
const MAX_HISTORY = 16

class DraftMatch {
  /** For the next run. */
  field = $state.raw<Field>({ kind: 'house' })
  /** That of the latest run. */
  playedField = $state.raw<Field | null>(null)
  savedField = $state.raw<Field | null>(null)
  readonly #run = new MatchRun()
  /** What was shown when the current run started. It stays until that run has a replay. */
  #held = $state.raw<MatchResults | null>(null)
  #history = $state.raw<readonly MatchResults[]>([])
  #fetching = $state<'no' | 'yes' | 'failed'>('no')
  #starts = 0

  readonly #fresh = $derived(this.#run.results?.seeds[0]?.replay ? this.#run.results : null)
  /** Its first seed has the replay. */
  readonly results = $derived(this.#fresh ?? this.#held)
  readonly verdict = $derived(this.results && verdictOf(this.results, this.#history))
  readonly isRunning = $derived(this.#fetching === 'yes' || this.#run.status === 'running')
  readonly playedSeeds = $derived(this.#fresh?.seeds.length ?? 0)

  get progress(): number {
    return this.#fetching === 'yes' ? 0 : this.#run.progress
  }

  get isStopped(): boolean {
    return this.#run.status === 'stopped'
  }

  get failure(): string | null {
    return this.#fetching === 'failed' ? matchText.houseFailed : this.#run.failure
  }

  /** Loads what a run needs. A run reports whatever is still missing then. */
  prepare(): void {
    this.#run.prepare()
    const { level } = levelProgress
    fetchHouseField(level)
      .then(house => this.#run.warmUp(house, level))
      .catch(() => undefined)
  }

  useSavedField(field: Field): void {
    this.field = this.savedField = field
  }

  /** @returns whether the run was completed */
  async start({ toml, script }: AgentProgram): Promise<boolean> {
    const start = ++this.#starts
    this.#run.prepare()
    this.#fetching = 'yes'
    const [field, level] = [this.field, levelProgress.level]
    const rivals = await fetchRivals(field, level).catch(() => null)
    if (start !== this.#starts) return false
    this.#fetching = rivals === null ? 'failed' : 'no'
    if (rivals === null) return false

    this.#held = this.results
    this.playedField = field
    const files = { toml: 'agent.toml', ...(script !== null && { script: 'agent.js' }) }
    const own: Entrant = { kind: 'own', name: 'agent', program: { toml, script }, files }
    const results = await this.#run.start([own, ...rivals], { ...DEFAULT_MATCH, level })
    if (results === null) return false
    this.#remember(results)
    if (hasBeatenLevelOne(results, OWN)) levelProgress.unlock()
    return true
  }

  #remember(results: MatchResults): void {
    const isRepeated = (earlier: MatchResults): boolean =>
      haveSameDraft(earlier, results) && compareVersions(earlier, results, OWN) !== null
    this.#history = [...this.#history.filter(earlier => !isRepeated(earlier)), results].slice(-MAX_HISTORY)
  }

  stop(): void {
    this.#starts++
    this.#fetching = 'no'
    this.#run.stop()
  }
}

/** It continues while the user is on another screen. */
export const draftMatch = new DraftMatch()
