/**
 * Packs an agent's configuration and script into a link, as deflated JSON in base64url. A link is
 * untrusted input, so its size is limited during decompression and the agent is only displayed
 * until the user accepts it.
 */
import type { AgentProgram } from '../../../agent/config/config'

/**
 * Limit on the decompressed JSON, which guards against decompression bombs. The longest valid
 * configuration and script fit.
 */
export const MAX_UNPACKED_CHARS = 64_000

/** @returns the part of the link that follows `#/agent/shared/` */
export async function packAgent({ toml, script }: AgentProgram): Promise<string> {
  const plain = new Blob([JSON.stringify(script === null ? { toml } : { toml, script })])
  const packed = new Uint8Array(
    await new Response(plain.stream().pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer()
  )
  return btoa(Array.from(packed, byte => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')
}

/**
 * Never rejects.
 * @returns null if the text is not a packed agent
 */
export async function unpackAgent(text: string): Promise<AgentProgram | null> {
  try {
    const bytes = Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), character =>
      character.charCodeAt(0)
    )
    const json = await readBounded(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw')))
    const { toml, script = null } = JSON.parse(json ?? 'null') as Record<string, unknown>
    return typeof toml === 'string' && (script === null || typeof script === 'string') ? { toml, script } : null
  } catch {
    return null
  }
}

/** @returns the decoded text, or null if it is longer than MAX_UNPACKED_CHARS */
async function readBounded(stream: ReadableStream<Uint8Array>): Promise<string | null> {
  const reader = stream.getReader()
  const decoder = new TextDecoder('utf-8', { fatal: true })
  let text = ''
  for (;;) {
    const { done, value } = await reader.read()
    if (done) return text + decoder.decode()
    text += decoder.decode(value, { stream: true })
    if (text.length <= MAX_UNPACKED_CHARS) continue
    await reader.cancel()
    return null
  }
}
