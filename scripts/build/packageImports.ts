/** Resolves imports such as `#core/result`, for the scripts that read the source themselves. */
import { fileURLToPath } from 'node:url'
import { portableRelative } from './portablePath.ts'
import { root } from './runCommand.ts'

/** @returns the file's path from the root, or null if `imports` in package.json does not cover it */
export function packageImportPath(specifier: string): string | null {
  try {
    return specifier.startsWith('#') ? portableRelative(root, fileURLToPath(import.meta.resolve(specifier))) : null
  } catch {
    return null
  }
}
