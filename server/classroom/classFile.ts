/**
 * Persists the class state in the data folder, so that a server restarted during a lesson can
 * resume the class.
 */
import { join } from 'node:path'
import { parseClassRecord, createClassRecordWriter } from '#node/runtime/classroom/classRecord'
import type { ClassRecord, ClassStorage } from '#node/runtime/classroom/classRecord'
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { isNoSpace } from '#platform/server/diskSpace'
import { readDataFile } from '../node/dataFile'

const FILE_NAME = 'class.json'

export class ClassFile implements ClassStorage {
  failure: string | undefined
  /** Resolves when the latest write has ended. */
  settled: Promise<void> = Promise.resolve()
  readonly #path: string
  readonly #write = createClassRecordWriter(
    text => writeAtomically(this.#path, text, PRIVATE_MODE),
    error => this.#report(error)
  )

  constructor(dataDirectory: string) {
    this.#path = join(dataDirectory, FILE_NAME)
  }

  write(record: ClassRecord): void {
    this.settled = this.#write(record)
  }

  /**
   * @returns null if there is no saved class
   * @throws StartError if the file cannot be used
   */
  read(): ClassRecord | null {
    return readDataFile(this.#path, 'the class and its questions', parseClassRecord)
  }

  /** Logs only changes, because the host repeats a failed write until it succeeds. */
  #report(error: NodeJS.ErrnoException | null): void {
    const before = this.failure
    this.failure = error === null ? undefined : describeFailure(error)
    if (this.failure !== before) console.error(`${this.#path}: ${this.failure ?? 'The class has been saved again.'}`)
  }
}

function describeFailure(error: NodeJS.ErrnoException): string {
  const risk = 'a restart of the server would lose the latest names and answers'
  return isNoSpace(error)
    ? `The class cannot be saved, because the server’s disk is full. Until you free some space there, ${risk}.`
    : `The class cannot be saved (${error.code}), so ${risk}. Check the permissions of the server’s data folder.`
}
