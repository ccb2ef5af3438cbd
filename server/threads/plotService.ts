/** Runs in the server's plot thread and exposes a `PlotService` that stores plots on disk. */
import { join } from 'node:path'
import { workerData } from 'node:worker_threads'
import { expose } from 'comlink'
import { plotFolderName } from '#node/plots/plotStorage'
import { PlotService } from '#node/runtime/plots/plotService'
import { yieldToEventLoop } from '#platform/yieldToEventLoop'
import { openPlotFolder } from '#platform/server/plotFolder'
import { startPlotThread } from './plotThread.ts'
import type { PlotThreadData } from './plotThread.ts'
import { consoleReporter } from '#platform/server/output'

const { folder, port } = workerData as PlotThreadData
const folderOf = (owner: Uint8Array) => openPlotFolder(join(folder, plotFolderName(owner)))
const none = async () => null
expose(
  new PlotService({
    folderOf,
    yieldToEventLoop,
    now: () => performance.now(),
    spawnHelper: () => startPlotThread(folder, consoleReporter),
    gpuGenerator: none,
    gpuScanner: none
  }),
  port
)
