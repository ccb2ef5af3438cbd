/**
 * Reads small text files that the operator names on the command line or in settings, in any Unicode
 * encoding that editors commonly save.
 */
import { readFile, stat } from 'node:fs/promises'
import { plainTextOf } from '#shared/text/fileText'
import { StartError } from '../../startError.ts'

/** The default limit on a file's size. Configurations, scripts and keys are far smaller. */
const SIZE_LIMIT = { mebibytes: 1, of: 'a configuration, script or key' }

/**
 * @returns null if the file does not exist
 * @throws StartError if the file is unreadable, too large or in a legacy encoding
 */
export async function readOptionalTextFile(file: string, limit = SIZE_LIMIT): Promise<string | null> {
  try {
    if ((await stat(file)).size > limit.mebibytes * 1024 * 1024)
      throw new StartError(
        `${file} is larger than ${limit.mebibytes} MiB, which is too large for ${limit.of}. Check the path.`
      )
    const text = plainTextOf(file, await readFile(file))
    if (!text.ok) throw new StartError(text.message)
    return text.value
  } catch (error) {
    if (error instanceof StartError) throw error
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') return null
    throw new StartError(`${file} cannot be read (${code}). Check the path and its permissions.`)
  }
}

/** Like `readOptionalTextFile`, but also throws a StartError if the file does not exist. */
export async function readTextFile(file: string, limit = SIZE_LIMIT): Promise<string> {
  const text = await readOptionalTextFile(file, limit)
  if (text === null) throw new StartError(`${file} cannot be read (ENOENT). Check that the file exists.`)
  return text
}
