import { readFileSync } from 'node:fs'

/** File descriptors that sockets must leave free for the store, the plots and the threads. */
const RESERVED_DESCRIPTORS = 256

/**
 * Returns how many sockets the process can open and still open files. Node has already raised its
 * limit as far as it may. Only on Linux is that sometimes less than a server uses.
 */
export function socketBudget(limits: string = readLimits()): number {
  const descriptors = Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Infinity)
  return Math.max(descriptors - RESERVED_DESCRIPTORS, Math.floor(RESERVED_DESCRIPTORS / 4))
}

function readLimits(): string {
  try {
    return readFileSync('/proc/self/limits', 'utf8')
  } catch {
    return ''
  }
}
