/**
 * The miner's record of its last run: its plots, and where they and its key were. An empty mount point looks
 * like a first run, so only this record can tell that a drive is missing.
 */
import { accessSync, constants, statSync } from 'node:fs'
import { mkdir, readFile } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import * as v from 'valibot'
import { parseJson } from '#shared/parse'
import type { SpaceView } from '#shared/space'
import { writeUserFile } from '#platform/server/atomicFile'
import { RetriedFile } from '#platform/server/retriedFile'

/** The settings file, and the absolute paths that it gives. */
export interface MinerPaths {
  settings: string
  plots: string
  list: string
  key: string
}

const PlotList = v.object({
  plots: v.array(v.object({ name: v.string() })),
  // A list that a release up to 0.8.0 wrote lacks the paths.
  plotDirectory: v.optional(v.string()),
  privateKeyPath: v.optional(v.string())
})
export type PlotList = v.InferOutput<typeof PlotList>

/** A list in another folder may vanish with the plots' drive, so it gets a copy beside the settings file. */
export function listFiles({ settings, list }: MinerPaths): string[] {
  const isBesideSettings = dirname(list) === dirname(resolve(settings))
  return isBesideSettings ? [list] : [list, `${resolve(settings)}.last-run`]
}

/** Returns null if the file is missing or damaged. */
export async function readPlotList(path: string): Promise<PlotList | null> {
  const list = parseJson(PlotList, await readFile(path, 'utf8').catch(() => ''))
  return list.ok ? list.value : null
}

/** Settings are often in a read-only folder, such as /etc. That matters only if the plots are on another drive. */
function isCopyWorthTrying({ settings, plots }: MinerPaths): boolean {
  try {
    accessSync(dirname(settings), constants.W_OK)
    return true
  } catch {
    const deviceOf = (path: string): number | undefined => statSync(path, { throwIfNoEntry: false })?.dev
    return deviceOf(settings) !== deviceOf(plots)
  }
}

export class PlotListWriter {
  private readonly paths: MinerPaths
  readonly #files: RetriedFile<string>[]
  readonly #written = new Set<string>()

  constructor(paths: MinerPaths) {
    this.paths = paths
    const consequence = 'Until it is written, the next start may overlook a missing plot or drive.'
    this.#files = listFiles(paths)
      .filter(path => path === paths.list || isCopyWorthTrying(paths))
      .map(path => new RetriedFile(path, text => this.#writeTo(path, text), consequence))
  }

  /** A folder that has gone since the first write may be on a missing drive, so it is not created again. */
  async #writeTo(path: string, text: string): Promise<void> {
    if (!this.#written.has(path)) await mkdir(dirname(path), { recursive: true })
    await writeUserFile(path, text)
    this.#written.add(path)
  }

  /** Does nothing if the list is unchanged. It never rejects. */
  async write(view: Pick<SpaceView, 'plots'>): Promise<void> {
    const plots = view.plots.map(({ name, leaves, bytes, state, seed, registeredAt }) => ({
      name,
      leaves,
      bytes,
      state,
      seed,
      registeredAt
    }))
    const text = JSON.stringify({ plots, plotDirectory: this.paths.plots, privateKeyPath: this.paths.key }, null, 2)
    await Promise.all(this.#files.map(file => file.set(text)))
  }

  async close(): Promise<void> {
    await Promise.all(this.#files.map(file => file.close()))
  }
}
