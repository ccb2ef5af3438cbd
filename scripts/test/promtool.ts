/** Finds or fetches promtool, which checks the server's metrics. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { which } from './systemPackages.ts'

const FOLDER = join(import.meta.dirname, '../../.cache/promtool')
const UNPACKED = join(FOLDER, 'usr/bin/promtool')
/** Debian 13 has a package for promtool alone. In Debian 12 it is part of Prometheus. */
const PACKAGES = ['promtool', 'prometheus']

/**
 * Where apt is available, a missing promtool is unpacked from its package into `.cache`. Installing
 * the package would need root and would start a Prometheus server.
 * @returns the program's path
 */
export function findPromtool(): string | undefined {
  const installed = which(['promtool'])
  if (installed !== undefined) return installed
  if (!existsSync(UNPACKED) && which(['apt-get']) !== undefined) unpack()
  return existsSync(UNPACKED) ? UNPACKED : undefined
}

function unpack() {
  mkdirSync(FOLDER, { recursive: true })
  const succeeds = (file: string, ...args: string[]) =>
    spawnSync(file, args, { cwd: FOLDER, stdio: 'ignore' }).status === 0
  if (!PACKAGES.some(name => succeeds('apt-get', 'download', name))) return
  for (const archive of readdirSync(FOLDER).filter(file => file.endsWith('.deb'))) {
    succeeds('dpkg-deb', '--extract', archive, '.')
    rmSync(join(FOLDER, archive))
  }
}
