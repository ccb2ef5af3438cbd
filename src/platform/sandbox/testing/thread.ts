/**
 * Runs the sandbox in a Node worker thread, straight from source. This is the test equivalent of
 * agent.worker.ts.
 */
import { parentPort } from 'node:worker_threads'
import { serveSandbox } from '../serve.ts'
import type { SandboxJob } from '../serve.ts'

const serving = serveSandbox(note => parentPort?.postMessage(note))
parentPort?.on('message', (job: SandboxJob) => void serving.then(serve => serve(job)))
