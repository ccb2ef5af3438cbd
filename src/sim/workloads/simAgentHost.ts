/** Connects the agent code of a real node to a simulated node. */
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { ScriptRunner } from '#node/ports'
import type { AgentHost } from '#node/runtime/agent/agentRunner'
import { parseIntent, requesterOf } from '#node/intents/intents'
import { apiFailure } from '#node/intents/rejectionMessages'
import type { SimNode, Simulation } from '../engine/simulation.ts'

/**
 * The node sees the others as the nodes of one browser do, and must stay online.
 * @param onSubmit is called for every transaction that the agent requests
 */
export function simAgentHost(
  simulation: Simulation,
  { index, core, clock }: SimNode,
  scripts: ScriptRunner | null,
  onSubmit: () => void
): AgentHost {
  const links = simulation.nodes
    .filter(other => other.index !== index)
    .map(other => ({ peerId: String(other.index), transport: 'tab' as const }))
  function submit(intent: TransactionIntent): ApiResult<{ id: string }> {
    onSubmit()
    const parsed = parseIntent(intent, requesterOf(core))
    if (!parsed.ok) return parsed
    const result = simulation.give(index, { type: 'submit', intent: parsed.value, byAgent: true })!
    return result.ok ? result : apiFailure(result)
  }
  return {
    core,
    now: () => clock.at(simulation.now),
    links: () => links,
    input(input) {
      if (input.type === 'configure' || input.type === 'decide') simulation.give(index, input)
    },
    submit: intent => Promise.resolve(submit(intent)),
    log: () => undefined,
    openScripts: scripts && (() => Promise.resolve(scripts))
  }
}
