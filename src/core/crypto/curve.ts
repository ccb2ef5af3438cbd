/** Chooses the curve implementation that verifies signatures and VRF proofs. */
import { HAS_WASM_FIELD } from './field.ts'
import { NOBLE_CURVE } from './publicCurve.ts'
import { createWasmCurve } from './wasmCurve.ts'

/** Both implementations return the same bytes for every input; WebAssembly is only faster. */
export const curve = HAS_WASM_FIELD ? createWasmCurve() : NOBLE_CURVE
