/**
 * Spawns additional workers for proof-of-space plots when the user allows the tab to use more
 * threads.
 */
import { wrap } from 'comlink'
import { TrustedWorker as Worker } from '#shared/workers/trustedWorker'
import type { HelperThread, PlotThread } from '#node/runtime/plots/plotService'

/** Starts another instance of the current worker script. Must be called from the plot worker. */
export function spawnPlotHelper(): HelperThread {
  const worker = new Worker(new URL(self.location.href), { type: 'module', name: 'quorumble pages' })
  const failed = new Promise<never>((_, reject) =>
    worker.addEventListener('error', () => reject(new Error('The plot helper thread failed.')), { once: true })
  )
  // Avoid an unhandled rejection if the worker fails while no call is pending.
  failed.catch(() => undefined)
  const { pages, scan } = wrap<PlotThread>(worker)
  return {
    thread: {
      pages: (...args) => Promise.race([pages(...args), failed]),
      scan: (...args) => Promise.race([scan(...args), failed])
    },
    end: () => worker.terminate()
  }
}
