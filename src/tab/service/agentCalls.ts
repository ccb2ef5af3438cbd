/** The calls to the agent that a full node runs for its user. */
import type { NodeApi } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { signFalseClaim } from '#node/social/falseClaim'
import type { NodeLifecycle } from './nodeLifecycle.ts'

const LIGHT_NODE_NO_AGENT: ApiFailure = {
  ok: false,
  code: 'light',
  message:
    'A light node does not propose blocks, so it cannot run an agent. Switch to a full node on the Node screen first.'
}

export function agentCalls(lifecycle: NodeLifecycle) {
  const withFullNode = <T>(operation: (runtime: NodeRuntime) => Promise<ApiResult<T>>): Promise<ApiResult<T>> =>
    lifecycle.withNode(async () =>
      lifecycle.fullRuntime === null ? LIGHT_NODE_NO_AGENT : operation(lifecycle.fullRuntime)
    )

  return {
    runAgent: (program, options) =>
      withFullNode(({ agent }) => agent.run(program, undefined, options?.renewsSpendLimit)),
    dryRun: program => withFullNode(({ agent }) => agent.dryRun(program)),
    signFalseClaim: () => withFullNode(async ({ agent }) => signFalseClaim(agent.host.core)),
    setSociable: async isSociable => lifecycle.fullRuntime?.agent.setSociable(isSociable),
    holdBack: async proposers => lifecycle.fullRuntime?.agent.holdBack(proposers),
    ownHistory: () => withFullNode(runtime => runtime.ownHistory()),
    resubmit: discarded => withFullNode(runtime => runtime.resubmit(discarded))
  } satisfies Partial<NodeApi>
}
