/** Finds the room whose class has a code, and rations guesses. */
import { CODE_LENGTH, normaliseCode } from '#shared/classroom/classCode'
import { MAX_WRONG_CODES } from '#classHost/invitation'
import { done, notHere, refusal } from './refusal.ts'
import type { Outcome } from './refusal.ts'
import { groupOf, readEach } from './roomFacts.ts'
import type { Rooms } from './rooms.ts'

/** A guess is tried against every room, so one address gets far fewer than a single class allows. */
const WRONG_CODE_INTERVAL_MS = 60_000
/** All addresses together get this many times as much, so that a few guessers cannot lock the students out. */
const SERVER_SHARE = 10
/** The most addresses whose wrong codes are remembered. The oldest is forgotten first. */
const MAX_ADDRESSES = 10_000

/** The most wrong codes that are remembered. It covers the classes that are held on other servers at one time. */
const MAX_MISSED_CODES = 1000

const UNKNOWN_CODE = notHere(404, 'unknown-code', 'No class has this code. Compare it with the one on the projector.')
const RATIONED = refusal(
  429,
  'too-many-codes',
  'Too many wrong codes have been tried. Scan the QR code or open the room’s link instead.'
)

/** A token bucket that is full at first. */
class Allowance {
  readonly #share: number
  #used = 0
  #at = performance.now()

  constructor(share: number) {
    this.#share = share
  }

  get isSpent(): boolean {
    const now = performance.now()
    this.#used = Math.max(0, this.#used - (this.#share * (now - this.#at)) / WRONG_CODE_INTERVAL_MS)
    this.#at = now
    return this.#used + 1 > this.#share * MAX_WRONG_CODES
  }

  spend(count: number): void {
    this.#used += count
  }
}

export class CodeSearch {
  readonly #rooms: Rooms
  readonly #ofServer = new Allowance(SERVER_SHARE)
  readonly #ofAddress = new Map<string, Allowance>()
  /** Repeating one of these is no new guess. A whole hall does so if its room is on the next server behind the proxy. */
  readonly #missed = new Set<string>()

  constructor(rooms: Rooms) {
    this.#rooms = rooms
  }

  async find(typed: string, network: string): Promise<Outcome<{ name: string | null }>> {
    const code = normaliseCode(typed)
    if (code.length !== CODE_LENGTH) return UNKNOWN_CODE
    const allowances = this.#missed.has(code) ? [] : [this.#ofServer, this.#allowanceOf(network)]
    // The right code is refused too, or the refusal would tell a guesser that the guess was wrong.
    if (allowances.some(({ isSpent }) => isSpent)) return RATIONED
    // A guess counts before it is checked, or many at once would all pass.
    for (const allowance of allowances) allowance.spend(1)
    const slots = this.#rooms.all
    const found = slots[(await readEach(slots, groupOf)).findIndex(group => group.code === code)]
    if (found === undefined) {
      forgetOldest(this.#missed.add(code), MAX_MISSED_CODES)
      return UNKNOWN_CODE
    }
    for (const allowance of allowances) allowance.spend(-1)
    return done({ name: found.name })
  }

  #allowanceOf(network: string): Allowance {
    forgetOldest(this.#ofAddress, MAX_ADDRESSES)
    return this.#ofAddress.getOrInsertComputed(network, () => new Allowance(1))
  }
}

function forgetOldest(entries: Set<string> | Map<string, unknown>, max: number): void {
  if (entries.size > max) entries.delete(entries.keys().next().value!)
}
