/** Derives the bars and the facts under "What happened" from an experiment's outcome. */
import type { Outcome } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { classText } from '#app/i18n/class/classroom'
import { hallText } from '#app/i18n/class/hall'
import { serverHalfOf } from '../boardText.ts'

export interface Lane {
  label: string
  votes: number
  note?: string
  isFinal?: boolean
}

/**
 * Returns the bar of the votes that ended a split. There is none if the validator set has shrunk so
 * far that they would appear to fall short of the quorum.
 */
function reconnectionLane({ afterMs, afterVotes, needed }: Outcome): Lane | null {
  if (afterMs === null || afterVotes === undefined || afterVotes < needed) return null
  return { label: classText.together, votes: afterVotes, note: classText.finalAfter(afterMs), isFinal: true }
}

/** Returns the bars that are compared with the quorum. */
export function voteLanes(outcome: Outcome): Lane[] {
  const { convicted, halves, hit, hitVotes, name, verdict, voters } = outcome
  if (name === 'pause') return []
  if (halves === null)
    return hitVotes === undefined || hit === 0
      ? []
      : [
          { label: convicted > 0 ? classText.excludedNode : classText.affectedNodes(hit), votes: hitVotes },
          { label: classText.otherNodes, votes: voters - hitVotes }
        ]
  // Until the check is complete, the host may not know all final blocks of a half. An outcome
  // from an older version has no verdict, and is shown as it was recorded.
  const isKnown = verdict === undefined || verdict.state === 'conclusive'
  const lanes = halves.map((half, i) => ({
    label: classText.halves[i]!,
    votes: half.voters,
    note: isKnown ? classText.blocksOf(half.blocks.length, half.finals) : undefined,
    isFinal: isKnown && half.finals > 0
  }))
  const reconnection = reconnectionLane(outcome)
  return reconnection === null ? lanes : [...lanes, reconnection]
}

/** Counts one proposer's share of the discarded blocks. A half's blocks form a chain, so those are its newest. */
export function discardedBlocksOf({ halves }: Outcome, proposer: Hex): number {
  const discarded = (halves ?? []).flatMap(({ blocks, dropped }) => (dropped ? blocks.slice(-dropped) : []))
  return discarded.filter(({ maker }) => maker === proposer).length
}

function resumptionFact({ afterMs, resumedByCheckpoint }: Outcome): string {
  if (resumedByCheckpoint === true) return classText.resumedByCheckpoint
  return afterMs === null ? classText.finalSoon : `${classText.together}: ${classText.finalAfter(afterMs)}`
}

function experimentFacts(outcome: Outcome): string[] {
  const { convicted, finals, halves, lastedMs, longestMs, lostTurns = 0, usualMs, verdict } = outcome
  if (outcome.name === 'pause') return [resumptionFact(outcome)]
  const serverHalf = serverHalfOf(outcome)
  if (halves !== null)
    return [
      ...(serverHalf === null ? [] : [classText.serverInSplit.ended(serverHalf)]),
      ...halves.flatMap(({ blocks, dropped }, i) =>
        dropped ? [classText.dropped(classText.halves[i]!, dropped, blocks.filter(({ final }) => !final).length)] : []
      ),
      ...(reconnectionLane(outcome) === null ? [resumptionFact(outcome)] : [])
    ]
  if (verdict?.state === 'conclusive' && verdict.finding === 'recovered') return [classText.withoutAuthority]
  // Only a slow node is about time. Beside the other drawings, the gaps would distract.
  if (convicted > 0) return [classText.convicted(convicted)]
  if (outcome.name === 'out' && verdict?.state === 'conclusive') return [classText.finals(finals, lastedMs)]
  return [
    lostTurns > 0 ? classText.results.lostTurns(lostTurns) : classText.finals(finals, lastedMs),
    ...(usualMs === null ? [] : [classText.usual(usualMs)]),
    classText.longest(longestMs)
  ]
}

/**
 * @param votersNow the number of votes in the room at present
 * @param hasCommittee whether students are waiting for the seats that a checkpoint has emptied
 */
export function resultFacts(outcome: Outcome, votersNow: number, hasCommittee = false): string[] {
  const { name, validatorsLeft, voters } = outcome
  if (name === 'campaign') return []
  const facts = experimentFacts(outcome)
  if (validatorsLeft !== undefined)
    return [...facts, (hasCommittee ? hallText.refilled : classText.validatorsLeft)(validatorsLeft)]
  return name === 'pause' || voters === votersNow ? facts : [...facts, classText.votesNow(voters, votersNow)]
}
