/** Looks up one agent in the state after the newest final block. */
import type { ApiResult } from '#shared/apiResult'
import type { AgentAccount } from '#shared/chain/lookups'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import type { NodeCore } from '../../full/nodeCore.ts'
import { agentCharacter, agentView } from '../../views/agentViews.ts'

const BAD_KEY = {
  ok: false,
  code: 'bad-agent-key',
  message: 'Identify an agent by its public key of 64 hex digits, or by its id of 40 hex digits.'
} as const

export function agentAccount(core: NodeCore, keyOrId: string): ApiResult<AgentAccount> {
  if (typeof keyOrId !== 'string' || !/^([0-9a-f]{40}|[0-9a-f]{64})$/i.test(keyOrId)) return BAD_KEY
  const bytes = fromHex(keyOrId.toLowerCase())!
  const { state, height, hash } = core.tree.final
  const agent = bytes.length === 32 ? state!.agent(bytes) : state!.agents().find(({ id }) => equalBytes(id, bytes))
  if (agent == null)
    return {
      ok: false,
      code: 'unknown-agent',
      message: `No such agent is registered at final block ${height}. A new agent appears once its registration is final.`
    }
  const validator = core.rounds.setAt(height + 1)?.weights.has(toHex(agent.publicKey)) ?? false
  const { mine: _mine, online: _online, ...view } = agentView(agent, { validator, mine: false, online: false })
  const nextNonce = core.mempool.nextNonce(
    agent.publicKey,
    Math.max(agent.nonce, core.agent(agent.publicKey)?.nonce ?? 0)
  )
  return {
    ok: true,
    value: { ...view, ...agentCharacter(agent), nonce: agent.nonce, nextNonce, height, blockHash: hash }
  }
}
