/** Lists the pages of the manual and checks their links, in a checkout or in an installed package. */
import { existsSync, globSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'

/** @returns paths relative to `root`, with forward slashes */
export const manualPages = (root: string): string[] =>
  globSync(['*.md', 'docs/**/*.md', 'model/*.md'], { cwd: root }).map(path => path.replaceAll('\\', '/'))

const withoutCodeBlocks = (markdown: string): string => markdown.replaceAll(/^(```|~~~)[^]*?^\1/gm, '')

/** Returns the ids that code hosts give to headings: in lower case, without punctuation, and with hyphens for spaces. */
const headingIds = (markdown: string): string[] =>
  [...withoutCodeBlocks(markdown).matchAll(/^#{1,6}\s+(.+)$/gm)].map(([, title]) =>
    title!
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
      .trim()
      .replaceAll(/\s/g, '-')
  )

/** Returns the targets of the links and images that name no other site. */
function relativeTargets(markdown: string): string[] {
  const prose = withoutCodeBlocks(markdown).replaceAll(/`[^`\n]*`/g, '')
  return [...prose.matchAll(/(?:\]\(\s*<?|\b(?:src|href)=")(?![a-z][a-z\d+.-]*:)([^)"\s>]+)/gi)].map(match => match[1]!)
}

/**
 * Returns each link of these pages that leads to no file or heading, as "page: target".
 * @param has whether a file counts as present, by its path relative to `root`
 */
export function brokenLinks(
  root: string,
  pages: readonly string[],
  has = (path: string): boolean => existsSync(join(root, path))
): string[] {
  const read = (path: string): string => readFileSync(join(root, path), 'utf8')
  const works = (page: string, target: string): boolean => {
    const [file = '', heading] = target.split('#')
    const path = file === '' ? page : posix.join(posix.dirname(page), decodeURIComponent(file))
    if (!has(path)) return false
    return heading === undefined || !path.endsWith('.md') || headingIds(read(path)).includes(heading)
  }
  return pages.flatMap(page =>
    relativeTargets(read(page))
      .filter(target => !works(page, target))
      .map(target => `${page}: ${target}`)
  )
}
