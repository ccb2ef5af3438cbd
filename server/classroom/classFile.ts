/**
 * Persists the class state in the data folder, so that a server restarted during a lesson can
 * resume the class.
 */
import { readFileSync, renameSync } from 'node:fs'
import { rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parseClassRecord, createClassRecordWriter } from '../../src/node/runtime/classroom/classRecord'
import type { ClassRecord } from '../../src/node/runtime/classroom/classRecord'

const FILE_NAME = 'class.json'

export class ClassFile {
  readonly #path: string
  readonly write = createClassRecordWriter(text => this.#writeAtomically(text))

  constructor(dataDirectory: string) {
    this.#path = join(dataDirectory, FILE_NAME)
  }

  /** Returns null if there is no saved class. A damaged file is reported and set aside. */
  read(): ClassRecord | null {
    try {
      const record = parseClassRecord(readFileSync(this.#path, 'utf8'))
      if (record !== null) return record
      renameSync(this.#path, `${this.#path}.damaged`)
      console.error(
        `${this.#path} is damaged or from a newer version, so the class starts empty. The file is now ${FILE_NAME}.damaged.`
      )
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      if (code !== 'ENOENT')
        console.error(`${this.#path} cannot be used (${code}), so the class starts empty. Check its permissions.`)
    }
    return null
  }

  async #writeAtomically(text: string): Promise<void> {
    await writeFile(`${this.#path}.new`, text, { mode: 0o600 })
    await rename(`${this.#path}.new`, this.#path)
  }
}
