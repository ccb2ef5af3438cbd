/**
 * Plays one seed of a match, turn by turn (docs/guides/match.md). It draws each block's proposer as a chain would, but
 * builds no block. The entries' memes and alliances count from the first block of a turn, and the listeners' reactions
 * from the second. The seed and the entrants determine everything.
 *
 * Inside, an entry is known by its seat, which the seed draws. Results use the order of the entrants.
 */
import type { ScriptMeme, SocialDecision } from '#agent/script/decision'
import { MAP_SIZE, stepTowards, TURN_BLOCKS } from '#agent/script/tasteMap'
import type { MatchLevel, Square } from '#agent/script/tasteMap'
import type { ScriptBacking, ScriptChoice, ScriptMatch, ScriptView } from '#agent/script/view'
import type { HandMove, ListenerTurn, MatchTurn, PlacedMeme, SeedJob, SeedResult } from '#shared/match/match'
import { turnsIn } from '#shared/match/rules'
import { sha256, taggedHash } from '#core/crypto/hash'
import { cachedHex, toHex, u32le, utf8 } from '#core/encoding/bytes'
import type { RankedProposer } from '#core/families/family'
import { onChainName } from '#core/text/displayName'
import type { ScriptRunner } from '#node/ports'
import { Random, streams } from '../engine/random.ts'
import { Audience, distanceOf } from './audience.ts'
import { Entry } from './entry.ts'
import { matchViews } from './matchViews.ts'
import type { ChainFacts, SeenMeme, TurnFacts, Viewer } from './matchViews.ts'
import { checkMeme } from './memeCheck.ts'
import { idOf, Pacts } from './pacts.ts'
import { Tickets } from './tickets.ts'

/** A room scores each meme, in permille, and a match does not. This is the score of an ordinary new picture. */
const QUALITY = 450

interface PublishedMeme {
  readonly placed: PlacedMeme
  readonly tags: readonly string[]
}

