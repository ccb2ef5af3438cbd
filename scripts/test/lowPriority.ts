/** Lets work that needs no real time use the CPU that the other tests leave idle. */
import { fileURLToPath } from 'node:url'

/**
 * How much longer such work may take than at ordinary priority. The scheduler can give it less
 * than that for a while, but the other tests mostly wait.
 */
export const LOW_PRIORITY_SLOWDOWN = 4

/** Wraps a command for `runCommand`. */
export const withLowPriority = (command: string[]): string[] => [
  process.execPath,
  fileURLToPath(new URL('runAtLowPriority.ts', import.meta.url)),
  ...command
]
