/**
 * Generates WebAssembly code that computes the first word of SHA-256(challenge ‖ leaf) for many
 * leaves, four at a time in SIMD lanes (FIPS 180-4, section 6.2). The first word almost always
 * determines the lowest score. Omitting the other words makes a scan 2.5 times as fast as hashing
 * each pair with a library.
 */
import {
  assemble,
  constant,
  get,
  I32,
  leb,
  MULTIPLY,
  repeat,
  set,
  tee,
  V128,
  vector
} from '../crypto/wasm/assembler.ts'
import type { Code } from '../crypto/wasm/assembler.ts'

/** SHA-256 dimensions: rounds per block, words in the state and words in a block. */
const ROUNDS = 64
const STATE_WORDS = 8
const BLOCK_WORDS = 16
/** The number of 32-bit words in a WebAssembly vector. */
const LANES = 4
/** Size of a leaf, which is one hash. */
const LEAF_BYTES = 32

/**
 * The maximum number of plot leaves that one call of `run` scores. One disk read returns this many
 * leaves.
 */
export const RUN_LEAVES = 1 << 15

/** Byte offsets of the regions in the module's memory. */
export const SCORE_OFFSETS = {
  /** SHA-256's 64 round constants. */
  constants: 0,
  /**
   * The round constants plus the message schedule of the second SHA-256 block. That block is only
   * padding, so the sums can be computed in advance.
   */
  padding: 256,
  /** The challenge, as eight 32-bit words. */
  challenge: 512,
  /** SHA-256's initial hash state, as eight 32-bit words. */
  start: 544,
  /** The SHA-256 message schedule, which has 64 words for each of the four SIMD lanes. */
  schedule: 1024,
  /** The SHA-256 state that is saved between the first and second message block. */
  between: 2048,
  scores: 4096,
  leaves: 4096 + 4 * RUN_LEAVES
} as const
const WASM_PAGE_BYTES = 65_536
const MEMORY_PAGES = Math.ceil((SCORE_OFFSETS.leaves + LEAF_BYTES * RUN_LEAVES) / WASM_PAGE_BYTES)

const load = (bytes: number): Code => vector(0, 4, ...leb(bytes))
const store = (bytes: number): Code => vector(11, 4, ...leb(bytes))
const splat = (bytes: number): Code => vector(9, 2, ...leb(bytes))
const SUM = vector(174)
const XOR = vector(81)
const SELECT = vector(82)

const shiftRight = (local: number, bits: number): Code => [...get(local), ...constant(bits), ...vector(173)]
const rotateRight = (local: number, bits: number): Code => [
  ...get(local),
  ...constant(32 - bits),
  ...vector(171),
  ...shiftRight(local, bits),
  ...vector(80)
]
const bigSigma = (local: number, [a, b, c]: readonly [number, number, number]): Code => [
  ...rotateRight(local, a),
  ...rotateRight(local, b),
  ...XOR,
  ...rotateRight(local, c),
  ...XOR
]
/** SHA-256's σ function. It is like `bigSigma`, but the last rotation is a shift. */
const smallSigma = (local: number, [a, b, c]: readonly [number, number, number]): Code => [
  ...rotateRight(local, a),
  ...rotateRight(local, b),
  ...XOR,
  ...shiftRight(local, c),
  ...XOR
]

/**
 * The indices of the local variables of `run(count)`: the leaf count, the offset of the current
 * leaves, the round counter and the first vector variable.
 */
const [COUNT, AT, ROUND, FIRST] = [0, 1, 2, 3]
const TEMP = FIRST + STATE_WORDS
const state = Array.from({ length: STATE_WORDS }, (_, word) => FIRST + word)

/**
 * Generates eight rounds, after which the rotating state variables are back in their original
 * locals.
 * @param message generates code that adds the schedule word to the round constant on the stack
 */
