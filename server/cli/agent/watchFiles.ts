import { EventEmitter, once } from 'node:events'
import { statSync, watch } from 'node:fs'
import { dirname } from 'node:path'
import { setTimeout } from 'node:timers/promises'

/** Editors save in several steps, such as writing a copy and renaming it. */
const SETTLE_MS = 100

/**
 * Yields whenever one of the files, or a file in one of the folders, may have changed since the last time. It starts to
 * watch at once, and never ends.
 */
export function savesOf(paths: readonly string[]): AsyncIterable<void> {
  const changes = new EventEmitter()
  let hasChanged = false
  for (const path of paths) {
    // A file's own watcher would not survive an editor that replaces the file.
    const recursive = statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false
    const notify = (): void => {
      hasChanged = true
      changes.emit('change')
    }
    watch(recursive ? path : dirname(path), { recursive }, notify).on('error', notify)
  }
  return (async function* () {
    for (;;) {
      if (!(hasChanged as boolean)) await once(changes, 'change')
      await setTimeout(SETTLE_MS)
      hasChanged = false
      yield
    }
  })()
}
