/** Starts the worker thread that creates and reads a server's plots. */
import { stat } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { MessageChannel, Worker } from 'node:worker_threads'
import type { MessagePort } from 'node:worker_threads'
import { wrap } from 'comlink'
import type { Endpoint } from 'comlink'
import { LARGEST_PLOT_BYTES } from '#core/limits'
import { plotFolderName } from '#node/plots/plotStorage'
import type { PlotThread } from '#node/runtime/plots/plotService'
import type { OpenedPlots } from '#node/runtime/plots/minerLauncher'
import type { Reporter } from '../reporter.ts'

/** How often the plots are checked for problems, and a full disk for free space. */
const WATCH_INTERVAL_MS = 2000

/** The `workerData` of the plot thread. */
export interface PlotThreadData {
  folder: string
  port: MessagePort
}

/**
 * @param folder the server's data folder
 * @param onlyIfExisting return null unless this agent already has a plot folder there
 */
export async function openServerPlots(
  folder: string,
  owner: Uint8Array,
  onlyIfExisting: boolean,
  report: Reporter
): Promise<OpenedPlots | null> {
  const ownFolder = join(folder, plotFolderName(owner))
  if (onlyIfExisting && !(await stat(ownFolder).catch(() => null))) return null
  const { thread, end } = startPlotThread(folder, report)
  const stopWatching = watchPlots(thread, ownFolder, report)
  return {
    cores: availableParallelism(),
    maxPlotBytes: LARGEST_PLOT_BYTES,
    thread,
    end() {
      stopWatching()
      end()
    }
  }
}

/**
 * Does what a tab leaves to its user: it reports each problem of a plot once, and continues after a full disk.
 * @returns a function that stops watching
 */
function watchPlots(thread: PlotThread, folder: string, report: Reporter): () => void {
  const reported = new Map<string, string>()
  const check = async (): Promise<void> => {
    for (const { name, state, problem } of await thread.plots()) {
      const path = join(folder, name)
      if (problem !== null && problem !== reported.get(name)) report.warn(`${path}: ${problem}`)
      if (problem !== null) reported.set(name, problem)
      else if (state === 'whole' && reported.delete(name)) report.warn(`${path} is now ready for use.`)
    }
    await thread.resumeIfSpace()
    timer.refresh()
  }
  // A thread that fails reports that itself.
  const timer = setTimeout(() => void check().catch(() => undefined), WATCH_INTERVAL_MS).unref()
  return () => clearTimeout(timer)
}

/** If the thread fails, every call to it rejects, and the rest of the process continues. */
export function startPlotThread(folder: string, report: Reporter): { thread: PlotThread; end: () => void } {
  const { port1, port2 } = new MessageChannel()
  const data: PlotThreadData = { folder, port: port2 }
  const worker = new Worker(new URL('./plotService.ts', import.meta.url), {
    workerData: data,
    transferList: [port2],
    execArgv: []
  })
  // The plot thread alone must not keep the process alive.
  worker.unref()
  port1.unref()
  // Adapt Node's MessagePort to the browser-style interface that Comlink expects.
  const endpoint: Endpoint = {
    postMessage: message => port1.postMessage(message),
    addEventListener: (_type, listener) =>
      port1.on('message', (data: unknown) => (listener as unknown as (event: { data: unknown }) => void)({ data })),
    removeEventListener: () => undefined
  }
  const { thread, fail } = failable(wrap<PlotThread>(endpoint))
  worker.on('error', ({ message }) => {
    const failure = new Error(`The plot thread has failed (${message}). Restart this node to use its plots again.`)
    report.warn(failure.message)
    fail(failure)
  })
  return { thread, end: () => void worker.terminate() }
}

/** Comlink never settles a call to a thread that has died. After `fail`, such calls reject. */
function failable(remote: PlotThread): { thread: PlotThread; fail: (failure: Error) => void } {
  const waiting = new Set<(failure: Error) => void>()
  let failure: Error | null = null
  const call = (method: keyof PlotThread, args: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (failure !== null) return reject(failure)
      waiting.add(reject)
      const result = Reflect.apply(remote[method], undefined, args) as Promise<unknown>
      void result.then(resolve, reject).finally(() => waiting.delete(reject))
    })
  const thread = new Proxy({} as PlotThread, {
    get: (_, method: keyof PlotThread | 'then') =>
      method === 'then' ? undefined : (...args: unknown[]) => call(method, args)
  })
  const fail = (error: Error): void => {
    failure = error
    for (const reject of waiting) reject(error)
    waiting.clear()
  }
  return { thread, fail }
}
