/** The worker that runs and attacks the protocols that users write. */
import { LISTENING } from '#bridge/workers/retryingWorker'
import type { WorkbenchJob } from '#bridge/workbench/workbench'
import { serveWorkbench } from '#platform/sandbox/serveWorkbench'

const serving = serveWorkbench(note => self.postMessage(note))
self.addEventListener('message', (event: MessageEvent<WorkbenchJob>) => void serving.then(serve => serve(event.data)))
self.postMessage(LISTENING)
