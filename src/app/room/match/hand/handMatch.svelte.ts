/** One seed of a match in which a person moves, turn by turn, against the house agents. */
import type { Square } from '#agent/script/tasteMap'
import type { Entrant } from '#shared/contest/contest'
import type { MatchResults, MatchTurn } from '#shared/match/match'
import { DEFAULT_MATCH } from '#shared/match/rules'
import { messageOf } from '#shared/text/errorMessage'
import { openMatchWorker } from '#shared/workers/matchWorker'
import { matchText } from '#app/i18n/agent/match'
import { fetchHouseField } from '../houseField'
import { MatchLane } from '../matchLane'

/** The person's index among the entrants. */
export const PLAYER = 0
const PLAYER_ENTRANT: Entrant = { kind: 'hand', name: 'player', program: { toml: '', script: null } }
const SEED_COUNT = 1_000_000

export class HandMatch {
  /** Empty until the house agents have arrived. */
  entrants = $state.raw<readonly Entrant[]>([])
  turns = $state.raw<readonly MatchTurn[]>([])
  /** The entry that the person wants as an ally. It is asked with every move. */
  ally = $state<number | null>(null)
  /** The square of the move that is being played. */
  pending = $state.raw<Square | null>(null)
  isReady = $state(false)
  /** Set after the last turn. */
  results = $state.raw<MatchResults | null>(null)
  failure = $state<string | null>(null)
  readonly #settings = { ...DEFAULT_MATCH, seeds: 1, firstSeed: 1 + Math.floor(Math.random() * SEED_COUNT) }
  readonly #lane = new MatchLane(openMatchWorker())
  readonly #begun = this.#begin()

  /** A move that is made before the worker is ready waits for it. One that is made during another is ignored. */
  async place(square: Square): Promise<void> {
    if (this.pending !== null || this.results !== null) return
    this.pending = square
    await this.#begun
    try {
      if (this.failure !== null) return
      const { turn, result } = await this.#lane.call(api => api.playTurn({ square, ally: this.ally }))
      this.turns = [...this.turns, turn]
      if (result === null) return
      this.results = { settings: this.#settings, entrants: this.entrants, refused: [], seeds: [result] }
      this.close()
    } catch (error) {
      this.failure = matchText.workerFailed(messageOf(error))
    } finally {
      this.pending = null
    }
  }

  close(): void {
    this.#lane.close()
  }

  async #begin(): Promise<void> {
    try {
      this.entrants = [PLAYER_ENTRANT, ...(await fetchHouseField())]
    } catch {
      this.failure = matchText.houseFailed
      return
    }
    const { firstSeed: seed, blocks } = this.#settings
    try {
      await this.#lane.call(api => api.beginByHand({ entrants: this.entrants, seed, blocks, records: true }))
      this.isReady = true
    } catch (error) {
      this.failure = matchText.workerFailed(messageOf(error))
    }
  }
}
