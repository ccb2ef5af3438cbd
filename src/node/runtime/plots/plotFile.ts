/**
 * Reads and writes a plot file (docs/reference/plots.md). The file holds a header, the roots of the
 * plot's parts, and the leaves in eight columns, so that answering a challenge reads only one
 * column.
 *
 * Parts are independent, and a part is complete once its root has been written after its leaves. An
 * interrupted plot therefore resumes where it stopped, and a damaged part can be regenerated alone.
 */
import { compareBytes, equalBytes } from '#core/encoding/bytes'
import { HASH_BYTES, sha256 } from '#core/crypto/hash'
import { MAX_SHARES } from '#core/limits'
import { plotPages } from '#core/plots/pages'
import { PAGE_BYTES } from '#core/plots/romix'
import { contiguousRuns } from '#core/families/spacetime/leafRange'
import type { LeafRange } from '#core/families/spacetime/leafRange'
import { selectLeafRange } from '#core/families/spacetime/sampling'
import type { Sampling } from '#core/families/spacetime/sampling'
import { scanLeavesFast } from '#core/plots/fastScan'
import type { ScanResult } from '#core/plots/scan'
import { merklePath, merkleTree, treeFromRoots, rootOf } from '#core/encoding/merkle'
import type { MerkleTree } from '#core/encoding/merkle'
import { ALIGNED_BYTES, PlotError } from '../../plots/plotStorage.ts'
import type { PlotFileHandle } from '../../plots/plotStorage.ts'
import { PAGE_FUNCTION, PAGE_LEAVES } from '#core/plots/leafFunctions'
import { columnOf, isShare, scoreOf, leafWithTreeValue } from '#core/plots/challenge'

/** The ASCII text `QPLT`, which identifies the file in an editor. */
const MAGIC = 0x51_50_4c_54
/** The version of the file format. */
const VERSION = 1
/** The header size, which leaves space for fields in later versions. */
const HEADER_BYTES = 256
/** The length of the header prefix covered by the hash that follows it. */
const CHECKSUMMED_BYTES = 72
/**
 * The number of pages (groups of eight leaves) in one part of a plot. Plots are generated, checked
 * and repaired part by part. A part is 256 KiB and takes about 0.1 s to generate.
 */
const PART_PAGES = ALIGNED_BYTES / HASH_BYTES
/**
 * The number of leaves (1 MiB) read from a column at a time. The thread handles messages between
 * reads.
 */
export const READ_LEAVES = 1 << 15

export interface PlotPlan {
  owner: Uint8Array
  seed: Uint8Array
  /**
   * The number of leaves in the plot. It is a power of two and at least one page (eight leaves).
   */
  leaves: number
}

/** The result of scanning a registered plot for a proof-of-space challenge. */
export interface PlotAnswer {
  root: Uint8Array
  leaf: number
  score: Uint8Array
  siblings: Uint8Array[]
  /** The plot pages whose scores are good enough to count as proofs of disk space (shares). */
  pages: number[]
  /** The number of leaves scanned. */
  scanned: number
}

/** Generates consecutive pages of a plot, in this thread, in a helper thread or on the GPU. */
export type PageGenerator = (
  owner: Uint8Array,
  seed: Uint8Array,
  first: number,
  count: number
) => Uint8Array | Promise<Uint8Array>
const localGenerator: PageGenerator = plotPages

/** Scans plot leaves for the best score, in this thread, in a helper thread or on the GPU. */
export type LeafScanner = (...wanted: Parameters<typeof scanLeavesFast>) => ScanResult | Promise<ScanResult>

/** Called between units of work. Resolving to true cancels the work. */
export type ShouldStop = () => Promise<boolean>

function encodeHeader({ owner, seed, leaves }: PlotPlan): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES)
  const view = new DataView(bytes.buffer)
  view.setUint32(0, MAGIC)
  view.setUint16(4, VERSION)
  view.setUint8(6, PAGE_FUNCTION)
  view.setUint8(7, 31 - Math.clz32(leaves))
  bytes.set(owner, 8)
  bytes.set(seed, 8 + HASH_BYTES)
  bytes.set(sha256(bytes.subarray(0, CHECKSUMMED_BYTES)), CHECKSUMMED_BYTES)
  return bytes
}

