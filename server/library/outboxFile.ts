/** Stores a node's outbox in its data folder, so that the next start sends the actions that were queued. */
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Status } from '#shared/views/status'
import type { OutboxStore } from '#library/outbox/outboxStore'
import { PrivateOutboxStore } from '#library/outbox/privateStore'
import type { OutboxContents } from '#library/outbox/privateStore'
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { isNoSpace } from '#platform/server/diskSpace'
import { renameWithRetry } from '#platform/server/lockedFiles'
import { startErrorOf } from '../startError.ts'

/** Increment this when the file's contents change, and migrate the earlier ones. */
const VERSION = 1

/**
 * The node must be running, because its lock on the folder also protects this file.
 * @throws StartError if the file cannot be used, which then stays as it is
 */
export async function openOutboxFile(
  dataDirectory: string,
  { networkId, publicKey }: Pick<Status, 'networkId' | 'publicKey'>
): Promise<OutboxStore> {
  // A file that ends in `.json` would make nodemon restart the program after each action.
  const path = join(dataDirectory, `outbox-${networkId.slice(0, 16)}-${publicKey.slice(0, 16)}`)
  await adoptEarlierFile(`${path}.json`, path)
  const save = (contents: OutboxContents) => writeDurably(path, JSON.stringify({ version: VERSION, ...contents }))
  return new PrivateOutboxStore(await readContents(path), save)
}

/** An outbox that a release up to 0.9.0 wrote has the earlier name. Both files exist if such a release has run since an upgrade. */
async function adoptEarlierFile(earlier: string, path: string): Promise<void> {
  if (!existsSync(earlier)) return
  await readContents(earlier)
  const unsent = (await readContents(path))?.open ?? []
  if (unsent.length === 0) return renameWithRetry(earlier, path)
  throw startErrorOf({
    code: 'bad-data',
    message: `${path} has unsent actions, and an earlier release has written ${earlier} since. Move that file away until they are sent, and then put it back.`
  })
}

async function readContents(path: string): Promise<OutboxContents | undefined> {
  try {
    const file = JSON.parse(await readFile(path, 'utf8')) as Partial<OutboxContents> & { version?: unknown }
    if (file.version !== VERSION) throw new Error('it has another version')
    if (file.head === undefined || !Array.isArray(file.open)) throw new Error('it is damaged')
    return { head: file.head, open: file.open }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw startErrorOf({
      code: 'bad-data',
      message: `${path} holds this node’s unsent actions, but cannot be used (${(error as Error).message}). Repair it, or delete it to start without them.`
    })
  }
}

/** After a power cut, an earlier version of the file would give a sent action a second nonce. */
async function writeDurably(path: string, text: string): Promise<void> {
  try {
    await writeAtomically(path, text, PRIVATE_MODE)
  } catch (error) {
    throw isNoSpace(error) ? new Error(`the disk that holds ${dirname(path)} is full`, { cause: error }) : error
  }
}
