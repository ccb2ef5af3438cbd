/** The calls of the worker that plays matches for the page. */
import type { HandMove, MatchTurn, SeedJob, SeedResult } from './match.ts'

/** A worker has one sandbox, so a call must end before the next begins. */
export interface MatchApi {
  /** @param onTurn called after each turn. It must be a Comlink proxy. */
  playSeed(job: SeedJob, onTurn: () => void): Promise<SeedResult>
  /** Begins a seed whose entrant of the kind `hand` moves through `playTurn`. */
  beginByHand(job: SeedJob): Promise<void>
  /** @returns the turn, and after the last turn also the seed's result */
  playTurn(move: HandMove): Promise<{ turn: MatchTurn; result: SeedResult | null }>
}