/** @throws PlotError `no-plot`, `newer-plot` */
function parseHeader(bytes: Uint8Array): PlotPlan {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  if (bytes.length < HEADER_BYTES || view.getUint32(0) !== MAGIC)
    throw new PlotError('no-plot', 'This file is not a plot.')
  if (view.getUint16(4) > VERSION || view.getUint8(6) > PAGE_FUNCTION)
    throw new PlotError(
      'newer-plot',
      'This plot was made by a newer version of Quorumble. Reload the page, or update the server.'
    )
  if (
    !equalBytes(
      sha256(bytes.subarray(0, CHECKSUMMED_BYTES)),
      bytes.subarray(CHECKSUMMED_BYTES, CHECKSUMMED_BYTES + HASH_BYTES)
    )
  )
    throw new PlotError('no-plot', 'The header of this file is damaged, so the plot cannot be identified.')
  return {
    owner: bytes.slice(8, 8 + HASH_BYTES),
    seed: bytes.slice(8 + HASH_BYTES, CHECKSUMMED_BYTES),
    leaves: 2 ** view.getUint8(7)
  }
}

export class PlotFile {
  readonly handle: PlotFileHandle
  readonly plan: PlotPlan
  /** The concatenated roots of the parts. A missing part's root is all zeros. */
  readonly roots: Uint8Array
  readonly #pages: number
  readonly #partPages: number
  readonly #columnsAt: number
  /** The number of damaged parts that have been regenerated. */
  repairedParts = 0
  #top: MerkleTree | null = null

  private constructor(handle: PlotFileHandle, plan: PlotPlan, roots: Uint8Array) {
    this.handle = handle
    this.plan = plan
    this.roots = roots
    this.#pages = plan.leaves / PAGE_LEAVES
    this.#partPages = Math.min(PART_PAGES, this.#pages)
    this.#columnsAt = Math.ceil((HEADER_BYTES + roots.length) / ALIGNED_BYTES) * ALIGNED_BYTES
  }

  /**
   * Creates a plot file, or resumes the existing one.
   * @throws PlotError if the file holds a different plot
   */
  static async begin(handle: PlotFileHandle, plan: PlotPlan): Promise<PlotFile> {
    const header = encodeHeader(plan)
    if ((await handle.size()) > 0) {
      const file = await PlotFile.open(handle)
      if (!equalBytes(encodeHeader(file.plan), header))
        throw new PlotError('no-plot', 'A different plot already exists under this file name.')
      return file
    }
    await handle.write(0, header)
    const roots = new Uint8Array(partsOf(plan) * HASH_BYTES)
    await handle.write(HEADER_BYTES, roots)
    await handle.flush()
    return new PlotFile(handle, plan, roots)
  }

  /** @throws PlotError if the file is not a readable plot */
  static async open(handle: PlotFileHandle): Promise<PlotFile> {
    const plan = parseHeader(await handle.read(0, HEADER_BYTES))
    const roots = new Uint8Array(partsOf(plan) * HASH_BYTES)
    roots.set(await handle.read(HEADER_BYTES, roots.length))
    return new PlotFile(handle, plan, roots)
  }

  get bytes(): number {
    return this.#columnsAt + this.plan.leaves * HASH_BYTES
  }

  get parts(): number {
    return this.roots.length / HASH_BYTES
  }

  /** The number of completed parts. */
  get made(): number {
    let made = 0
    for (let part = 0; part < this.parts; part++) if (this.#isMade(part)) made++
    return made
  }

  #rootAt(part: number): Uint8Array {
    return this.roots.subarray(part * HASH_BYTES, (part + 1) * HASH_BYTES)
  }

