/** Matches the pattern of `--file` against the names that students and platforms really give a file. */
import { CODE, COPY_SUFFIX } from '../../submissions/submittedFiles.ts'

/** The regular expression for each sign that does not simply stand for itself. */
const MEANINGS: Record<string, string> = {
  '**/': '(?:.*/)?',
  '**': '.*',
  '*': '[^/]*',
  '?': '[^/]',
  // Canvas numbers a second upload before the first extension, and browsers before the last.
  '.': `${COPY_SUFFIX}\\.`,
  // An upload's spaces may be replaced.
  ' ': '[ _+]'
}

/** Gives every kind of code the extension `.js`. */
const comparable = (path: string): string => path.normalize().replaceAll('\\', '/').replace(CODE, '.js')

/**
 * A pattern matches the end of a path, in any case, and its `.js` is optional. `*` and `?` stay within one name, and
 * `**` does not.
 */
export function matcherOf(pattern: string): (path: string) => boolean {
  const relative = comparable(pattern).replace(/^\.?\//, '')
  const source = relative.replaceAll(/\*\*\/?|[*?. +^$()[\]{}|]/g, sign => MEANINGS[sign] ?? `\\${sign}`)
  const expression = new RegExp(`(?:^|/)${source}(?:${COPY_SUFFIX}\\.js)?$`, 'i')
  return path => expression.test(comparable(path))
}
