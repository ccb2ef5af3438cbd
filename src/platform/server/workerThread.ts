/**
 * Adapts a Node worker thread for use as the server's compute thread
 * (core/crypto/computeThread.ts).
 */
import { Worker } from 'node:worker_threads'
import type { Thread, ThreadEvents } from '#core/crypto/computeThread'

/**
 * @param entry the thread's entry module
 * @returns a function that starts the thread
 */
export function workerThreadStarter(entry: URL): (events: ThreadEvents) => Thread {
  return events => {
    // A thread fails to start with some of the options that it would inherit, such as --input-type.
    const worker = new Worker(entry, { execArgv: [] })
    // An idle thread must not keep the process alive.
    worker.unref()
    worker.on('message', (verdicts: Uint8Array) => events.answered(verdicts))
    worker.on('error', () => events.failed())
    worker.on('exit', () => events.failed())
    return { post: bytes => worker.postMessage(bytes, [bytes.buffer]), end: () => void worker.terminate() }
  }
}
