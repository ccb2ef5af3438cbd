/** The file that `--out` names. It only ever holds whole rows, and an earlier table until a new one is written. */
import { existsSync } from 'node:fs'
import { appendFile, rm } from 'node:fs/promises'
import { writeUserFile } from '#platform/server/atomicFile'
import { retryWhileLocked } from '#platform/server/lockedFiles'
import { RetriedFile } from '#platform/server/retriedFile'
import { cannotWrite } from './checkOutput.ts'

export class TableFile {
  private readonly path: string
  readonly #file: RetriedFile<string>
  #csv = ''

  private constructor(path: string) {
    this.path = path
    const consequence = 'The grading continues, and the table is written as soon as possible.'
    this.#file = new RetriedFile(path, csv => writeUserFile(path, csv), consequence)
  }

  /** @throws StartError if the file cannot be written, so that no time is spent on grading */
  static async open(path: string): Promise<TableFile> {
    const existed = existsSync(path)
    await retryWhileLocked(() => appendFile(path, '')).catch(cannotWrite(path))
    if (!existed) await rm(path, { force: true })
    return new TableFile(path)
  }

  /** Resolves after the first attempt to write the table with these rows. */
  add(csv: string): Promise<void> {
    this.#csv += csv
    return this.#file.set(this.#csv)
  }

  /** @throws StartError if the whole table has not been written */
  async close(): Promise<void> {
    await this.#file.close()
    if (this.#file.error !== null) cannotWrite(this.path)(this.#file.error)
  }
}
