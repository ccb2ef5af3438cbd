/** One seed of a match in which a person moves, turn by turn, against the house agents. */
import type { MatchLevel, Square } from '#agent/script/tasteMap'
import type { Entrant } from '#shared/contest/contest'
import type { HandMove, MatchResults, MatchTurn } from '#shared/match/match'
import { DEFAULT_MATCH } from '#shared/match/rules'
import { messageOf } from '#shared/text/errorMessage'
import { openMatchWorker } from '#shared/workers/matchWorker'
import { matchText } from '#app/i18n/agent/match'
import { fetchHouseField, hasBeatenLevelOne } from '../houseField.ts'
import { levelProgress } from '../levelProgress.svelte.ts'
import { MatchLane } from '../matchLane.ts'
import { candidatesFor } from './courtship.ts'
import { saveHandGame, type HandGame } from './handGame.ts'

/** The person's index among the entrants. */
export const PLAYER = 0
const PLAYER_ENTRANT: Entrant = { kind: 'hand', name: 'player', program: { toml: '', script: null } }

export class HandMatch {
  readonly level: MatchLevel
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
  /** Whether the moves of a continued match are still being played again. */
  isResuming = $state(false)
  #game: HandGame
  readonly #settings: MatchResults['settings']
  readonly #lane = new MatchLane(openMatchWorker())
  readonly #begun: Promise<void>

  /** Plays the game's moves again, and saves every further one. */
  constructor(game: HandGame) {
    this.#game = game
    this.level = game.level
    this.#settings = { ...DEFAULT_MATCH, seeds: 1, firstSeed: game.seed, level: game.level }
    this.isResuming = game.moves.length > 0
    this.ally = game.moves.at(-1)?.ally ?? null
    saveHandGame(game)
    this.#begun = this.#begin().finally(() => (this.isResuming = false))
  }

  get candidates() {
    return candidatesFor(this.turns, this.entrants.length, PLAYER, this.level)
  }

  /** A move that is made before the worker is ready waits for it. One that is made during another is ignored. */
  async place(square: Square): Promise<void> {
    if (this.pending !== null || this.isResuming || this.results !== null) return
    this.pending = square
    await this.#begun
    try {
      if (this.failure !== null || !this.#lane.isOpen) return
      const move = { square, ally: this.ally }
      this.#game = { ...this.#game, moves: [...this.#game.moves, move] }
      saveHandGame(this.#game)
      await this.#play([move])
    } catch (error) {
      this.failure = matchText.workerFailed(messageOf(error))
    } finally {
      this.pending = null
    }
  }

  close(): void {
    this.#lane.close()
  }

  /** Shows the turns only after the last, so that a continued match does not race through them. */
  async #play(moves: readonly HandMove[]): Promise<void> {
    const turns = [...this.turns]
    for (const move of moves) {
      const { turn, result } = await this.#lane.call(api => api.playTurn(move))
      turns.push(turn)
      if (result === null) continue
      this.results = { settings: this.#settings, entrants: this.entrants, refused: [], seeds: [result] }
      if (hasBeatenLevelOne(this.results, PLAYER)) levelProgress.unlock()
      this.close()
    }
    this.turns = turns
    const isRuledOut = this.candidates.some(({ entry, standing }) => entry === this.ally && standing === 'former')
    if (isRuledOut) this.ally = turns.at(-1)!.entries[PLAYER]!.ally
  }

  async #begin(): Promise<void> {
    try {
      this.entrants = [PLAYER_ENTRANT, ...(await fetchHouseField(this.level))]
    } catch {
      this.failure = matchText.houseFailed
      return
    }
    const { firstSeed: seed, blocks, level } = this.#settings
    try {
      await this.#lane.call(api => api.beginByHand({ entrants: this.entrants, seed, blocks, level, records: true }))
      await this.#play(this.#game.moves)
      this.isReady = true
    } catch (error) {
      this.failure = matchText.workerFailed(messageOf(error))
    }
  }
}
