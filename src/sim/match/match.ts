/**
 * Plays one seed of a match, turn by turn (docs/guides/match.md). The first block of a turn holds the entries' memes and
 * alliances, and the second the listeners' reactions. The seed and the entrants determine everything.
 *
 * Inside, an entry is known by its seat, which the seed draws. Results use the order of the entrants.
 */
import { termsFor } from '#agent/allies'
import type { ScriptMeme, SocialDecision } from '#agent/script/decision'
import { draftOf } from '#agent/script/scriptMeme'
import { answerIntent, offerIntent } from '#agent/script/socialIntents'
import { MAP_SIZE, TURN_BLOCKS } from '#agent/script/tasteMap'
import type { Square } from '#agent/script/tasteMap'
import type { ScriptChoice, ScriptMatch, ScriptView } from '#agent/script/view'
import type { HandMove, ListenerTurn, MatchTurn, PlacedMeme, SeedJob, SeedResult } from '#shared/match/match'
import { turnsIn } from '#shared/match/rules'
import { cachedHex, fromUtf8, toHex } from '#core/encoding/bytes'
import { personalityOf } from '#core/opinions/personalities'
import { memeId } from '#core/state/memes'
import { onChainName } from '#core/text/displayName'
import { payloadOf } from '#core/transactions/dispatcher'
import type { ScriptRunner } from '#node/ports'
import { acceptableTerms } from '#node/social/offerRule'
import { Random, streams } from '../engine/random.ts'
import { Audience, distanceOf } from './audience.ts'
import { Entry } from './entry.ts'
import { MatchChain } from './matchChain.ts'
import { matchViews } from './matchViews.ts'
import type { TurnFacts, Viewer } from './matchViews.ts'
import { allyOf, negotiate, pactsIn } from './pacts.ts'
import type { Pact } from './pacts.ts'

interface PublishedMeme {
  readonly id: string
  readonly placed: PlacedMeme
}

export async function playSeed(job: SeedJob, sandbox: ScriptRunner, onTurn?: () => void): Promise<SeedResult> {
  const match = new Match(job, sandbox)
  while (!match.isOver) {
    await match.playTurn()
    onTurn?.()
  }
  return match.result()
}

export class Match {
  readonly job: SeedJob
  /** The turns so far. */
  readonly turns: MatchTurn[] = []
  /** By seat. */
  readonly #entries: readonly Entry[]
  /** For each seat its entrant's index, and for each entrant its seat. */
  readonly #indexAt: readonly number[]
  readonly #seatOf: readonly number[]
  readonly #names: readonly string[]
  readonly #chain: MatchChain
  readonly #audience: Audience
  readonly #order: Random
  /** By meme id. */
  readonly #captions = new Map<string, string>()
  #blocks = 0
  /** What the last turn left. */
  #memes: readonly (PublishedMeme | null)[] = []
  #listeners: readonly ListenerTurn[] = []
  #pacts: readonly Pact[] = []
  #chances: readonly number[]

  constructor(job: SeedJob, sandbox: ScriptRunner) {
    this.job = job
    const { entrants, seed, follow } = job
    this.#order = new Random(seed, streams.seats)
    this.#indexAt = this.#shuffled(entrants.length)
    this.#seatOf = entrants.map((_, index) => this.#indexAt.indexOf(index))
    this.#entries = this.#indexAt.map((index, seat) => new Entry(entrants[index]!, seat, seed, sandbox))
    this.#names = this.#entries.map(({ entrant, seat }) => onChainName(entrant.name) ?? `Entry ${seat + 1}`)
    this.#audience = new Audience(entrants.length, seed)
    this.#chain = new MatchChain(this.#names, this.#audience.size, seed)
    this.#chances = this.#chain.chances()
    if (follow !== undefined) this.#entries[this.#seatOf[follow]!]!.calls = []
  }

  get isOver(): boolean {
    return this.#blocks === this.job.blocks
  }

