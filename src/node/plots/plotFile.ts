/**
 * Reads and writes a plot file (docs/PLOTS.md). The file holds a header, the roots of the plot's
 * parts, and the leaves in eight columns, so that answering a challenge reads only one column.
 *
 * Parts are independent, and a part is complete once its root has been written after its leaves. An
 * interrupted plot therefore resumes where it stopped, and a damaged part can be regenerated alone.
 */
import { compareBytes, equalBytes } from '../../core/bytes'
import { HASH_BYTES, sha256 } from '../../core/crypto/hash'
import { MAX_SHARES } from '../../core/limits'
import { plotPages } from '../../core/pages/pages'
import { PAGE_BYTES } from '../../core/pages/romix'
import { runsOf } from '../../core/families/spacetime/reading'
import type { Reading } from '../../core/families/spacetime/reading'
import { readingOf } from '../../core/families/spacetime/sampling'
import type { Sampling } from '../../core/families/spacetime/sampling'
import { lookFast } from '../../core/pages/fastScan'
import type { Looked } from '../../core/pages/scan'
import { merklePath, merkleTree, nodesAbove, rootOf } from '../../core/merkle'
import type { MerkleTree } from '../../core/merkle'
import { ALIGNED_BYTES, PlotError } from './plotDisk'
import type { PlotDisk } from './plotDisk'
import { PAGE_FUNCTION, PAGE_LEAVES } from '../../core/space'
import { columnOf, isShare, scoreOf, valueWith } from '../../core/pages/question'

/** The ASCII text `QPLT`, which identifies the file in an editor. */
const MAGIC = 0x51_50_4c_54
/** The version of the file format. */
const VERSION = 1
/** The header size, which leaves space for fields in later versions. */
const HEADER_BYTES = 256
/** The length of the header prefix covered by the hash that follows it. */
const SIGNED_BYTES = 72
/**
 * The number of pages in a part, the unit of generation, checking and repair. A part is 256 KiB and
 * takes about 0.1 s to generate.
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
  /** A power of two, and at least one page of leaves. */
  leaves: number
}

/** A registered plot's answer to a challenge. */
export interface PlotAnswer {
  root: Uint8Array
  leaf: number
  score: Uint8Array
  siblings: Uint8Array[]
  /** The pages that qualify as shares, which prove how much space the plot holds. */
  pages: number[]
  /** The number of leaves scanned. */
  looked: number
}

/** Generates consecutive pages, in this thread or elsewhere. */
export type PageMaker = (owner: Uint8Array, seed: Uint8Array, first: number, count: number) => Uint8Array | Promise<Uint8Array>
const here: PageMaker = plotPages

/** Scans leaves for the best score, in this thread or elsewhere. */
export type Looker = (...wanted: Parameters<typeof lookFast>) => Looked | Promise<Looked>

/** Called between units of work. Resolving to true cancels the work. */
export type Halt = () => Promise<boolean>

function headerOf({ owner, seed, leaves }: PlotPlan): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES)
  const view = new DataView(bytes.buffer)
  view.setUint32(0, MAGIC)
  view.setUint16(4, VERSION)
  view.setUint8(6, PAGE_FUNCTION)
  view.setUint8(7, 31 - Math.clz32(leaves))
  bytes.set(owner, 8)
  bytes.set(seed, 8 + HASH_BYTES)
  bytes.set(sha256(bytes.subarray(0, SIGNED_BYTES)), SIGNED_BYTES)
  return bytes
}

/** @throws PlotError `no-plot`, `newer-plot` */
function planIn(bytes: Uint8Array): PlotPlan {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  if (bytes.length < HEADER_BYTES || view.getUint32(0) !== MAGIC) throw new PlotError('no-plot', 'This file is not a plot.')
  if (view.getUint16(4) > VERSION || view.getUint8(6) > PAGE_FUNCTION)
    throw new PlotError('newer-plot', 'This plot was made by a newer version of Quorumble. Reload the page, or update the server.')
  if (!equalBytes(sha256(bytes.subarray(0, SIGNED_BYTES)), bytes.subarray(SIGNED_BYTES, SIGNED_BYTES + HASH_BYTES)))
    throw new PlotError('no-plot', 'The header of this file is damaged, so the plot cannot be identified.')
  return { owner: bytes.slice(8, 8 + HASH_BYTES), seed: bytes.slice(8 + HASH_BYTES, SIGNED_BYTES), leaves: 2 ** view.getUint8(7) }
}

