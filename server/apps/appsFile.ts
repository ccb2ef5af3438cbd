/** Reads and writes `apps.json`, which holds the applications that a server hosts. */
import { join } from 'node:path'
import * as v from 'valibot'
import { AppFileSchema, AppId, RoomAppSchema } from '#shared/apps/appSchemas'
import { parseJson } from '#shared/parse'
import { describeWriteFailure, draftOf, syncFolderIfPossible } from '#platform/server/atomicFile'
import { removeWithRetry } from '#platform/server/lockedFiles'
import { readDataFile, writeDataFile } from '../data/dataFile.ts'

const FILE_NAME = 'apps.json'
/** Increment this when the file's contents change, and migrate the earlier ones. */
const VERSION = 1

/** `authorKey` is null for a file from the teacher or the operator. */
export const HostedApp = v.object({
  ...RoomAppSchema.entries,
  ...AppFileSchema.entries,
  authorKey: v.nullable(v.string())
})
export type HostedApp = v.InferOutput<typeof HostedApp>

const AppsRecord = v.object({
  version: v.literal(VERSION),
  apps: v.array(HostedApp),
  /** The launches of the examples that have been reset, by id. */
  exampleLaunches: v.record(AppId, AppId),
  /** What the teacher shows, and to which room's class. */
  shown: v.nullable(v.object({ id: AppId, networkId: v.string() }))
})
export type AppsRecord = v.InferOutput<typeof AppsRecord>

export const NO_APPS: AppsRecord = { version: VERSION, apps: [], exampleLaunches: {}, shown: null }

/** @throws StartError if the file cannot be used */
export const readAppsFile = (dataDirectory: string): AppsRecord =>
  readDataFile(dataDirectory, FILE_NAME, text => parseJson(AppsRecord, text)) ?? NO_APPS

export const writeAppsFile = (dataDirectory: string, record: AppsRecord): Promise<void> =>
  writeDataFile(dataDirectory, FILE_NAME, JSON.stringify(record))

/** Deletes the version that a killed process was writing. The file may not be written meanwhile. */
export async function removeAppsDraft(dataDirectory: string): Promise<void> {
  await removeWithRetry(draftOf(join(dataDirectory, FILE_NAME)))
  await syncFolderIfPossible(dataDirectory)
}

/** Words an error of `writeAppsFile` for the operator. */
export const describeAppsFailure = (dataDirectory: string, error: unknown): string =>
  describeWriteFailure(join(dataDirectory, FILE_NAME), error, 'Check the folder’s permissions.')
