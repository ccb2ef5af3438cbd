/** Reads and writes `offers/`. Each waiting offer has its own file, so that a new one does not rewrite a whole hall's. */
import { globSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as v from 'valibot'
import { parseJson } from '#shared/parse'
import {
  describeWriteFailure,
  draftOf,
  PRIVATE_MODE,
  syncFolderIfPossible,
  writeAtomically
} from '#platform/server/atomicFile'
import { removeWithRetry } from '#platform/server/lockedFiles'
import { readStoredFile } from '../data/dataFile.ts'
import { HostedApp } from './appsFile.ts'

const OFFERS_FOLDER = 'offers'
/** Increment this when a file's contents change, and migrate the earlier ones. */
const VERSION = 1

/** `networkId` is the room of the class in which it was offered, and a later offer has a higher `number`. */
const OfferFile = v.object({ version: v.literal(VERSION), networkId: v.string(), number: v.number(), app: HostedApp })
export type Offer = Omit<v.InferOutput<typeof OfferFile>, 'version'>

const pathOf = (dataDirectory: string, { app }: Offer): string => join(dataDirectory, OFFERS_FOLDER, `${app.id}.json`)

/**
 * @returns the offers, oldest first
 * @throws StartError if a file cannot be used
 */
export function readOffers(dataDirectory: string): Offer[] {
  const folder = join(dataDirectory, OFFERS_FOLDER)
  const read = (name: string) =>
    readStoredFile(join(folder, name), 'an offered application', text => parseJson(OfferFile, text))
  return globSync('*.json', { cwd: folder })
    .flatMap(name => read(name) ?? [])
    .toSorted((a, b) => a.number - b.number)
}

export async function writeOffer(dataDirectory: string, offer: Offer): Promise<void> {
  const created = await mkdir(join(dataDirectory, OFFERS_FOLDER), { recursive: true, mode: 0o700 })
  if (created !== undefined) await syncFolderIfPossible(dataDirectory)
  await writeAtomically(pathOf(dataDirectory, offer), JSON.stringify({ version: VERSION, ...offer }), PRIVATE_MODE)
}

/** The deletion survives a power cut only after `syncOffers`. */
export const removeOffer = (dataDirectory: string, offer: Offer): Promise<void> =>
  removeWithRetry(pathOf(dataDirectory, offer))

export const syncOffers = (dataDirectory: string): Promise<void> =>
  syncFolderIfPossible(join(dataDirectory, OFFERS_FOLDER))

/** Deletes the offers that a killed process was writing. No offer may be written meanwhile. */
export async function removeOfferDrafts(dataDirectory: string): Promise<void> {
  const folder = join(dataDirectory, OFFERS_FOLDER)
  for (const name of globSync(draftOf('*.json'), { cwd: folder })) await removeWithRetry(join(folder, name))
  await syncOffers(dataDirectory)
}

/** Words an error of a write or a deletion for the operator. */
export const describeOfferFailure = (dataDirectory: string, error: unknown): string =>
  describeWriteFailure(join(dataDirectory, OFFERS_FOLDER), error, 'Check the folder’s permissions.')
