/**
 * Reads as much of a WebAssembly module as the meter needs. It refuses instructions that the interpreter's build does
 * not use, so that a newer build cannot bring an unmetered one. See https://webassembly.github.io/spec/core/binary/
 */

/** Instruction codes from the specification. Those that start with the prefix 0xfc have it as their high byte. */
export const Op = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  branchTable: 0x0e,
  return: 0x0f,
  call: 0x10,
  callIndirect: 0x11,
  globalGet: 0x23,
  globalSet: 0x24,
  lessThan: 0x48,
  add: 0x6a,
  subtract: 0x6b,
  shiftRight: 0x76,
  memoryCopy: 0xfc0a,
  memoryFill: 0xfc0b
} as const

/** Section ids from the specification. */
export const Section = { type: 1, import: 2, function: 3, global: 6, export: 7, element: 9, code: 10 } as const

/** The block type of code that leaves no value: fixed by the specification. */
export const NO_RESULT = 0x40

export class WasmReader {
  readonly bytes: Uint8Array
  at = 0
  /** The function that the last `call` instruction named. */
  callee = 0

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }

  get isAtEnd(): boolean {
    return this.at >= this.bytes.length
  }

  byte(): number {
    return this.bytes[this.at++]!
  }

  /** Reads an unsigned LEB128 number, or skips a signed one. */
  number(): number {
    let value = 0
    for (let shift = 0; ; shift += 7) {
      const byte = this.byte()
      value |= (byte & 0x7f) << shift
      if (byte < 0x80) return value
    }
  }

  /** Reads bytes that follow their length. */
  sized(): Uint8Array {
    const length = this.number()
    return this.bytes.subarray(this.at, (this.at += length))
  }

  /** Reads items that follow their count. */
  list<T>(item: () => T): T[] {
    return Array.from({ length: this.number() }, item)
  }

  /** Moves past one instruction, and returns its code. */
  instruction(): number {
    const op = this.byte()
    if (op >= 0x45 && op <= 0xc4) return op // arithmetic
    if (op >= 0x20 && op <= 0x24) this.number() // variables
    else if (op === 0x41 || op === 0x42) this.number() // integer constants
    else if (op === Op.call) this.callee = this.number()
    else if ((op >= 0x28 && op <= 0x3e) || op === Op.callIndirect) this.#skipNumbers(2) // loads and stores
    else if ((op >= Op.block && op <= Op.if) || op === 0x0c || op === 0x0d || op === 0x3f) this.number() // branches, memory.size
    else if (op === Op.branchTable) this.#skipNumbers(this.number() + 1)
    else if (op === 0x43 || op === 0x44) this.at += op === 0x43 ? 4 : 8 // floating-point constants
    else if (op === 0xfc) return this.#prefixed()
    else if (!WITHOUT_OPERANDS.has(op)) throw unknownInstruction(op)
    return op
  }

  #prefixed(): number {
    const op = 0xfc00 | this.number()
    const isTruncation = op <= 0xfc07
    if (op === Op.memoryCopy) this.#skipNumbers(2)
    else if (op === Op.memoryFill) this.#skipNumbers(1)
    else if (!isTruncation) throw unknownInstruction(op)
    return op
  }

  #skipNumbers(count: number): void {
    for (let i = 0; i < count; i++) this.number()
  }
}

/** These are `unreachable`, `nop`, `else`, `end`, `return`, `drop` and `select`. */
const WITHOUT_OPERANDS = new Set([0x00, 0x01, 0x05, 0x0b, 0x0f, 0x1a, 0x1b])

const unknownInstruction = (op: number): Error =>
  new Error(`The meter does not know the WebAssembly instruction 0x${op.toString(16)}. Add it to wasmReader.ts.`)

/** The magic number and the version, which come before the sections. */
export const HEADER_BYTES = 8

/** Returns the content of each section by its id, in the module's order. Custom sections are left out. */
export function sectionsOf(module: Uint8Array): Map<number, Uint8Array> {
  const reader = new WasmReader(module.subarray(HEADER_BYTES))
  const sections = new Map<number, Uint8Array>()
  while (!reader.isAtEnd) sections.set(reader.byte(), reader.sized())
  sections.delete(0)
  return sections
}

