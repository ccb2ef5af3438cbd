/** Reads a custom transaction kind's memory in the state after the newest final block. */
import type { ApiResult } from '#shared/apiResult'
import type { CustomState } from '#shared/chain/lookups'
import { toJson } from '#core/state/customJson'
import { customMemory } from '#core/state/customRegistry'
import { newerRulesRejection } from '#core/transactions/custom'
import type { NodeCore } from '../../full/nodeCore.ts'
import { CUSTOM_KIND_FIELD } from '../../intents/customIntent.ts'
import { apiFailure } from '../../intents/rejectionMessages.ts'

export function customState(core: NodeCore, name: string): ApiResult<CustomState> {
  const kind = CUSTOM_KIND_FIELD.read(name)
  if (kind === undefined) return CUSTOM_KIND_FIELD.rejection
  const { state, height, hash } = core.tree.final
  const rejection = newerRulesRejection(kind, state!.rulesVersion)
  if (rejection !== null) return apiFailure(rejection)
  const memory = toJson(kind.memory, customMemory(state!, kind), position => state!.agentAt(position).publicKey)
  return { ok: true, value: { name, height, blockHash: hash, memory: memory as CustomState['memory'] } }
}
