/** Reads the files that a server keeps in its data folder beside the database. */
import { readFileSync } from 'node:fs'
import type { Result } from '#core/result'
import { StartError } from '../cli/startError'

/**
 * @param contents what the file holds, such as "the hosted applications"
 * @returns null if there is no such file
 * @throws StartError if the file cannot be used, which then stays as it is
 */
export function readDataFile<T>(path: string, contents: string, parse: (text: string) => Result<T>): T | null {
  const refusal = (cause: string): StartError =>
    new StartError(
      `${path} holds ${contents}, but ${cause}. Put a readable copy there, or move the file away to start without it.`
    )
  let text: string
  try {
    text = readFileSync(path, 'utf8')
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') return null
    throw refusal(`cannot be read (${code})`)
  }
  const record = parse(text)
  if (!record.ok) throw refusal(`is damaged or from a newer version (${record.detail})`)
  return record.value
}