export class PlotFile {
  readonly #pages: number
  readonly #partPages: number
  readonly #columnsAt: number
  /** The number of damaged parts that have been regenerated. */
  mended = 0
  #top: MerkleTree | null = null

  private constructor(
    readonly disk: PlotDisk,
    readonly plan: PlotPlan,
    /** The concatenated roots of the parts. A missing part's root is all zeros. */
    readonly roots: Uint8Array
  ) {
    this.#pages = plan.leaves / PAGE_LEAVES
    this.#partPages = Math.min(PART_PAGES, this.#pages)
    this.#columnsAt = Math.ceil((HEADER_BYTES + roots.length) / ALIGNED_BYTES) * ALIGNED_BYTES
  }

  /**
   * Creates a plot file, or resumes the existing one.
   * @throws PlotError if the file holds a different plot
   */
  static async begin(disk: PlotDisk, plan: PlotPlan): Promise<PlotFile> {
    const header = headerOf(plan)
    if ((await disk.size()) > 0) {
      const file = await PlotFile.open(disk)
      if (!equalBytes(headerOf(file.plan), header)) throw new PlotError('no-plot', 'A different plot already exists under this file name.')
      return file
    }
    await disk.write(0, header)
    const roots = new Uint8Array(partsOf(plan) * HASH_BYTES)
    await disk.write(HEADER_BYTES, roots)
    await disk.flush()
    return new PlotFile(disk, plan, roots)
  }

