import { readFileSync } from 'node:fs'

/**
 * The package version. The relative path must also hold in the bundled program, so this file has to
 * stay one level below the package root.
 */
export const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')) as {
  version: string
}
