/**
 * Gives a test a real file system that it can fill: a tmpfs in the mount namespace of a helper
 * process. Other processes reach it through that process's entry in /proc, so they need no
 * privileges and no namespace of their own. It works only on Linux.
 */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, mkdtempSync, rmSync, statfsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isNoSpace } from '#platform/server/diskSpace'

const NAMESPACES = ['--user', '--map-root-user', '--mount']
/** The size of a tmpfs block, and so the least that `fill` can write. */
const PAGE_BYTES = 4096

export interface SmallDisk {
  /** An empty folder on the disk. */
  path: string
  /** Takes all the free space except `leaveBytes`, as another program would. */
  fill(leaveBytes?: number): void
  /** Gives back the space that `fill` took. */
  free(): void
  remove(): Promise<void>
}

export const hasSmallDisks = (): boolean =>
  process.platform === 'linux' &&
  spawnSync('unshare', [...NAMESPACES, 'mount', '-t', 'tmpfs', 'tmpfs', tmpdir()]).status === 0

export async function createSmallDisk(megabytes: number): Promise<SmallDisk> {
  const mountPoint = mkdtempSync(join(tmpdir(), 'quorumble-disk-'))
  // The namespace lasts until `cat` reads the end of its input, so it cannot outlive this process.
  const script = 'mount -t tmpfs -o "size=$1m" tmpfs "$2" && mkdir "$2/files" && echo mounted && exec cat'
  const holder = spawn('unshare', [...NAMESPACES, 'sh', '-c', script, 'sh', String(megabytes), mountPoint], {
    stdio: ['pipe', 'pipe', 'inherit']
  })
  const exited = once(holder, 'exit')
  const isMounted = await Promise.race([once(holder.stdout, 'data').then(() => true), exited.then(() => false)])
  if (!isMounted) throw new Error('No tmpfs could be mounted. Allow unprivileged user namespaces.')
  const root = `/proc/${holder.pid}/root${mountPoint}`
  const filler = join(root, 'filler')
  return {
    path: join(root, 'files'),
    fill(leaveBytes = 0) {
      const { bavail, bsize } = statfsSync(root)
      const excess = bavail * bsize - leaveBytes
      try {
        // One page too many makes sure that a disk which should be full is full.
        if (excess > 0) appendFileSync(filler, Buffer.alloc(leaveBytes === 0 ? excess + PAGE_BYTES : excess))
      } catch (error) {
        if (!isNoSpace(error)) throw error
      }
    },
    free: () => rmSync(filler, { force: true }),
    async remove() {
      holder.stdin.end()
      await exited
      rmSync(mountPoint, { recursive: true, force: true })
    }
  }
}
