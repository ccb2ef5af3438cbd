// @ts-check
/** Installs builds of Node from conda-forge into `.cache/node`. It needs no package. */
import { spawnSync } from 'node:child_process'
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/runCommand.mjs'
import { which } from '../test/systemPackages.mjs'

/** Written last, so that an interrupted installation is not mistaken for a complete one. */
const COMPLETE_MARKER = 'installed'

export const MICROMAMBA_REMEDY =
  'Install micromamba (https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html) and put it on the PATH.'

/**
 * Installs Node unless an earlier call has done so. Progress goes to stderr.
 * @param {string} version such as `22` or `22.13`, for the newest release that starts with it
 * @param {'win-64'} [platform] conda's name for a system other than this one
 * @returns {string | null} the installation's folder, or null if it needs micromamba, which is missing
 * @throws Error if the installation fails
 */
export function installNode(version, platform) {
  const name = platform === undefined ? version : `${version}-${platform}`
  const folder = join(root, '.cache', 'node', name)
  const marker = join(folder, COMPLETE_MARKER)
  if (existsSync(marker)) return folder

  const micromamba = which(['micromamba'])
  if (micromamba === undefined) return null

  console.error(`Installing Node ${name} from conda-forge into ${folder} …`)
  rmSync(folder, { recursive: true, force: true })
  const channel = ['--override-channels', '--channel', 'conda-forge']
  const target = platform === undefined ? [] : ['--platform', platform]
  const args = ['create', '--yes', '--quiet', '--prefix', folder, ...channel, ...target, `nodejs=${version}`]
  const { status } = spawnSync(micromamba, args, { stdio: ['ignore', process.stderr, process.stderr] })
  if (status !== 0)
    throw new Error(
      `micromamba could not install Node ${name} (see above). "micromamba search -c conda-forge nodejs" lists the versions.`
    )
  writeFileSync(marker, '')
  return folder
}
