/** Instantiates the WebAssembly modules that assembler.ts generates. */

/**
 * The part of the WebAssembly API that we use. It is declared here because the core depends on
 * neither DOM nor Node types.
 */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object
  Instance: new (module: object) => { exports: object }
}

export type WasmExports<Functions> = Functions & { memory: { buffer: ArrayBuffer } }

/** @throws if the browser does not support an instruction, as older browsers do for SIMD */
export const instantiate = <Functions = { run: (argument: number) => void }>(
  bytes: Uint8Array
): WasmExports<Functions> => new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports as WasmExports<Functions>
