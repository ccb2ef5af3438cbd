/**
 * Keeps the group with its latest lesson, that lesson's match and the results of the earlier ones in the data folder.
 */
import { join } from 'node:path'
import { createClassRecordWriter, NO_PAST, parseClassRecord, parsePastRecord } from '#classHost/runtime/classRecord'
import type { ClassDocument, ClassRecord, ClassStorage, PastRecord } from '#classHost/runtime/classRecord'
import { parseMatchRecord, withMatch } from '#classHost/runtime/matchRecord'
import { isNoSpace } from '#platform/server/diskSpace'
import { readDataFile, writeDataFile } from '../data/dataFile.ts'
import type { DataFileName } from '../data/dataFile.ts'
import type { Reporter } from '../reporter.ts'

const FILE_NAMES: Record<ClassDocument, DataFileName> = {
  class: 'class.json',
  match: 'class-match.json',
  results: 'results.json'
}

export class ClassFile implements ClassStorage {
  private readonly dataDirectory: string
  private readonly report: Reporter
  failure: string | undefined
  readonly write = createClassRecordWriter(
    (document, text) => writeDataFile(this.dataDirectory, FILE_NAMES[document], text),
    error => this.#noteOutcome(error)
  )

  constructor(dataDirectory: string, report: Reporter) {
    this.dataDirectory = dataDirectory
    this.report = report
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
  readPast(): PastRecord {
    return readDataFile(this.dataDirectory, FILE_NAMES.results, parsePastRecord) ?? NO_PAST
  }

  /** Logs only changes, because the host repeats a failed write until it succeeds. */
  #noteOutcome(error: NodeJS.ErrnoException | null): void {
    const before = this.failure
    this.failure = error === null ? undefined : describeFailure(error)
    if (this.failure !== before)
      this.report.warn(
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
