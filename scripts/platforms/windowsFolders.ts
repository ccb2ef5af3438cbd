/** Puts the installed package and a copy of the repository on Wine's drive C. */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/runCommand.ts'
import { projectFiles } from '../test/projectFiles.ts'
import { onDriveZ } from './wine.ts'
import type { Wine } from './wine.ts'

/** A user's name may contain a space and letters outside every single Windows code page. */
const USER_FOLDER = 'Zoë Łaska 李'
/** Makes the host's npm choose the native packages for Windows. */
const FOR_WINDOWS = ['--os=win32', '--cpu=x64', '--ignore-scripts', '--no-bin-links']
/** Ends a hanging `npm rebuild`, which needs less than a minute. */
const REBUILD_TIMEOUT_MS = 10 * 60_000

/** Runs the host's npm, which has the contributor's registry settings and cache. */
function npm(cwd: string, args: string[]) {
  const quiet = ['--no-audit', '--no-fund', '--loglevel=error']
  const { status } = spawnSync('npm', [...args, ...quiet], { cwd, stdio: ['ignore', 'ignore', 'inherit'] })
  if (status !== 0) throw new Error(`"npm ${args.join(' ')}" failed in ${cwd} (see above).`)
}

/**
 * Packs the project and installs it in an empty folder, as a user would.
 * @returns that folder
 */
export function installPackage(wine: Wine): string {
  console.log('Packing and installing the package …')
  const project = join(wine.driveC, USER_FOLDER, 'project')
  rmSync(project, { recursive: true, force: true })
  mkdirSync(project, { recursive: true })
  npm(root, ['pack', '--pack-destination', project])
  const [tarball] = readdirSync(project)
  writeFileSync(join(project, 'package.json'), '{}\n')
  npm(project, ['install', ...FOR_WINDOWS, `./${tarball}`])
  return project
}

/**
 * Copies the working tree, including uncommitted changes. The copy keeps its packages until the lock
 * file changes.
 * @returns the folder of the copy
 */
export async function copyCheckout(wine: Wine): Promise<string> {
  const checkout = join(wine.driveC, USER_FOLDER, 'checkout')
  mkdirSync(checkout, { recursive: true })
  const outdated = readdirSync(checkout).filter(name => name !== 'node_modules')
  for (const name of outdated) rmSync(join(checkout, name), { recursive: true })
  for (const file of projectFiles(root)) cpSync(join(root, file), join(checkout, file))
  await installDependencies(wine, checkout)
  return checkout
}

async function installDependencies(wine: Wine, checkout: string) {
  const lock = readFileSync(join(checkout, 'package-lock.json'), 'utf8')
  const installedLock = join(checkout, 'node_modules', '.installed-lock.json')
  if (existsSync(installedLock) && readFileSync(installedLock, 'utf8') === lock) return

  console.log('Installing the development packages for Windows …')
  npm(checkout, ['ci', '--include=dev', ...FOR_WINDOWS])
  // Only Windows' own npm writes the `.cmd` launchers, through which one tool starts another.
  const windowsNpm = join(wine.nodeFolder, 'node_modules/npm/bin/npm-cli.js')
  const rebuild = [onDriveZ(windowsNpm), 'rebuild', '--ignore-scripts', '--offline', '--no-update-notifier']
  const { ok } = await wine.runNode(rebuild, { cwd: checkout, timeoutMs: REBUILD_TIMEOUT_MS })
  if (!ok) throw new Error(`"npm rebuild" failed under Wine in ${checkout} (see above).`)
  writeFileSync(installedLock, lock)
}
