/** The worker that generates and scans the plots of a tab's agent. */
import { expose } from 'comlink'
import { PlotService } from '../src/node/plots/plotService'
import { yieldToEventLoop } from '../src/platform/breathe'
import { openPlotFolder } from '../src/platform/browser/plotFolder'
import { createGpuScanner } from '../src/tab/gpuLooker'
import { createGpuPageGenerator } from '../src/tab/gpuPages'
import { spawnPlotHelper } from '../src/tab/plotHelper'

expose(new PlotService({ folderOf: openPlotFolder, yieldToEventLoop, now: () => performance.now(), spawnHelper: spawnPlotHelper, gpuGenerator: createGpuPageGenerator, gpuScanner: createGpuScanner }))
