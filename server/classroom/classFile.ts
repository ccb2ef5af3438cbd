/**
 * Keeps the latest class, its match and the results of the earlier ones in the data folder.
 */
import { join } from 'node:path'
import type { PastClass } from '#classHost/pastClass'
import { parseClassRecord, parsePastClasses, createClassRecordWriter } from '#classHost/runtime/classRecord'
import type { ClassDocument, ClassRecord, ClassStorage } from '#classHost/runtime/classRecord'
import { parseMatchRecord, withMatch } from '#classHost/runtime/matchRecord'
import { isNoSpace } from '#platform/server/diskSpace'
import { readDataFile, writeDataFile } from '../node/dataFile'
import type { DataFileName } from '../node/dataFile'

const FILE_NAMES: Record<ClassDocument, DataFileName> = {
  class: 'class.json',
  match: 'class-match.json',
  results: 'results.json'
}

export class ClassFile implements ClassStorage {
  failure: string | undefined
  /** Resolves when the latest write has ended. */
  settled: Promise<void> = Promise.resolve()
  readonly #write = createClassRecordWriter(
    (document, text) => writeDataFile(this.dataDirectory, FILE_NAMES[document], text),
    error => this.#report(error)
  )

  constructor(private readonly dataDirectory: string) {}

  write(record: ClassRecord, past?: readonly PastClass[]): void {
    this.settled = this.#write(record, past)
  }

  /**
   * @returns null if there is no saved class
   * @throws StartError if the file cannot be used
   */
  read(): ClassRecord | null {
    return withMatch(
      readDataFile(this.dataDirectory, FILE_NAMES.class, parseClassRecord),
      readDataFile(this.dataDirectory, FILE_NAMES.match, parseMatchRecord)
    )
  }

  /** @throws StartError if the file cannot be used */
  readPast(): PastClass[] {
    return readDataFile(this.dataDirectory, FILE_NAMES.results, parsePastClasses) ?? []
  }

  /** Logs only changes, because the host repeats a failed write until it succeeds. */
  #report(error: NodeJS.ErrnoException | null): void {
    const before = this.failure
    this.failure = error === null ? undefined : describeFailure(error)
    if (this.failure !== before)
      console.error(
        `${join(this.dataDirectory, FILE_NAMES.class)}: ${this.failure ?? 'The class has been saved again.'}`
      )
  }
}

function describeFailure(error: NodeJS.ErrnoException): string {
  const risk = 'a restart of the server would lose the latest names and answers'
  return isNoSpace(error)
    ? `The class cannot be saved, because the server’s disk is full. Until you free some space there, ${risk}.`
    : `The class cannot be saved (${error.code}), so ${risk}. Check the permissions of the server’s data folder.`
}
