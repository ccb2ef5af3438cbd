/**
 * An independent implementation of the tagged hash on Node's crypto module, so that golden vectors
 * are not checked only against the code that generated them.
 */
import { createHash } from 'node:crypto'

/**
 * @param parts buffers or hex strings
 * @returns the hash in hex
 */
export function referenceTaggedHash(tag: string, ...parts: (string | Buffer)[]): string {
  const hash = createHash('sha256').update(Buffer.of(tag.length)).update(tag)
  for (const part of parts) hash.update(typeof part === 'string' ? Buffer.from(part, 'hex') : part)
  return hash.digest('hex')
}

export function u32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32LE(value)
  return bytes
}
