/**
 * Computes what every node knows at a given time. It reads only the trace, so rewinding needs no
 * new simulation.
 */
import { FATES, LAB_MESSAGE_KINDS } from '#shared/lab/lab'
import type { LabAction, LabScript, LabMessageId } from '#shared/lab/lab'
import type { HeightTimeline, Trace } from './trace.ts'

export const ARRIVED = FATES.indexOf('arrived')
export const BLOCK = LAB_MESSAGE_KINDS.indexOf('block')
export const VOTE = LAB_MESSAGE_KINDS.indexOf('vote')
export const FINAL_VOTE = LAB_MESSAGE_KINDS.indexOf('final')

export interface NodeSnapshot {
  isDown: boolean
  /** The nodes whose votes for the leading block this node has received, including its own. */
  votes: readonly number[]
  /** The voters of the block that has the most votes at this node, which may be another block. */
  mostVotes: readonly number[]
  /** That block, or null if this node has no vote. */
  mostVotedBlock: number | null
  /**
   * The nodes whose commit votes for the leading block this node has received, including its own.
   */
  finalVotes: readonly number[]
  /** Whether this node has a quorum of votes. */
  isNotarised: boolean
  /** Whether this node has finalised the block. */
  isFinal: boolean
  /** The blocks at this height that this node has. */
  blocks: readonly number[]
}

export interface Moment {
  at: number
  /** The timeline of the height being decided, or null before the first block. */
  timeline: HeightTimeline | null
  /**
   * The notarised block or, if there is none yet, the block with the most votes. Null if no block
   * has a vote.
   */
  leadingBlock: number | null
  nodeStates: readonly NodeSnapshot[]
  /** The indices of the messages in flight. */
  inFlight: readonly number[]
  /** The nodes on one side of the current partition, or null if there is no partition. */
  partition: readonly number[] | null
}

/**
 * Whether the diagram counts a node's commit votes. It keeps showing the quorum of votes until
 * another node's commit arrives, or the full ring would never be seen.
 */
export const countsCommits = ({ isNotarised, finalVotes }: NodeSnapshot, node: number): boolean =>
  isNotarised && finalVotes.some(voter => voter !== node)

export const isActiveAt = ({ at, until }: { at: number; until: number | null }, time: number): boolean =>
  at <= time && (until === null || time < until)

/** Returns the fault that keeps the node down at this time, or null. */
export const outageAt = (
  { acts }: Pick<LabScript, 'acts'>,
  node: number,
  time: number
): Extract<LabAction, { do: 'off' | 'forget' }> | null =>
  acts.find(
    (act): act is Extract<LabAction, { do: 'off' | 'forget' }> =>
      (act.do === 'off' || act.do === 'forget') && act.node === node && isActiveAt(act, time)
  ) ?? null

export const partitionAt = (
  { acts }: Pick<LabScript, 'acts'>,
  time: number
): Extract<LabAction, { do: 'split' }> | null =>
  acts.find((act): act is Extract<LabAction, { do: 'split' }> => act.do === 'split' && isActiveAt(act, time)) ?? null

/**
 * Returns the timeline of the height being decided, which is the lowest height that no node has
 * notarised yet. If that height has no proposal so far, it returns the previous height's timeline.
 */
function currentTimeline({ heights }: Trace, time: number): HeightTimeline | null {
  let shown: HeightTimeline | null = null
  for (let height = 1; ; height++) {
    const timeline = heights.get(height)
    if (timeline === undefined || timeline.proposedAt > time) return shown
    shown = timeline
    if (![...timeline.notarised.values()].some(({ at }) => at <= time)) return shown
  }
}

/** Tracks which votes each node has received for each block. */
class VoteTally {
  readonly nodes: number
  /** A matrix for each block, with a row per observer and a column per voter. */
  readonly #known = new Map<number, Uint8Array>()

  constructor(nodes: number) {
    this.nodes = nodes
  }

  /** Records that `observer` has a vote. The voter always has its own vote. */
  add(block: number, voter: number, observer: number): void {
    let table = this.#known.get(block)
    if (table === undefined) this.#known.set(block, (table = new Uint8Array(this.nodes * this.nodes)))
    table[voter * this.nodes + voter] = table[observer * this.nodes + voter] = 1
  }

  of(block: number | null, observer: number): number[] {
    const table = block === null ? undefined : this.#known.get(block)
    const voters: number[] = []
    for (let voter = 0; table !== undefined && voter < this.nodes; voter++)
      if (table[observer * this.nodes + voter] === 1) voters.push(voter)
    return voters
  }

