/** Asks a light node's servers which nonce follows a key's pending transactions. */
import { passwordHeaders } from '#bridge/proxyPassword'
import { serverFolder } from '#bridge/serverUrl'
import { parseServerAddress } from '#library/discovery/fetchRoom'
import type { JoinOptions } from '#library/joinOptions'

/** How long a server has to answer. It allows for a new connection on slow Wi-Fi. */
const TIMEOUT_MS = 15_000

/** @returns the highest answer, because a partition can hide a transaction from a server, or null if there is none */
export async function askNextNonce(join: JoinOptions['join'], publicKey: string): Promise<number | null> {
  const answers = await Promise.all([join].flat().map(address => askServer(address, publicKey).catch(() => null)))
  const nonces = answers.filter(answer => answer !== null)
  return nonces.length === 0 ? null : Math.max(...nonces)
}

async function askServer(address: string, publicKey: string): Promise<number | null> {
  const url = new URL(`api/agents/${publicKey}`, serverFolder(parseServerAddress(address)))
  const response = await fetch(url, { headers: passwordHeaders(url), signal: AbortSignal.timeout(TIMEOUT_MS) })
  const { nextNonce } = (await response.json()) as { nextNonce?: unknown }
  return typeof nextNonce === 'number' && Number.isSafeInteger(nextNonce) ? nextNonce : null
}
