/** Describes a moment of a simulated run with a headline, a note and a speech bubble. */
import type { LabScript } from '../../../bridge/lab'
import { labText } from '../../i18n/lab'
import { ARRIVED, partitionAt, VOTE } from './moment'
import type { Moment, NodeSnapshot } from './moment'
import type { Trace } from './trace'

export interface Narration {
  headline: string
  note: string
  /** A speech bubble and the node that it belongs to. */
  quip: { node: number; text: string } | null
}

const { narration: sentences, quip } = labText

/** Returns the time of the next height's first proposal, or null if the trace ends before it. */
function nextProposalTime(trace: Trace, time: number): number | null {
  const next = trace.timelines.find(({ proposedAt }) => proposedAt > time)
  return next === undefined ? null : next.proposedAt
}

/** Returns the next vote for the leading block that will reach this node. */
function nextVote(
  { messages: m }: Trace,
  { inFlight, leadingBlock, at }: Moment,
  node: number
): { from: number; inMs: number } | null {
  const coming = inFlight
    .filter(i => m.to[i] === node && m.kind[i] === VOTE && m.block[i] === leadingBlock && m.fate[i] === ARRIVED)
    .sort((a, b) => m.arriveAt[a]! - m.arriveAt[b]!)[0]
  return coming === undefined ? null : { from: m.from[coming]!, inMs: m.arriveAt[coming]! - at }
}

/**
 * Describes a partition or a shortage of running nodes. Returns null if neither is holding up the
 * current block.
 */
function narrateMissingQuorum(
  { room: { quorum, names } }: Trace,
  script: LabScript,
  { at, nodeStates, timeline }: Moment
): Narration | null {
  if (timeline !== null && nodeStates.every(({ isFinal, isDown }) => isFinal || isDown)) return null
  const running = nodeStates.flatMap(({ isDown }, node) => (isDown ? [] : [node]))
  const partition = partitionAt(script, at)
  if (partition !== null) {
    const left = running.filter(node => partition.left.includes(node)).length
    const right = running.length - left
    const note = sentences.partitionedNote(quorum, left, right)
    return {
      headline: Math.max(left, right) >= quorum ? sentences.partitionedWithQuorum : sentences.partitioned,
      note,
      quip: null
    }
  }
  if (running.length >= quorum) return null
  const down = names.filter((_, node) => nodeStates[node]!.isDown)
  return { headline: sentences.few(down), note: sentences.fewNote(quorum, running.length), quip: null }
}

const nodeWithHighest = (nodeStates: readonly NodeSnapshot[], count: (nodeState: NodeSnapshot) => number): number =>
  nodeStates.reduce(
    (best, nodeState, node) => (!nodeState.isDown && count(nodeState) > count(nodeStates[best]!) ? node : best),
    0
  )

function narrateVoting(trace: Trace, moment: Moment, leadingBlock: number): Narration {
  const { names, quorum } = trace.room
  const { nodeStates } = moment
  const proposer = names[trace.blocks[leadingBlock]!.maker]!
  const ahead = nodeStates.findIndex(({ isNotarised, isDown }) => isNotarised && !isDown)
  if (ahead >= 0)
    return {
      headline: sentences.proved(names[ahead]!, quorum),
      note: sentences.provedNote(quorum),
      quip: { node: ahead, text: quip.enough(quorum) }
    }
  const node = nodeWithHighest(nodeStates, ({ votes }) => votes.length)
  const votes = nodeStates[node]!.votes.length
  const coming = nextVote(trace, moment, node)
  return {
    headline: sentences.counting(names[node]!, votes, proposer),
    note: `${sentences.missing(votes, quorum)} ${coming === null ? (moment.inFlight.length === 0 ? sentences.nothing : '') : sentences.arrives(names[coming.from]!, coming.inMs)}`.trim(),
    quip: { node, text: quip.more(quorum - votes) }
  }
}

export function narrateMoment(trace: Trace, script: LabScript, moment: Moment): Narration {
  const { names } = trace.room
  const { at, nodeStates, timeline, leadingBlock } = moment
  const { broken } = trace
  if (broken !== null && at >= broken.at)
    return {
      headline: broken.isFork ? sentences.fork : sentences.broken,
      note: broken.isFork ? sentences.forkNote : broken.text,
      quip: null
    }
  const nextProposal = nextProposalTime(trace, at)
  const countdown = nextProposal === null ? '' : sentences.strikesIn(nextProposal - at)
  if (timeline === null) return { headline: sentences.wait, note: countdown, quip: null }
  const finalised = nodeStates.filter(({ isFinal, isDown }) => isFinal && !isDown).length
  const running = nodeStates.filter(({ isDown }) => !isDown).length
  if (leadingBlock !== null && finalised > 0) {
    const { maker: proposer } = trace.blocks[leadingBlock]!
    const winnerQuip = nodeStates[proposer]!.isDown ? null : { node: proposer, text: quip.mine }
    if (finalised === running) return { headline: sentences.final(names[proposer]!), note: countdown, quip: winnerQuip }
    return {
      headline: sentences.someFinal(names[proposer]!, finalised, running),
      note: sentences.someNote,
      quip: winnerQuip
    }
  }
  const missingQuorum = narrateMissingQuorum(trace, script, moment)
  if (missingQuorum !== null) return missingQuorum
  if (leadingBlock !== null && nodeStates.some(({ votes }) => votes.length > 1))
    return narrateVoting(trace, moment, leadingBlock)
  const proposed = timeline.blocks
    .filter(block => trace.blocks[block]!.madeAt <= at)
    .sort((a, b) => trace.blocks[a]!.rank - trace.blocks[b]!.rank)
  const first = trace.blocks[proposed[0]!]!.maker
  if (proposed.length === 1) return { headline: sentences.turn(names[first]!), note: sentences.turnNote, quip: null }
  return {
    headline: sentences.struck(proposed.length),
    note: sentences.first(names[first]!),
    quip: nodeStates[first]!.isDown ? null : { node: first, text: quip.first }
  }
}
