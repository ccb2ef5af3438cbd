/** Reads a request body as text, up to a size limit. */
import type { IncomingMessage } from 'node:http'

const bodies = new WeakMap<IncomingMessage, Promise<string | null>>()

/**
 * Further calls for the same request return the result of the first.
 * @returns null as soon as the body exceeds `maxBytes`, and leaves the remainder for `send` to discard
 */
export function readRequestBody(request: IncomingMessage, maxBytes: number): Promise<string | null> {
  const body = bodies.get(request) ?? read(request, maxBytes)
  bodies.set(request, body)
  return body
}

async function read(request: IncomingMessage, maxBytes: number): Promise<string | null> {
  const parts: Buffer[] = []
  let length = 0
  for await (const part of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    parts.push(part)
    length += part.length
    if (length > maxBytes) return null
  }
  return Buffer.concat(parts).toString()
}
