/** Describes when this node votes: its registration and, in a crowded room, its turn on the committee. */
import type { CommitteeTurnView, CommitteeView, ValidatorSlotView } from '#shared/views/status'
import { awakeFrom, committeeTurns } from '#core/consensus/committeeTurns'
import { rotationPeriod } from '#core/consensus/seatTiming'
import { epochOf } from '#core/consensus/validatorSet'
import { cachedHex } from '#core/encoding/bytes'
import { expectedAgents } from '#core/state/attendance'
import { seatingOf } from '#core/state/seating'
import { isAlive } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore.ts'

function ownTurn({ genesis, publicKey, tree }: NodeCore): CommitteeTurnView | null {
  const turns = committeeTurns(tree.final.state!, genesis)
  const turn = turns?.get(cachedHex(publicKey)) ?? null
  if (turn?.stage === 'next-lap') return { ...turn, awakeFrom: awakeFrom(turn.height!, genesis) }
  if (turn?.stage !== 'queued') return turn
  let ahead = 0
  for (const { stage, height } of turns!.values())
    if (stage === 'elected' || (stage === 'queued' && height! < turn.height!)) ahead++
  return { ...turn, ahead, awakeFrom: awakeFrom(turn.height!, genesis) }
}

export function committeeView(core: NodeCore): CommitteeView | null {
  const seating = seatingOf(core.tree.final.state!)
  if (seating === null) return null
  return {
    seats: core.genesis.committeeSize,
    members: seating.members,
    rotationBlocks: rotationPeriod(core.genesis),
    turn: ownTurn(core)
  }
}

function aliveCount(core: NodeCore): number {
  const { state, height } = core.head()
  if (state === null) return 0
  return expectedAgents(state).filter(agent => isAlive(agent, height, core.genesis.heartbeatTtl)).length
}

/**
 * Describes when this node can vote. Validator sets are known in advance: the registry at the end
 * of an epoch decides the set for a later epoch, `lookahead` epochs after the next one (R9).
 */
export function registrationView(core: NodeCore): ValidatorSlotView {
  const { committeeSize, epochLength, lookahead, minCommittee } = core.genesis
  const seating = seatingOf(core.tree.final.state!)
  const members = seating?.members ?? aliveCount(core)
  const registeredAt = core.agent(core.publicKey)?.registeredAt ?? null
  const epoch = epochOf(core.rounds.round, epochLength)
  const firstHeightOf = (other: number): number => other * epochLength + 1
  const everyoneVotes = members >= minCommittee && (committeeSize === 0 || members <= committeeSize)

  function votesFrom(): number | null {
    // A node that waits for its watermark sends its heartbeat in the block after it.
    if (core.rejoinHeight !== null)
      return everyoneVotes ? firstHeightOf(epochOf(core.rejoinHeight + 1, epochLength) + lookahead + 1) : null
    const decided = Array.from({ length: lookahead + 1 }, (_, i) => firstHeightOf(epoch + i))
    const elected = decided.find(height => core.rounds.isValidator(height))
    if (elected !== undefined) return elected
    if (everyoneVotes) return registeredAt === null ? null : firstHeightOf(epoch + lookahead + 1)
    const turn = ownTurn(core)
    return turn?.stage === 'queued' ? turn.height : null
  }
  return { registeredAt, votesFrom: votesFrom(), members, membersNeeded: minCommittee }
}
