/**
 * Benchmarks proof of disk space: generating a plot (the precomputed data), scanning it for the
 * best proof, and recomputing its entries instead of storing them.
 */
import { mkdtempDisposable } from 'node:fs/promises'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { MessageChannel, Worker } from 'node:worker_threads'
import { wrap } from 'comlink'
import sodium from 'libsodium-wrappers-sumo'
import { plotPages } from '#core/plots/pages'
import { MemoryFolder } from '#node/runtime/plots/memoryFolder'
import { PlotFile } from '#node/runtime/plots/plotFile'
import type { LeafScanner, PageGenerator } from '#node/runtime/plots/plotFile'
import type { PlotThread } from '#node/runtime/plots/plotService'
import { openPlotFolder } from '#platform/server/plotFolder'
import { timeInterleaved, timeInterleavedAsync } from './measure.ts'
import { formatDuration, formatRatio } from './report.ts'
import type { Report } from './report.ts'

const BUDGET_MS = 8_000
/**
 * The number of plot pages computed per round, which is about 10 ms of work for each
 * implementation.
 */
const PAGES = 64
/** The number of leaves (entries) in the largest plot, which is 64 MiB. */
const LEAVES = 1 << 21
/** The number of plot pages that one thread generates. */
const PART_PAGES = 1024

const owner = new Uint8Array(32).fill(1)
const seed = new Uint8Array(32).fill(2)
const neverCancel = async (): Promise<boolean> => false

/**
 * Runs the baseline for plot generation: one call to libsodium's scrypt per plot page, with the
 * same table size as the plot's own function.
 */
function scryptWithLibsodium(): void {
  for (let page = 0; page < PAGES; page++) sodium.crypto_pwhash_scryptsalsa208sha256_ll(owner, seed, 512, 2, 1, 256)
}

/** Starts a plot worker thread like the server's. */
function startPlotThread(folder: string): { thread: PlotThread; end: () => void } {
  const { port1, port2 } = new MessageChannel()
  const worker = new Worker(new URL('../server/threads/plotService.ts', import.meta.url), {
    workerData: { folder, port: port2 },
    transferList: [port2]
  })
  return { thread: wrap<PlotThread>(port1), end: () => (port1.close(), void worker.terminate()) }
}

/** @returns the time per page with `count` threads, in ms */
async function timeGeneration(count: number, folder: string): Promise<number> {
  const threads = Array.from({ length: count }, () => startPlotThread(folder))
  const generators = threads.map(
    ({ thread }): PageGenerator =>
      (...wanted) =>
        thread.pages(...wanted)
  )
  const round = async (): Promise<void> => {
    await Promise.all(generators.map(async generate => generate(owner, seed, 0, PART_PAGES)))
  }
  const [ms = NaN] = await timeInterleavedAsync([round], BUDGET_MS / 4)
  for (const thread of threads) thread.end()
  return ms / (count * PART_PAGES)
}

/** Times scans of the same plot on disk and in memory. */
async function timeScans(
  folder: string,
  pageMs: number
): Promise<{ disk: number; memory: number; twoThreads: number; computed: number }> {
  const onDisk = await PlotFile.begin(await (await openPlotFolder(folder)).open('bench.plot'), {
    owner,
    seed,
    leaves: LEAVES
  })
  await onDisk.make(neverCancel)
  const memory = new MemoryFolder()
  const copy = await memory.open('bench.plot')
  for (let at = 0; at < onDisk.bytes; at += 1 << 20) await copy.write(at, await onDisk.handle.read(at, 1 << 20))
  const inMemory = await PlotFile.open(copy)
  let challenge = new Uint8Array(32)
  const scan = (plot: PlotFile, scanners?: LeafScanner[]) => async (): Promise<void> => {
    await plot.answer(challenge, neverCancel, 0, { kind: 'full' }, scanners)
  }
  const threads = [startPlotThread(folder), startPlotThread(folder)]
  const scanners = threads.map(
    ({ thread }): LeafScanner =>
      (...wanted) =>
        thread.scan(...wanted)
  )
  const [disk = NaN, fromMemory = NaN, twoThreads = NaN] = await timeInterleavedAsync(
    [scan(onDisk), scan(inMemory), scan(onDisk, scanners)],
    BUDGET_MS,
    round => {
      challenge = new Uint8Array(32).fill(round + 3)
    }
  )
  for (const thread of threads) thread.end()
  await onDisk.handle.close()
  return { disk, memory: fromMemory, twoThreads, computed: (pageMs * LEAVES) / 8 }
}

export async function plots(): Promise<Report> {
  await sodium.ready
  await using folder = await mkdtempDisposable(join(tmpdir(), 'quorumble-bench-'))
  const [own = NaN, library = NaN] = timeInterleaved(
    [() => plotPages(owner, seed, 0, PAGES), scryptWithLibsodium],
    BUDGET_MS
  ).map(ms => ms / PAGES)
  const [one, two] = [await timeGeneration(1, folder.path), await timeGeneration(2, folder.path)]
  const { disk, memory, twoThreads, computed } = await timeScans(folder.path, own)
  return {
    title: `Plots of ${LEAVES / 32_768} MiB`,
    ratioOf: 'comparison',
    rows: [
      {
        what: 'generating a page of eight leaves',
        absolute: formatDuration(own),
        ratio: `${formatRatio(library / own)} as fast as libsodium`
      },
      {
        what: `generating on two threads (${availableParallelism()} cores)`,
        absolute: formatDuration(two),
        ratio: `${formatRatio(one / two)} as fast as one`
      },
      {
        what: 'scanning from disk',
        absolute: formatDuration(disk),
        ratio: `${formatRatio(memory / disk)} as fast as from memory`
      },
      {
        what: 'scanning on two threads',
        absolute: formatDuration(twoThreads),
        ratio: `${formatRatio(disk / twoThreads)} as fast as one`
      },
      {
        what: 'recomputing all leaves instead',
        absolute: formatDuration(computed),
        ratio: `${formatRatio(computed / disk)} the time of a scan`
      }
    ]
  }
}
