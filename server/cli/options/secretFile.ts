/** Reads a secret from the first line of a file that an environment variable names. */
import { readFileSync, statSync } from 'node:fs'
import { plainTextOf } from '#shared/text/fileText'
import { expandHome } from '#platform/server/homePath'
import { StartError } from '../../startError.ts'

/** Maximum size of a secret's file. Only the first line is used, but notes may follow it. */
const MAX_SECRET_FILE_BYTES = 65_536

/**
 * @param kind what error messages call the secret, such as "passphrase"
 * @param variable the environment variable that named the file
 * @returns the first line, and the undecoded contents of the file
 * @throws StartError if the file is unreadable, too large or starts with an empty line
 */
export function readSecretFile(path: string, kind: string, variable: string): { secret: string; bytes: Buffer } {
  const file = expandHome(path)
  let bytes: Buffer
  try {
    if (statSync(file).size > MAX_SECRET_FILE_BYTES)
      throw new StartError(
        `${file} is too large to be a ${kind} file. Set ${variable} to a file whose first line is the ${kind}.`
      )
    bytes = readFileSync(file)
  } catch (error) {
    if (error instanceof StartError) throw error
    throw new StartError(
      `The ${kind} cannot be read from ${file} (${(error as NodeJS.ErrnoException).code}). Check ${variable}.`
    )
  }
  const text = plainTextOf(file, bytes)
  if (!text.ok) throw new StartError(text.message)
  const secret = text.value.split('\n', 1)[0]!
  if (secret === '') throw new StartError(`The first line of ${file} is empty. Put the ${kind} on that line.`)
  return { secret, bytes }
}
