/** Reads a request body as text, up to a size limit. */
import type { IncomingMessage } from 'node:http'

/** @returns null as soon as the body exceeds `maxBytes`, without reading the remainder */
export async function readRequestBody(request: IncomingMessage, maxBytes: number): Promise<string | null> {
  const parts: Buffer[] = []
  let length = 0
  for await (const part of request as AsyncIterable<Buffer>) {
    parts.push(part)
    length += part.length
    if (length > maxBytes) return null
  }
  return Buffer.concat(parts).toString()
}
