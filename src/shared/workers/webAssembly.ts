/**
 * Detects whether WebAssembly is usable. The node, the simulator and the proof checker all need it:
 * their SSZ libraries compile a SHA-256 module as soon as they are imported.
 */

/**
 * Why WebAssembly is unusable: the browser has `disabled` it, or the host's content security policy
 * has `blocked` it.
 */
export type WebAssemblyProblem = 'disabled' | 'blocked'

/**
 * The smallest valid WebAssembly module, which consists of only the magic number and the version.
 */
const EMPTY_MODULE = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0)

/** @returns null if WebAssembly works */
export function webAssemblyProblem(): WebAssemblyProblem | null {
  if (typeof WebAssembly === 'undefined') return 'disabled'
  try {
    return new WebAssembly.Module(EMPTY_MODULE) instanceof WebAssembly.Module ? null : 'disabled'
  } catch {
    return 'blocked'
  }
}

/**
 * The error message for each WebAssembly problem, with its cause and remedy. Callers without their
 * own error screen, such as the console, use these messages.
 */
export const WEB_ASSEMBLY_MESSAGES: Record<WebAssemblyProblem, string> = {
  disabled:
    'WebAssembly is switched off in this browser. Exclude this site from Lockdown Mode or a similar security setting, then reload.',
  blocked:
    "This site's content security policy blocks WebAssembly. Its operator must add 'wasm-unsafe-eval' to script-src."
}
