/** Runs a user's protocol in a worker thread that exposes nothing but the sandboxed interpreter. */
import { parentPort } from 'node:worker_threads'
import { serveWorkbench } from '#platform/sandbox/serveWorkbench'

// The port queues jobs until it has a listener. This is not awaited, because Node can abort if a thread is
// terminated while its module waits at the top level.
void serveWorkbench(note => parentPort?.postMessage(note)).then(serve => parentPort?.on('message', serve))
