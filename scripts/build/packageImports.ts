/** Resolves imports such as `#core/result`, for the scripts that read the source themselves. */
import { readFileSync } from 'node:fs'

const manifest: unknown = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
const { imports } = manifest as { imports: Record<string, string> }

/** The longest pattern comes first, because it is the most specific. */
const PATTERNS = Object.entries(imports).sort(([a], [b]) => b.length - a.length)

/** @returns the file's path from the root, or null if `imports` in package.json does not cover it */
export function packageImportPath(specifier: string): string | null {
  for (const [pattern, target] of PATTERNS) {
    const path = target.slice('./'.length)
    if (specifier === pattern) return path
    const [prefix = '', suffix] = pattern.split('*')
    if (suffix === undefined) continue
    if (specifier.startsWith(prefix) && specifier.endsWith(suffix))
      return path.replace('*', specifier.slice(prefix.length, specifier.length - suffix.length))
  }
  return null
}
