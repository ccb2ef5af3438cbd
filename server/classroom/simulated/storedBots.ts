/**
 * Records which of a room's simulated nodes are its bots, so that their databases are kept and used again.
 *
 * The record holds only public keys. A bot's secret key is random and exists only in the database that holds its votes,
 * so a bot that has lost its votes cannot sign (R6). Without the record, the server merely starts new bots.
 */
import { readFileSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { pipe, record, regex, string } from 'valibot'
import type { Hex } from '#shared/hex'
import { parse } from '#shared/parse'
import { messageOf } from '#shared/text/errorMessage'
import { writePrivateFile } from '#platform/server/atomicFile'
import { removeWithRetry } from '#platform/server/lockedFiles'
import type { Reporter } from '../../reporter.ts'

const FILE_NAME = 'bots.json'
const KeysByName = record(string(), pipe(string(), regex(/^[0-9a-f]{64}$/)))

export class StoredBots {
  private readonly folder: string
  private readonly report: Reporter
  readonly #keys: Map<string, Hex>
  /** Resolves once every change so far has been written. It never rejects. */
  saved: Promise<void> = Promise.resolve()

  /** @param folder the folder with the databases of the room's simulated nodes */
  constructor(folder: string, report: Reporter) {
    this.folder = folder
    this.report = report
    this.#keys = new Map(Object.entries(readKeys(folder)))
  }

  keyOf(name: string): Hex | undefined {
    return this.#keys.get(name)
  }

  has(publicKey: Hex): boolean {
    return [...this.#keys.values()].includes(publicKey)
  }

  add(name: string, publicKey: Hex): void {
    this.#keys.set(name, publicKey)
    this.#save()
  }

  forget(publicKey: Hex): void {
    for (const [name, key] of this.#keys) {
      if (key !== publicKey) continue
      this.#keys.delete(name)
      this.#save()
    }
  }

  #save(): void {
    const path = join(this.folder, FILE_NAME)
    this.saved = this.saved
      .then(() => mkdir(this.folder, { recursive: true, mode: 0o700 }))
      .then(() => writePrivateFile(path, JSON.stringify(Object.fromEntries(this.#keys))))
      .catch((error: unknown) =>
        this.report.warn(`${path} cannot be written (${messageOf(error)}), so a restart will replace the bots.`)
      )
  }
}

/**
 * Deletes the bots with their keys. Call it before a forced restart, because a restored folder may lack their latest
 * votes, and their chains may hold blocks that the room gives up.
 */
export async function deleteStoredBots(folder: string): Promise<void> {
  for (const publicKey of Object.values(readKeys(folder))) await removeWithRetry(join(folder, publicKey))
  await removeWithRetry(join(folder, FILE_NAME))
}

function readKeys(folder: string): Record<string, Hex> {
  try {
    const parsed = parse(KeysByName, JSON.parse(readFileSync(join(folder, FILE_NAME), 'utf8')))
    return parsed.ok ? parsed.value : {}
  } catch {
    // Most rooms have never had a bot.
    return {}
  }
}
