/**
 * Meters the interpreter when Node runs the sources, which takes about a tenth of a second and leaves no file that could
 * go stale. Builds replace this module with one that loads the finished file (scripts/build/meteredInterpreter.ts).
 */
import { addMeter } from './metering/addMeter.ts'

/** Declared here because this folder also compiles for browsers. */
declare const process: {
  getBuiltinModule(name: 'node:module'): { createRequire(from: string): { resolve(name: string): string } }
  getBuiltinModule(name: 'node:fs/promises'): { readFile(path: string): Promise<Uint8Array> }
}

export async function interpreterCode(): Promise<Uint8Array> {
  const packages = process.getBuiltinModule('node:module').createRequire((import.meta as { url: string }).url)
  const files = process.getBuiltinModule('node:fs/promises')
  return addMeter(new Uint8Array(await files.readFile(packages.resolve('@jitl/quickjs-wasmfile-release-sync/wasm'))))
}
