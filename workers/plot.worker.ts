/** The worker that generates and scans the proof-of-space plots of a tab's agent. */
import { expose } from 'comlink'
import { LISTENING } from '#shared/workers/retryingWorker'
import { PlotService } from '#node/runtime/plots/plotService'
import { yieldToEventLoop } from '#platform/yieldToEventLoop'
import { openPlotFolder } from '#platform/browser/plotFolder'
import { createGpuScanner } from '#tab/plots/gpuScanner'
import { createGpuPageGenerator } from '#tab/plots/gpuPages'
import { spawnPlotHelper } from '#tab/plots/plotHelper'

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
