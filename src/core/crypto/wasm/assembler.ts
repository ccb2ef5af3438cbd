/**
 * A minimal WebAssembly assembler with only the instructions and sections that our small modules
 * need. See https://webassembly.github.io/spec/core/binary/
 */

export type Code = readonly number[]

/** Encodes a non-negative number as unsigned LEB128. */
export function leb(value: number): number[] {
  const bytes: number[] = []
  for (let remaining = value; ;) {
    const low = remaining & 0x7f
    remaining >>>= 7
    if (remaining === 0) return [...bytes, low]
    bytes.push(low | 0x80)
  }
}

/**
 * Encodes a non-negative number as signed LEB128, as constants require. If the sign bit (0x40) of
 * the last byte is set, an extra byte is needed.
 */
function signedLeb(value: number): number[] {
  const bytes = leb(value)
  const last = bytes.pop()!
  return last < 0x40 ? [...bytes, last] : [...bytes, last | 0x80, 0]
}

/** Value type codes from the WebAssembly specification. */
export const I32 = 0x7f
export const I64 = 0x7e
export const V128 = 0x7b

export const get = (local: number): Code => [0x20, ...leb(local)]
export const set = (local: number): Code => [0x21, ...leb(local)]
export const tee = (local: number): Code => [0x22, ...leb(local)]
export const constant = (value: number, type = I32): Code => [type === I32 ? 0x41 : 0x42, ...signedLeb(value)]
export const call = (number: number): Code => [0x10, ...leb(number)]
export const ADD: Code = [0x6a]
export const MULTIPLY: Code = [0x6c]
export const AND: Code = [0x71]
const LESS: Code = [0x49]

/** Encodes a SIMD instruction from its opcode number and immediates. */
export const vector = (number: number, ...immediate: number[]): Code => [0xfd, ...leb(number), ...immediate]

/**
 * Generates a do-while loop. The counter starts at 0 and grows by `step` after each pass. The loop
 * repeats `body` while the counter is below `limit`.
 */
export function repeat(counter: number, step: number, limit: Code, body: Code): Code {
  return [
    ...constant(0),
    ...set(counter),
    0x03,
    0x40,
    ...body,
    ...get(counter),
    ...constant(step),
    ...ADD,
    ...tee(counter),
    ...limit,
    ...LESS,
    0x0d,
    0,
    0x0b
  ]
}

export interface FunctionCode {
  /** The number of parameters. All are i32, and the function returns nothing. */
  parameters: number
  /** Additional locals, as pairs of count and type. */
  locals: readonly (readonly [count: number, type: number])[]
  body: Code
}

const section = (id: number, content: Code): number[] => [id, ...leb(content.length), ...content]
const list = (items: readonly Code[]): number[] => [...leb(items.length), ...items.flat()]

/**
 * Assembles a module that exports the given functions and its `memory`. The functions call each
 * other by their index in `named`.
 */
export function assemble(named: Readonly<Record<string, FunctionCode>>, memoryPages: number): Uint8Array {
  const functions = Object.values(named)
  const types = functions.map(({ parameters }) => [0x60, ...list(Array.from({ length: parameters }, () => [I32])), 0])
  const bodies = functions.map(({ locals, body }) => {
    const code = [...list(locals.map(([count, type]) => [...leb(count), type])), ...body, 0x0b]
    return [...leb(code.length), ...code]
  })
  const name = (text: string): Code => [text.length, ...Array.from(text, letter => letter.charCodeAt(0))]
  return Uint8Array.from([
    ...[0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
    ...section(1, list(types)),
    ...section(3, list(functions.map((_, number) => leb(number)))),
    ...section(5, [1, 0, ...leb(memoryPages)]),
    ...section(
      7,
      list([...Object.keys(named).map((text, number) => [...name(text), 0, number]), [...name('memory'), 2, 0]])
    ),
    ...section(10, list(bodies))
  ])
}
