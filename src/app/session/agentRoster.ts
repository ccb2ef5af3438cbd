/**
 * Derives from a node's list of agents what the screens need after every block. That list holds
 * everyone who has ever visited the room, so the work here depends only on the rows that changed.
 */
import type { Hex } from '#shared/hex'
import { AgentLookup } from '#shared/views/agentLookup'
import type { AgentView } from '#shared/views/agents'
import { Namesakes } from '#core/text/namesakes'

/** An agent is current for this many heights after its last heartbeat, which is longer than the ring shows it. */
const CURRENT_HEIGHTS = 64
/** This many departed agents count as current too, so that a small room's screens list everyone. */
export const MAX_DEPARTED_SHOWN = 64

export interface AgentNames {
  get(publicKey: Hex): string | undefined
  has(publicKey: Hex): boolean
}

/** Whether the agent can receive a transaction from this node's. That includes light nodes, which do not vote. */
export const isRecipient = ({ mine, status, online, lightNodeSeenAt }: AgentView): boolean =>
  !mine && (status === 'active' || online || lightNodeSeenAt !== undefined)

const isLightNode = (agent: AgentView | undefined): boolean => agent?.lightNodeSeenAt !== undefined

const isCurrent = ({ mine, online, validator, lastHeartbeat }: AgentView, height: number): boolean =>
  mine || online || validator || height - lastHeartbeat <= CURRENT_HEIGHTS

export class AgentRoster {
  readonly lookup = new AgentLookup<AgentView>()
  readonly namesakes = new Namesakes()
  /** The number of light nodes that have ever registered. */
  lightNodes = 0
  /** The positions of the current agents. */
  #current: number[] = []

  /**
   * @param height the height at which to judge who has departed, or null to count every agent as current
   * @returns the current agents in order of registration, and whether the names or the recipients have changed
   */
  update(all: readonly AgentView[], height: number | null) {
    const changes = this.lookup.update(all)
    const renamed = changes.filter(
      ({ before, after }) => before?.publicKey !== after?.publicKey || before?.name !== after?.name
    )
    for (const { before } of renamed) if (before) this.namesakes.remove(before.publicKey, before.name)
    for (const { after } of renamed) if (after) this.namesakes.add(after.publicKey, after.name)
    for (const { before, after } of changes) this.lightNodes += Number(isLightNode(after)) - Number(isLightNode(before))

    const candidates = new Set([...this.#current, ...changes.map(({ position }) => position)])
    this.#current = currentAmong(
      [...candidates].filter(position => position < all.length),
      all,
      height
    )
    return {
      current: this.#current.map(position => all[position]!),
      hasNewNames: renamed.length > 0,
      hasNewRecipients:
        renamed.length > 0 || changes.some(({ before, after }) => isRecipient(before!) !== isRecipient(after!))
    }
  }
}

/** Returns the positions of the agents that are present and of those that departed last, in ascending order. */
function currentAmong(positions: number[], all: readonly AgentView[], height: number | null): number[] {
  const hasDeparted = (position: number): boolean => height !== null && !isCurrent(all[position]!, height)
  const seenAt = (position: number): number => all[position]!.lightNodeSeenAt ?? all[position]!.lastHeartbeat
  const departed = positions.filter(hasDeparted).sort((a, b) => seenAt(b) - seenAt(a) || b - a)
  const present = positions.filter(position => !hasDeparted(position))
  return [...present, ...departed.slice(0, MAX_DEPARTED_SHOWN)].sort((a, b) => a - b)
}
