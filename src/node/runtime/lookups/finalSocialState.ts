/** Reads trust and disputes from a full node's state after the newest final block. */
import type { ApiResult } from '#shared/apiResult'
import type { AgentTrust, DisputeList } from '#shared/chain/lookups'
import { fromHex } from '#core/encoding/bytes'
import { conflictAt } from '#core/state/conflicts'
import { cachedRelationsOf } from '#core/state/trust'
import type { NodeCore } from '../../full/nodeCore.ts'
import { agentAccount } from './agentAccount.ts'
import { describeDisputes, describeTrust } from './socialState.ts'

export function finalTrust(core: NodeCore, keyOrId: string): ApiResult<AgentTrust> {
  const account = agentAccount(core, keyOrId)
  if (!account.ok) return account
  const state = core.tree.final.state!
  const publicKey = fromHex(account.value.publicKey)!
  const relations = cachedRelationsOf(state, state.positionOf(publicKey)!)
  return { ok: true, value: describeTrust(publicKey, relations, state.height, at => state.agentAt(at).publicKey) }
}

export function finalDisputes(core: NodeCore): DisputeList {
  const state = core.tree.final.state!
  const records = Array.from({ length: state.view.social.conflicts.length }, (_, place) => conflictAt(state, place))
  return describeDisputes(records, state.height, at => state.agentAt(at).publicKey)
}