function eightRounds(constants: number, message: (round: number) => Code): Code {
  return Array.from({ length: STATE_WORDS }, (_, round) => {
    const [a, b, c, d, e, f, g, h] = state.map((_local, i) => state[(i - round + STATE_WORDS) % STATE_WORDS]!) as [
      number,
      number,
      number,
      number,
      number,
      number,
      number,
      number
    ]
    return [
      ...[...get(ROUND), ...constant(4), ...MULTIPLY, ...splat(constants + 4 * round), ...message(round)],
      ...[
        ...get(h),
        ...SUM,
        ...bigSigma(e, [6, 11, 25]),
        ...SUM,
        ...get(f),
        ...get(g),
        ...get(e),
        ...SELECT,
        ...SUM,
        ...set(TEMP)
      ],
      ...[...get(d), ...get(TEMP), ...SUM, ...set(d)],
      ...[...get(TEMP), ...bigSigma(a, [2, 13, 22]), ...SUM],
      ...[...get(c), ...get(a), ...get(a), ...get(b), ...XOR, ...SELECT, ...SUM, ...set(h)]
    ]
  }).flat()
}

/**
 * Loads four leaves into the message schedule as big-endian words. Each 4 × 4 square of words is
 * transposed with two shuffle steps.
 */
function readLeaves(): Code {
  const bytesOf = (word: number): number[] => [3, 2, 1, 0].map(byte => 4 * word + byte)
  const pair = (half: number, first: number, words: readonly [number, number]): Code => [
    ...[
      ...get(AT),
      ...load(SCORE_OFFSETS.leaves + first * LEAF_BYTES + 16 * half),
      ...get(AT),
      ...load(SCORE_OFFSETS.leaves + (first + 1) * LEAF_BYTES + 16 * half)
    ],
    ...vector(13, ...words.flatMap(word => [...bytesOf(word), ...bytesOf(word + 4)]))
  ]
  return [0, 1].flatMap(half =>
    (
      [
        [0, 1],
        [2, 3]
      ] as const
    ).flatMap(words => [
      ...[...pair(half, 0, words), ...set(FIRST), ...pair(half, 2, words), ...set(FIRST + 1)],
      ...words.flatMap((word, i) => [
        ...[...constant(0), ...get(FIRST), ...get(FIRST + 1)],
        ...vector(
          13,
          ...Array.from({ length: 8 }, (_, byte) => 8 * i + byte),
          ...Array.from({ length: 8 }, (_, byte) => 16 + 8 * i + byte)
        ),
        ...store(SCORE_OFFSETS.schedule + 16 * (STATE_WORDS + 4 * half + word))
      ])
    ])
  )
}

/** Computes words 16 to 63 of the message schedule. */
function extendSchedule(): Code {
  const earlier = (words: number): Code => [...get(ROUND), ...load(SCORE_OFFSETS.schedule + 16 * (BLOCK_WORDS - words))]
  return repeat(ROUND, 16, constant(16 * (ROUNDS - BLOCK_WORDS)), [
    ...get(ROUND),
    ...[...earlier(15), ...set(FIRST), ...earlier(2), ...set(FIRST + 1)],
    ...[
      ...earlier(16),
      ...smallSigma(FIRST, [7, 18, 3]),
      ...SUM,
      ...earlier(7),
      ...SUM,
      ...smallSigma(FIRST + 1, [17, 19, 10]),
      ...SUM
    ],
    ...store(SCORE_OFFSETS.schedule + 16 * BLOCK_WORDS)
  ])
}

const forEachStateWord = (code: (word: number) => Code): Code => state.flatMap((_, word) => code(word))

/**
 * Returns a module whose `run(count)` writes the first word of each leaf's score. It processes
 * leaves in groups of four.
 */
