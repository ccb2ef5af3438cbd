/** The parts of WebAssembly that the sandbox uses. They are declared here because Node's type library lacks them. */

export interface WasmMemory {
  readonly buffer: ArrayBuffer
  grow(pages: number): number
}

export interface WasmGlobal {
  value: number
}

export type WasmImports = Record<string, Record<string, unknown>>

/** A compiled module. */
export type WasmModule = object

export const wasm = (globalThis as unknown as { WebAssembly: Api }).WebAssembly

interface Api {
  Memory: new (limits: { initial: number; maximum: number }) => WasmMemory
  RuntimeError: new () => Error
  compile(bytes: Uint8Array): Promise<WasmModule>
  instantiate(module: WasmModule, imports: WasmImports): Promise<{ exports: Record<string, unknown> }>
}
