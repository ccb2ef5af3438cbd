import type { NodeApi } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { Status } from '#shared/views/status'
import type { WorkerCalls } from '#library/host/workerSource'
import { NOT_A_NODE } from '../session/node/nodeClient.ts'
import type { TabNode } from '../session/node/tabNode.svelte.ts'

export const isSameAgent = (one: Status | null, other: Status): boolean =>
  one?.networkId === other.networkId && one.publicKey === other.publicKey

/** Returns calls that go to whichever worker runs this agent's node. They fail while none does. */
export function agentCalls(tab: TabNode, agent: Status): WorkerCalls {
  const ask = async <T>(request: (api: NodeApi) => Promise<ApiResult<T>>): Promise<ApiResult<T>> =>
    isSameAgent(tab.view.status, agent) ? tab.ask(request) : NOT_A_NODE
  return {
    account: publicKey => ask(api => api.account(publicKey)),
    submit: intent => ask(api => api.submit(intent)),
    sign: (...args) => ask(api => api.sign(...args)),
    adopt: (...args) => ask(api => api.adopt(...args)),
    journalled: () => ask(api => api.journalled()),
    readChannel: (...args) => ask(api => api.readChannel(...args)),
    transactions: () => ask(api => api.transactions()),
    status: () => tab.query(api => api.status())
  }
}
