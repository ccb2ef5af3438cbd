/** Lets a user stage a conflict about an inconsistent state, for which no honest node gives cause. */
import type { ApiResult } from '#shared/apiResult'
import type { Hex } from '#shared/hex'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { AgentRecord, RecordClaim } from '#core/schema'
import type { NodeCore } from '../full/nodeCore.ts'
import { stateAt } from '../queries/findBlock.ts'

/** The amount by which the claim overstates the balance, in thousandths: a million units. */
const INVENTED_AMOUNT = 1_000_000_000n

/**
 * Signs a claim that overstates this agent's balance. It is about a final block below the head,
 * because the chain records a block's state root only in the next block.
 * @returns the encoded claim, which any agent can submit as evidence
 */
export function signFalseClaim(core: NodeCore): ApiResult<Hex> {
  const height = Math.min(core.tree.final.height, core.head().height - 1)
  const record = stateAt(core, height)?.agent(core.publicKey) ?? null
  if (record === null)
    return {
      ok: false,
      code: 'unregistered',
      message: 'Your agent has no record in a final block yet. Try again in a few blocks.'
    }
  const root = AgentRecord.hashTreeRoot({ ...record, balance: record.balance + INVENTED_AMOUNT })
  return { ok: true, value: toHex(encode(RecordClaim, core.signClaim(height, root))) }
}
