/** Gets applications from the room's server, the page's own folder or the user's disk. No call rejects. */
import type { GenericSchema } from 'valibot'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { checkAppSize, checkSelfContained, decodeAppFile } from '#shared/apps/appFile'
import { CREDENTIAL_HEADER, isExampleApp } from '#shared/apps/apps'
import type { AppFile, ClassApps, RoomApp } from '#shared/apps/apps'
import { AppFileSchema, AppListSchema, ClassAppsSchema } from '#shared/apps/appSchemas'
import type { AppCommand } from '#shared/apps/appSchemas'
import { ClassRefusal } from '#shared/classroom/classReplies'
import { parse } from '#shared/parse'
import { appText } from '../i18n/room/apps.ts'
import { declaredServer } from '../session/declaredServer.ts'
import { newRequestId, repeatWhileLost } from '../session/repeatRequest.ts'

/** The timeout of a request that carries no large file. */
const REQUEST_TIMEOUT_MS = 30_000
/** Long enough for the largest file while a whole class downloads it. */
const FILE_TIMEOUT_MS = 120_000

const UNREACHABLE: ApiFailure = { ok: false, code: 'server-unreachable', message: appText.unreachable }

async function request<T>(
  path: string,
  schema: GenericSchema<unknown, T>,
  init: RequestInit = {}
): Promise<ApiResult<T>> {
  try {
    const url = new URL(path, declaredServer().folder)
    const response = await fetch(url, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS), ...init })
    const body: unknown = await response.json()
    const reply = parse(schema, body)
    if (response.ok && reply.ok) return reply
    const refusal = parse(ClassRefusal, body)
    return refusal.ok ? { ...refusal.value, ok: false } : UNREACHABLE
  } catch {
    return UNREACHABLE
  }
}

export const fetchAppList = (): Promise<ApiResult<{ items: RoomApp[] }>> => request('api/apps', AppListSchema)

export async function fetchAppFile(id: string): Promise<ApiResult<AppFile>> {
  if (!isExampleApp(id))
    return request(`api/apps/${id}`, AppFileSchema, { signal: AbortSignal.timeout(FILE_TIMEOUT_MS) })
  const fileName = `${id}.html`
  try {
    const response = await fetch(`examples/${fileName}`, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
    const html = response.ok ? await response.text() : ''
    // A sign-in portal answers every request with a page of its own.
    return /quorumble\.js/.test(html) ? { ok: true, value: { fileName, html } } : UNREACHABLE
  } catch {
    return UNREACHABLE
  }
}

/** @param credential the teacher's secret or a student's session token */
export async function sendAppCommand(credential: string, command: AppCommand): Promise<ApiResult<ClassApps>> {
  const headers = { [CREDENTIAL_HEADER]: credential, 'x-requested-with': 'quorumble' }
  const timeoutMs = 'file' in command || command.kind === 'read' ? FILE_TIMEOUT_MS : REQUEST_TIMEOUT_MS
  const send = (body: AppCommand) =>
    request('api/class/apps', ClassAppsSchema, {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(timeoutMs)
    })
  // The list is polled anyway.
  if (command.kind === 'list') return send(command)
  const repeatable = { ...command, requestId: newRequestId() }
  const result = await repeatWhileLost(
    () => send(repeatable),
    reply => reply === UNREACHABLE
  )
  return result === UNREACHABLE && command.kind !== 'read' ? { ...UNREACHABLE, message: appText.unconfirmed } : result
}

export async function readAppFile(file: File): Promise<ApiResult<AppFile>> {
  try {
    const read =
      checkAppSize(file.name, file.size) ?? decodeAppFile(file.name, new Uint8Array(await file.arrayBuffer()))
    return read.ok ? (checkSelfContained(read.value) ?? read) : read
  } catch {
    return { ok: false, code: 'bad-app-file', message: appText.own.unreadable(file.name) }
  }
}
