/** Implements `--plot`, the total size of an agent's plots. It adds plots, and never deletes one. */
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { PlotView, SpaceView } from '#shared/space'
import { HASH_BYTES } from '#core/crypto/hash'
import { fromHex } from '#core/encoding/bytes'
import { MAX_PLOTS_PER_OWNER, PLOT_BYTES } from '#core/limits'
import { PAGE_LEAVES } from '#core/plots/leafFunctions'
import { plotFolderName } from '#node/plots/plotStorage'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import type { Reporter } from '../reporter.ts'

/** The pause before a plot that was refused, as on a full disk, is requested again. */
const RETRY_INTERVAL_MS = 5000
/** One of an agent's registrations belongs to its automatic plot, which has no file. */
const MAX_PLOT_FILES = MAX_PLOTS_PER_OWNER - 1

type PlottingNode = Pick<NodeRuntime, 'space' | 'status'>

export const isPlotFolderName = (name: string): boolean => /^plots-[0-9a-f]{16}$/.test(name)

const inMiB = (bytes: number): number => Math.round(bytes / PLOT_BYTES.min)
/** An unfinished plot counts in full, and an unreadable one not at all. */
const sizeOf = ({ leaves }: PlotView): number => leaves * HASH_BYTES
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0)

/**
 * Starts the plots that are missing from a total of `bytes`, and tells the operator if the total will differ.
 * If the disk refuses a plot, it keeps trying in the background until the node stops.
 * @param parent the folder that holds a plot folder for each key
 */
export async function ensurePlots(node: PlottingNode, bytes: number, parent: string, report: Reporter): Promise<void> {
  const ownName = plotFolderName(fromHex(node.status().publicKey)!)
  const folder = join(parent, ownName)
  const failure = await addMissingPlots(node, bytes)
  const found = await node.space(null)
  if (!found.ok) return report.warn(`The plots in ${folder} cannot be used. ${found.message}`)
  if (failure !== null) {
    report.warn(`A plot cannot be created in ${folder}. ${failure} The node keeps trying.`)
    void keepTrying(node, bytes)
  }
  const notices = [
    excessNotice(found.value, bytes, folder),
    shortfallNotice(found.value, bytes, folder),
    uncountedNotice(found.value, bytes),
    ...(await otherKeysNotices(parent, ownName))
  ]
  for (const notice of notices) if (notice !== null) report.warn(notice)
}

/** @returns the reason for the first refusal, or null if there was none */
async function addMissingPlots(node: PlottingNode, bytes: number): Promise<string | null> {
  const before = await node.space(null)
  if (!before.ok) return before.message
  // Until a command has opened its plot folder, a node reports a tab's smaller sizes. This one changes nothing.
  const found = await node.space({ kind: 'scan', how: before.value.scan })
  if (!found.ok) return found.message
  for (const size of missingSizes(found.value, bytes)) {
    const made = await node.space({ kind: 'make', bytes: size })
    if (!made.ok) return made.message
  }
  return null
}

async function keepTrying(node: PlottingNode, bytes: number): Promise<void> {
  do await sleep(RETRY_INTERVAL_MS, undefined, { ref: false })
  while ((await node.space(null)).ok && (await addMissingPlots(node, bytes)) !== null)
}

/** Returns the fewest plots that make up the total, largest first, as far as the agent may have more plots. */
function missingSizes({ plots, sizes }: SpaceView, bytes: number): number[] {
  const missing: number[] = []
  let left = bytes - sum(plots.map(sizeOf))
  for (const size of sizes.toReversed())
    for (; size <= left && plots.length + missing.length < MAX_PLOT_FILES; left -= size) missing.push(size)
  return missing
}

function excessNotice({ plots }: SpaceView, bytes: number, folder: string): string | null {
  const total = sum(plots.map(sizeOf))
  if (total <= bytes) return null
  const surplus: PlotView[] = []
  let kept = 0
  for (const plot of plots.toSorted((a, b) => b.leaves - a.leaves))
    if (kept + sizeOf(plot) <= bytes) kept += sizeOf(plot)
    else surplus.push(plot)
  const refill = kept < bytes ? ` The next start then creates the missing ${inMiB(bytes - kept)} MiB.` : ''
  return `${folder} holds ${inMiB(total)} MiB of plots, which is more than --plot ${inMiB(bytes)}. The node keeps and uses all of them. To free the space, stop it and delete ${listOf(surplus)}.${refill}`
}

function shortfallNotice(view: SpaceView, bytes: number, folder: string): string | null {
  const reachable = sum([...view.plots.map(sizeOf), ...missingSizes(view, bytes)])
  if (reachable >= bytes) return null
  const largest = view.sizes.at(-1)!
  const smaller = view.plots.filter(plot => sizeOf(plot) < largest)
  const remedy =
    smaller.length > 1
      ? `To make way for larger ones, stop the node and delete ${listOf(smaller)}.`
      : `Give --plot ${inMiB(reachable)}.`
  return `${folder} gets only ${inMiB(reachable)} of the ${inMiB(bytes)} MiB that --plot asks for, because an agent can have ${MAX_PLOT_FILES} plots, each a power of two up to ${inMiB(largest)} MiB. ${remedy}`
}

const listOf = (plots: readonly PlotView[]): string =>
  plots.map(plot => `${plot.name} (${inMiB(sizeOf(plot))} MiB)`).join(', ')

function uncountedNotice({ countedBytes }: SpaceView, bytes: number): string | null {
  if (countedBytes === null || bytes <= countedBytes) return null
  return `This room counts only ${countedBytes / PLOT_BYTES.min} MiB per agent when it selects proposers. The room's operator can raise the limit with --family spacetime,leavesPerOwner=${bytes / HASH_BYTES / PAGE_LEAVES}`
}

/** A server gets a new key with each new room, and the plots of its earlier keys stay on the disk. */
async function otherKeysNotices(parent: string, ownName: string): Promise<string[]> {
  const names = await readdir(parent).catch(() => [])
  const notices: string[] = []
  for (const name of names.filter(each => isPlotFolderName(each) && each !== ownName)) {
    const folder = join(parent, name)
    const mebibytes = inMiB(await bytesIn(folder).catch(() => 0))
    if (mebibytes > 0)
      notices.push(
        `${folder} holds another ${mebibytes} MiB of plots, which belong to a different key, such as that of an earlier room. Delete that folder unless you will use the key again.`
      )
  }
  return notices
}

async function bytesIn(folder: string): Promise<number> {
  const files = await Promise.all((await readdir(folder)).map(name => stat(join(folder, name))))
  return sum(files.map(({ size }) => size))
}
