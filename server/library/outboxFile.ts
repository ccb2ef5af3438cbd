/** Stores a node's outbox in its data folder, so that the next start sends the actions that were queued. */
import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Status } from '#bridge/views/status'
import type { OutboxStore } from '#library/outbox/outboxStore'
import { PrivateOutboxStore } from '#library/outbox/privateStore'
import type { OutboxContents } from '#library/outbox/privateStore'
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { isNoSpace } from '#platform/server/diskSpace'
import { printError } from '#platform/server/output'
import { renameWithRetry } from '#platform/server/lockedFiles'

/** Increment this when the file's contents change, and migrate the earlier ones. */
const VERSION = 1

/** The node must be running, because its lock on the folder also protects this file. */
export async function openOutboxFile(
  dataDirectory: string,
  { networkId, publicKey }: Pick<Status, 'networkId' | 'publicKey'>
): Promise<OutboxStore> {
  const path = join(dataDirectory, `outbox-${networkId.slice(0, 16)}-${publicKey.slice(0, 16)}.json`)
  const save = (contents: OutboxContents) => writeDurably(path, JSON.stringify({ version: VERSION, ...contents }))
  return new PrivateOutboxStore(await readContents(path), save)
}

/** A file that cannot be used is reported and set aside, because it must not stop the node. */
async function readContents(path: string): Promise<OutboxContents | undefined> {
  try {
    const file = JSON.parse(await readFile(path, 'utf8')) as Partial<OutboxContents> & { version?: unknown }
    if (file.version !== VERSION) throw new Error('it has another version')
    if (file.head === undefined || !Array.isArray(file.open)) throw new Error('it is damaged')
    return { head: file.head, open: file.open }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    printError(`${path} cannot be used (${(error as Error).message}), so its queued actions are not sent.`)
    await renameWithRetry(path, `${path}.damaged`).catch(() => undefined)
    return undefined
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
