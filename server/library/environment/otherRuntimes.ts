/**
 * Recognises Deno and Bun. They imitate Node.js well enough to load the package, but nodes and worker
 * threads then hang or fail with misleading errors.
 */
import type { Obstacle } from './testEnvironment.ts'

const RUNTIMES = { deno: 'Deno', bun: 'Bun' }

/** @param feature the call or command that needs Node.js */
export function runtimeObstacle(feature: string): Obstacle | null {
  for (const [key, name] of Object.entries(RUNTIMES))
    if (key in process.versions)
      return {
        code: 'unsupported-runtime',
        message: `${feature} needs Node.js, and does not work under ${name}. Install Node.js from nodejs.org, and run the program with node or npx.`
      }
  return null
}
