/** Starts the worker thread that creates and reads a server's plots. */
import { stat } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { MessageChannel, Worker } from 'node:worker_threads'
import type { MessagePort } from 'node:worker_threads'
import { wrap } from 'comlink'
import type { Endpoint } from 'comlink'
import type { SpaceCommand } from '#bridge/space'
import { HASH_BYTES } from '#core/crypto/hash'
import { LARGEST_PLOT_BYTES, PLOT_BYTES } from '#core/limits'
import { PAGE_LEAVES } from '#core/plots/leafFunctions'
import { plotFolderName } from '#node/plots/plotStorage'
import { leavesFor } from '#node/runtime/plots/plotService'
import type { PlotThread } from '#node/runtime/plots/plotService'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import type { OpenedPlots } from '#node/runtime/plots/minerLauncher'
import { printError } from '#platform/server/output'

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
  onlyIfExisting: boolean
): Promise<OpenedPlots | null> {
  if (onlyIfExisting && !(await stat(join(folder, plotFolderName(owner))).catch(() => null))) return null
  return { cores: availableParallelism(), maxPlotBytes: LARGEST_PLOT_BYTES, ...startPlotThread(folder) }
}

/** If the thread fails, every call to it rejects, and the rest of the process continues. */
export function startPlotThread(folder: string): { thread: PlotThread; end: () => void } {
  const { port1, port2 } = new MessageChannel()
  const data: PlotThreadData = { folder, port: port2 }
  const worker = new Worker(new URL('./plotEntry.mjs', import.meta.url), {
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
    printError(failure.message)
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

/**
 * Creates the plots that `--plot` asks for. Existing plots of the right size are reused, and
 * unfinished ones are resumed.
 * @param bytes the total size, which is split into several plots if it exceeds the largest plot
 *   size
 */
export async function ensurePlots(node: Pick<NodeRuntime, 'space'>, bytes: number): Promise<void> {
  const found = await node.space(null)
  if (!found.ok) return printError(`The plot could not be created. ${found.message}`)
  const { plots, sizes, countedBytes } = found.value
  const size = Math.min(bytes, sizes.at(-1) ?? bytes)
  const sameSize = plots.filter(({ leaves }) => leaves === leavesFor(size))
  const missingCount = Math.floor(bytes / size) - sameSize.length
  const commands: SpaceCommand[] = sameSize.flatMap(({ state, name }) =>
    state === 'waiting' ? [{ kind: 'resume', plot: name }] : []
  )
  if (missingCount > 0) commands.push({ kind: 'make', bytes: missingCount * size })
  for (const command of commands) {
    const result = await node.space(command)
    if (!result.ok) printError(`The plot could not be created. ${result.message}`)
  }
  if (countedBytes !== null && bytes > countedBytes)
    printError(
      `This room counts only ${countedBytes / PLOT_BYTES.min} MiB per agent when it selects proposers. The room's operator can raise the limit with --family spacetime,leavesPerOwner=${bytes / HASH_BYTES / PAGE_LEAVES}`
    )
}
