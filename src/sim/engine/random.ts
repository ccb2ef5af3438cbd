/**
 * A seeded random number generator (sfc32). All randomness in a simulation comes from here, so a
 * seed reproduces the same run in Node and in a browser. Each purpose has its own stream, so an
 * extra draw for the disk does not change the network's behaviour.
 */

/** The stream number for each purpose in a simulation. */
export const streams = {
  keys: 1,
  plan: 2,
  network: 3,
  disk: 4,
  load: 5,
  adversaries: 6,
  clocks: 7,
  social: 8,
  attackTimes: 9,
  breaks: 10,
  sides: 11,
  named: 12,
  roomMix: 13,
  mining: 14,
  roomStress: 62,
  lightVisits: 63,
  lightNodes: 64,
  lightCount: 65,
  users: 66,
  userRate: 67,
  hallMix: 68,
  lecture: 69,
  phones: 70,
  channels: 71,
  wifi: 72,
  freeKeys: 73,
  serverStops: 74,
  crowds: 75,
  ties: 76,
  seats: 77,
  keyCrowd: 78,
  keyCrowdPlan: 79,
  visits: 100,
  /** The first of one stream for each entry of a match. */
  presets: 1000
} as const

/** One stream of random numbers. */
export class Random {
  // The state fields are initialised with numbers for speed. Once a field has held undefined, the
  // JavaScript engine allocates a heap object for every large value stored in it.
  #a = 0
  #b = 0
  #c = 0
  #d = 0

  /** @param stream a number from `streams` */
  constructor(seed: number, stream = 1) {
    this.#d = stream
    this.#a = 0x9e3779b9 ^ seed
    this.#b = 0x243f6a88 ^ Math.imul(seed, 0x85ebca6b)
    this.#c = 0xb7e15162 ^ Math.imul(seed, 0xc2b2ae35)
    for (let i = 0; i < 12; i++) this.uint32()
  }

  uint32(): number {
    const t = (((this.#a + this.#b) | 0) + this.#d) | 0
    this.#d = (this.#d + 1) | 0
    this.#a = this.#b ^ (this.#b >>> 9)
    this.#b = (this.#c + (this.#c << 3)) | 0
    this.#c = (this.#c << 21) | (this.#c >>> 11)
    this.#c = (this.#c + t) | 0
    return t >>> 0
  }

  /** Returns an integer in [0, below). */
  below(below: number): number {
    return Math.floor((this.uint32() / 0x1_0000_0000) * below)
  }

  /** Returns an integer from `low` to `high`, inclusive. */
  between(low: number, high: number): number {
    return low + this.below(high - low + 1)
  }

  /** Returns true with a probability of `permille` / 1000. */
  chance(permille: number): boolean {
    return this.below(1000) < permille
  }

  pick<T>(items: readonly T[]): T {
    const item = items[this.below(items.length)]
    if (item === undefined) throw new Error('assertion failed: cannot pick from an empty list')
    return item
  }

  bytes(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => this.below(256))
  }
}
