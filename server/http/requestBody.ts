/** Reads a request body, up to a size limit. */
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
  const body = bodies.get(request) ?? readRequestBytes(request, maxBytes).then(bytes => bytes?.toString() ?? null)
  bodies.set(request, body)
  return body
}

/** Like `readRequestBody`, but it can be called only once for a request. */
export async function readRequestBytes(request: IncomingMessage, maxBytes: number): Promise<Buffer | null> {
  const isLate = !request.complete
  const parts: Buffer[] = []
  let length = 0
  for await (const part of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    parts.push(part)
    length += part.length
    if (length > maxBytes) return null
  }
  if (isLate) await waits.get(request)?.()
  return Buffer.concat(parts)
}
