/** The worker that generates and scans the plots of a tab's agent. */
import { expose } from 'comlink'
import { PlotService } from '../src/node/plots/plotService'
import { breathe } from '../src/platform/breathe'
import { openPlotFolder } from '../src/platform/browser/plotFolder'
import { gpuLooker } from '../src/tab/gpuLooker'
import { gpuPages } from '../src/tab/gpuPages'
import { anotherLikeThis } from '../src/tab/plotHelper'

expose(new PlotService({ folderOf: openPlotFolder, breathe, now: () => performance.now(), another: anotherLikeThis, card: gpuPages, cardLooker: gpuLooker }))
