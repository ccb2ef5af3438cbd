/** Modules of assembler.ts at work. */

/** The little of WebAssembly that is used; it belongs to no runtime's library in particular. */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object
  Instance: new (module: object) => { exports: object }
}

export type Running<Functions> = Functions & { memory: { buffer: ArrayBuffer } }

/** @throws where the browser does not know an instruction: vectors are younger than the rest */
export const instantiate = <Functions = { run: (argument: number) => void }>(bytes: Uint8Array): Running<Functions> =>
  new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports as Running<Functions>
