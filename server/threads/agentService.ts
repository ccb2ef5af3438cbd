/**
 * Runs a user's agent script in a worker thread that exposes nothing but the sandboxed interpreter.
 */
import { parentPort } from 'node:worker_threads'
import { serveSandbox } from '#platform/sandbox/serve'
import type { SandboxJob } from '#platform/sandbox/serve'

const serving = serveSandbox(note => parentPort?.postMessage(note))
parentPort?.on('message', (job: SandboxJob) => void serving.then(serve => serve(job)))
