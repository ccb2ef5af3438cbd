/** A secret that is kept in a file of the data folder, so that the link which holds it stays valid across restarts. */
import { randomBytes, timingSafeEqual } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { describeWriteFailure, writePrivateFile } from '#platform/server/atomicFile'
import { createPrivateFolder, ignoreFileInGit } from '#platform/server/gitIgnore'
import { DamageError, StartError } from '../startError.ts'

const SECRET_PATTERN = /^[\w-]{22}$/
/** The length of a secret: long enough to be unguessable, and short enough to copy by hand. */
export const SECRET_BYTES = 16

export const drawSecret = (): string => randomBytes(SECRET_BYTES).toString('base64url')

/** Compares in constant time. A missing or malformed secret matches nothing. */
export function isSameSecret(secret: string | null, given: unknown): boolean {
  if (secret === null || !SECRET_PATTERN.test(secret) || typeof given !== 'string') return false
  const expected = Buffer.from(secret)
  const actual = Buffer.from(given)
  return expected.length === actual.length && timingSafeEqual(expected, actual)
}

export class SecretFile {
  readonly #path: string
  readonly #link: string

  /** @param link what messages call the link, such as "teacher's address" */
  constructor(dataDirectory: string, name: string, link: string) {
    this.#path = join(dataDirectory, name)
    this.#link = link
  }

  /** @throws DamageError if the file exists but cannot be used */
  async stored(): Promise<string | null> {
    const text = await readFile(this.#path, 'utf8').catch((error: unknown) => {
      const { code } = error as NodeJS.ErrnoException
      if (code === 'ENOENT') return null
      throw new DamageError(
        `${this.#path} cannot be read (${code}). Give the server's user access to it, or delete it to get a new ${this.#link}.`
      )
    })
    return text === null ? null : this.#secretIn(text)
  }

  /** @throws StartError if the file exists but cannot be used, or a new one cannot be written */
  async loadOrCreate(): Promise<string> {
    const stored = await this.stored()
    await ignoreFileInGit(this.#path)
    return stored ?? this.replace()
  }

  /** @throws StartError if the file cannot be written */
  async replace(secret = drawSecret()): Promise<string> {
    try {
      await createPrivateFolder(dirname(this.#path))
      await writePrivateFile(this.#path, `${secret}\n`)
    } catch (error) {
      throw new StartError(describeWriteFailure(this.#path, error, "Check the folder's permissions."))
    }
    return secret
  }

  /**
   * Reads the secret for a command. It creates none, because the command may run as another user than the server.
   * @throws StartError if the folder has no readable secret
   */
  async require(): Promise<string> {
    const text = await readFile(this.#path, 'utf8').catch((error: unknown) => {
      const { code } = error as NodeJS.ErrnoException
      throw new StartError(
        code === 'ENOENT'
          ? `${dirname(this.#path)} has no ${this.#link} yet. Start the server first, or name its folder with --data.`
          : `${this.#path} cannot be read (${code}). Run this command as the server's user, and check --data.`
      )
    })
    return this.#secretIn(text)
  }

  #secretIn(text: string): string {
    if (SECRET_PATTERN.test(text.trim())) return text.trim()
    throw new DamageError(`${this.#path} is damaged. Delete it, and start the server to get a new ${this.#link}.`)
  }
}
