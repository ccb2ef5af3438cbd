/** Runs a user's protocol in a worker thread that exposes nothing but the sandboxed interpreter. */
import { parentPort } from 'node:worker_threads'
import { serveWorkbench } from '#platform/sandbox/serveWorkbench'

// The port queues jobs until it has a listener.
parentPort?.on('message', await serveWorkbench(note => parentPort?.postMessage(note)))
