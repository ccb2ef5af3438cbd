import { expect, it } from 'vitest'
import type { NodeApi } from '#shared/api'
import type { Status } from '#shared/views/status'
import { AgentPrograms } from './agentPrograms.ts'
import type { NodeClient } from './nodeClient.ts'
import { RunningAgent } from './runningAgent.svelte.ts'

it('holds back the same proposers after a reload, for the same agent only, until the user stops', () => {
  const items = new Map<string, string>()
  const storage = { getItem: (key: string) => items.get(key) ?? null, setItem: items.set.bind(items) }
  function start(agentId: string) {
    const status = { agentId, role: 'full' } as Status
    const node = { heldBack: [] as string[] }
    const api = { holdBack: async (proposers: string[]) => void (node.heldBack = proposers) } as NodeApi
    const agent = new RunningAgent({ view: { status }, query: request => request(api) } as NodeClient)
    agent.programs = new AgentPrograms(storage as unknown as Storage)
    agent.resume(status)
    return { agent, node }
  }
  const first = start('ann')
  for (const proposer of ['aa', 'bb']) first.agent.holdBack(proposer, true)
  expect(first.node.heldBack).toEqual(['aa', 'bb'])
  expect(start('bob').node.heldBack).toEqual([])

  const reloaded = start('ann')
  expect([reloaded.agent.heldBack, reloaded.node.heldBack]).toEqual([first.node.heldBack, first.node.heldBack])
  reloaded.agent.holdBack('aa', false)
  expect([reloaded.node.heldBack, start('ann').node.heldBack]).toEqual([['bb'], ['bb']])
})
