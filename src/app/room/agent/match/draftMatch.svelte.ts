/** The match of the Agent screen's draft against the house agents, and the run before it. */
import type { AgentProgram } from '#agent/config/config'
import type { Entrant } from '#shared/contest/contest'
import type { MatchResults } from '#shared/match/match'
import { DEFAULT_MATCH } from '#shared/match/rules'
import { matchText } from '#app/i18n/agent/match'
import { fetchHouseField } from '../../match/houseField.ts'
import { MatchRun } from '../../match/matchRun.svelte.ts'
import { verdictOf } from './verdictOf.ts'

class DraftMatch {
  readonly #run = new MatchRun()
  /** What was shown when the current run started. It stays until that run has a replay. */
  #held = $state.raw<MatchResults | null>(null)
  /** The last complete run before the current one. */
  #baseline = $state.raw<MatchResults | null>(null)
  #fetching = $state<'no' | 'yes' | 'failed'>('no')
  #starts = 0

  readonly #fresh = $derived(this.#run.results?.seeds[0]?.replay ? this.#run.results : null)
  /** Its first seed has the replay. */
  readonly results = $derived(this.#fresh ?? this.#held)
  readonly verdict = $derived(this.results && verdictOf(this.results, this.#fresh && this.#baseline))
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
    fetchHouseField().catch(() => undefined)
  }

  /** @returns whether the run was completed */
  async start({ toml, script }: AgentProgram): Promise<boolean> {
    const start = ++this.#starts
    this.#run.prepare()
    this.#fetching = 'yes'
    const house = await fetchHouseField().catch(() => null)
    if (start !== this.#starts) return false
    this.#fetching = house === null ? 'failed' : 'no'
    if (house === null) return false

    this.#held = this.results
    if (this.#run.status === 'done') this.#baseline = this.#run.results
    const files = { toml: 'agent.toml', ...(script !== null && { script: 'agent.js' }) }
    const own: Entrant = { kind: 'own', name: 'agent', program: { toml, script }, files }
    return (await this.#run.start([own, ...house], DEFAULT_MATCH)) !== null
  }

  stop(): void {
    this.#starts++
    this.#fetching = 'no'
    this.#run.stop()
  }
}

/** It continues while the user is on another screen. */
export const draftMatch = new DraftMatch()