export interface WasmFunction {
  readonly body: Uint8Array
  /** Where its instructions start, after the declarations of its variables. */
  readonly start: number
  /** Its result, as a block type. */
  readonly result: number
  /** Whether it can be called through a pointer. */
  isInTable: boolean
  /** The functions of this module that it calls by name. */
  readonly callees: Set<WasmFunction>
  /** Its loops, returns, copies and fills. */
  readonly marks: Mark[]
}

export interface Mark {
  readonly op: number
  readonly start: number
  readonly end: number
  /** For a loop, whether it holds a call and a `switch`, at any depth. */
  hasCall: boolean
  hasSwitch: boolean
}

export function functionsOf(sections: ReadonlyMap<number, Uint8Array>): WasmFunction[] {
  const listIn = <T>(id: number, item: (reader: WasmReader) => T): T[] => {
    const reader = new WasmReader(sections.get(id) ?? Uint8Array.of(0))
    return reader.list(() => item(reader))
  }
  const resultOfType = listIn(Section.type, readResult)
  const results = listIn(Section.function, reader => resultOfType[reader.number()]!)
  const functions = listIn(Section.code, reader => reader.sized()).map((body, i): WasmFunction => {
    const reader = new WasmReader(body)
    reader.list(() => [reader.number(), reader.byte()])
    return { body, start: reader.at, result: results[i]!, isInTable: false, callees: new Set(), marks: [] }
  })
  // Imported functions come first in the numbering.
  const imported = listIn(Section.import, isFunctionImport).filter(Boolean).length
  const numbered = (index: number): WasmFunction | undefined =>
    index < imported ? undefined : functions[index - imported]
  for (const index of listIn(Section.element, readTableSegment).flat()) {
    const target = numbered(index)
    if (target) target.isInTable = true
  }
  for (const each of functions) readInstructions(each, numbered)
  return functions
}

function readInstructions(
  { body, start, callees, marks }: WasmFunction,
  numbered: (index: number) => WasmFunction | undefined
): void {
  const reader = new WasmReader(body)
  /** The blocks around the current instruction. Those that are not loops are null. */
  const open: (Mark | null)[] = []
  const loops: Mark[] = []
  for (reader.at = start; reader.at < body.length;) {
    const at = reader.at
    const op = reader.instruction()
    if (op === Op.call || op === Op.callIndirect) {
      const callee = op === Op.call && numbered(reader.callee)
      if (callee) callees.add(callee)
      for (const loop of loops) loop.hasCall = true
    } else if (op === Op.branchTable) for (const loop of loops) loop.hasSwitch = true
    else if (op === Op.block || op === Op.if) open.push(null)
    else if (op === Op.end && open.pop()) loops.pop()
    else if (op === Op.loop || op === Op.return || op >= Op.memoryCopy) {
      const mark = { op, start: at, end: reader.at, hasCall: false, hasSwitch: false }
      marks.push(mark)
      if (op !== Op.loop) continue
      open.push(mark)
      loops.push(mark)
    }
  }
}

function readResult(reader: WasmReader): number {
  reader.byte()
  reader.sized()
  const results = reader.sized()
  if (results.length > 1) throw new Error('The meter does not support functions with several results.')
  return results[0] ?? NO_RESULT
}

function isFunctionImport(reader: WasmReader): boolean {
  reader.sized()
  reader.sized()
  const kind = reader.byte()
  const [isFunction, isMemory] = [kind === 0, kind === 2]
  if (!isFunction && !isMemory) throw new Error('The meter supports only imported functions and memories.')
  const hasMaximum = isMemory && reader.byte() === 1
  reader.number()
  if (hasMaximum) reader.number()
  return isFunction
}

function readTableSegment(reader: WasmReader): number[] {
  if (reader.number() !== 0) throw new Error('The meter supports only active segments of the first table.')
  while (reader.instruction() !== Op.end);
  return reader.list(() => reader.number())
}
