/**
 * Reads small text files that the operator names on the command line or in settings, in any Unicode
 * encoding that editors commonly save.
 */
import { readFile, stat } from 'node:fs/promises'
import { decodeTextFile, notUnicodeMessage } from '../../src/bridge/fileText'
import { StartError } from './startError'

/** Maximum file size. Configurations, scripts and keys are far smaller. */
const MAX_FILE_BYTES = 1024 * 1024

/**
 * @returns null if the file does not exist
 * @throws StartError if the file is unreadable, too large or in a legacy encoding
 */
export async function readOptionalTextFile(file: string): Promise<string | null> {
  try {
    if ((await stat(file)).size > MAX_FILE_BYTES)
      throw new StartError(
        `${file} is larger than 1 MiB, which is too large for a configuration, script or key. Check the path.`
      )
    const text = decodeTextFile(await readFile(file))
    if (text === null) throw new StartError(notUnicodeMessage(file))
    return text
  } catch (error) {
    if (error instanceof StartError) throw error
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') return null
    throw new StartError(`${file} cannot be read (${code}). Check the path and its permissions.`)
  }
}

/** Like `readOptionalTextFile`, but also throws a StartError if the file does not exist. */
export async function readTextFile(file: string): Promise<string> {
  const text = await readOptionalTextFile(file)
  if (text === null) throw new StartError(`${file} cannot be read (ENOENT). Check that the file exists.`)
  return text
}