export function scoreModule(): Uint8Array {
  const rounds = (constants: number, message: (round: number) => Code): Code =>
    repeat(ROUND, STATE_WORDS, constant(ROUNDS), eightRounds(constants, message))
  const word = (round: number): Code => [
    ...get(ROUND),
    ...constant(16),
    ...MULTIPLY,
    ...load(SCORE_OFFSETS.schedule + 16 * round),
    ...SUM
  ]
  const body = repeat(
    AT,
    LANES * LEAF_BYTES,
    [...get(COUNT), ...constant(LEAF_BYTES), ...MULTIPLY],
    [
      ...forEachStateWord(i => [
        ...constant(0),
        ...constant(0),
        ...splat(SCORE_OFFSETS.challenge + 4 * i),
        ...store(SCORE_OFFSETS.schedule + 16 * i)
      ]),
      ...[...readLeaves(), ...extendSchedule()],
      ...forEachStateWord(i => [...constant(0), ...splat(SCORE_OFFSETS.start + 4 * i), ...set(FIRST + i)]),
      ...rounds(SCORE_OFFSETS.constants, word),
      ...forEachStateWord(i => [
        ...[
          ...constant(0),
          ...constant(0),
          ...splat(SCORE_OFFSETS.start + 4 * i),
          ...get(FIRST + i),
          ...SUM,
          ...tee(FIRST + i)
        ],
        ...store(SCORE_OFFSETS.between + 16 * i)
      ]),
      ...rounds(SCORE_OFFSETS.padding, () => []),
      // Each 32-byte leaf yields a 4-byte word, so the output offset is the leaf offset divided by
      // 8.
      ...[
        ...get(AT),
        ...constant(3),
        0x76,
        ...constant(0),
        ...load(SCORE_OFFSETS.between),
        ...get(FIRST),
        ...SUM,
        ...store(SCORE_OFFSETS.scores)
      ]
    ]
  )
  return assemble(
    {
      run: {
        parameters: 1,
        locals: [
          [2, I32],
          [STATE_WORDS + 1, V128]
        ],
        body
      }
    },
    MEMORY_PAGES
  )
}

/**
 * Returns the first 32 fractional bits of the square or cube roots of the first `count` primes,
 * which are the SHA-256 constants.
 */
function primeRootFractions(count: number, power: 2n | 3n): Uint32Array {
  const primes: bigint[] = []
  for (let n = 2n; primes.length < count; n++) if (primes.every(prime => n % prime !== 0n)) primes.push(n)
  return Uint32Array.from(primes, prime => {
    const target = prime << (32n * power)
    let root = 0n
    for (let bit = 1n << 40n; bit > 0n; bit >>= 1n) if ((root + bit) ** power <= target) root += bit
    return Number(root & 0xffff_ffffn)
  })
}

/** Writes the constants that the module's memory must hold before the first run. */
export function fillConstants(memory: ArrayBuffer): void {
  const constants = primeRootFractions(ROUNDS, 3n)
  new Uint32Array(memory, SCORE_OFFSETS.constants, ROUNDS).set(constants)
  new Uint32Array(memory, SCORE_OFFSETS.start, STATE_WORDS).set(primeRootFractions(STATE_WORDS, 2n))
  // The padding block of a 64-byte message is a single 1 bit, zeros, and the length in bits.
  const words = new Uint32Array(ROUNDS)
  words[0] = 0x8000_0000
  words[BLOCK_WORDS - 1] = 512
  const rotate = (value: number, bits: number): number => (value >>> bits) | (value << (32 - bits))
  for (let i = BLOCK_WORDS; i < ROUNDS; i++) {
    const early = words[i - 15]!
    const late = words[i - 2]!
    words[i] =
      words[i - 16]! +
      (rotate(early, 7) ^ rotate(early, 18) ^ (early >>> 3)) +
      words[i - 7]! +
      (rotate(late, 17) ^ rotate(late, 19) ^ (late >>> 10))
  }
  new Uint32Array(memory, SCORE_OFFSETS.padding, ROUNDS).set(words.map((each, i) => each + constants[i]!))
}
