/**
 * Notices at the start that an authority's data has been restored, and leaves the evidence for the next start. No peer
 * can show that a backup is the newest, because the authority may have finalised blocks alone.
 */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { newestRecord } from '#node/storage/store/watermarkStore'
import type { RoomOptions } from '../../serverOptions.ts'
import { WATERMARKS_FOLDER } from '../dataDirectory.ts'
import { markAsRestored, writeOriginMark } from './originMark.ts'
import { OutsideCounts } from './outsideCounts.ts'
import { branchShownBy, restoreShownBy } from './restoreEvidence.ts'
import type { OriginMark, RestoreEvidence, RestoreKind } from './restoreEvidence.ts'
import type { Reporter } from '../../reporter.ts'

/** How often the count outside the data folder catches up. No vote waits for it. */
const COUNT_INTERVAL_MS = 2000

const FINDINGS: Record<RestoreKind, (folder: string) => string> = {
  imported: folder => `The room in ${folder} was imported from a backup.`,
  abandoned: folder => `The room in ${folder} has been continued from another copy of its data.`,
  'rolled-back': folder => `The room in ${folder} is older than the one that last ran on this machine.`,
  copied: folder => `The room in ${folder} is a copy, such as a restored backup or a folder from another machine.`
}

/** What a restored server does, and what its operator can do. */
export const RESTORED_NOTE =
  'The room may have finalised later blocks, so the server signs nothing and only serves its chain. ' +
  'To lose nothing, give --data the folder in which the room last ran. If that is gone, start once with --new-network for a new room, or with --re-anchor to continue this one, which can fork the room.'

const FORCED_NOTE =
  'The forced restart continues it all the same. If any node has later final blocks, those are lost and that node must rejoin.'

type GuardOptions = Pick<RoomOptions, 'dataDirectory' | 'forcesRestart' | 'stateDirectory'>

export class RestoreGuard {
  private readonly options: GuardOptions
  private readonly watermarkName: string
  private readonly report: Reporter
  /** The restore because of which the node must sign nothing. */
  #restore: RestoreKind | null = null
  readonly #counts: OutsideCounts | null
  #timer: NodeJS.Timeout | undefined
  #writing: Promise<void> | null = null
  #writtenVotes = 0
  #hasReportedDenial = false
  #branch = 0
  readonly #abandonment = Promise.withResolvers<undefined>()
  /** Resolves if another copy of the data starts a later branch while the node runs. */
  readonly abandoned = this.#abandonment.promise

  private constructor(options: GuardOptions, watermarkName: string, report: Reporter) {
    this.report = report
    this.options = options
    this.watermarkName = watermarkName
    this.#counts = options.stateDirectory === undefined ? null : new OutsideCounts(options.stateDirectory)
  }

  /**
   * Examines the data folder and tells the operator of a restore. Call it once the store has read its watermark, and
   * before the node starts.
   * @throws StartError if the evidence cannot be read, or a new branch cannot be recorded
   */
  static async open(
    options: GuardOptions,
    watermarkName: string,
    mark: OriginMark | null,
    report: Reporter
  ): Promise<RestoreGuard> {
    const guard = new RestoreGuard(options, watermarkName, report)
    await guard.#examine(mark)
    return guard
  }

  get isRestored(): boolean {
    return this.#restore !== null
  }

  /** Keeps the outside count up to date while the node runs. */
  follow(): void {
    if (this.isRestored || this.#counts === null) return
    this.#timer = setInterval(() => {
      this.#writing ??= this.#updateCount().finally(() => (this.#writing = null))
    }, COUNT_INTERVAL_MS).unref()
  }

  /** Call it after the node has stopped. */
  async close(): Promise<void> {
    clearInterval(this.#timer)
    await this.#writing
    await this.#leaveEvidence({ hasStopped: true })
  }

  async #examine(mark: OriginMark | null): Promise<void> {
    const { dataDirectory, forcesRestart } = this.options
    const outside = (await this.#counts?.read(this.watermarkName)) ?? null
    const evidence = { votes: (await this.#readVotes()) ?? 0, mark, outside }
    const restore = restoreShownBy(evidence)
    if (restore !== null)
      this.report.warn(`${FINDINGS[restore](dataDirectory)} ${forcesRestart ? FORCED_NOTE : RESTORED_NOTE}`)
    this.#restore = forcesRestart ? null : restore
    this.#branch = branchShownBy(evidence)
    const hasMoved = restore === null && mark?.isOriginal === false
    if (forcesRestart || hasMoved) await this.#startBranch(evidence, restore)
    await this.#leaveEvidence({ hasStopped: false })
    await this.#counts?.prune()
  }

  /**
   * Makes this folder the only copy that may continue. The write of the outside count decides, so a crash leaves
   * the choice either made or not made, for this copy and for the others alike.
   */
  async #startBranch({ votes, outside }: RestoreEvidence, restore: RestoreKind | null): Promise<void> {
    const { dataDirectory, stateDirectory } = this.options
    const nextBranch = Math.max(Date.now(), this.#branch + 1, (outside?.branch ?? 0) + 1)
    if (outside !== null) {
      await writeOriginMark(dataDirectory, { restore, branch: this.#branch, nextBranch, stateDirectory })
      await this.#counts?.write(this.watermarkName, { votes, isExact: false, branch: nextBranch })
    }
    await writeOriginMark(dataDirectory, { restore: null, branch: nextBranch, stateDirectory })
    this.#branch = nextBranch
  }

  /** On a full disk, which the store reports, the earlier evidence still stands at the next start. */
  async #leaveEvidence({ hasStopped }: { hasStopped: boolean }): Promise<void> {
    const { dataDirectory, stateDirectory } = this.options
    await this.#noticeLaterBranch()
    if (this.#restore !== null) return markAsRestored(dataDirectory, this.#restore).catch(() => undefined)
    await writeOriginMark(dataDirectory, { restore: null, branch: this.#branch, stateDirectory }).catch(() => undefined)
    const votes = await this.#readVotes()
    await this.#writeCount(votes ?? this.#writtenVotes, hasStopped && votes !== null)
  }

  async #updateCount(): Promise<void> {
    await this.#noticeLaterBranch()
    if (this.isRestored) return
    const votes = await this.#readVotes()
    if (votes !== null && votes > this.#writtenVotes) await this.#writeCount(votes, false)
  }

  async #noticeLaterBranch(): Promise<void> {
    const outside = await this.#counts?.read(this.watermarkName).catch(() => null)
    if (this.isRestored || (outside?.branch ?? 0) <= this.#branch) return
    this.#restore = 'abandoned'
    this.#abandonment.resolve(undefined)
  }

  async #writeCount(votes: number, isExact: boolean): Promise<void> {
    this.#writtenVotes = votes
    try {
      await this.#counts?.write(this.watermarkName, { votes, isExact, branch: this.#branch })
    } catch (error) {
      const { cause, message } = error as Error
      if (this.#hasReportedDenial || (cause as NodeJS.ErrnoException).code !== 'EACCES') return
      this.#hasReportedDenial = true
      this.report.warn(`${message} Until then, the server may not notice that its data has been rolled back.`)
    }
  }

  /**
   * The database flushes each vote record before the watermark counts it, so a power cut cannot leave the folder behind
   * this number.
   * @returns null if the watermark file cannot be read
   */
  async #readVotes(): Promise<number | null> {
    const path = join(this.options.dataDirectory, WATERMARKS_FOLDER, this.watermarkName)
    const contents = await readFile(path).catch(() => null)
    return contents === null ? null : newestRecord(contents).promises
  }
}
