/** The worker that runs a tab's simulator. */
import { expose } from 'comlink'
import { LISTENING } from '#shared/workers/retryingWorker'
import { answerPings } from '#shared/workers/workerWatch'
import { systemClock } from '#platform/systemClock'
import { SimService } from '#sim/service/simService'
import type { SimPlatform } from '#sim/engine/simulation'
import { createTabComputeThread } from '#tab/computeThread'
import { nextTask } from '#tab/nextTask'
import { openScripts } from '#tab/openScripts'

const platform = async (): Promise<SimPlatform> => ({
  fastVerify: null,
  openVerifierThread: () => createTabComputeThread(true)
})

/** Loaded on demand, because the sandbox is half a megabyte and only user-written rules need it. */
const openSandbox = async () => (await import('#platform/sandbox/quickjs')).openSandbox()

// Report unhandled rejections to the page as worker errors. Otherwise a failure between two calls
// would stop the simulation silently.
self.addEventListener('unhandledrejection', ({ reason }) => reportError(reason))

answerPings(self)
expose(new SimService(platform, systemClock, openSandbox, { fastVerify: null, scripts: openScripts(), nextTask }))
self.postMessage(LISTENING)
