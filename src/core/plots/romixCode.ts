/**
 * Generates WebAssembly code for scrypt's ROMix with r = 2 (RFC 7914, sections 3 to 5). The scalar
 * variant mixes one page and runs in every browser. The SIMD variant mixes four pages, one per
 * vector lane. A page has 64 words; in the SIMD variant each word is a vector, and the code is
 * otherwise the same. The page is mixed in place, and the table follows it in memory.
 */
import {
  ADD,
  AND,
  assemble,
  call,
  constant,
  get,
  I32,
  MULTIPLY,
  repeat,
  set,
  tee,
  V128,
  vector
} from '../crypto/wasm/assembler.ts'
import type { Code } from '../crypto/wasm/assembler.ts'

/** The number of 32-bit words in a page. */
export const PAGE_WORDS = 64
/** The number of words in a chunk, which is one Salsa20 block. A page has four chunks. */
const CHUNK_WORDS = 16
const CHUNKS = PAGE_WORDS / CHUNK_WORDS
const WASM_PAGE_BYTES = 65_536

/**
 * The steps of one Salsa20 double round (RFC 7914, section 3). Each entry means `x[a] ^=
 * rotate(x[b] + x[c], bits)`.
 */
export const SALSA_STEPS: readonly (readonly [a: number, b: number, c: number, bits: number])[] = [
  [4, 0, 12, 7],
  [8, 4, 0, 9],
  [12, 8, 4, 13],
  [0, 12, 8, 18],
  [9, 5, 1, 7],
  [13, 9, 5, 9],
  [1, 13, 9, 13],
  [5, 1, 13, 18],
  [14, 10, 6, 7],
  [2, 14, 10, 9],
  [6, 2, 14, 13],
  [10, 6, 2, 18],
  [3, 15, 11, 7],
  [7, 3, 15, 9],
  [11, 7, 3, 13],
  [15, 11, 7, 18],
  [1, 0, 3, 7],
  [2, 1, 0, 9],
  [3, 2, 1, 13],
  [0, 3, 2, 18],
  [6, 5, 4, 7],
  [7, 6, 5, 9],
  [4, 7, 6, 13],
  [5, 4, 7, 18],
  [11, 10, 9, 7],
  [8, 11, 10, 9],
  [9, 8, 11, 13],
  [10, 9, 8, 18],
  [12, 15, 14, 7],
  [13, 12, 15, 9],
  [14, 13, 12, 13],
  [15, 14, 13, 18]
]
/** Scrypt uses Salsa20/8, which has four double rounds. */
export const DOUBLE_ROUNDS = 4

/** The word size and instructions that differ between the scalar and SIMD variants. */
interface WordOps {
  bytes: number
  type: number
  load: (offset: number) => Code
  store: (offset: number) => Code
  add: Code
  xor: Code
  /** Pushes the value of a local, rotated left by `bits`. */
  rotate: (local: number, bits: number) => Code
}

const offsetOf = (bytes: number): number[] => {
  const low = bytes & 0x7f
  return bytes < 0x80 ? [low] : [low | 0x80, bytes >>> 7]
}

const SCALAR: WordOps = {
  bytes: 4,
  type: I32,
  load: offset => [0x28, 2, ...offsetOf(offset)],
  store: offset => [0x36, 2, ...offsetOf(offset)],
  add: ADD,
  xor: [0x73],
  rotate: (local, bits) => [...get(local), ...constant(bits), 0x77]
}

const VECTOR: WordOps = {
  bytes: 16,
  type: V128,
  load: offset => vector(0, 4, ...offsetOf(offset)),
  store: offset => vector(11, 4, ...offsetOf(offset)),
  add: vector(174),
  xor: vector(81),
  rotate: (local, bits) => [
    ...[...get(local), ...constant(bits), ...vector(171)],
    ...[...get(local), ...constant(32 - bits), ...vector(173)],
    ...vector(80)
  ]
}

/**
 * Generates BlockMix (RFC 7914, section 4) as a function `(from, to)`. The output starts with the
 * first and third of the four chunks.
 */
function blockMix({ bytes, type, load, store, add, xor, rotate }: WordOps): {
  parameters: number
  locals: [number, number][]
  body: Code
} {
  const from = 0
  const to = 1
  const round = 2
  const first = 3
  const temp = first + CHUNK_WORDS
  const words = Array.from({ length: CHUNK_WORDS }, (_, word) => word)
  const at = (chunk: number, word: number): number => (chunk * CHUNK_WORDS + word) * bytes
  const doubleRound = SALSA_STEPS.flatMap(([a, b, c, bits]) => [
    ...[...get(first + b), ...get(first + c), ...add, ...set(temp)],
    ...[...get(first + a), ...rotate(temp, bits), ...xor, ...set(first + a)]
  ])
  const body = Array.from({ length: CHUNKS }, (_, chunk) => {
    const target = chunk % 2 === 0 ? chunk / 2 : (CHUNKS + chunk - 1) / 2
    return [
      // Salsa20 ends by adding its input, so store the input at the output address until then.
      ...words.flatMap(word => [
        ...get(to),
        ...get(from),
        ...load(at(chunk, word)),
        ...get(first + word),
        ...xor,
        ...tee(first + word),
        ...store(at(target, word))
      ]),
      ...repeat(round, 1, constant(DOUBLE_ROUNDS), doubleRound),
      ...words.flatMap(word => [
        ...[...get(to), ...get(to), ...load(at(target, word)), ...get(first + word), ...add],
        ...[...tee(first + word), ...store(at(target, word))]
      ])
    ]
  }).flat()
  const last = words.flatMap(word => [...get(from), ...load(at(CHUNKS - 1, word)), ...set(first + word)])
  return {
    parameters: 2,
    locals: [
      [1, I32],
      [CHUNK_WORDS + 1, type]
    ],
    body: [...last, ...body]
  }
}

