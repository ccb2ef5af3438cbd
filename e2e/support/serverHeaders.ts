import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http'
import { securityHeadersOf } from '../../server/listener/fileResponses.ts'
import { fileAt } from '../../server/listener/staticFiles.ts'

/**
 * Returns the security headers with which the real server would send a file.
 * @param name the file's path within dist/
 */
export const serverHeaders = (request: IncomingMessage, name: string, body: Buffer): OutgoingHttpHeaders =>
  securityHeadersOf(request, `/${name}`, fileAt(`/${name}`, body))
