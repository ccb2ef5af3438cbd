/** Carries out the operator's requests about backups of the whole server, and about uploads. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import * as v from 'valibot'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { Integer } from '#shared/parse'
import { UPLOAD_PART_BYTES } from '#shared/rooms/roomsApi'
import { isSameSecret } from '../../data/secretFile.ts'
import { readRequestBytes } from '../../http/requestBody.ts'
import { sendJson } from '../../http/responses.ts'
import type { Management } from './management.ts'
import { NOT_OPERATOR, notStored, sendRefusal } from './requests.ts'
import { done, refusal } from '../refusal.ts'
import type { Outcome } from '../refusal.ts'
import { planBackup } from '../backups/backupPlan.ts'

export const BackupCall = v.variant('kind', [
  v.object({ kind: v.literal('backup'), passphrase: v.optional(v.string()) }),
  v.object({ kind: v.literal('begin-upload'), bytes: v.pipe(Integer, v.minValue(0)) }),
  v.object({ kind: v.literal('restore'), id: v.string(), passphrase: v.optional(v.string(), '') }),
  v.object({ kind: v.literal('restore-progress'), id: v.string() }),
  v.object({ kind: v.literal('discard-upload'), id: v.string() })
])
type BackupCall = v.InferOutput<typeof BackupCall>

const PART_TOO_LARGE = refusal(413, 'body-too-large', `A part of an upload can have ${UPLOAD_PART_BYTES} bytes.`)

export const isBackupCall = (call: { kind: string }): call is BackupCall =>
  BackupCall.options.some(({ entries }) => entries.kind.literal === call.kind)

/** The caller must be the operator. */
export async function executeBackupCall(call: BackupCall, management: Management): Promise<Outcome<unknown>> {
  const { links, operatorSecret, rooms, uploads } = management
  switch (call.kind) {
    case 'backup': {
      await rooms.scan()
      const { passphrase } = rooms.parts.options
      return done(
        await planBackup({ rooms: rooms.all, makers: links.all, operatorSecret, passphrase }, call.passphrase)
      )
    }
    case 'begin-upload':
      return uploads.begin(call.bytes)
    case 'restore':
      return uploads.restore(call.id, call.passphrase)
    case 'restore-progress':
      return uploads.progress(call.id)
    case 'discard-upload':
      return uploads.discard(call.id).then(done)
  }
}

export async function receivePart(
  request: IncomingMessage,
  response: ServerResponse,
  { operatorSecret, rooms, uploads }: Management
): Promise<void> {
  if (!isSameSecret(operatorSecret, request.headers[CREDENTIAL_HEADER]))
    return sendRefusal(request, response, NOT_OPERATOR)
  const part = await readRequestBytes(request, UPLOAD_PART_BYTES)
  if (part === null) return sendRefusal(request, response, PART_TOO_LARGE)
  const query = new URLSearchParams(request.url!.split('?')[1])
  const outcome = await uploads
    .addPart(query.get('id') ?? '', Number(query.get('offset')), part)
    .catch((error: unknown) => notStored(error, rooms.main.report))
  if (outcome.ok) sendJson(request, response, 200, null)
  else sendRefusal(request, response, outcome)
}
