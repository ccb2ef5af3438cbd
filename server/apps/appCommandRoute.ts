/** Serves `POST /api/class/apps`. Its bodies are large, so it reads only those of the teacher and the students. */
import type { IncomingMessage } from 'node:http'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { CREDENTIAL_HEADER, MAX_APP_BYTES } from '#shared/apps/apps'
import type { ClassApps } from '#shared/apps/apps'
import { AppCommand } from '#shared/apps/appSchemas'
import type { NameOf } from '#shared/classroom/typedNames'
import { parseJson } from '#shared/parse'
import { readRequestBody } from '../http/requestBody.ts'
import type { ServerNode } from '../node/serverNode.ts'
import { ClassAppCommands } from './classApps.ts'
import type { Author, HostedApps } from './hostedApps.ts'

/** JSON doubles each quote and line break of a file, and adds its name. */
const MAX_COMMAND_BYTES = 2 * MAX_APP_BYTES + 2048

const NOT_IN_CLASS: ApiFailure = {
  ok: false,
  code: 'not-in-class',
  message: 'Only the teacher and the students of an open class can do this. Join the class, and try again.'
}
const NOT_TEACHER: ApiFailure = { ok: false, code: 'not-teacher', message: 'A student can only offer a file.' }
const TOO_LARGE: ApiFailure = {
  ok: false,
  code: 'body-too-large',
  message: `An application can have at most ${MAX_APP_BYTES / 1024} KiB.`
}

export type AppCommandRoute = (request: IncomingMessage, node: ServerNode) => Promise<ApiResult<ClassApps>>

/** @param identify returns who holds this secret or session token, or null */
export function appCommandRoute(
  hosted: HostedApps,
  identify: (credential: string) => 'teacher' | Author | null,
  nameOf: NameOf
): AppCommandRoute {
  const commands = new ClassAppCommands(hosted, nameOf)
  return async (request, node) => {
    const credential = String(request.headers[CREDENTIAL_HEADER] ?? '')
    if (identify(credential) === null) return NOT_IN_CLASS
    const text = await readRequestBody(request, MAX_COMMAND_BYTES)
    if (text === null) return TOO_LARGE
    // The teacher may have removed the student during the upload.
    const caller = identify(credential)
    if (caller === null) return NOT_IN_CLASS
    const command = parseJson(AppCommand, text)
    if (!command.ok) return { ok: false, code: 'malformed', message: `The command is malformed: ${command.detail}.` }
    if (caller === 'teacher') return commands.fromTeacher(command.value, node.status())
    return command.value.kind === 'offer' ? commands.offer(command.value.file, caller, node.status()) : NOT_TEACHER
  }
}
