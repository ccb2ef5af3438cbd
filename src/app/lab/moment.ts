/**
 * Computes what every node knows at a given time. It reads only the trace, so rewinding needs no
 * new simulation.
 */
import { FATES, LAB_KINDS } from '../../bridge/lab'
import type { Act, LabScript, MessageName } from '../../bridge/lab'
import type { HeightStory, Trace } from './trace'

export const ARRIVED = FATES.indexOf('arrived')
export const BLOCK = LAB_KINDS.indexOf('block')
export const VOTE = LAB_KINDS.indexOf('vote')
export const FINAL_VOTE = LAB_KINDS.indexOf('final')

export interface Seat {
  isOut: boolean
  /** The nodes whose votes for the leading block this node has received, including its own. */
  votes: readonly number[]
  /**
   * The nodes whose commit votes for the leading block this node has received, including its own.
   */
  finals: readonly number[]
  /** Whether this node has a quorum of votes. */
  isProved: boolean
  /** Whether this node has finalised the block. */
  isFinal: boolean
  /** The blocks at this height that this node has. */
  blocks: readonly number[]
}

export interface Moment {
  at: number
  /** The timeline of the height being decided, or null before the first block. */
  story: HeightStory | null
  /**
   * The notarised block or, if there is none yet, the block with the most votes. Null if no block
   * has a vote.
   */
  leader: number | null
  seats: readonly Seat[]
  /** The indices of the messages in flight. */
  flying: readonly number[]
  /** The nodes on one side of the current partition, or null if there is no partition. */
  split: readonly number[] | null
}

const lasts = ({ at, until }: { at: number; until: number | null }, time: number): boolean => at <= time && (until === null || time < until)

/** Returns the fault that keeps the node down at this time, or null. */
export const outBy = ({ acts }: LabScript, node: number, time: number): Extract<Act, { do: 'off' | 'forget' }> | null =>
  acts.find((act): act is Extract<Act, { do: 'off' | 'forget' }> => (act.do === 'off' || act.do === 'forget') && act.node === node && lasts(act, time)) ?? null

export const splitAt = ({ acts }: LabScript, time: number): Extract<Act, { do: 'split' }> | null =>
  acts.find((act): act is Extract<Act, { do: 'split' }> => act.do === 'split' && lasts(act, time)) ?? null

/**
 * Returns the height being decided: the lowest one that no node has notarised yet, or the height
 * before it if it has no proposal so far.
 */
function storyAt({ heights }: Trace, time: number): HeightStory | null {
  let shown: HeightStory | null = null
  for (let height = 1; ; height++) {
    const story = heights.get(height)
    if (story === undefined || story.struckAt > time) return shown
    shown = story
    if (![...story.proved.values()].some(({ at }) => at <= time)) return shown
  }
}

/** Tracks which votes each node has received for each block. */
class Count {
  /** A matrix for each block, with a row per observer and a column per voter. */
  readonly #known = new Map<number, Uint8Array>()

  constructor(readonly nodes: number) {}

  /** Records that `observer` has a vote. The voter always has its own vote. */
  add(block: number, voter: number, knower: number): void {
    let table = this.#known.get(block)
    if (table === undefined) this.#known.set(block, (table = new Uint8Array(this.nodes * this.nodes)))
    table[voter * this.nodes + voter] = table[knower * this.nodes + voter] = 1
  }

  of(block: number | null, knower: number): number[] {
    const table = block === null ? undefined : this.#known.get(block)
    const voters: number[] = []
    for (let voter = 0; table !== undefined && voter < this.nodes; voter++) if (table[knower * this.nodes + voter] === 1) voters.push(voter)
    return voters
  }

  /** Returns the block with the most received votes, summed over all nodes. */
  leader(): number | null {
    let [best, most] = [null as number | null, 0]
    for (const [block, table] of this.#known) {
      const votes = table.reduce((sum, each) => sum + each, 0)
      if (votes > most) [best, most] = [block, votes]
    }
    return best
  }
}

const reachedBy = (places: HeightStory['final'], node: number, time: number): boolean => (places.get(node)?.at ?? Infinity) <= time

/** @param timeline the height to describe */
export function momentAt(trace: Trace, script: LabScript, time: number, story = storyAt(trace, time)): Moment {
  const { messages: m, nodes } = trace
  const end = trace.sentBy(time)
  const [votes, finals] = [new Count(nodes), new Count(nodes)]
  /** For each block, the nodes that have it. */
  const holders = new Map(story?.blocks.map(block => [block, new Uint8Array(nodes)]))
  for (let i = story?.firstMessage ?? end; i < end; i++) {
    const [kind, block, from] = [m.kind[i]!, m.block[i]!, m.from[i]!]
    if (m.height[i] !== story!.height || kind > FINAL_VOTE) continue
    // Until a message arrives, only its sender knows it.
    const to = m.arriveAt[i]! <= time && m.fate[i] === ARRIVED ? m.to[i]! : from
    if (kind === BLOCK) {
      const has = holders.get(block)
      if (has !== undefined) has[from] = has[to] = 1
    } else (kind === VOTE ? votes : finals).add(block, from, to)
  }
  const won = story === null ? undefined : [...story.proved.values()].find(({ at }) => at <= time)
  const leader = won?.block ?? votes.leader()
  const seats = Array.from({ length: nodes }, (_, node): Seat => {
    const isFinal = story !== null && reachedBy(story.final, node, time)
    return {
      isOut: outBy(script, node, time) !== null,
      votes: votes.of(leader, node),
      finals: finals.of(leader, node),
      isProved: isFinal || (story !== null && reachedBy(story.proved, node, time)),
      isFinal,
      blocks: (story?.blocks ?? []).filter(block => holders.get(block)![node] === 1)
    }
  })
  return { at: time, story, leader, seats, flying: flyingAt(trace, time), split: splitAt(script, time)?.left ?? null }
}

export function flyingAt(trace: Trace, time: number): number[] {
  const { messages: m } = trace
  const flying: number[] = []
  const end = trace.sentBy(time)
  for (let i = trace.sentBy(time - trace.longestWay - 1); i < end; i++) if (m.arriveAt[i]! > time && m.kind[i]! <= FINAL_VOTE) flying.push(i)
  return flying
}

export function nameOf({ messages: m }: Trace, index: number): MessageName {
  return { kind: LAB_KINDS[m.kind[index]!]!, height: m.height[index]!, from: m.from[index]!, to: m.to[index]!, nth: m.nth[index]! }
}

/** Returns null if the run has no such message. */
export function indexOf(trace: Trace, { kind, height, from, to, nth }: MessageName): number | null {
  const { messages: m, length } = trace
  const number = LAB_KINDS.indexOf(kind)
  for (let i = trace.heights.get(height)?.firstMessage ?? length; i < length; i++)
    if (m.kind[i] === number && m.height[i] === height && m.from[i] === from && m.to[i] === to && m.nth[i] === nth) return i
  return null
}
