/** Installs programs from conda-forge into `.cache/conda`. It needs no npm package. */
import { spawnSync } from 'node:child_process'
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/runCommand.ts'
import { which } from '../test/systemPackages.ts'

/** Written last, so that an interrupted installation is not mistaken for a complete one. */
const COMPLETE_MARKER = 'installed'

export const MICROMAMBA_REMEDY =
  'Install micromamba (https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html) and put it on the PATH.'

/**
 * Installs a package unless an earlier call has done so. Progress goes to stderr.
 * @param version such as `26` or `26.1`, for the newest release that starts with it
 * @param platform conda's name for the system that will run it
 * @returns the installation's folder, or null if it needs micromamba, which is missing
 * @throws Error if the installation fails
 */
export function installFromConda(name: string, version: string, platform: 'win-64'): string | null {
  const folder = join(root, '.cache', 'conda', platform, `${name}-${version}`)
  const marker = join(folder, COMPLETE_MARKER)
  if (existsSync(marker)) return folder

  const micromamba = which(['micromamba'])
  if (micromamba === undefined) return null

  console.error(`Installing ${name} ${version} from conda-forge into ${folder} …`)
  rmSync(folder, { recursive: true, force: true })
  const source = ['--override-channels', '--channel', 'conda-forge', '--platform', platform]
  const args = ['create', '--yes', '--quiet', '--prefix', folder, ...source, `${name}=${version}`]
  const { status } = spawnSync(micromamba, args, { stdio: ['ignore', process.stderr, process.stderr] })
  if (status !== 0)
    throw new Error(
      `micromamba could not install ${name} ${version} (see above). "micromamba search -c conda-forge ${name}" lists the versions.`
    )
  writeFileSync(marker, '')
  return folder
}
