/** Reads and writes `offers/`. Each waiting offer has its own file, so that a new one does not rewrite a whole hall's. */
import { globSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as v from 'valibot'
import { parseJson } from '#shared/parse'
import { describeWriteFailure, PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { removeWithRetry } from '#platform/server/lockedFiles'
import { readStoredFile } from '../node/dataFile'
import { HostedApp } from './appsFile'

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
  await mkdir(join(dataDirectory, OFFERS_FOLDER), { recursive: true, mode: 0o700 })
  await writeAtomically(pathOf(dataDirectory, offer), JSON.stringify({ version: VERSION, ...offer }), PRIVATE_MODE)
}

/** It never rejects. A file that remains only puts its offer before the teacher again after a restart. */
export const removeOffer = (dataDirectory: string, offer: Offer): Promise<void> =>
  removeWithRetry(pathOf(dataDirectory, offer)).catch(() => undefined)

/** Words an error of `writeOffer` for the operator. */
export const describeOfferFailure = (dataDirectory: string, error: unknown): string =>
  describeWriteFailure(join(dataDirectory, OFFERS_FOLDER), error, 'Check the folder’s permissions.')
