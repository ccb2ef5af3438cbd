/**
 * Keeps keys and secrets out of `git add .`. Failures are ignored, because they have the same cause as those of the
 * data's own writes, which are reported.
 */
import { appendFile, mkdir, readFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'

const EVERYTHING = '*'

/** Creates a folder that only its owner may enter. Git ignores it, unless it exists and so may hold the user's files. */
export async function createPrivateFolder(folder: string): Promise<void> {
  const isNew = (await mkdir(folder, { recursive: true, mode: 0o700 })) !== undefined
  if (isNew) await ignoreFolderInGit(folder)
}

export const ignoreFolderInGit = (folder: string): Promise<void> => addPattern(folder, EVERYTHING)

/** Lists a file in the `.gitignore` beside it. */
export const ignoreFileInGit = (path: string): Promise<void> =>
  addPattern(dirname(path), `/${basename(path).replaceAll(/[\\*?[]| $/g, String.raw`\$&`)}`)

async function addPattern(folder: string, pattern: string): Promise<void> {
  const path = join(folder, '.gitignore')
  const lines = (await readFile(path, 'utf8').catch(() => '')).split(/\r?\n/)
  if (lines.includes(pattern) || lines.includes(EVERYTHING)) return
  await appendFile(path, `${lines.at(-1) === '' ? '' : '\n'}${pattern}\n`).catch(() => undefined)
}
