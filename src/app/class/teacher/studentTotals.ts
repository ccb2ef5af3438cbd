/** Adds up what a student has done under several keys. The chain knows each key as an agent of its own. */
import type { ApiResult } from '#shared/apiResult'
import type { Hex } from '#shared/hex'
import type { AgentView } from '#shared/views/agents'

export type AgentTotals = Pick<AgentView, 'registeredAt' | 'blocksFinal'>

/**
 * @param current the agent of the key that the student uses now
 * @param otherKeys the keys of the student's earlier devices and addresses
 * @returns null if an agent could not be looked up, because the totals might then be wrong
 */
export async function totalsOfStudent(
  current: AgentTotals,
  otherKeys: readonly Hex[],
  lookUp: (publicKey: Hex) => Promise<ApiResult<AgentTotals>>
): Promise<AgentTotals | null> {
  let { registeredAt, blocksFinal } = current
  for (const publicKey of otherKeys) {
    const found = await lookUp(publicKey)
    if (found.ok) {
      registeredAt = Math.min(registeredAt, found.value.registeredAt)
      blocksFinal += found.value.blocksFinal
    } else if (found.code !== 'unknown-agent') return null
  }
  return { registeredAt, blocksFinal }
}
