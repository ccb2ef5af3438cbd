/** `listening.json`, in which a server records its addresses at each start, so that commands need only its data folder. */
import { createHmac } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as v from 'valibot'
import { Integer, parseJson } from '#shared/parse'
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { SECRET_BYTES } from './secretFile.ts'

const FILE_NAME = 'listening.json'

const Listening = v.object({
  host: v.string(),
  port: Integer,
  publicUrl: v.optional(v.string()),
  /** New at each start. Only the server that wrote the file knows it, so it tells that server from a later program on its port. */
  runSecret: v.string()
})
export type Listening = v.InferOutput<typeof Listening>

/** Returns null if no server has run here, or the file cannot be used. */
export async function readListening(dataDirectory: string): Promise<Listening | null> {
  const listening = parseJson(Listening, await readFile(join(dataDirectory, FILE_NAME), 'utf8').catch(() => ''))
  return listening.ok ? listening.value : null
}

/** A failure is ignored, because it has the same cause as those of the main room's own writes, which are reported. */
export const writeListening = (dataDirectory: string, listening: Listening): Promise<void> =>
  writeAtomically(join(dataDirectory, FILE_NAME), `${JSON.stringify(listening)}\n`, PRIVATE_MODE).catch(() => undefined)

/** What the server answers to a command's random challenge. It has the form of a secret. */
export const proofOfRun = (runSecret: string, challenge: string): string =>
  createHmac('sha256', runSecret).update(challenge).digest().subarray(0, SECRET_BYTES).toString('base64url')
