/** The worker that generates and scans the proof-of-space plots of a tab's agent. */
import { expose } from 'comlink'
import { LISTENING } from '../src/bridge/workers/retryingWorker'
import { PlotService } from '../src/node/runtime/plots/plotService'
import { yieldToEventLoop } from '../src/platform/yieldToEventLoop'
import { openPlotFolder } from '../src/platform/browser/plotFolder'
import { createGpuScanner } from '../src/tab/plots/gpuScanner'
import { createGpuPageGenerator } from '../src/tab/plots/gpuPages'
import { spawnPlotHelper } from '../src/tab/plots/plotHelper'

expose(
  new PlotService({
    folderOf: openPlotFolder,
    yieldToEventLoop,
    now: () => performance.now(),
    spawnHelper: spawnPlotHelper,
    gpuGenerator: createGpuPageGenerator,
    gpuScanner: createGpuScanner
  })
)
self.postMessage(LISTENING)
