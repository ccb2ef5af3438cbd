/** Describes a moment of a simulated run with a headline, a note and a speech bubble. */
import type { LabScript } from '#shared/lab/lab'
import { narrationText as text } from '../i18n/lab/labNarration.ts'
import { blockName, describeDelivery, describeEvents, timeoutBefore } from './eventNarration.ts'
import { ARRIVED, BLOCK, partitionAt, VOTE, type Moment } from './moment.ts'
import { eventsOf, hasLeader, longWaitMs, roundStart, type RunEvent } from './runEvents.ts'
import type { HeightTimeline, Trace } from './trace.ts'
import { byzantineAt, votersAt, type Voters } from './voters.ts'

export interface Narration {
  headline: string
  note: string
  /** What happens at exactly this time. `isMinor` marks the delivery of a single message. */
  event?: { text: string; isMinor: boolean }
  /** A speech bubble and the node that it belongs to. */
  quip: { node: number; text: string } | null
}

/** Everything that the sentences about one moment are built from. */
interface Scene extends Moment {
  trace: Trace
  script: LabScript
  voters: Voters
  /** The events of the run up to and including this moment. */
  past: readonly RunEvent[]
  name: (node: number) => string
}
type RoundScene = Scene & { timeline: HeightTimeline }

export const sentences = (...parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(' ')
const say = (headline: string, ...note: (string | false)[]): Narration => ({
  headline,
  note: sentences(...note),
  quip: null
})

const quorumSize = ({ trace }: Scene): string => text.quorum(trace.room.quorum, trace.nodes)
const absentees = ({ voters: { crashed, silent }, name }: Scene): string =>
  sentences(crashed.length > 0 && text.crashed(crashed.map(name)), silent.length > 0 && text.silent(silent.map(name)))

/** Announces a backup only if one does win this height, which a flawed rule may prevent. */
const backupOutlook = ({ trace }: Scene, height: number): string | false =>
  [...(trace.heights.get(height)?.notarised.values() ?? [])].some(({ block }) => trace.blocks[block]!.rank > 0) &&
  text.noLeaderNote

function countdown({ trace, at }: Scene): string {
  const next = trace.timelines.find(({ proposedAt }) => proposedAt > at)
  return next === undefined ? '' : text.nextIn(next.proposedAt - at)
}

/** Names two nodes that have finalised different blocks at one height, or returns ''. */
function conflictingBlocks({ trace, at, name }: Scene): string {
  for (const { final } of trace.timelines) {
    const [first, ...others] = [...final].filter(([, milestone]) => milestone.at <= at)
    const second = others.find(([, { block }]) => block !== first![1].block)
    if (second !== undefined)
      return text.forkBlocks(
        name(first![0]),
        blockName(trace, first![1].block),
        name(second[0]),
        blockName(trace, second[1].block)
      )
  }
  return ''
}

function narrateViolation(scene: Scene): Narration | null {
  const { trace, script, at } = scene
  if (trace.broken === null || at < trace.broken.at) return null
  if (!trace.broken.isFork) return say(text.broken, trace.broken.text)
  const byzantine = byzantineAt(script, 'two', trace.broken.at).length
  return say(
    text.fork,
    text.forkNote,
    conflictingBlocks(scene),
    3 * byzantine >= trace.nodes && text.forkCause(byzantine, trace.nodes)
  )
}

/** Reports new evidence until the next event. A level's culprit stays anonymous. */
function narrateEvidence({ past, script, at, name }: Scene, hasSecrets: boolean): Narration | null {
  const latest = past.at(-1)
  if (latest?.kind !== 'evidence') return null
  const isSecret = hasSecrets && !byzantineAt(script, 'two', at).includes(latest.node)
  return say(text.caught(isSecret ? null : name(latest.node)), text.caughtNote)
}

/** Whether votes that were sent before a fault began still complete a phase of this round. */
function isSettling({ timeline, trace, at }: Scene): boolean {
  const milestones = timeline === null ? [] : [...timeline.notarised.values(), ...timeline.final.values()]
  return milestones.some(milestone => milestone.at >= at && milestone.at - at <= trace.room.wayMs)
}

/** Counts the heights at which nodes have built on a block that has no quorum. */
function tentativeBlocks({ trace, at }: Scene): string | false {
  const isNotarised = ({ notarised }: HeightTimeline): boolean => [...notarised.values()].some(each => each.at <= at)
  const proposed = trace.timelines.filter(({ proposedAt }) => proposedAt <= at)
  const heights = proposed.length - proposed.findLastIndex(isNotarised) - 2
  return heights > 0 && text.tentative(heights)
}

/** Describes a partition or a shortage of voters, or returns null if neither affects this round. */
function narrateMissingQuorum(scene: Scene): Narration | null {
  const { trace, script, voters, timeline, at, name } = scene
  const { quorum } = trace.room
  const [left = 0, right] = voters.sides.map(side => side.length)
  if (isSettling(scene)) return null
  if (right === undefined) {
    if (left >= quorum) return null
    const absent = [...voters.crashed, ...voters.silent].sort((a, b) => a - b)
    const halt = sentences(absentees(scene), quorumSize(scene), text.votersLeft(left, quorum))
    return say(text.halted(absent.map(name)), halt, tentativeBlocks(scene))
  }
  const hasQuorum = Math.max(left, right) >= quorum
  // A block that a side has notarised during the partition is bigger news than the partition.
  const since = partitionAt(script, at)!.at
  if (hasQuorum && [...(timeline?.notarised.values() ?? [])].some(each => each.at >= since && each.at <= at))
    return null
  return say(
    text.split(left, right, quorum),
    quorumSize(scene),
    voters.onBothSides.length > 0 && text.onBothSides(voters.onBothSides.map(name)),
    absentees(scene)
  )
}

/** Describes the wait for a round that has started without any proposal. */
function narrateMissingProposal(scene: Scene): Narration | null {
  const { trace, timeline, at } = scene
  const height = (timeline?.height ?? 0) + 1
  const isProposed = (trace.heights.get(height)?.proposedAt ?? Infinity) <= at
  if (isProposed || at < (roundStart(trace, height) ?? Infinity)) return null
  return say(text.noLeader(height), absentees(scene), backupOutlook(scene, height), countdown(scene))
}

function narrateFinality(scene: RoundScene, block: number): Narration {
  const { trace, nodeStates, partition, name } = scene
  const { proposer } = trace.blocks[block]!
  const running = nodeStates.flatMap(({ isDown }, node) => (isDown ? [] : [node]))
  const finalised = running.filter(node => nodeStates[node]!.isFinal)
  const quip =
    nodeStates[proposer]!.isFinal && running.includes(proposer) ? { node: proposer, text: text.quip.mine } : null
  if (finalised.length === running.length) {
    const firstVote = scene.past.find(event => event.kind === 'voted' && event.block === block)
    const wasBackup = firstVote !== undefined && timeoutBefore(trace, block, firstVote.at) !== null
    const headline = text.final(blockName(trace, block))
    return { ...say(headline, wasBackup && text.wasBackup(name(proposer)), absentees(scene), countdown(scene)), quip }
  }
  const cutOff = running.filter(
    node => partition !== null && finalised.every(other => partition.includes(other) !== partition.includes(node))
  )
  const headline = text.someFinal(blockName(trace, block), finalised.length, running.length)
  return { ...say(headline, cutOff.length > 0 ? text.cutOff(cutOff.map(name)) : text.someFinalNote), quip }
}

function narrateNotarisation({ trace, nodeStates }: RoundScene, block: number): Narration {
  const running = nodeStates.filter(({ isDown }) => !isDown)
  const knowing = running.filter(({ isNotarised }) => isNotarised)
  return {
    ...say(
      text.notarised(blockName(trace, block), knowing.length, running.length),
      text.notarisedNote(trace.room.quorum)
    ),
    quip: { node: nodeStates.indexOf(knowing[0]!), text: text.quip.enough }
  }
}

/** Says so if a block's proposer is known to equivocate and has proposed a second block. */
function secondProposal({ trace, script, timeline, at, name }: RoundScene, block: number): string | false {
  const { proposer } = trace.blocks[block]!
  const own = timeline.blocks.filter(
    other => trace.blocks[other]!.proposer === proposer && trace.blocks[other]!.madeAt <= at
  )
  return own.length > 1 && byzantineAt(script, 'two', at).includes(proposer) && text.twoBlocks(name(proposer))
}

/** Says why a round is short of votes, as far as the run shows it. */
function causeOfDelay(scene: RoundScene, block: number): string {
  const { trace, script, timeline, past, at } = scene
  const byzantine = byzantineAt(script, 'two', at)
  const votedFor = timeline.blocks.filter(other =>
    past.some(event => event.kind === 'voted' && event.block === other && !byzantine.includes(event.node))
  )
  const cause = sentences(
    absentees(scene),
    secondProposal(scene, block),
    votedFor.length > 1 && text.splitVote(votedFor.length)
  )
  return cause === '' && at - timeline.proposedAt >= longWaitMs(trace) ? text.retry : cause
}

/** Says which vote reaches the node next, or why none does. */
function awaitedVote(scene: RoundScene, node: number): string {
  const { trace, inFlight, leadingBlock, nodeStates, at, name } = scene
  const { messages: m } = trace
  const { votes } = nodeStates[node]!
  const [coming] = inFlight
    .filter(i => m.to[i] === node && m.kind[i] === VOTE && m.block[i] === leadingBlock && m.fate[i] === ARRIVED)
    .filter(i => !votes.includes(m.from[i]!))
    .sort((a, b) => m.arriveAt[a]! - m.arriveAt[b]!)
  if (coming !== undefined) return text.arrives(name(m.from[coming]!), m.arriveAt[coming]! - at)
  const missing = nodeStates.flatMap((_, voter) => (voter === node || votes.includes(voter) ? [] : [name(voter)]))
  return sentences(text.noVoteFrom(missing), causeOfDelay(scene, leadingBlock!))
}

function narrateVoting(scene: RoundScene, block: number): Narration {
  const { trace, nodeStates, name } = scene
  const counts = nodeStates.map(({ votes, isDown }) => (isDown ? -1 : votes.length))
  const node = counts.indexOf(Math.max(...counts))
  const missing = trace.room.quorum - counts[node]!
  if (missing <= 0) return say(text.hasVotes(name(node), blockName(trace, block)), quorumSize(scene))
  return {
    ...say(text.needs(name(node), missing, blockName(trace, block)), quorumSize(scene), awaitedVote(scene, node)),
    quip: { node, text: text.quip.more(missing) }
  }
}

/** Whether the block is announced, but none of its announcements arrives. */
function isUndelivered({ messages: m, length }: Trace, { firstMessage }: HeightTimeline, block: number): boolean {
  let isAnnounced = false
  for (let i = firstMessage; i < length; i++) {
    if (m.kind[i] !== BLOCK || m.block[i] !== block) continue
    if (m.fate[i] === ARRIVED) return false
    isAnnounced = true
  }
  return isAnnounced
}

/** Describes a round in which no node has two votes for a block yet. */
function narrateProposals(scene: RoundScene): Narration {
  const { trace, timeline, past, nodeStates, at, name } = scene
  const { height } = timeline
  const proposed = timeline.blocks
    .filter(block => trace.blocks[block]!.madeAt <= at)
    .sort((a, b) => trace.blocks[a]!.rank - trace.blocks[b]!.rank)
  const backup = proposed.find(block => {
    const vote = past.findLast(event => event.kind === 'voted' && event.block === block)
    const since = vote?.at ?? (block === proposed[0] ? trace.blocks[block]!.madeAt : null)
    return since !== null && timeoutBefore(trace, block, since) !== null
  })
  if (backup !== undefined)
    return say(text.backup(name(trace.blocks[backup]!.proposer), height), absentees(scene), text.backupNote)
  const [best] = proposed
  if (best === undefined) return say(text.wait)
  const { proposer, rank } = trace.blocks[best]!
  if (isUndelivered(trace, timeline, best))
    return say(text.undelivered(blockName(trace, best)), absentees(scene), backupOutlook(scene, height))
  const firstVote = eventsOf(trace, scene.script).find(event => event.kind === 'voted' && event.block === best)
  if (rank > 0 && hasLeader(trace) && (firstVote?.at ?? Infinity) - timeline.proposedAt >= longWaitMs(trace))
    return say(text.noLeader(height), absentees(scene), backupOutlook(scene, height))
  if (proposed.length === 1) return say(text.proposal(name(proposer), height), text.proposalNote)
  if (trace.room.rules.mode === 'firstToQuorum')
    return say(text.proposals(proposed.length, height), text.byArrival, secondProposal(scene, best))
  return {
    ...say(text.proposals(proposed.length, height), text.bestRanked(name(proposer)), secondProposal(scene, best)),
    quip: nodeStates[proposer]!.isDown ? null : { node: proposer, text: text.quip.first }
  }
}

function narrateRound(scene: Scene): Narration {
  const { timeline, leadingBlock, nodeStates } = scene
  if (timeline === null) return say(text.wait, countdown(scene))
  const round = { ...scene, timeline }
  const running = nodeStates.filter(({ isDown }) => !isDown)
  if (leadingBlock === null) return narrateProposals(round)
  if (running.some(({ isFinal }) => isFinal)) return narrateFinality(round, leadingBlock)
  if (running.some(({ isNotarised }) => isNotarised)) return narrateNotarisation(round, leadingBlock)
  return running.some(({ votes }) => votes.length > 1) ? narrateVoting(round, leadingBlock) : narrateProposals(round)
}

/**
 * @param script the run's script without the faults that the user has to discover
 * @param hasSecrets whether the run has such faults
 */
export function narrateMoment(trace: Trace, script: LabScript, moment: Moment, hasSecrets = false): Narration {
  const past = eventsOf(trace, script).filter(({ at }) => at <= moment.at)
  const name = (node: number): string => trace.room.names[node]!
  const scene: Scene = { ...moment, trace, script, past, name, voters: votersAt(script, moment.at) }
  const narration =
    narrateViolation(scene) ??
    narrateEvidence(scene, hasSecrets) ??
    narrateMissingQuorum(scene) ??
    narrateMissingProposal(scene) ??
    narrateRound(scene)
  const now = past.filter(({ at }) => at === moment.at)
  const event = now.length > 0 ? describeEvents(trace, script, now) : describeDelivery(trace, script, moment)
  return event === '' ? narration : { ...narration, event: { text: event, isMinor: now.length === 0 } }
}
