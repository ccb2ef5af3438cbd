/**
 * Persists the class state in the data folder, so that a server restarted during a lesson can
 * resume the class.
 */
import { readFileSync } from 'node:fs'
import { rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { noteOfText, noteWriter } from '../src/node/classroom/classNote'
import type { ClassNote } from '../src/node/classroom/classNote'

const FILE = 'class.json'

export class ClassFile {
  readonly #path: string
  readonly write = noteWriter(text => this.#replace(text))

  constructor(dataDirectory: string) {
    this.#path = join(dataDirectory, FILE)
  }

  read(): ClassNote | null {
    try {
      return noteOfText(readFileSync(this.#path, 'utf8'))
    } catch {
      return null
    }
  }

  async #replace(text: string): Promise<void> {
    await writeFile(`${this.#path}.new`, text, { mode: 0o600 })
    await rename(`${this.#path}.new`, this.#path)
  }
}
