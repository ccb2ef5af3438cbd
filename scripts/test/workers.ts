import { availableParallelism, totalmem } from 'node:os'

/** The memory to allow for one process. Type checking and simulations need the most. */
const BYTES_PER_PROCESS = 2 * 2 ** 30
/** The timeouts assume two processes, so even the smallest machine runs that many. */
const MIN_PROCESSES = 2
/** Each test process loads the whole code again, so further ones would gain little. */
const MAX_PROCESSES = 8

// In a container, `totalmem` reports the host's memory.
const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || Infinity)
const affordable = Math.min(availableParallelism(), Math.floor(memoryBytes / BYTES_PER_PROCESS))

/** How many processes the unit tests or the checks run at once. */
export const WORKERS = Math.max(MIN_PROCESSES, Math.min(MAX_PROCESSES, affordable))
