/** The simulator of a tab, in its own thread. */
import { expose } from 'comlink'
import { LISTENING } from '../src/bridge/surelyWorker'
import { systemClock } from '../src/platform/systemClock'
import { SimService } from '../src/sim/service/simService'
import type { SimPlatform } from '../src/sim/simulation'
import { tabComputeThread } from '../src/tab/computeThread'

const platform = async (): Promise<SimPlatform> => ({ fastVerify: null, openJudge: () => tabComputeThread(true) })

/** Half a megabyte that only somebody's own rules need. */
const openSandbox = async () => (await import('../src/platform/sandbox/quickjs')).openSandbox()

// What fails between two calls of the page would stop the show without a word: this way the page hears that its worker has failed.
self.addEventListener('unhandledrejection', ({ reason }) => reportError(reason))

expose(new SimService(platform, systemClock, openSandbox))
self.postMessage(LISTENING)
