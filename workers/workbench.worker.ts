/** The worker that runs and attacks the protocols that users write. */
import { LISTENING } from '#shared/workers/retryingWorker'
import type { WorkbenchJob } from '#shared/workbench/workbench'
import { serveWorkbench } from '#platform/sandbox/serveWorkbench'

const serving = serveWorkbench(note => self.postMessage(note))
self.addEventListener('message', (event: MessageEvent<WorkbenchJob>) => void serving.then(serve => serve(event.data)))
self.postMessage(LISTENING)
