/** The checks of the first chapter, in which the user watches how one block becomes final. */
import { verdictText } from '#app/i18n/lab/levelVerdicts'
import { ARRIVED, FINAL_VOTE, VOTE, findMessageIndex, momentAt, outageAt } from '../../moment.ts'
import { finalBlockAt, inOrder } from '../../finalBlocks.ts'
import { messageIndices, nameOf, solved, unsolved } from './attempt.ts'
import type { Attempt, LevelCheck } from './attempt.ts'

const { observe: text } = verdictText

/** The height of the block that the chapter's levels watch. */
const HEIGHT = 3
/** The smallest increase in a block's time to finality that counts as a delay. */
const NOTICEABLE_DELAY_MS = 100

/** Returns the vote for the watched block that the user has dropped, or null. */
function droppedVote({ script, trace }: Attempt) {
  const drop = script.acts.find(act => act.do === 'lose')
  if (drop === undefined || !('message' in drop)) return null
  const { kind, height, from, to } = drop.message
  const index = findMessageIndex(trace, drop.message)
  if (index === null || height !== HEIGHT || (kind !== 'vote' && kind !== 'final')) return null
  const sentAt = trace.messages.sentAt[index]!
  return { kind, sentAt, to, sender: nameOf(trace, from), receiver: nameOf(trace, to) }
}

export const OBSERVE_CHECKS = {
  fourthVote({ trace, script, answer: { at = 0 } }) {
    const { timeline, nodeStates } = momentAt(trace, script, at)
    const { quorum } = trace.room
    const reached = inOrder(timeline?.notarised).filter(each => each.at <= at)
    const [first] = reached
    if (first === undefined)
      return unsolved(text.tooEarly(at, Math.max(...nodeStates.map(({ votes }) => votes.length)), quorum))
    if (reached.length > 1) return unsolved(text.tooLate(at, reached.length))
    return solved(
      text.firstQuorum(nameOf(trace, first.node), first.at),
      text.firstQuorumWhy(quorum, trace.nodes),
      first.at
    )
  },

  lastToKnow({ trace, answer: { node } }) {
    const order = inOrder(trace.heights.get(HEIGHT)?.final)
    const place = order.findIndex(each => each.node === node)
    const own = order[place]
    if (own === undefined) return unsolved(verdictText.chooseNode)
    const name = nameOf(trace, own.node)
    const first = order[0]!
    if (place < order.length - 1) return unsolved(text.notLast(name, own.at, order.length - 1 - place), own.at)
    return solved(
      text.last(name, own.at - first.at, nameOf(trace, first.node)),
      text.lastWhy(name, trace.room.quorum, own.at),
      own.at
    )
  },

  costlyLoss(attempt) {
    const { trace, baseline, script } = attempt
    const vote = droppedVote(attempt)
    if (vote === null) return unsolved(text.dropVote(HEIGHT))
    if (outageAt(script, vote.to, vote.sentAt) !== null) return unsolved(text.toCrashed(vote.receiver), vote.sentAt)
    const now = finalBlockAt(trace, HEIGHT)
    const before = finalBlockAt(baseline, HEIGHT)!
    if (now === undefined) return unsolved(verdictText.notFinal(HEIGHT))
    if (now.waitMs <= before.waitMs + NOTICEABLE_DELAY_MS)
      return unsolved(text.onlyReceiverWaits(vote.receiver, now.waitMs), now.finalAt)
    return solved(
      text.delayed(HEIGHT, now.waitMs, before.waitMs),
      text.delayedWhy(vote.sender, vote.receiver, trace.room.quorum),
      before.finalAt
    )
  },

  freeLoss(attempt) {
    const { trace, baseline } = attempt
    const vote = droppedVote(attempt)
    if (vote === null) return unsolved(text.dropVote(HEIGHT))
    const { final, notarised } = trace.heights.get(HEIGHT)!
    const before = inOrder(baseline.heights.get(HEIGHT)!.final)
    for (const { node, at } of before) {
      const now = final.get(node)?.at
      if (now === undefined) return unsolved(verdictText.notFinal(HEIGHT))
      if (now > at) return unsolved(text.needed(vote.receiver, nameOf(trace, node), now - at), at)
    }
    const quorumAt = (vote.kind === 'vote' ? notarised : final).get(vote.to)!.at
    return solved(
      text.harmless(HEIGHT),
      text.harmlessWhy(vote.sender, vote.receiver, quorumAt, trace.room.quorum, trace.nodes),
      quorumAt
    )
  },

  inTime({ trace, script }) {
    const height = HEIGHT + 1
    const outage = script.acts.find(act => act.do === 'off')
    if (outage?.do !== 'off' || outage.until === null) return unsolved(text.stillDown)
    const name = nameOf(trace, outage.node)
    const { messages: m } = trace
    const { final, notarised, proposedAt } = trace.heights.get(height)!
    // A vote counts if its receiver has no quorum for that phase before the vote arrives.
    const counted = messageIndices(trace).find(i => {
      const isVote = m.kind[i] === VOTE || m.kind[i] === FINAL_VOTE
      if (!isVote || m.height[i] !== height || m.from[i] !== outage.node || m.fate[i] !== ARRIVED) return false
      return m.arriveAt[i]! <= ((m.kind[i] === VOTE ? notarised : final).get(m.to[i]!)?.at ?? 0)
    })
    if (counted === undefined) return unsolved(text.restartedLate(name, outage.until, height), proposedAt)
    const arrivedAt = m.arriveAt[counted]!
    return solved(
      text.voteCounted(name, height),
      text.voteCountedWhy(name, outage.until, nameOf(trace, m.to[counted]!), arrivedAt),
      arrivedAt
    )
  }
} satisfies Record<string, LevelCheck>
