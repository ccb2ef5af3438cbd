/**
 * Runs a function after the current task. Node first also reads the other sockets that have data. A
 * timer would be slower there: on Windows, even one of 0 ms can take 15 ms.
 */
export const afterThisTask: (run: () => void) => unknown =
  (globalThis as { setImmediate?: (run: () => void) => unknown }).setImmediate ?? setTimeout
