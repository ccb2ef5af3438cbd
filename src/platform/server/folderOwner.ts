/** Lets root work in another user's folder without leaving files there that this user cannot open. */
import { spawn, spawnSync } from 'node:child_process'
import { opendirSync, statSync } from 'node:fs'
import { resolve } from 'node:path'

export interface Owner {
  uid: number
  gid: number
}

/** The user id of root on every POSIX system. */
const ROOT = 0

/** @returns undefined if the path cannot be reached */
export function ownerOf(path: string): Owner | undefined {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}

/** @returns null unless this process is root and the folder belongs to another user, which never holds on Windows */
export function otherOwnerOf(folder: string): Owner | null {
  const owner = process.geteuid?.() === ROOT ? ownerOf(folder) : undefined
  return owner === undefined || owner.uid === ROOT ? null : owner
}

/** The arguments of `find`. It follows no link below a folder, and skips a file that has a second name elsewhere. */
function chownArguments(folders: readonly string[], { uid, gid }: Owner): string[] {
  const selection = `-xdev -user ${ROOT} ( -type d -o -links 1 )`
  const action = `-exec chown -h ${uid}:${gid} {} +`
  return [...folders.map(folder => `${resolve(folder)}/`), ...selection.split(' '), ...action.split(' ')]
}

/** Gives the owner root's files in these folders, where the file system allows that. */
export function giveToOwner(folders: readonly string[], owner: Owner): void {
  spawnSync('find', chownArguments(folders, owner), { stdio: 'ignore' })
}

/** Does the same when this process ends. If it is killed, a shell notices that its input has closed. */
export function giveToOwnerAtEnd(folders: readonly string[], owner: Owner): void {
  process.once('exit', () => giveToOwner(folders, owner))
  const script = ['-c', 'read -r line; exec find "$@"', 'sh', ...chownArguments(folders, owner)]
  const shell = spawn('sh', script, { detached: true, stdio: ['pipe', 'ignore', 'ignore'] })
  shell.on('error', () => undefined).unref()
}

/** @returns false, with the process still root, if the owner cannot reach a folder or root may not switch users */
export function becomeOwner({ uid, gid }: Owner, neededFolders: readonly string[]): boolean {
  const ownGroup = process.getegid!()
  try {
    process.setgroups!([])
    process.setegid!(gid)
    process.seteuid!(uid)
    for (const folder of neededFolders) opendirSync(folder).closeSync()
    process.seteuid!(ROOT)
    process.setgid!(gid)
    process.setuid!(uid)
    return true
  } catch {
    process.seteuid!(ROOT)
    process.setegid!(ownGroup)
    return false
  }
}

/** The id of the user who runs this program. Windows has none. */
export const currentUser = (): number | undefined => process.getuid?.()
