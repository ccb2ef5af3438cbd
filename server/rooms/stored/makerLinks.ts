/** `maker-links.json`, which holds the links with which the operator's colleagues make rooms. */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import * as v from 'valibot'
import { Finite, parseJson } from '#shared/parse'
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { ignoreFileInGit } from '#platform/server/gitIgnore'
import { readStoredFile } from '../../data/dataFile.ts'
import { drawSecret, isSameSecret } from '../../data/secretFile.ts'

/** The version that is written. */
const LINKS_VERSION = 1

export const StoredLink = v.object({ id: v.string(), label: v.string(), secret: v.string(), createdAt: Finite })
export type StoredLink = v.InferOutput<typeof StoredLink>
const LinksFile = v.object({ version: v.literal(LINKS_VERSION), links: v.array(StoredLink) })

const pathIn = (dataDirectory: string): string => join(dataDirectory, 'maker-links.json')

/** Writes to one folder must take turns. */
export async function writeMakerLinks(dataDirectory: string, links: readonly StoredLink[]): Promise<void> {
  const path = pathIn(dataDirectory)
  await ignoreFileInGit(path)
  await writeAtomically(path, `${JSON.stringify({ version: LINKS_VERSION, links })}\n`, PRIVATE_MODE)
}

export class MakerLinks {
  readonly #dataDirectory: string
  #links: readonly StoredLink[]
  #written: Promise<unknown> = Promise.resolve()

  /** @throws DamageError */
  constructor(dataDirectory: string) {
    this.#dataDirectory = dataDirectory
    this.#links =
      readStoredFile(pathIn(dataDirectory), 'the links that make rooms', text => parseJson(LinksFile, text))?.links ??
      []
  }

  get all(): readonly StoredLink[] {
    return this.#links
  }

  withSecret(given: string): StoredLink | undefined {
    return this.#links.find(({ secret }) => isSameSecret(secret, given))
  }

  async add(label: string): Promise<StoredLink> {
    const link = { id: randomUUID(), label, secret: drawSecret(), createdAt: Date.now() }
    await this.#change(links => [...links, link])
    return link
  }

  revoke(id: string): Promise<void> {
    return this.#change(links => links.filter(link => link.id !== id))
  }

  /** A change applies once it is stored. */
  #change(edit: (links: readonly StoredLink[]) => StoredLink[]): Promise<void> {
    const change = this.#written.then(async () => {
      const links = edit(this.#links)
      await writeMakerLinks(this.#dataDirectory, links)
      this.#links = links
    })
    this.#written = change.catch(() => undefined)
    return change
  }
}