/** Returns the random value with which the proposer of the block at this height is drawn. */
export type Beacon = (height: number) => Uint8Array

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
  /** For each entrant, its seat. */
  readonly seatOf: readonly number[]
  /** By seat. */
  readonly #entries: readonly Entry[]
  /** For each seat, its entrant's index. */
  readonly #indexAt: readonly number[]
  readonly #names: readonly string[]
  readonly #level: MatchLevel
  readonly #beacon: Beacon
  readonly #audience: Audience
  readonly #tickets: Tickets
  readonly #pacts: Pacts
  readonly #order: Random
  /** The blocks so far. The first stands for the listeners' registration, and belongs to no turn. */
  readonly #wins: ScriptBacking['wins'][number][] = []
  readonly #seenMemes: SeenMeme[] = []
  /** What the last turn left. */
  #memes: readonly (PublishedMeme | null)[] = []
  #listeners: readonly ListenerTurn[] = []

  constructor(job: SeedJob, sandbox: ScriptRunner, beacon?: Beacon) {
    this.job = job
    const { entrants, seed, follow, level = 1 } = job
    this.#level = level
    this.#beacon = beacon ?? (height => taggedHash('seed', u32le(seed), u32le(height)))
    this.#order = new Random(seed, streams.seats)
    this.#indexAt = this.#shuffled(entrants.length)
    this.seatOf = entrants.map((_, index) => this.#indexAt.indexOf(index))
    this.#entries = this.#indexAt.map((index, seat) => new Entry(entrants[index]!, seat, seed, sandbox))
    this.#names = this.#entries.map(({ entrant, seat }) => onChainName(entrant.name) ?? `Entry ${seat + 1}`)
    this.#audience = new Audience(entrants.length, seed)
    this.#tickets = new Tickets(entrants.length, this.#audience.size, level)
    this.#pacts = new Pacts(entrants.length, level)
    this.#drawBlock()
    if (follow !== undefined) this.#entries[this.seatOf[follow]!]!.calls = []
  }

  get isOver(): boolean {
    return this.#blocks === this.job.blocks
  }

  get #height(): number {
    return this.#wins.length
  }

  /** The number of blocks that count for the score. */
  get #blocks(): number {
    return this.#height - 1
  }

  /** @param handMove the move of the entrant of the kind `hand`, if there is one */
  async playTurn(handMove?: HandMove): Promise<MatchTurn> {
    const facts = this.#facts()
    const { turn } = facts.match
    const decisions = await this.#decisions(facts, handMove)
    this.#memes = decisions.map((decision, seat) => this.#place(seat, decision?.meme ?? null, turn))
    this.#negotiate(decisions, facts)
    this.#listeners = this.#audience.judge(this.#memes.map(meme => meme?.placed.square ?? null))
    this.#audience.move()

    const proposers: number[] = []
    while (proposers.length < TURN_BLOCKS && !this.isOver) {
      for (const [seat, chance] of this.#tickets.chances().entries()) this.#entries[seat]!.chances += chance
      const seat = this.#drawBlock()
      this.#entries[seat]!.blocksWon++
      proposers.push(seat)
      if (proposers.length === 1) this.#tickets.setAllies(this.#pacts.allies)
      if (proposers.length === 2) this.#react(turn)
    }
    this.turns.push(this.#record(proposers))
    return this.turns.at(-1)!
  }

  result(): SeedResult {
    const { seed, records, follow } = this.job
    const entries = this.seatOf.map(seat => this.#entries[seat]!)
    const moves = this.turns.map(turn => [turn.entries, turn.proposers])
    const logs = entries.map(({ script }) => script?.log ?? [])
    return {
      seed,
      fingerprint: toHex(sha256(utf8(JSON.stringify(moves)))),
      entries: entries.map(entry => entry.resultAfter(this.#blocks)),
      ...(records && { replay: { seed, turns: this.turns, logs, fuel: entries.map(({ fuel }) => fuel) } }),
      ...(follow !== undefined && { calls: entries[follow]!.calls! })
    }
  }

  #shuffled(count: number): number[] {
    const order: number[] = []
    for (let next = 0; next < count; next++) order.splice(this.#order.below(next + 1), 0, next)
    return order
  }

  #keyAt(seat: number): string {
    return cachedHex(this.#tickets.keyAt(seat))
  }

  #nextRanking(): RankedProposer[] {
    return this.#tickets.rank(this.#beacon(this.#height + 1))
  }

  /** @returns the seat of the block's proposer */
  #drawBlock(): number {
    const { publicKey, lender } = this.#nextRanking()[0]!
    const height = this.#height + 1
    this.#wins.push({ height, proposer: cachedHex(publicKey), lender: lender ? cachedHex(lender) : null })
    this.#tickets.expire(height)
    return this.#entries.findIndex(({ seat }) => this.#tickets.keyAt(seat) === publicKey)
  }

  #facts(): TurnFacts {
    const { allies, former } = this.#pacts
    const { lends } = this.#tickets.holdings
    const choiceOf = (seat: number, listener: Square): ScriptChoice => {
      const { square } = this.#memes[seat]!.placed
      return { square, distance: Math.round(distanceOf(square, listener)) }
    }
    const match: ScriptMatch = {
      level: this.#level,
      size: MAP_SIZE,
      turn: this.turns.length + 1,
      turns: turnsIn(this.job.blocks),
      entries: this.#entries.map(({ seat, chances }) => ({
        key: this.#keyAt(seat),
        name: this.#names[seat]!,
        square: this.#memes[seat]?.placed.square ?? null,
        caption: this.#memes[seat]?.placed.caption ?? '',
        love: this.#listeners.filter(({ love }) => love === seat).length,
        like: this.#listeners.filter(({ like }) => like === seat).length,
        ally: allies[seat] === null ? null : this.#keyAt(allies[seat]!),
        lends: rounded(lends[seat]!),
        formerAllies: former[seat]!.map(other => this.#keyAt(other)),
        score: this.#blocks === 0 ? 1 : Math.round((1000 * chances) / this.#blocks) / 1000
      })),
      listeners: this.#listeners.flatMap(({ square, love, like }) =>
        love === null || like === null ? [] : [{ love: choiceOf(love, square), like: choiceOf(like, square) }]
      )
    }
    return { seed: this.job.seed, match, pacts: this.#pacts.all }
  }

  #chainFacts(): ChainFacts {
    return {
      height: this.#height,
      tickets: this.#tickets,
      ranking: this.#nextRanking(),
      wins: this.#wins,
      memes: this.#seenMemes,
      blocksMade: this.#entries.map(({ blocksWon }) => blocksWon)
    }
  }

  /** Every entry decides on the same facts, so none learns another's move. */
  async #decisions(facts: TurnFacts, handMove?: HandMove): Promise<(SocialDecision | null)[]> {
    let views: ReturnType<typeof matchViews> | undefined
    const viewOf = (viewer: Viewer): ScriptView => (views ??= matchViews(facts, this.#chainFacts()))(viewer)
    const move = handMove && { ...handMove, ally: handMove.ally === null ? null : this.seatOf[handMove.ally]! }
    const decisions = []
    for (const entry of this.#entries) {
      const isByHand = entry.entrant.kind === 'hand' && move !== undefined
      decisions.push(isByHand ? entry.decisionOf(move, facts) : await entry.decide(facts, viewOf))
    }
    return decisions
  }

  /** On level 2, a meme that is not moved stays where it is. */
  #place(seat: number, wanted: ScriptMeme | null, turn: number): PublishedMeme | null {
    const staying = this.#level === 2 ? (this.#memes[seat] ?? null) : null
    const meme = this.#publish(seat, wanted, staying?.placed.square ?? null, turn) ?? staying
    if (meme !== null) this.#entries[seat]!.memes++
    return meme
  }

  /**
   * A meme without a square is on no map, so nobody would see it.
   * @param from the square that it can leave by one step only
   */
  #publish(seat: number, meme: ScriptMeme | null, from: Square | null, turn: number): PublishedMeme | null {
    if (meme?.square === undefined) return null
    const square = stepTowards(from, meme.square)
    const words = checkMeme({ ...meme, square }, `${seat + 1}. ${this.#names[seat]}`, this.#height + 1)
    if (!words.ok) {
      this.#entries[seat]!.script?.fail(turn, `The meme was rejected: ${words.detail}`)
      return null
    }
    const { caption, tags } = words.value
    const { text, scene, sticker } = meme
    return { tags, placed: { square, text, ...(scene && { scene }), ...(sticker && { sticker }), caption } }
  }

  /** The entries' own reactions do not count, because a few friends could crown a winner with them. */
  #negotiate(decisions: readonly (SocialDecision | null)[], { match }: TurnFacts): void {
    const wishes = decisions.map(decision => {
      const offer = match.entries.findIndex(({ key }) => key === decision?.offer)
      return { answers: decision?.answers ?? [], offer: offer < 0 ? null : offer }
    })
    this.#pacts.negotiate(wishes, this.#shuffled(wishes.length), match.turn)
  }

  #react(turn: number): void {
    const taken = this.#tickets.react(this.#listeners, this.#height)
    for (const [seat, meme] of this.#memes.entries())
      if (meme !== null)
        this.#seenMemes.push({
          id: idOf(turn, seat),
          by: this.#keyAt(seat),
          height: this.#height - 1,
          quality: QUALITY,
          tags: meme.tags,
          caption: meme.placed.caption,
          ...taken[seat]!,
          dislike: 0,
          answered: false
        })
  }

  #record(proposers: readonly number[]): MatchTurn {
    const indexAt = (seat: number | null | undefined): number | null => this.#indexAt[seat ?? -1] ?? null
    const { all, allies } = this.#pacts
    const { lends } = this.#tickets.holdings
    const chances = this.#tickets.chances()
    return {
      entries: this.seatOf.map(seat => ({
        meme: this.#memes[seat]?.placed ?? null,
        ally: indexAt(allies[seat]),
        offer: indexAt(all.find(({ from, isActive }) => from === seat && !isActive)?.to),
        lent: rounded(lends[allies[seat] ?? -1] ?? 0),
        chance: chances[seat]!,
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

const rounded = (tickets: number): number => Math.round(1000 * tickets) / 1000
