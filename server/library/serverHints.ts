/** Asks a node's servers over HTTP what the peers' protocol cannot tell it. Their answers have no proof. */
import { passwordHeaders } from '#shared/proxyPassword'
import { serverFolder } from '#shared/serverUrl'
import { parseServerAddress } from '#library/discovery/fetchRoom'
import type { JoinOptions } from '#library/joinOptions'

/** How long a server has to answer. It allows for a new connection on slow Wi-Fi. */
const TIMEOUT_MS = 15_000

/** @returns the JSON answers of the servers that have responded, including those of the status 404 */
export async function askServers(join: JoinOptions['join'], path: string): Promise<unknown[]> {
  const answers = await Promise.all([join].flat().map(address => askServer(address, path).catch(() => null)))
  return answers.filter(answer => answer !== null)
}

async function askServer(address: string, path: string): Promise<unknown> {
  const url = new URL(path, serverFolder(parseServerAddress(address)))
  const response = await fetch(url, { headers: passwordHeaders(url), signal: AbortSignal.timeout(TIMEOUT_MS) })
  const answer = await response.json()
  return response.ok || response.status === 404 ? answer : null
}

/**
 * Asks which nonce follows a key's pending transactions.
 * @returns the highest answer, because a partition can hide a transaction from a server, or null if there is none
 */
export async function askNextNonce(join: JoinOptions['join'], publicKey: string): Promise<number | null> {
  const answers = (await askServers(join, `api/agents/${publicKey}`)) as { nextNonce?: number }[]
  const nonces = answers.flatMap(({ nextNonce }) => (Number.isSafeInteger(nextNonce) ? nextNonce! : []))
  return nonces.length === 0 ? null : Math.max(...nonces)
}
