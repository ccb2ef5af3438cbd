/** The checks of the third chapter, in which the user finds a fault or repairs the network. */
import type { LabScript } from '#shared/lab/lab'
import { verdictText } from '#app/i18n/lab/levelVerdicts'
import { BLOCK, findMessageIndex, outageAt } from '../../moment.ts'
import type { Trace } from '../../trace.ts'
import { finalBlockAt, finalBlocks, inOrder } from '../../finalBlocks.ts'
import { firstNodes } from '../../scriptedFaults.ts'
import { groupsAt, messageIndices, nameOf, namesOf, solved, unsolved } from './attempt.ts'
import type { LevelCheck } from './attempt.ts'

const { repair: text } = verdictText

/** The first height that the faults of this chapter's levels hold up. */
const HEIGHT = 3
/** A block that is final within this time has not waited for a timeout or a missing vote. */
const ON_TIME_MS = 500

/** Returns the latest time at which the user has ended a fault. */
const lastRepairAt = ({ acts }: LabScript): number =>
  Math.max(...acts.map(act => ('until' in act ? (act.until ?? 0) : 0)))

/** Returns the two different blocks that a node proposed at one height, with their receivers. */
function conflictingProposals(trace: Trace, proposer: number) {
  const { messages: m } = trace
  for (const { height, blocks } of trace.timelines) {
    const own = blocks.filter(block => trace.blocks[block]!.proposer === proposer)
    if (own.length < 2) continue
    const sent = messageIndices(trace).filter(i => m.kind[i] === BLOCK && m.from[i] === proposer && m.nth[i] === 0)
    const receiversOf = (block: number) => sent.filter(i => m.block[i] === block).map(i => m.to[i]!)
    return { height, receivers: own.map(block => namesOf(trace, receiversOf(block))) }
  }
  return null
}

export const REPAIR_CHECKS = {
  repair({ trace, script }) {
    const groups = groupsAt(script, trace.until)
    const down = firstNodes(trace.nodes).find(node => outageAt(script, node, trace.until) !== null)
    if (groups.length > 1) return unsolved(text.stillPartitioned(groups[0]!.length, trace.room.quorum))
    if (down !== undefined) return unsolved(text.stillBehind(nameOf(trace, down)))
    const repairedAt = lastRepairAt(script)
    const agreed = trace.timelines.find(
      ({ final }) => final.size === trace.nodes && inOrder(final).at(-1)!.at > repairedAt
    )
    if (agreed === undefined) return unsolved(verdictText.nothingFinal)
    const { at } = inOrder(agreed.final).at(-1)!
    return solved(text.agreed(agreed.height, at), text.agreedWhy(at - repairedAt), at)
  },

  sentTwice({ trace, baseline, script }) {
    const copy = script.acts.find(act => act.do === 'twice')
    if (copy === undefined || !('message' in copy)) return unsolved(text.sendTwice)
    const now = finalBlockAt(trace, HEIGHT)
    const before = finalBlockAt(baseline, HEIGHT)!
    if (now === undefined) return unsolved(verdictText.notFinal(HEIGHT))
    const sender = nameOf(trace, copy.message.from)
    const receiver = nameOf(trace, copy.message.to)
    if (now.waitMs < ON_TIME_MS)
      return solved(text.saved(HEIGHT, now.waitMs, before.waitMs), text.savedWhy(sender, receiver), now.finalAt)
    const sentAt = trace.messages.sentAt[findMessageIndex(trace, copy.message) ?? 0]!
    const isDown = outageAt(script, copy.message.to, sentAt) !== null
    return unsolved((isDown ? text.copyToCrashed : text.copyIgnored)(receiver, HEIGHT, now.waitMs), sentAt)
  },

  liar({ trace, answer: { node } }) {
    if (node === undefined) return unsolved(verdictText.chooseNode)
    const name = nameOf(trace, node)
    const proposals = conflictingProposals(trace, node)
    const provedAt = trace.convicted.get(node)
    if (proposals === null || provedAt === undefined) return unsolved(text.honest(name))
    const [one = [], other = []] = proposals.receivers
    return solved(text.caught(name, proposals.height), text.caughtWhy(name, one, other, provedAt), provedAt)
  },

  slowLink({ trace, baseline, script, answer: { node } }) {
    const slowdown = script.acts.find(act => act.do === 'slow')
    if (slowdown === undefined || slowdown.until === null) {
      if (node === undefined) return unsolved(verdictText.chooseNode)
      const { messages: m } = trace
      const name = nameOf(trace, node)
      if (outageAt(script, node, trace.until) !== null) return unsolved(text.crashedNotSlow(name))
      const sent = messageIndices(trace).filter(i => m.from[i] === node && m.height[i] === HEIGHT)
      return unsolved(text.notSlow(name, Math.min(...sent.map(i => m.arriveAt[i]! - m.sentAt[i]!))))
    }
    const { until: restoredAt } = slowdown
    const now = finalBlocks(trace).find(({ proposedAt, waitMs }) => proposedAt > restoredAt && waitMs < ON_TIME_MS)
    if (now === undefined) return unsolved(verdictText.nothingFinal)
    return solved(
      text.faster(now.waitMs, finalBlockAt(baseline, HEIGHT)!.waitMs),
      text.fasterWhy(nameOf(trace, slowdown.node), slowdown.ms, trace.room.quorum),
      now.finalAt
    )
  },

  fewBack({ trace, script }) {
    const { quorum } = trace.room
    const running = groupsAt(script, trace.until)[0]!.length
    if (running < quorum) return unsolved(text.tooFewRunning(running))
    if (running > quorum) return unsolved(text.tooManyRestarts)
    const repairedAt = lastRepairAt(script)
    const next = finalBlocks(trace).find(({ finalAt }) => finalAt > repairedAt)
    if (next === undefined) return unsolved(verdictText.nothingFinal)
    // When the delayed block becomes final, the diagram is already counting the votes for a later one.
    const shown = finalBlocks(trace).find(({ proposedAt }) => proposedAt > next.finalAt) ?? next
    return solved(text.resumed(next.height, next.finalAt), text.resumedWhy(quorum, trace.nodes), shown.finalAt)
  }
} satisfies Record<string, LevelCheck>
