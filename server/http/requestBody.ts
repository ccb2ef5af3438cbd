/** Reads a request body as text, up to a size limit. */
import type { IncomingMessage } from 'node:http'

const bodies = new WeakMap<IncomingMessage, Promise<string | null>>()
const waits = new WeakMap<IncomingMessage, () => Promise<unknown>>()

/** A body that arrives only after its reader has begun is handed over when `wait` resolves. */
export function waitAfterLateBody(request: IncomingMessage, wait: () => Promise<unknown>): void {
  waits.set(request, wait)
}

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
  const isLate = !request.complete
  const parts: Buffer[] = []
  let length = 0
  for await (const part of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    parts.push(part)
    length += part.length
    if (length > maxBytes) return null
  }
  if (isLate) await waits.get(request)?.()
  return Buffer.concat(parts).toString()
}
