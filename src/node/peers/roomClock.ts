/**
 * The room's own time. Clocks of laptops and phones are seconds apart, now and then minutes. A node that
 * went by a wrong one would vote for worse blocks before the best one's time, and never have a turn. So
 * turns, votes and timestamps go by the median clock of the validators, each with its weight: liars
 * below a third cannot move it beyond the clocks of honest ones.
 *
 * What others tell is their own clock and never the room's time, so nobody follows somebody who follows
 * it. The message's way here makes a clock look late by some hundredths of a second, which does not matter.
 *
 * Two things keep a liar from having more to say than that. Where only a few are heard it could be half of
 * them, so the room's time stays as it was. And the word of somebody who is gone, said again, shows a clock
 * that is as late as the word is old: blocks that have become final since tell its age.
 *
 * Time does not go back. Where most clocks were ahead and are set right, or people with right ones join a server with a wrong one, the newest final block lies minutes in the future, and the
 * next one would be due minutes later. So the chain's own time goes on from there, and the clocks catch up with it: each block takes a little longer than its interval.
 */
import type { Presence } from '../../core/schema'
import type { ValidatorSet } from '../../core/state/worldState'
import { Roll } from './roll'

/** Smaller differences are left alone, ms: the way of a message may take as long. */
const TOLERANCE_MS = 300
/** For so long a clock is judged by the word that came quickest, ms. */
const KEPT_MS = 15_000
/** A clock that was not heard from for so long has no voice, ms: some presences may be lost. */
const HEARD_MS = 30_000
/** While a node follows the chain's time, so much time without any input does not count, ms and slots: it has slept, or its clock was late and has been set right. */
const LOST_MS = 30_000
const LOST_SLOTS = 4
/** Final blocks that a word may be behind this node: they come seconds apart, and presence is told every other slot. */
const MAX_OLD_BLOCKS = 4

/**
 * Where it stands in somebody's word: what its clock showed when it spoke last (NaN: it has no word), and its final block then. That clock minus this node's own, ms: the most of some
 * time, for what is late on its way only seems behind. When that was, by this node's own clock. And the length of a word.
 */
const [CLOCK, FINAL_HEIGHT, AHEAD, AT, WORD] = [0, 1, 2, 3, 4]

export class RoomClock {
  /** One after another, in the order of the roll. */
  readonly #words: number[] = []
  /** The present validators' time minus this node's own clock, ms. */
  #ahead = 0
  /** The chain's time minus this node's own clock, ms, while it goes by that; else -Infinity. */
  #chainAhead = -Infinity
  /** The newest timestamp that the chain's time was read off. */
  #readOff = -Infinity
  /** Enough validators have been heard since the start that liars among them decide nothing. */
  #isSure = false
  /** All clocks of these voters are as near to the room's time as its tolerance: whoever of them is heard, the median changes nothing. */
  #agreed: ValidatorSet['weights'] | null = null
  /** Who spoke last. */
  #latest = ''

  constructor(readonly roll = new Roll()) {}

