/**
 * Persists the class state in the data folder, so that a server restarted during a lesson can
 * resume the class.
 */
import { readFileSync } from 'node:fs'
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

  read(): ClassRecord | null {
    try {
      return parseClassRecord(readFileSync(this.#path, 'utf8'))
    } catch {
      return null
    }
  }

  async #writeAtomically(text: string): Promise<void> {
    await writeFile(`${this.#path}.new`, text, { mode: 0o600 })
    await rename(`${this.#path}.new`, this.#path)
  }
}
