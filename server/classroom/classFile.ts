/**
 * Persists the class state in the data folder, so that a server restarted during a lesson can
 * resume the class.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseClassRecord, createClassRecordWriter } from '#node/runtime/classroom/classRecord'
import type { ClassRecord, ClassStorage } from '#node/runtime/classroom/classRecord'
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { isNoSpace } from '#platform/server/diskSpace'
import { renameWithRetrySync } from '#platform/server/lockedFiles'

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

  /** Returns null if there is no saved class. A damaged file is reported and set aside. */
  read(): ClassRecord | null {
    try {
      const record = parseClassRecord(readFileSync(this.#path, 'utf8'))
      if (record.ok) return record.value
      renameWithRetrySync(this.#path, `${this.#path}.damaged`)
      console.error(
        `${this.#path} is damaged or from a newer version (${record.detail}), so the class starts empty. The file is now ${FILE_NAME}.damaged.`
      )
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      if (code !== 'ENOENT')
        console.error(`${this.#path} cannot be used (${code}), so the class starts empty. Check its permissions.`)
    }
    return null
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
