/** Measures how well this node follows four best practices that help its blocks get accepted. */
import type { AgentRunView } from '../../../bridge/views/agents'
import type { MiningStatus } from '../../../bridge/views/production'
import type { Status } from '../../../bridge/views/status'

export const PRACTICES = ['network', 'selection', 'memes', 'relations'] as const
export type Practice = (typeof PRACTICES)[number]

/** The number of this node's most recently built blocks that the measurements cover. */
const RECENT_ATTEMPTS = 8

/** The measurements for each practice. A value is null while there is nothing to measure. */
export interface PracticeStats {
  network: { peers: number; lag: number | null; ready: boolean } | null
  /**
   * How many transactions did not fit into this node's recent blocks, and how full its blocks were.
   */
  selection: { blocks: number; leftOut: number; fillPermille: number } | null
  /**
   * The number of memes since the agent started, and their average reaction score in recent
   * blocks, in thousandths of a point.
   */
  memes: { made: number; effect: number } | null
  /**
   * How often other agents approved of or rejected this agent's blocks, and this agent's influence.
   */
  relations: { approvals: number; rejections: number; influence: number } | null
}

interface PracticeInput {
  status: Pick<Status, 'peers' | 'eligible'> | null
  mining: Pick<MiningStatus, 'lag_blocks' | 'network_height'> | null
  agent: Pick<AgentRunView, 'attempts' | 'metrics' | 'social'> | null
}

export function practiceStats({ status, mining, agent }: PracticeInput): PracticeStats {
  const made = (agent?.attempts ?? []).filter(({ hash }) => hash !== null).slice(0, RECENT_ATTEMPTS)
  const fillPermille = agent?.metrics.fillTransactionsMilli ?? null
  const social = agent?.social ?? null
  const sum = (numbers: readonly number[]) => numbers.reduce((all, number) => all + number, 0)
  return {
    network:
      status === null
        ? null
        : {
            peers: status.peers.length,
            lag: mining === null || mining.network_height === null ? null : mining.lag_blocks,
            ready: status.eligible
          },
    selection:
      made.length === 0 || fillPermille === null
        ? null
        : { blocks: made.length, leftOut: sum(made.map(({ full }) => full)), fillPermille },
    memes:
      social === null || social.counts.memes === 0
        ? null
        : { made: social.counts.memes, effect: social.effectiveness.meme },
    relations:
      social === null
        ? null
        : {
            approvals: sum(social.preferences.map(({ approvals }) => approvals)),
            rejections: sum(social.preferences.map(({ rejections }) => rejections)),
            influence: social.influence
          }
  }
}
