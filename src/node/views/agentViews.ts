/**
 * Describes the room's agents. A hall has over a thousand, of which a block changes a few, so an
 * unchanged agent keeps its view and an unchanged list keeps its array.
 */
import type { AgentCharacter } from '#bridge/chain/lookups'
import type { AgentView } from '#bridge/views/agents'
import { cachedHex, toHex } from '#core/encoding/bytes'
import { nameFromBytes } from '#core/names'
import {
  AGENT_ACTIVE,
  AGENT_INACTIVE,
  AGENT_INVITED,
  AGENT_LEFT,
  AGENT_MAINTENANCE,
  AGENT_PENALISED
} from '#core/schema'
import type { AgentRecord } from '#core/schema'
import { hasLightMark } from '#core/transactions/lightMark'
import type { NodeCore } from '../full/nodeCore'
import { isBot, personalityOfRecord } from '../queries/personality'

const AGENT_STATUSES: Readonly<Record<number, AgentView['status']>> = {
  [AGENT_ACTIVE]: 'active',
  [AGENT_INACTIVE]: 'inactive',
  [AGENT_MAINTENANCE]: 'maintenance',
  [AGENT_INVITED]: 'invited',
  [AGENT_LEFT]: 'left',
  [AGENT_PENALISED]: 'penalised'
}

const lastLists = new WeakMap<NodeCore, AgentView[]>()
/** A state returns the same record object until the record changes. */
const lastViews = new WeakMap<AgentRecord, AgentView>()

export function agentsView(core: NodeCore, online: ReadonlySet<string>): AgentView[] {
  const validators = core.rounds.setAt(core.rounds.round)?.weights
  const mine = cachedHex(core.publicKey)
  const list = (core.head().state?.agents() ?? []).map(agent => {
    const key = cachedHex(agent.publicKey)
    return agentView(agent, {
      validator: validators?.has(key) ?? false,
      mine: key === mine,
      online: key === mine || online.has(key)
    })
  })
  const last = lastLists.get(core)
  if (last?.length === list.length && list.every((view, i) => view === last[i])) return last
  lastLists.set(core, list)
  return list
}

export const agentCharacter = (agent: AgentRecord): AgentCharacter => ({
  personality: personalityOfRecord(agent).type,
  reputation: agent.reputation
})

export function agentView(agent: AgentRecord, seen: Pick<AgentView, 'validator' | 'mine' | 'online'>): AgentView {
  const last = lastViews.get(agent)
  if (last?.validator === seen.validator && last.mine === seen.mine && last.online === seen.online) return last
  const publicKey = cachedHex(agent.publicKey)
  const view = {
    publicKey,
    agentId: toHex(agent.id),
    name: nameFromBytes(agent.name) ?? publicKey.slice(0, 8),
    status: AGENT_STATUSES[agent.status] ?? 'left',
    balance: String(agent.balance),
    deposit: String(agent.deposit),
    ...(isBot(agent) && { isBot: true }),
    ...(agent.status === AGENT_LEFT && hasLightMark(agent) && { lightNodeSeenAt: agent.lastActivity }),
    producer: agent.producer === 1,
    registeredAt: agent.registeredAt,
    lastHeartbeat: agent.lastHeartbeat,
    blocksFinal: agent.blocksMade,
    ...seen
  }
  lastViews.set(agent, view)
  return view
}
