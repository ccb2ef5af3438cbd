/** One entry in one seed of a match: who decides for it, and what it has achieved. */
import type { ProducerConfig } from '#agent/config/config'
import { parseConfig } from '#agent/config/toml'
import type { SocialDecision } from '#agent/script/decision'
import type { ScriptView } from '#agent/script/view'
import type { Entrant } from '#shared/contest/contest'
import type { EntryResult, HandMove, SeedResult } from '#shared/match/match'
import { assert } from '#core/result'
import { personalityOf } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import type { ScriptRunner } from '#node/ports'
import { Random, streams } from '../engine/random.ts'
import type { TurnFacts, Viewer } from './matchViews.ts'
import { involves, partnerIn } from './pacts.ts'
import { presetMove } from './presetPlayer.ts'
import { ScriptPlayer } from './scriptPlayer.ts'

export class Entry implements Viewer {
  readonly entrant: Entrant
  readonly seat: number
  readonly seed: number
  readonly config: ProducerConfig
  readonly personality: Personality
  readonly script: ScriptPlayer | null
  /** Null unless this entry is followed. */
  calls: NonNullable<SeedResult['calls']>[number][] | null = null
  /** The sum of its chances so far. */
  chances = 0
  blocksWon = 0
  memes = 0
  /** The fuel that its script has used in each turn, in permille. It is empty without a script. */
  readonly fuel: number[] = []
  readonly #random: Random

  constructor(entrant: Entrant, seat: number, seed: number, sandbox: ScriptRunner) {
    this.entrant = entrant
    this.seat = seat
    this.seed = seed
    const { toml, script } = entrant.program
    const { config } = parseConfig(toml)
    assert(config !== null, 'an entrant with an invalid configuration must not play')
    this.config = config
    this.personality = config.personality ?? personalityOf('neutral')
    const bounds = { personality: this.personality, spendLeft: 0 }
    this.script = script === null ? null : new ScriptPlayer(script, bounds, sandbox)
    this.#random = new Random(seed, streams.presets + seat)
  }

  get memory(): unknown {
    return this.script?.memory ?? null
  }

  /** @returns null if it does nothing in this turn */
  async decide(facts: TurnFacts, viewOf: (viewer: Viewer) => ScriptView): Promise<SocialDecision | null> {
    const { script, seat } = this
    const { match, pacts } = facts
    if (script === null) {
      if (this.entrant.kind === 'idle' || this.entrant.kind === 'hand') return null
      const suitors = pacts.filter(({ to, isActive }) => to === seat && !isActive)
      const keys = suitors.map(({ from }) => match.entries[from]!.key)
      return presetMove(this.config, match, match.entries[seat]!, keys, this.#random)
    }
    if (script.isStopped) {
      script.failedTurns++
      this.fuel.push(0)
      return null
    }
    const view = viewOf(this)
    const { social, answer } = await script.decide(view)
    this.calls?.push({ view, answer })
    this.fuel.push(script.fuelMilli)
    return social
  }

  /**
   * On level 2, an entry keeps its ally while it courts another.
   * @param ally a seat
   */
  decisionOf({ square, ally }: HandMove, { match, pacts }: TurnFacts): SocialDecision {
    const leavesAlly = match.level === 1 || ally === null
    const unwanted = pacts.filter(
      pact => leavesAlly && pact.isActive && involves(pact, this.seat) && partnerIn(pact, this.seat) !== ally
    )
    return {
      meme: { square, text: '', tags: [], references: [], targets: [] },
      words: [],
      answers: unwanted.map(({ id }) => ({ alliance: id, accept: false })),
      ...(ally !== null && { offer: match.entries[ally]!.key })
    }
  }

  resultAfter(blocks: number): EntryResult {
    const { seed, blocksWon, memes, script } = this
    const error = script?.log.find(({ kind }) => kind === 'error')
    return {
      score: this.chances / blocks,
      blocksWon,
      memes,
      failedTurns: script?.failedTurns ?? 0,
      ...(script !== null && { peakFuel: Math.max(0, ...this.fuel) }),
      problem: error ? { part: 'script', seed, turn: error.turn, line: error.line, message: error.text } : null
    }
  }
}
