/**
 * Greets the class while the node is still starting. The key is available about a second before the node runs, so
 * the name appears on the projector sooner. If this fails, `StudentClient` greets later.
 */
import type { ClassUpdate } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import type { TabNode } from '#app/session/node/tabNode.svelte.js'
import { greetWithCode, signatureIn } from './greeting.ts'

/** The retry delay while the node is starting and cannot sign its first message yet. */
export const STARTUP_RETRY_MS = 50

let earned: { networkId: Hex; token: string | undefined } | null = null

/** @param aheadMs how far the class's clock is ahead of this device's clock */
export async function greetEarly(tab: TabNode, name: string, networkId: Hex, aheadMs: number): Promise<void> {
  const sign = async (say: string) => signatureIn(await tab.startingApi?.classroom({ say }))
  while (tab.phase === 'starting') {
    const reply = await greetWithCode({ networkId, aheadMs, name: () => name, sign })
    if (reply?.status === 200) earned = { networkId, token: (reply.body as ClassUpdate).token }
    if (reply !== null) return
    await new Promise(resolve => setTimeout(resolve, STARTUP_RETRY_MS))
  }
}

/** Returns the token that such a greeting has earned in this room. It does so once, because a token can expire. */
export function takeEarlyToken(networkId: Hex): string | null {
  const token = earned?.networkId === networkId ? earned.token : null
  earned = null
  return token ?? null
}