  /** Returns the block that has the most votes at this observer, or null if it has none. */
  mostVotedAt(observer: number): number | null {
    let best: number | null = null
    for (const block of this.#known.keys())
      if (this.of(block, observer).length > this.of(best, observer).length) best = block
    return best
  }

  /** Returns the block with the most received votes, summed over all nodes. */
  leadingBlock(): number | null {
    let best = null as number | null
    let maxVotes = 0
    for (const [block, table] of this.#known) {
      const votes = table.reduce((sum, each) => sum + each, 0)
      if (votes > maxVotes) [best, maxVotes] = [block, votes]
    }
    return best
  }
}

/** Whether a message has reached its receiver, which must be running when it arrives. */
const isDelivered = ({ messages: m }: Trace, script: LabScript, i: number, time: number): boolean =>
  m.arriveAt[i]! <= time && m.fate[i] === ARRIVED && outageAt(script, m.to[i]!, m.arriveAt[i]!) === null

/** Returns when the node last restarted, or 0. A node keeps the votes of others only in memory. */
const startedAt = ({ acts }: LabScript, node: number, time: number): number =>
  Math.max(
    0,
    ...acts.map(act =>
      (act.do === 'off' || act.do === 'forget') && act.node === node && (act.until ?? Infinity) <= time ? act.until! : 0
    )
  )

const reachedBy = (milestones: HeightTimeline['final'], node: number, time: number): boolean =>
  (milestones.get(node)?.at ?? Infinity) <= time

/**
 * Returns what every node knows at the given time.
 * @param timeline the events of the height to describe
 */
export function momentAt(
  trace: Trace,
  script: LabScript,
  time: number,
  timeline = currentTimeline(trace, time)
): Moment {
  const { messages: m, nodes } = trace
  const end = trace.sentBy(time)
  const votes = new VoteTally(nodes)
  const finalVotes = new VoteTally(nodes)
  /** For each block, the nodes that have it. */
  const holders = new Map(timeline?.blocks.map(block => [block, new Uint8Array(nodes)]))
  const starts = Array.from({ length: nodes }, (_, node) => startedAt(script, node, time))
  function receive(kind: number, block: number, from: number, to: number, at: number): void {
    if (kind === BLOCK) {
      const has = holders.get(block)
      if (has !== undefined) has[from] = has[to] = 1
    } else (kind === VOTE ? votes : finalVotes).add(block, from, at < starts[to]! ? from : to)
  }
  for (let i = timeline?.firstMessage ?? end; i < end; i++) {
    if (m.height[i] !== timeline!.height || m.kind[i]! > FINAL_VOTE) continue
    // Until a message arrives, only its sender knows about the message.
    const to = isDelivered(trace, script, i, time) ? m.to[i]! : m.from[i]!
    receive(m.kind[i]!, m.block[i]!, m.from[i]!, to, m.arriveAt[i]!)
  }
  for (const { kind, block, from, to, at } of trace.fetches)
    if (at <= time && holders.has(block)) receive(LAB_MESSAGE_KINDS.indexOf(kind), block, from, to, at)
  const won = timeline === null ? undefined : [...timeline.notarised.values()].find(({ at }) => at <= time)
  const leadingBlock = won?.block ?? votes.leadingBlock()
  const nodeStates = Array.from({ length: nodes }, (_, node): NodeSnapshot => {
    const isFinal = timeline !== null && reachedBy(timeline.final, node, time)
    const mostVotedBlock = votes.mostVotedAt(node)
    return {
      isDown: outageAt(script, node, time) !== null,
      votes: votes.of(leadingBlock, node),
      mostVotes: votes.of(mostVotedBlock, node),
      mostVotedBlock,
      finalVotes: finalVotes.of(leadingBlock, node),
      isNotarised: isFinal || (timeline !== null && reachedBy(timeline.notarised, node, time)),
      isFinal,
      blocks: (timeline?.blocks ?? []).filter(block => holders.get(block)![node] === 1)
    }
  })
  return {
    at: time,
    timeline,
    leadingBlock,
    nodeStates,
    inFlight: inFlightAt(trace, time),
    partition: partitionAt(script, time)?.left ?? null
  }
}

export function inFlightAt(trace: Trace, time: number): number[] {
  const { messages: m } = trace
  const inFlight: number[] = []
  const end = trace.sentBy(time)
  for (let i = trace.sentBy(time - trace.maxLatencyMs - 1); i < end; i++)
    if (m.arriveAt[i]! > time && m.kind[i]! <= FINAL_VOTE) inFlight.push(i)
  return inFlight
}

export function messageNameOf({ messages: m }: Trace, index: number): LabMessageId {
  return {
    kind: LAB_MESSAGE_KINDS[m.kind[index]!]!,
    height: m.height[index]!,
    from: m.from[index]!,
    to: m.to[index]!,
    nth: m.nth[index]!
  }
}

function hasName({ messages: m }: Trace, index: number, { kind, height, from, to, nth }: LabMessageId): boolean {
  return (
    m.height[index] === height &&
    m.from[index] === from &&
    m.to[index] === to &&
    m.nth[index] === nth &&
    LAB_MESSAGE_KINDS[m.kind[index]!] === kind
  )
}

/** The message that follows the named one and its duplicate, which has the same name. The list wraps around. */
export function messageAfter(
  trace: Trace,
  inFlight: readonly number[],
  name: LabMessageId | null
): LabMessageId | null {
  const position = name === null ? -1 : inFlight.findLastIndex(index => hasName(trace, index, name))
  const next = inFlight[position + 1] ?? inFlight[0]
  return next === undefined ? null : messageNameOf(trace, next)
}

/** Returns null if the run has no such message. */
export function findMessageIndex(trace: Trace, name: LabMessageId): number | null {
  const { length } = trace
  for (let i = trace.heights.get(name.height)?.firstMessage ?? length; i < length; i++)
    if (hasName(trace, i, name)) return i
  return null
}