  /** @throws PlotError if the file is not a readable plot */
  static async open(disk: PlotDisk): Promise<PlotFile> {
    const plan = planIn(await disk.read(0, HEADER_BYTES))
    const roots = new Uint8Array(partsOf(plan) * HASH_BYTES)
    roots.set(await disk.read(HEADER_BYTES, roots.length))
    return new PlotFile(disk, plan, roots)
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
    if (this.#top === null && this.made === this.parts) this.#top = nodesAbove(this.roots)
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
  async make(halt: Halt, makers: readonly PageMaker[] = [here]): Promise<boolean> {
    let next = 0
    let halted = false
    const follow = async (maker: PageMaker): Promise<void> => {
      while (next < this.parts && !halted) {
        const part = next++
        if (this.#isMade(part)) continue
        halted ||= await halt()
        if (!halted) await this.#makePart(part, maker)
      }
    }
    const ends = await Promise.allSettled(makers.map(follow))
    for (const end of ends) if (end.status === 'rejected') throw end.reason
    await this.disk.flush()
    return !halted
  }

  async #makePart(part: number, maker: PageMaker = here): Promise<void> {
    const { owner, seed } = this.plan
    const pages = await maker(owner, seed, part * this.#partPages, this.#partPages)
    const column = new Uint8Array(this.#partPages * HASH_BYTES)
    for (let number = 0; number < PAGE_LEAVES; number++) {
      for (let page = 0; page < this.#partPages; page++) {
        const at = page * PAGE_BYTES + number * HASH_BYTES
        column.set(pages.subarray(at, at + HASH_BYTES), page * HASH_BYTES)
      }
      await this.disk.write(this.#leafAt(number, part * this.#partPages), column)
    }
    await this.disk.flush()
    this.roots.set(rootOf(this.#treeOf(pages)), part * HASH_BYTES)
    await this.disk.write(HEADER_BYTES + part * HASH_BYTES, this.#rootAt(part))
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
      const column = await this.disk.read(this.#leafAt(number, part * this.#partPages), this.#partPages * HASH_BYTES)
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
  async check(halt: Halt): Promise<number | null> {
    const before = this.mended
    for (let part = 0; part < this.parts; part++) {
      if (await halt()) return null
      if (this.#isMade(part)) await this.#soundPart(part)
    }
    return this.mended - before
  }

  /** Returns a part's Merkle tree, regenerating the part first if it is damaged. */
  async #soundPart(part: number): Promise<MerkleTree> {
    const found = await this.#readPart(part)
    if (found !== null) return found
    await this.#makePart(part)
    this.mended++
    return (await this.#readPart(part)) ?? this.#fail()
  }

  #fail(): never {
    throw new PlotError('storage-denied', 'The disk returned different data from what was written to it.')
  }

  /**
   * Finds the best leaf for a challenge. Returns null if the scan was cancelled, the plot is
   * incomplete or no leaves were read.
   * @param difficulty the share difficulty, or 0 if no shares are needed
   * @param sampling how much of the plot to read
   * @param scanners run in parallel, each on its own chunk
   * @param isLate once this returns true, the best leaf found so far is the answer
   */
  async answer(
    challenge: Uint8Array,
    halt: Halt,
    difficulty = 0,
    sampling: Sampling = { kind: 'full' },
    lookers: readonly Looker[] = [lookFast],
    isLate: () => boolean = () => false
  ): Promise<PlotAnswer | null> {
    const top = this.#treeAbove()
    if (top === null) return null
    const root = rootOf(top)
    const column = columnOf(challenge, root)
    const runs = runsOf(readingOf(sampling, root, this.#pages, challenge), this.#pages)
    for (;;) {
      const best = await this.#bestPage(challenge, column, runs, halt, difficulty, lookers, isLate)
      if (best === null) return null
      const part = Math.floor(best.page / this.#partPages)
      const damaged = this.mended
      const tree = await this.#soundPart(part)
      if (this.mended > damaged) {
        // The damage may have hidden better leaves, so repair the whole plot and scan again.
        if ((await this.check(async () => isLate() || halt())) === null) return null
        continue
      }
      const siblings = [...merklePath(tree, best.page % this.#partPages), ...merklePath(top, part)]
      return {
        root,
        leaf: best.page * PAGE_LEAVES + column,
        score: best.score,
        siblings,
        pages: this.#shown(challenge, column, best.shares, difficulty),
        looked: best.looked
      }
    }
  }

  /**
   * Recomputes the candidate shares and returns the valid ones, so that one damaged leaf cannot
   * invalidate the rest. It stops at MAX_SHARES, because each check computes a page.
   */
  #shown(challenge: Uint8Array, column: number, shares: readonly number[], difficulty: number): number[] {
    const shown: number[] = []
    for (const page of shares) {
      const { leaf } = valueWith({ ...this.plan, leafFunction: PAGE_FUNCTION }, page * PAGE_LEAVES + column)
      if (isShare(scoreOf(challenge, leaf), difficulty) && shown.push(page) >= MAX_SHARES) break
    }
    return shown
  }

  /**
   * Reads consecutive leaves of a column. If the file was truncated, the missing parts are
   * regenerated.
   */
  async #readRun(column: number, first: number, count: number): Promise<Uint8Array> {
    const read = (): Promise<Uint8Array> => this.disk.read(this.#leafAt(column, first), count * HASH_BYTES)
    const leaves = await read()
    if (leaves.length === count * HASH_BYTES) return leaves
    for (let part = Math.floor(first / this.#partPages); part * this.#partPages < first + count; part++) await this.#soundPart(part)
    return read()
  }

  async #bestPage(
    challenge: Uint8Array,
    column: number,
    runs: readonly Reading[],
    halt: Halt,
    difficulty: number,
    lookers: readonly Looker[],
    isLate: () => boolean
  ): Promise<{ page: number; score: Uint8Array; shares: number[]; looked: number } | null> {
    const pieces = runs.flatMap(run => inPieces(run, lookers.length))
    const found: { best: { page: number; score: Uint8Array } | null; shares: number[]; looked: number; halted: boolean } = {
      best: null,
      shares: [],
      looked: 0,
      halted: false
    }
    const follow = async (look: Looker): Promise<void> => {
      for (let piece = pieces.shift(); piece !== undefined && !isLate(); piece = pieces.shift()) {
        const { start, count } = piece
        found.halted ||= await halt()
        if (found.halted) return
        const { best, shares } = await look(challenge, await this.#readRun(column, start, count), found.best?.score ?? null, difficulty)
        found.looked += count
        for (const index of shares) found.shares.push(start + index)
        // Another scanner may have found a better leaf in the meantime.
        if (best !== null && (found.best === null || compareBytes(best.score, found.best.score) < 0))
          found.best = { page: start + best.index, score: best.score }
      }
    }
    await Promise.all(lookers.map(follow))
    return found.halted || found.best === null ? null : { ...found.best, shares: found.shares.sort((a, b) => a - b), looked: found.looked }
  }
}

/**
 * Splits a run into chunks of at most READ_LEAVES leaves, small enough to give every thread a
 * chunk.
 */
function inPieces({ start, count }: Reading, threads: number): Reading[] {
  const size = Math.min(READ_LEAVES, Math.ceil(count / threads))
  return Array.from({ length: Math.ceil(count / size) }, (_, i) => ({ start: start + i * size, count: Math.min(size, count - i * size) }))
}

function partsOf({ leaves }: PlotPlan): number {
  return Math.max(1, leaves / PAGE_LEAVES / PART_PAGES)
}
