/** Finds the earlier release that a benchmark compares with the current code, or that a test upgrades. */
import { existsSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'

export interface Release {
  version: string
  serverProgram: string
  library: string
}

/**
 * Returns the built package in the folder that `QUORUMBLE_RELEASE` names, or null if it is not set.
 * @throws if the folder holds no built package
 */
export function findRelease(): Release | null {
  const folder = process.env['QUORUMBLE_RELEASE']
  if (folder === undefined || folder === '') return null
  const files = {
    serverProgram: resolve(folder, 'program', 'quorumble.mjs'),
    library: resolve(folder, 'program', 'library.mjs')
  }
  const missing = Object.values(files).find(file => !existsSync(file))
  if (missing !== undefined)
    throw new Error(
      `${missing} does not exist. Set QUORUMBLE_RELEASE to an installed package, or to a checkout in which "npm pack" has run.`
    )
  const { version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { version: string }
  return { version, ...files }
}
