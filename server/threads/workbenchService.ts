/** Runs a user's protocol in a worker thread that exposes nothing but the sandboxed interpreter. */
import { parentPort } from 'node:worker_threads'
import { serveWorkbench } from '#platform/sandbox/serveWorkbench'

// The port queues jobs until it has a listener. workbenchEntry.mjs says why this is not awaited.
void serveWorkbench(note => parentPort?.postMessage(note)).then(serve => parentPort?.on('message', serve))
