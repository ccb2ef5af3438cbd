import { EventEmitter, once } from 'node:events'
import { existsSync, statSync, watch } from 'node:fs'
import type { FSWatcher } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { StartError } from '../../startError.ts'

/** Editors save in several steps, such as writing a copy and renaming it. */
const SETTLE_MS = 100

/**
 * Yields whenever one of the files, or a file in one of the folders, may have changed since the last time. It starts to
 * watch at once, until it is disposed of.
 * @throws StartError if the system refuses to watch a folder
 */
export function savesOf(paths: readonly string[]): AsyncIterable<void> & Disposable {
  const changes = new EventEmitter()
  let hasChanged = false
  const notify = (): void => {
    hasChanged = true
    changes.emit('change')
  }
  const watchAll = (): FSWatcher[] => paths.flatMap(path => watchNearest(resolve(path), notify))
  let watchers = watchAll()
  const closeAll = (): void => watchers.forEach(watcher => watcher.close())

  return {
    [Symbol.dispose]: closeAll,
    async *[Symbol.asyncIterator]() {
      for (;;) {
        if (!hasChanged) await once(changes, 'change')
        await setTimeout(SETTLE_MS)
        hasChanged = false
        // A watcher stays with its folder, which a build may have deleted or replaced.
        closeAll()
        watchers = watchAll()
        yield
      }
    }
  }
}

/**
 * Watches a folder itself, and otherwise the nearest folder around the path that exists. A file's own watcher would not
 * survive an editor that replaces the file.
 */
function watchNearest(path: string, notify: () => void): FSWatcher[] {
  for (let folder = path; ; folder = dirname(folder)) {
    try {
      if (!statSync(folder).isDirectory()) continue
      // A recursive watcher alone misses that another folder has been moved into its place.
      const modes = folder === path ? [true, false] : [false]
      return modes.map(recursive => watch(folder, { recursive }, notify).on('error', notify))
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      const isMissing = code === 'ENOENT' || !existsSync(folder)
      if (!isMissing || folder === dirname(folder))
        throw new StartError(`${folder} cannot be watched (${code}). Name fewer files, or leave out --watch.`)
    }
  }
}
