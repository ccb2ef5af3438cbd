/** Starts the worker that manages a tab's proof-of-space plots. */
import { wrap } from 'comlink'
import { RetryingWorker } from '#shared/workers/retryingWorker'
import { TrustedWorker as Worker } from '#shared/workers/trustedWorker'
import { PLOT_BYTES } from '#core/limits'
import type { PlotThread } from '#node/runtime/plots/plotService'
import type { OpenedPlots } from '#node/runtime/plots/minerLauncher'
import { hasPlots } from '#platform/browser/plotFolder'

export { removePlots } from '#platform/browser/plotFolder'

/** @param onlyIfStored if true, returns null unless this agent already has plots in this browser */
export async function openPlots(owner: Uint8Array, onlyIfStored: boolean): Promise<OpenedPlots | null> {
  if (onlyIfStored && !(await hasPlots(owner))) return null
  const worker = new RetryingWorker(
    () =>
      new Worker(new URL('../../../workers/plot.worker.ts', import.meta.url), {
        type: 'module',
        name: 'quorumble plots'
      })
  )
  return {
    cores: navigator.hardwareConcurrency,
    maxPlotBytes: PLOT_BYTES.max,
    thread: wrap<PlotThread>(worker),
    end: () => worker.terminate()
  }
}
