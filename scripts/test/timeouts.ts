/**
 * Scales test timeouts to the speed of the machine. Timeouts are written for an idle two-core
 * reference machine, and `scaledTimeout` extends them when a short benchmark shows that this
 * machine is slower or busier. Slow machines can then pass every test, and a test that hangs still
 * ends.
 */

/** The number of iterations in the benchmark. */
const BENCHMARK_STEPS = 40_000_000
/** How long the benchmark takes on the reference machine. */
const REFERENCE_MS = 50
/**
 * Caps the slowdown, so that a hanging test ends in reasonable time even on a very slow machine.
 */
const MAX_SLOWDOWN = 30
/**
 * An extra multiplier for all timeouts. `npm test` runs several processes per core, so each test
 * gets only part of a core.
 */
const CONTENTION_FACTOR = 3

/**
 * @returns how many times slower this machine currently is than the reference, from 1 to
 * MAX_SLOWDOWN
 */
function measureSlowdown(): number {
  const started = performance.now()
  let value = 1
  // Use only 32-bit integer operations. With an addition, the engine sometimes switches to floating
  // point and takes five times as long.
  for (let step = 0; step < BENCHMARK_STEPS; step++) value = Math.imul(value ^ step, 31)
  // Using the value stops the compiler from optimising the loop away.
  const elapsedMs = performance.now() - started + (value === 0.5 ? 1 : 0)
  return Math.min(MAX_SLOWDOWN, Math.max(1, elapsedMs / REFERENCE_MS))
}

/**
 * Returns the slowdown factor. It is measured once per run, and child processes inherit it through
 * the environment.
 */
export function machineSlowdown(): number {
  process.env.QUORUMBLE_PACE ??= measureSlowdown().toFixed(1)
  return Number(process.env.QUORUMBLE_PACE)
}

/**
 * @param ms a generous timeout for the reference machine
 * @returns the equivalent timeout for this machine
 */
export const scaledTimeout = (ms: number): number => Math.ceil(ms * machineSlowdown() * CONTENTION_FACTOR)
