/**
 * Describes the room's agents. An old room has hundreds of thousands, of which a block changes a few,
 * so only those are described again. An unchanged agent keeps its view and an unchanged list keeps
 * its array.
 */
import type { AgentCharacter } from '#shared/chain/lookups'
import { withRows } from '#shared/views/agentLookup'
import type { AgentView } from '#shared/views/agents'
import { cachedHex, flatHex } from '#core/encoding/bytes'
import { memo } from '#core/memo'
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
import { RegistryWatch } from '#core/state/registryWatch'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore.ts'
import { isLightNode } from '../base/lightPresence.ts'
import { isBot, personalityOfRecord } from '../queries/personality.ts'

const AGENT_STATUSES: Readonly<Record<number, AgentView['status']>> = {
  [AGENT_ACTIVE]: 'active',
  [AGENT_INACTIVE]: 'inactive',
  [AGENT_MAINTENANCE]: 'maintenance',
  [AGENT_INVITED]: 'invited',
  [AGENT_LEFT]: 'left',
  [AGENT_PENALISED]: 'penalised'
}

/** What a node knows about an agent beyond its record. */
type Standing = Pick<AgentView, 'validator' | 'mine' | 'online'>

/** Keeps the views of all agents up to date, in registry order. */
class AgentList {
  #views: AgentView[] = []
  readonly #registry = new RegistryWatch()
  /** The positions of the agents whose standing may have a flag set. */
  #flagged: readonly number[] = []

  /** @param flaggedKeys the agents for which `standingOf` may set a flag */
  update(state: WorldState, flaggedKeys: readonly string[], standingOf: (key: string) => Standing): AgentView[] {
    const last = this.#views
    const changed = new Map<number, AgentView>()
    for (const { position, after } of this.#registry.changesIn(state))
      if (after !== null) changed.set(position, describeAgent(after, flatHex(after.publicKey), standingOf))
    const flagged = flaggedKeys.flatMap(key => state.positionOfHex(key) ?? [])
    for (const position of [...this.#flagged, ...flagged]) {
      if (position >= state.agentCount || changed.has(position)) continue
      const view = last[position]!
      const standing = standingOf(view.publicKey)
      if (!hasStanding(view, standing)) changed.set(position, { ...view, ...standing })
    }
    this.#flagged = flagged

    if (changed.size === 0 && last.length === state.agentCount) return last
    this.#views = withRows(last, state.agentCount, changed)
    return this.#views
  }
}

const listOf = memo((_core: NodeCore) => new AgentList())

const hasStanding = (view: AgentView, { validator, mine, online }: Standing): boolean =>
  view.validator === validator && view.mine === mine && view.online === online

/** Describes every registered agent. Only the first call takes time for each of them. */
export function agentsView(core: NodeCore, online: ReadonlySet<string>): AgentView[] {
  const { state } = core.head()
  if (state === null) return []
  const validators = core.rounds.setAt(core.rounds.round)?.weights
  const mine = cachedHex(core.publicKey)
  return listOf(core).update(state, [mine, ...(validators?.keys() ?? []), ...online], key => ({
    validator: validators?.has(key) ?? false,
    mine: key === mine,
    online: key === mine || online.has(key)
  }))
}

export const agentCharacter = (agent: AgentRecord): AgentCharacter => ({
  personality: personalityOfRecord(agent).type,
  reputation: agent.reputation
})

/** A state returns the same record object until the record changes. */
const lastViews = new WeakMap<AgentRecord, AgentView>()

/** Returns the same view until the record or the standing changes. */
export function agentView(agent: AgentRecord, standing: Standing): AgentView {
  const last = lastViews.get(agent)
  if (last !== undefined && hasStanding(last, standing)) return last
  const view = describeAgent(agent, cachedHex(agent.publicKey), () => standing)
  lastViews.set(agent, view)
  return view
}

function describeAgent(agent: AgentRecord, publicKey: string, standingOf: (key: string) => Standing): AgentView {
  return {
    publicKey,
    agentId: flatHex(agent.id),
    name: nameFromBytes(agent.name) ?? publicKey.slice(0, 8),
    status: AGENT_STATUSES[agent.status] ?? 'left',
    balance: String(agent.balance),
    deposit: String(agent.deposit),
    ...(isBot(agent) && { isBot: true }),
    ...(isLightNode(agent) && { lightNodeSeenAt: agent.lastActivity }),
    producer: agent.producer === 1,
    registeredAt: agent.registeredAt,
    lastHeartbeat: agent.lastHeartbeat,
    blocksFinal: agent.blocksMade,
    ...standingOf(publicKey)
  }
}
