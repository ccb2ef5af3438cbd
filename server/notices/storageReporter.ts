/** Reports to the operator when a node's disk is filling up, when its writes fail and when they succeed again. */
import type { Status } from '#shared/views/status'
import { LowSpaceWatch } from '#node/storage/lowSpace'

export const isStorageFailing = ({ storage }: Status): boolean =>
  storage?.state === 'full' || storage?.state === 'failing'

export class StorageReporter {
  readonly folder: string
  readonly #lowSpace = new LowSpaceWatch()
  #reportedFailure: string | null = null

  /** @param folder the data folder, which tells the operator which disk is meant */
  constructor(folder: string) {
    this.folder = folder
  }

  /**
   * @param failure the store's own description of its latest failed write
   * @returns the lines to print, which are none if nothing has changed
   */
  update(status: Status, failure: string | null): string[] {
    if (status.storage === undefined) return []
    const { state, freeBytes } = status.storage
    const before = this.#reportedFailure
    this.#reportedFailure = isStorageFailing(status) ? state : null
    if (this.#reportedFailure !== null) return state === before ? [] : [this.#failureText(state, failure)]
    if (before !== null) return ['Writes to the disk succeed again, and the server has resumed voting.']
    if (freeBytes === null || !this.#lowSpace.shouldWarn(freeBytes)) return []
    return [
      `Warning: the disk that holds ${this.folder} has only ${Math.floor(freeBytes / 1_000_000)} MB free. ` +
        'Free some space, because the server cannot vote while the disk is full.'
    ]
  }

  #failureText(state: string, failure: string | null): string {
    const effect = 'The server cannot vote or store blocks, and a room that needs its vote waits.'
    return state === 'full'
      ? `The disk that holds ${this.folder} is full. ${effect} Free some space and leave the server running: it resumes by itself and loses nothing.`
      : `Writes to ${this.folder} are failing. ${effect} It tries again every few seconds. ${failure ?? ''}`
  }
}