/**
 * The number of words per iteration of the unrolled loop below. Unrolling turns their offsets into
 * instruction immediates.
 */
const UNROLLED_WORDS = 8

/**
 * Generates a function `(page, cost, out)` that XORs the page with the table row it selects and
 * writes the result to `out`. Each lane selects its own row.
 */
function xorSelectedRow(word: WordOps): { parameters: number; locals: [number, number][]; body: Code } {
  const page = 0
  const cost = 1
  const out = 2
  const at = 3
  const rows = 4
  const lanes = word.bytes / 4
  const rowBytes = PAGE_WORDS * word.bytes
  const step = UNROLLED_WORDS * word.bytes
  // Scrypt's Integerify selects the row by the first word of the last chunk.
  const choice = (PAGE_WORDS - CHUNK_WORDS) * word.bytes
  const chosen = Array.from({ length: lanes }, (_, lane) => [
    ...[...get(page), 0x28, 2, ...offsetOf(choice + 4 * lane), ...get(cost), ...constant(1), 0x6b, ...AND],
    ...[
      ...constant(rowBytes),
      ...MULTIPLY,
      ...get(page),
      ...ADD,
      ...constant(rowBytes + 4 * lane),
      ...ADD,
      ...set(rows + lane)
    ]
  ]).flat()
  const mixed = (offset: number): Code => [
    ...[...get(out), ...get(page), ...word.load(offset)],
    ...(lanes === 1 ? [...get(rows), ...word.load(offset)] : gather(rows, offset)),
    ...[...word.xor, ...word.store(offset)]
  ]
  // Advance all addresses by the same step.
  const advance = [page, out, ...Array.from({ length: lanes }, (_, lane) => rows + lane)].flatMap(local => [
    ...get(local),
    ...constant(step),
    ...ADD,
    ...set(local)
  ])
  const words = Array.from({ length: UNROLLED_WORDS }, (_, number) => mixed(number * word.bytes)).flat()
  return {
    parameters: 3,
    locals: [[1 + lanes, I32]],
    body: [...chosen, ...repeat(at, step, constant(rowBytes), [...words, ...advance])]
  }
}

/**
 * Loads one word from each of four rows into a vector. The row addresses are in consecutive locals
 * starting at `rows`.
 */
function gather(rows: number, offset: number): Code {
  // WebAssembly's lane load expects its address beneath the vector on the stack. All four addresses
  // are therefore pushed first, in reverse order.
  const [a, b, c, d] = [0, 1, 2, 3].map(lane => get(rows + lane)) as [Code, Code, Code, Code]
  const into = (lane: number): Code => vector(86, 2, ...offsetOf(offset), lane)
  return [...d, ...c, ...b, ...a, ...vector(92, 2, ...offsetOf(offset)), ...into(1), ...into(2), ...into(3)]
}

/**
 * Generates `run(cost)`, which mixes the page at address 0 using a table of `cost` rows. `cost`
 * must be a power of two.
 */
function romixMain(word: WordOps): { parameters: number; locals: [number, number][]; body: Code } {
  const cost = 0
  const step = 1
  const row = 2
  const rowBytes = PAGE_WORDS * word.bytes
  const table = constant(rowBytes)
  /** The address of the spare row after the table. */
  const spare: Code = [...get(cost), ...constant(1), ...ADD, ...table, ...MULTIPLY]
  const rowAt: Code = [...get(step), ...table, ...MULTIPLY]
  return {
    parameters: 1,
    locals: [[2, I32]],
    body: [
      // Fill the table. Row i is the page after i BlockMix steps, so each step reads one row and
      // writes the next.
      ...repeat(row, word.bytes, table, [...get(row), ...get(row), ...word.load(0), ...word.store(rowBytes)]),
      ...repeat(step, 1, get(cost), [
        ...rowAt,
        ...table,
        ...ADD,
        ...rowAt,
        ...constant(2 * rowBytes),
        ...ADD,
        ...call(0)
      ]),
      // The last step wrote to the spare row. Copy that row back as the page for the second phase.
      ...repeat(row, word.bytes, table, [
        ...get(row),
        ...spare,
        ...get(row),
        ...ADD,
        ...word.load(0),
        ...word.store(0)
      ]),
      ...repeat(step, 1, get(cost), [
        ...constant(0),
        ...get(cost),
        ...spare,
        ...call(1),
        ...spare,
        ...constant(0),
        ...call(0)
      ])
    ]
  }
}

/**
 * Returns the binary WebAssembly module.
 * @param lanes the number of pages to mix in parallel
 * @param cost the largest cost that will be passed to `run`
 */
export function romixModule(lanes: 1 | 4, cost: number): Uint8Array {
  const word = lanes === 1 ? SCALAR : VECTOR
  const bytes = (cost + 2) * PAGE_WORDS * word.bytes
  return assemble(
    { mix: blockMix(word), pick: xorSelectedRow(word), run: romixMain(word) },
    Math.ceil(bytes / WASM_PAGE_BYTES)
  )
}
