/** The ways in which the tests damage a stored file. */
import { readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

export const FILE_FAULTS: Record<string, (path: string) => void> = {
  missing: path => rmSync(path),
  emptied: path => truncateSync(path),
  'cut in half': path => truncateSync(path, statSync(path).size >> 1),
  'changed in one byte'(path) {
    const bytes = readFileSync(path)
    if (bytes.length > 0) bytes[bytes.length >> 1]! ^= 0x40
    writeFileSync(path, bytes)
  }
}

/** Lists the files in a folder and its subfolders, by their relative paths. */
export const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(name => statSync(join(folder, name)).isFile())

export const contentsOfFolder = (folder: string): Record<string, string> =>
  Object.fromEntries(filesIn(folder).map(name => [name, readFileSync(join(folder, name), 'latin1')]))