  /** @param handMove the move of the entrant of the kind `hand`, if there is one */
  async playTurn(handMove?: HandMove): Promise<MatchTurn> {
    const facts = this.#facts()
    const decisions = await this.#decisions(facts, handMove)
    this.#memes = decisions.map((decision, seat) => this.#publish(seat, decision?.meme ?? null, facts.match.turn))
    this.#negotiate(decisions, facts)
    this.#listeners = this.#audience.judge(this.#memes.map(meme => meme?.placed.square ?? null))
    this.#audience.move()

    const proposers: number[] = []
    while (proposers.length < TURN_BLOCKS && !this.isOver) {
      if (proposers.length === 1) this.#react()
      for (const entry of this.#entries) entry.chances += this.#chances[entry.seat]!
      const seat = this.#chain.addBlock()
      this.#entries[seat]!.blocksWon++
      this.#blocks++
      this.#chances = this.#chain.chances()
      proposers.push(seat)
    }
    this.#pacts = pactsIn(this.#chain.state, this.#entries.length)
    this.turns.push(this.#record(proposers))
    return this.turns.at(-1)!
  }

  result(): SeedResult {
    const { seed, records, follow } = this.job
    const entries = this.#seatOf.map(seat => this.#entries[seat]!)
    return {
      seed,
      fingerprint: toHex(this.#chain.state.root),
      entries: entries.map(entry => entry.resultAfter(this.#blocks)),
      ...(records && { replay: { seed, turns: this.turns, logs: entries.map(({ script }) => script?.log ?? []) } }),
      ...(follow !== undefined && { calls: entries[follow]!.calls! })
    }
  }

  #shuffled(count: number): number[] {
    const order: number[] = []
    for (let next = 0; next < count; next++) order.splice(this.#order.below(next + 1), 0, next)
    return order
  }

  #facts(): TurnFacts {
    const keyAt = (seat: number): string => cachedHex(this.#chain.keyAt(seat))
    const choiceOf = (seat: number, listener: Square): ScriptChoice => {
      const { square } = this.#memes[seat]!.placed
      return { square, distance: Math.round(distanceOf(square, listener)) }
    }
    const match: ScriptMatch = {
      level: this.job.level ?? 1,
      size: MAP_SIZE,
      turn: this.turns.length + 1,
      turns: turnsIn(this.job.blocks),
      entries: this.#entries.map(({ seat, chances }) => {
        const ally = allyOf(this.#pacts, seat)
        return {
          key: keyAt(seat),
          name: this.#names[seat]!,
          square: this.#memes[seat]?.placed.square ?? null,
          caption: this.#memes[seat]?.placed.caption ?? '',
          love: this.#listeners.filter(({ love }) => love === seat).length,
          like: this.#listeners.filter(({ like }) => like === seat).length,
          ally: ally === null ? null : keyAt(ally),
          lends: 1,
          formerAllies: [],
          score: this.#blocks === 0 ? 1 : Math.round((1000 * chances) / this.#blocks) / 1000
        }
      }),
      listeners: this.#listeners.flatMap(({ square, love, like }) =>
        love === null || like === null ? [] : [{ love: choiceOf(love, square), like: choiceOf(like, square) }]
      )
    }
    return { seed: this.job.seed, match, pacts: this.#pacts, captions: this.#captions }
  }

  /** Every entry decides on the same facts, so none learns another's move. */
  async #decisions(facts: TurnFacts, handMove?: HandMove): Promise<(SocialDecision | null)[]> {
    let views: ReturnType<typeof matchViews> | undefined
    const viewOf = (viewer: Viewer): ScriptView => (views ??= matchViews(this.#chain, facts))(viewer)
    const move = handMove && { ...handMove, ally: handMove.ally === null ? null : this.#seatOf[handMove.ally]! }
    const decisions = []
    for (const entry of this.#entries) {
      const isByHand = entry.entrant.kind === 'hand' && move !== undefined
      decisions.push(isByHand ? entry.decisionOf(move, facts) : await entry.decide(facts, viewOf))
    }
    return decisions
  }

  /** A meme without a square is on no map, so nobody would see it. References and targets would count as reactions. */
  #publish(seat: number, meme: ScriptMeme | null, turn: number): PublishedMeme | null {
    if (meme?.square === undefined) return null
    const entry = this.#entries[seat]!
    // The seat keeps the signature, and so the meme, distinct from a namesake's.
    const author = `${seat + 1}. ${this.#names[seat]}`
    const draft = draftOf({ ...meme, references: [], targets: [] }, author, this.#chain.state.height + 1)
    const sent = this.#chain.submit(seat, { kind: 'meme', draft, attach: false })
    if (!sent.ok) {
      entry.script?.fail(turn, `The meme was rejected: ${sent.message}`)
      return null
    }
    const payload = payloadOf(sent.value, 'meme')!
    const id = toHex(memeId(payload.format, payload.recipe))
    const caption = fromUtf8(payload.caption) ?? ''
    this.#captions.set(id, caption)
    entry.memes++
    const { square, text, scene, sticker } = meme
    return { id, placed: { square, text, ...(scene && { scene }), ...(sticker && { sticker }), caption } }
  }

  /** The entries' own reactions are not sent, because a few friends could crown a winner with them. */
  #negotiate(decisions: readonly (SocialDecision | null)[], { match }: TurnFacts): void {
    const wishes = decisions.map(decision => {
      const offer = match.entries.findIndex(({ key }) => key === decision?.offer)
      return { answers: decision?.answers ?? [], offer: offer < 0 ? null : offer }
    })
    const { config } = this.#chain.state
    const terms = acceptableTerms(termsFor(personalityOf('neutral'), config.blockIntervalMs), 0, config)
    for (const step of negotiate(this.#pacts, wishes, this.#shuffled(wishes.length)))
      this.#chain.submit(
        step.seat,
        'offer' in step ? offerIntent(match.entries[step.offer]!.key, terms) : answerIntent(step.alliance, step.accept)
      )
  }

  /** A lender endorses two authors at most, so these two reactions replace those of the turn before. */
  #react(): void {
    for (const [index, listener] of this.#listeners.entries())
      for (const reaction of ['love', 'like'] as const) {
        const meme = this.#memes[listener[reaction] ?? -1]
        if (meme) this.#chain.submit(this.#entries.length + index, { kind: 'react', meme: meme.id, reaction })
      }
  }

  #record(proposers: readonly number[]): MatchTurn {
    const indexAt = (seat: number | null | undefined): number | null => this.#indexAt[seat ?? -1] ?? null
    return {
      entries: this.#seatOf.map(seat => ({
        meme: this.#memes[seat]?.placed ?? null,
        ally: indexAt(allyOf(this.#pacts, seat)),
        offer: indexAt(this.#pacts.find(({ from, isActive }) => from === seat && !isActive)?.to),
        chance: this.#chances[seat]!,
        score: this.#entries[seat]!.chances / this.#blocks
      })),
      listeners: this.#listeners.map(({ square, love, like }) => ({
        square,
        love: indexAt(love),
        like: indexAt(like)
      })),
      proposers: proposers.map(seat => this.#indexAt[seat]!)
    }
  }
}
