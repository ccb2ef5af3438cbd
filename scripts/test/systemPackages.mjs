// @ts-check
/** Finds programs on the PATH, and installs Debian packages where that needs no password. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/**
 * @param {string[]} commands
 * @returns {string | undefined} the path of the first one on the PATH
 */
export function which(commands) {
  const folders = (process.env.PATH ?? '').split(delimiter)
  return commands.flatMap(command => folders.map(folder => join(folder, command))).find(path => existsSync(path))
}

/** @param {string[]} args @returns {boolean} whether it succeeded; it never asks for a password */
function aptGet(args) {
  const [file = '', ...commandArgs] = [...(process.getuid?.() === 0 ? [] : ['sudo', '-n']), 'apt-get', ...args]
  console.log(`  $ ${file} ${commandArgs.join(' ')}`)
  return (
    spawnSync(file, commandArgs, {
      stdio: ['ignore', 'inherit', 'inherit'],
      env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
    }).status === 0
  )
}

/**
 * Does nothing on other systems, including Ubuntu, which has no firefox-esr package.
 * @param {string[]} packages
 */
export function installOnDebian(packages) {
  if (!existsSync('/etc/os-release') || !/^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'))) return
  console.log(`Installing the Debian packages ${packages.join(', ')}.`)
  if (aptGet(['update'])) aptGet(['install', '-y', '--no-install-recommends', ...packages])
}
