/** Decides how many processes the tests and the checks run at once. */
import { availableParallelism, totalmem } from 'node:os'

/** The memory to allow for one process. Type checking and simulations need the most. */
const BYTES_PER_PROCESS = 2 * 2 ** 30
/** The timeouts assume two processes, so even the smallest machine runs that many. */
const MIN_PROCESSES = 2
/** Each test process loads the whole code again, so further ones would gain little. */
const MAX_PROCESSES = 10
/** The unit tests get this share of the processes while the checks run beside them. */
const UNIT_SHARE = 0.75

/**
 * @returns the number of jobs that may run at
 * once, of Vitest's workers, and of jobs that may run beside those workers
 */
export function workersFor(cores: number, memoryBytes: number): { total: number; unit: number; besideUnit: number } {
  const total = Math.max(MIN_PROCESSES, Math.min(MAX_PROCESSES, cores, Math.floor(memoryBytes / BYTES_PER_PROCESS)))
  const unit = Math.ceil(total * UNIT_SHARE)
  return { total, unit, besideUnit: Math.max(1, total - unit) }
}

// In a container, `totalmem` reports the host's memory.
export const WORKERS = workersFor(availableParallelism(), Math.min(totalmem(), process.constrainedMemory() || Infinity))