  /** The room's time minus this node's own clock, ms. */
  get ahead(): number {
    return Math.max(this.#ahead, this.#chainAhead)
  }

  /** @param own this node's clock */
  toRoom(own: number): number {
    return own + this.ahead
  }

  toOwn(room: number): number {
    return room - this.ahead
  }

  /** Whether the clocks have not caught up with the chain yet: then each final block is to be told (`follow`). */
  get followsChain(): boolean {
    return this.#chainAhead !== -Infinity
  }

  /**
   * A final block has this timestamp: it has just come, or lies in the future. To wait for less than one interval is no harm.
   * @param own this node's clock
   */
  follow(timestamp: number, own: number, { slotMs, intervalMs }: { slotMs: number; intervalMs: number }): void {
    const ahead = timestamp - own
    const isNew = timestamp > this.#readOff
    if (ahead - this.#ahead <= intervalMs) {
      if (isNew) this.#chainAhead = -Infinity
      return
    }
    // A block may lie a slot ahead (R10): by following it each time, liars could let time run.
    if (ahead > this.#chainAhead + slotMs || (isNew && ahead < this.#chainAhead)) this.#chainAhead = ahead
    this.#readOff = timestamp
  }

  /** Time since the last input, by this node's clock. What the others have made final meanwhile tells how much of it has really passed (`follow`). */
  pass(ms: number, slotMs: number): void {
    if (ms > LOST_MS + LOST_SLOTS * slotMs) this.#chainAhead -= ms
  }

  /**
   * Somebody tells its clock. Who says an old word again, in the name of somebody else, is not heard.
   * @param own this node's clock
   */
  hear(member: string, { time: clock, finalHeight }: Pick<Presence, 'time' | 'finalHeight'>, own: number): void {
    const words = this.#words
    const word = WORD * this.roll.numberOf(member)
    // A clock that is set back shows less, but its owner knows more blocks by then.
    if (clock <= words[word + CLOCK]! && finalHeight <= words[word + FINAL_HEIGHT]!) return
    const ahead = clock - own
    if (!this.#hasWord(word) || ahead >= words[word + AHEAD]! || own - words[word + AT]! > KEPT_MS) {
      words[word + AHEAD] = ahead
      words[word + AT] = own
    }
    words[word + CLOCK] = clock
    words[word + FINAL_HEIGHT] = finalHeight
    this.#latest = member
    if (!this.#isNear(words[word + AHEAD]!)) this.#agreed = null
  }

  #hasWord(word: number): boolean {
    return this.#words[word + CLOCK]! >= 0
  }

  #isNear(ahead: number): boolean {
    return Math.abs(ahead - this.#ahead) <= TOLERANCE_MS
  }

  /**
   * Goes by those who vote now.
   * @param set all of them, this node included if it does
   * @param finalHeight of this node
   */
  settle(own: number, self: string, { total, weights }: Pick<ValidatorSet, 'total' | 'weights'>, finalHeight: number): void {
    if (this.#agreed === weights) {
      if (!weights.has(this.#latest)) this.#words[WORD * this.roll.numberOf(this.#latest) + CLOCK] = NaN
      return
    }
    this.#weigh(own, weights.get(self) ?? 0, { total, weights }, finalHeight)
  }

  #weigh(own: number, ownWeight: number, { total, weights }: Pick<ValidatorSet, 'total' | 'weights'>, finalHeight: number): void {
    const voices = [{ ahead: 0, weight: ownWeight }]
    let areNear = this.#isNear(0)
    const words = this.#words
    this.roll.numbers.forEach((number, member) => {
      const word = WORD * number
      if (!this.#hasWord(word)) return
      const weight = weights.get(member)
      if (weight === undefined) return void (words[word + CLOCK] = NaN)
      const ahead = words[word + AHEAD]!
      areNear &&= this.#isNear(ahead)
      if (Math.abs(own - words[word + AT]!) <= HEARD_MS && words[word + FINAL_HEIGHT]! + MAX_OLD_BLOCKS >= finalHeight) voices.push({ ahead, weight })
    })
    const isQuorum = 3 * voices.reduce((sum, { weight }) => sum + weight, 0) > 2 * total
    if (!isQuorum && this.#isSure) return
    this.#isSure = isQuorum
    if (isQuorum && areNear) this.#agreed = weights
    const median = areNear ? this.#ahead : medianOf(voices)
    if (!this.#isNear(median)) this.#ahead = Math.abs(median) > TOLERANCE_MS ? median : 0
  }
}

/** The lower one of two: all nodes come to the same clock. */
function medianOf(voices: readonly { ahead: number; weight: number }[]): number {
  const total = voices.reduce((sum, { weight }) => sum + weight, 0)
  let weight = 0
  for (const voice of [...voices].sort((a, b) => a.ahead - b.ahead)) {
    weight += voice.weight
    if (2 * weight >= total) return Math.round(voice.ahead)
  }
  return 0
}
