/** The one thing to try under proof of space, and the one under proof of sync. */
import type { Hex } from '#shared/hex'
import type { ChainView, RoundView, SpaceRoundView } from '#shared/views/chain'
import type { PeerView } from '#shared/views/network'
import type { Status } from '#shared/views/status'
import { leaderCutText as cutText, plotStepText as plotText } from '../../i18n/room/familySteps.ts'
import type { AgentNames } from '../../session/agentRoster.ts'
import type { Step, StepAction } from './step.ts'

export interface FamilyFacts {
  status: Status
  names: AgentNames
  /** The room's plots, if they decide who proposes and this node takes part in the rounds. */
  space?: SpaceRoundView | undefined
  /** How far the user has come with cutting off a leader. Set only in a testnet. */
  leaderCut?: CutStage | undefined
}

/** The smallest plot that a user can create. An agent's automatic plot is far smaller. */
const MIN_PLOT_BYTES = 1024 * 1024
/** A cut needs this long to reach the leader's worker before the leader proposes. */
const CUT_LEAD_MS = 500

const TO_PLOTS: StepAction = { kind: 'link', label: plotText.toPlots, href: '#/node?open=plots' }

export const morePlotsStep: Step = { ...plotText.more, action: TO_PLOTS }

/** Leads to a first plot, and explains the wait until it counts. */
export function plotStep({ space, status }: FamilyFacts): Step | null {
  if (space === undefined) return null
  const counted = space.miners.find(({ owner }) => owner === status.publicKey)?.bytes ?? 0
  if (counted >= MIN_PLOT_BYTES) return null
  if (space.ownRegisteredBytes < MIN_PLOT_BYTES) return { ...plotText.create, action: TO_PLOTS }
  const maturity = status.room.families.find(({ name }) => name === status.family)?.parameters.maturity
  // The plots of a member without a seat do not count, however old they are.
  return maturity === undefined || !status.validator ? null : plotText.wait(maturity)
}

export type CutStage =
  | { kind: 'untried' | 'armed' | 'done' }
  /** `heights` are those at which the leader has ranked first since the cut. */
  | { kind: 'cut'; leader: Hex; heights: number[] }
  | { kind: 'tookOver'; leader: Hex; backup: Hex; height: number }

interface CutView {
  round: RoundView | null
  chain: ChainView | null
  peers: readonly PeerView[]
}

/** Returns the leader's link, if the leader is another node and there is still time to keep its block back. */
export function leaderToCut({ round, peers }: CutView, now: number): PeerView | undefined {
  const leader = round?.candidates[0]
  if (!round || leader?.hash !== null || round.startAt - now < CUT_LEAD_MS) return undefined
  return peers.find(({ publicKey }) => publicKey === leader.proposer)
}

/** Follows the rounds after a cut, until a backup's block is final at a height that the cut node led. */
export function afterCut(stage: Extract<CutStage, { kind: 'cut' }>, { round, chain }: CutView): CutStage {
  const { leader, heights } = stage
  const block = chain?.blocks.find(
    ({ height, status, proposer }) => heights.includes(height) && status === 'final' && proposer !== leader
  )
  if (block) return { kind: 'tookOver', leader, backup: block.proposer, height: block.height }
  const leadsAgain = round?.candidates[0]?.proposer === leader && !heights.includes(round.height)
  return leadsAgain ? { ...stage, heights: [...heights, round.height] } : stage
}

export function leaderCutStep({ leaderCut: stage, status, names }: FamilyFacts): Step | null {
  if (stage === undefined || status.family !== 'vision') return null
  const nameOf = (key: Hex) => names.get(key) ?? '?'
  const reconnect: StepAction = { kind: 'endCut', label: cutText.reconnect }
  switch (stage.kind) {
    case 'untried': {
      const canSpareOne = status.quorum.present > status.quorum.needed
      return canSpareOne ? { ...cutText.offer, action: { kind: 'cutLeader', label: cutText.cut } } : null
    }
    case 'armed':
      return { ...cutText.armed, action: { kind: 'endCut', label: cutText.cancel } }
    case 'cut':
      return { ...cutText.waiting(nameOf(stage.leader)), action: reconnect }
    case 'tookOver': {
      const backup = stage.backup === status.publicKey ? null : nameOf(stage.backup)
      return { ...cutText.tookOver(backup, nameOf(stage.leader), stage.height), action: reconnect }
    }
    case 'done':
      return null
  }
}
