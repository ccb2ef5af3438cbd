import { expect, it } from 'vitest'
import { constant } from '#core/crypto/wasm/assembler'
import { addMeter } from './addMeter.ts'

const section = (id: number, ...content: number[]): number[] => [id, content.length, ...content]

/** A module with a memory, a global, and one exported function `f` with one parameter. */
function meteredFunction(...code: number[]) {
  const module = Uint8Array.from([
    ...[0, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
    ...section(1, 1, 0x60, 1, 0x7f, 0),
    ...section(3, 1, 0),
    ...section(5, 1, 0, 1),
    ...section(6, 1, 0x7f, 1, ...constant(0), 0x0b),
    ...section(7, 1, 1, 0x66, 0, 0),
    ...section(10, 1, code.length + 2, 0, ...code, 0x0b)
  ])
  const { f, ticks, depth } = new WebAssembly.Instance(new WebAssembly.Module(addMeter(module))).exports
  ticks.value = depth.value = 1000
  return { f, ticks, depth }
}

/** The ticks for entering the function. */
const CALL = 1
const ARGUMENT = [0x20, 0]
const ONE_LESS = [...ARGUMENT, ...constant(1), 0x6b]

it('charges each pass of a loop, and traps when the ticks are used up', () => {
  const { f, ticks } = meteredFunction(0x03, 0x40, ...ONE_LESS, 0x22, 0, 0x0d, 0, 0x0b)
  f(300)
  expect(ticks.value).toBe(1000 - CALL - 300)
  expect(() => f(701)).toThrow(WebAssembly.RuntimeError)
})

it('charges a fill by its length', () => {
  const { f, ticks } = meteredFunction(...constant(0), ...constant(0), ...ARGUMENT, 0xfc, 0x0b, 0)
  f(1600)
  expect(ticks.value).toBe(1000 - CALL - 100)
})

it.each([
  ['a return', [0x04, 0x40, 0x0f, 0x0b]],
  ['a branch', [0x0d, 0]]
])('limits a recursion, and gives the depth back when it ends with %s', (_, leave) => {
  const { f, ticks, depth } = meteredFunction(...ARGUMENT, 0x45, ...leave, ...ONE_LESS, 0x10, 0)
  f(49)
  expect([ticks.value, depth.value]).toEqual([950, 1000])
  expect(() => f(500)).toThrow(WebAssembly.RuntimeError)
  expect(depth.value).toBeLessThan(0)
})

it('refuses an instruction that it cannot charge', () => {
  const tailCall = [...ARGUMENT, 0x12, 0]
  expect(() => meteredFunction(...tailCall)).toThrow('0x12')
})