  #isMade(part: number): boolean {
    return this.#rootAt(part).some(byte => byte !== 0)
  }

  /** Returns the Merkle tree over the parts' roots, or null while a part is missing. */
  #treeAbove(): MerkleTree | null {
    if (this.#top === null && this.made === this.parts) this.#top = treeFromRoots(this.roots)
    return this.#top
  }

  /** The root that is registered on the chain, or null until the plot is complete. */
  get root(): Uint8Array | null {
    const top = this.#treeAbove()
    return top === null ? null : rootOf(top)
  }

  /**
   * Generates the missing parts.
   * @param shouldStop called before each part, which takes a thread about 0.1 s
   * @param generators run in parallel, each on its own part
   * @returns whether the plot is complete
   */
  async make(shouldStop: ShouldStop, generators: readonly PageGenerator[] = [localGenerator]): Promise<boolean> {
    let next = 0
    let stopped = false
    const work = async (generate: PageGenerator): Promise<void> => {
      while (next < this.parts && !stopped) {
        const part = next++
        if (this.#isMade(part)) continue
        stopped ||= await shouldStop()
        if (!stopped) await this.#makePart(part, generate)
      }
    }
    const results = await Promise.allSettled(generators.map(work))
    for (const result of results) if (result.status === 'rejected') throw result.reason
    await this.handle.flush()
    return !stopped
  }

  async #makePart(part: number, generate: PageGenerator = localGenerator): Promise<void> {
    const { owner, seed } = this.plan
    const pages = await generate(owner, seed, part * this.#partPages, this.#partPages)
    const column = new Uint8Array(this.#partPages * HASH_BYTES)
    for (let number = 0; number < PAGE_LEAVES; number++) {
      for (let page = 0; page < this.#partPages; page++) {
        const at = page * PAGE_BYTES + number * HASH_BYTES
        column.set(pages.subarray(at, at + HASH_BYTES), page * HASH_BYTES)
      }
      await this.handle.write(this.#leafAt(number, part * this.#partPages), column)
    }
    await this.handle.flush()
    this.roots.set(rootOf(this.#treeOf(pages)), part * HASH_BYTES)
    await this.handle.write(HEADER_BYTES + part * HASH_BYTES, this.#rootAt(part))
  }

  #treeOf(pages: Uint8Array): MerkleTree {
    return merkleTree(this.#partPages, page => pages.subarray(page * PAGE_BYTES, (page + 1) * PAGE_BYTES))
  }

  #leafAt(column: number, page: number): number {
    return this.#columnsAt + (column * this.#pages + page) * HASH_BYTES
  }

  /**
   * Reads a part and returns the Merkle tree of its pages, or null if they do not match the part's
   * root.
   */
  async #readPart(part: number): Promise<MerkleTree | null> {
    const pages = new Uint8Array(this.#partPages * PAGE_BYTES)
    for (let number = 0; number < PAGE_LEAVES; number++) {
      const column = await this.handle.read(this.#leafAt(number, part * this.#partPages), this.#partPages * HASH_BYTES)
      if (column.length < this.#partPages * HASH_BYTES) return null
      for (let page = 0; page < this.#partPages; page++)
        pages.set(column.subarray(page * HASH_BYTES, (page + 1) * HASH_BYTES), page * PAGE_BYTES + number * HASH_BYTES)
    }
    const tree = this.#treeOf(pages)
    return equalBytes(rootOf(tree), this.#rootAt(part)) ? tree : null
  }

  /**
   * Reads every part and regenerates the damaged ones.
   * @returns the number of damaged parts, or null if cancelled
   */
  async check(shouldStop: ShouldStop): Promise<number | null> {
    const before = this.repairedParts
    for (let part = 0; part < this.parts; part++) {
      if (await shouldStop()) return null
      if (this.#isMade(part)) await this.#readOrRepairPart(part)
    }
    return this.repairedParts - before
  }

  /** Returns a part's Merkle tree, regenerating the part first if it is damaged. */
  async #readOrRepairPart(part: number): Promise<MerkleTree> {
    const found = await this.#readPart(part)
    if (found !== null) return found
    await this.#makePart(part)
    this.repairedParts++
    return (await this.#readPart(part)) ?? this.#fail()
  }

  #fail(): never {
    throw new PlotError('storage-denied', 'The disk returned different data from what was written to it.')
  }

  /**
   * Finds the best leaf for a challenge. Returns null if the scan was cancelled, the plot is
   * incomplete or no leaves were read.
   * @param difficulty the threshold at which a leaf also counts as a proof of disk space (a share),
   *   or 0 if no shares are needed
   * @param sampling how much of the plot to read
   * @param scanners run in parallel, each on its own chunk
   * @param isLate once this returns true, the best leaf found so far is the answer
   */
  async answer(
    challenge: Uint8Array,
    shouldStop: ShouldStop,
    difficulty = 0,
    sampling: Sampling = { kind: 'full' },
    scanners: readonly LeafScanner[] = [scanLeavesFast],
    isLate: () => boolean = () => false
  ): Promise<PlotAnswer | null> {
    const top = this.#treeAbove()
    if (top === null) return null
    const root = rootOf(top)
    const column = columnOf(challenge, root)
    const runs = contiguousRuns(selectLeafRange(sampling, root, this.#pages, challenge), this.#pages)
    for (;;) {
      const best = await this.#bestPage(challenge, column, runs, shouldStop, difficulty, scanners, isLate)
      if (best === null) return null
      const part = Math.floor(best.page / this.#partPages)
      const damaged = this.repairedParts
      const tree = await this.#readOrRepairPart(part)
      if (this.repairedParts > damaged) {
        // The damage may have hidden better leaves, so repair the whole plot and scan again.
        if ((await this.check(async () => isLate() || shouldStop())) === null) return null
        continue
      }
      const siblings = [...merklePath(tree, best.page % this.#partPages), ...merklePath(top, part)]
      return {
        root,
        leaf: best.page * PAGE_LEAVES + column,
        score: best.score,
        siblings,
        pages: this.#verifiedShares(challenge, column, best.shares, difficulty),
        scanned: best.scanned
      }
    }
  }

  /**
   * Recomputes the plot entries that seem to prove disk space (shares) and returns the valid ones.
   * One damaged entry therefore cannot invalidate the rest. It stops at MAX_SHARES, because each
   * check computes a page.
   */
  #verifiedShares(challenge: Uint8Array, column: number, shares: readonly number[], difficulty: number): number[] {
    const verified: number[] = []
    for (const page of shares) {
      const { leaf } = leafWithTreeValue({ ...this.plan, leafFunction: PAGE_FUNCTION }, page * PAGE_LEAVES + column)
      if (isShare(scoreOf(challenge, leaf), difficulty) && verified.push(page) >= MAX_SHARES) break
    }
    return verified
  }

  /**
   * Reads consecutive leaves of a column. If the file was truncated, the missing parts are
   * regenerated.
   */
  async #readRun(column: number, first: number, count: number): Promise<Uint8Array> {
    const read = (): Promise<Uint8Array> => this.handle.read(this.#leafAt(column, first), count * HASH_BYTES)
    const leaves = await read()
    if (leaves.length === count * HASH_BYTES) return leaves
    for (let part = Math.floor(first / this.#partPages); part * this.#partPages < first + count; part++)
      await this.#readOrRepairPart(part)
    return read()
  }

  async #bestPage(
    challenge: Uint8Array,
    column: number,
    runs: readonly LeafRange[],
    shouldStop: ShouldStop,
    difficulty: number,
    scanners: readonly LeafScanner[],
    isLate: () => boolean
  ): Promise<{ page: number; score: Uint8Array; shares: number[]; scanned: number } | null> {
    const pieces = runs.flatMap(run => splitRun(run, scanners.length))
    const found: {
      best: { page: number; score: Uint8Array } | null
      shares: number[]
      scanned: number
      stopped: boolean
    } = {
      best: null,
      shares: [],
      scanned: 0,
      stopped: false
    }
    const work = async (scan: LeafScanner): Promise<void> => {
      for (let piece = pieces.shift(); piece !== undefined && !isLate(); piece = pieces.shift()) {
        const { start, count } = piece
        found.stopped ||= await shouldStop()
        if (found.stopped) return
        const { best, shares } = await scan(
          challenge,
          await this.#readRun(column, start, count),
          found.best?.score ?? null,
          difficulty
        )
        found.scanned += count
        for (const index of shares) found.shares.push(start + index)
        // Another scanner may have found a better leaf in the meantime.
        if (best !== null && (found.best === null || compareBytes(best.score, found.best.score) < 0))
          found.best = { page: start + best.index, score: best.score }
      }
    }
    await Promise.all(scanners.map(work))
    return found.stopped || found.best === null
      ? null
      : { ...found.best, shares: found.shares.sort((a, b) => a - b), scanned: found.scanned }
  }
}

/**
 * Splits a range of leaves into chunks of at most READ_LEAVES leaves. The chunks are small enough
 * for every thread to get one.
 */
function splitRun({ start, count }: LeafRange, threads: number): LeafRange[] {
  const size = Math.min(READ_LEAVES, Math.ceil(count / threads))
  return Array.from({ length: Math.ceil(count / size) }, (_, i) => ({
    start: start + i * size,
    count: Math.min(size, count - i * size)
  }))
}

function partsOf({ leaves }: PlotPlan): number {
  return Math.max(1, leaves / PAGE_LEAVES / PART_PAGES)
}
