/** Runs `--export` or `--import`. The latter takes one file, or a folder that `--backup` wrote. */
import { stat } from 'node:fs/promises'
import { exportOrImport } from '../../backup/exportImport.ts'
import type { ServerOptions } from '../../serverOptions.ts'
import { StartError } from '../../startError.ts'
import { importFolder } from './importFolder.ts'

/**
 * @returns a summary for the operator
 * @throws StartError
 */
export async function runTransfer(options: ServerOptions): Promise<string> {
  const { file, kind } = options.transfer!
  const isFolder = (await stat(file).catch(() => null))?.isDirectory() === true
  if (kind === 'export' || !isFolder) return exportOrImport(options)
  return importFolder(options, file).catch((error: unknown) => {
    const { code, path } = error as NodeJS.ErrnoException
    if (path === undefined) throw error
    throw new StartError(
      `${path} cannot be used (${code}). Check its permissions and its disk, and run the command again.`
    )
  })
}
