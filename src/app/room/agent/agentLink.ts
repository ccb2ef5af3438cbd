/**
 * Packs an agent's configuration and script into a link, as deflated JSON in base64url. A link is
 * untrusted input, so its size is limited during decompression and the agent is only displayed
 * until the user accepts it.
 */
import type { AgentProgram } from '#agent/config/config'
import { packText, unpackText } from '#shared/text/packedText'

/**
 * Limit on the decompressed JSON, which guards against decompression bombs. The longest valid
 * configuration and script fit.
 */
export const MAX_UNPACKED_CHARS = 64_000

/** @returns the part of the link that follows `#/agent/shared/` */
export function packAgent({ toml, script }: AgentProgram): Promise<string> {
  return packText(JSON.stringify(script === null ? { toml } : { toml, script }))
}

/**
 * Never rejects.
 * @returns null if the text is not a packed agent
 */
export async function unpackAgent(text: string): Promise<AgentProgram | null> {
  try {
    const json = await unpackText(text, MAX_UNPACKED_CHARS)
    const { toml, script = null } = JSON.parse(json ?? 'null') as Record<string, unknown>
    return typeof toml === 'string' && (script === null || typeof script === 'string') ? { toml, script } : null
  } catch {
    return null
  }
}
