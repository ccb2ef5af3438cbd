/** What every node knows at one moment, read out of the run's trace alone: winding back costs nothing. */
import { FATES, LAB_KINDS } from '../../bridge/lab'
import type { Act, LabScript, MessageName } from '../../bridge/lab'
import type { HeightStory, Trace } from './trace'

export const ARRIVED = FATES.indexOf('arrived')
export const BLOCK = LAB_KINDS.indexOf('block')
export const VOTE = LAB_KINDS.indexOf('vote')
export const FINAL_VOTE = LAB_KINDS.indexOf('final')

export interface Seat {
  isOut: boolean
  /** Whose votes for the leading block have reached it, its own among them. */
  votes: readonly number[]
  /** The same for final votes. */
  finals: readonly number[]
  /** It has enough votes. */
  isProved: boolean
  /** The block is final for it. */
  isFinal: boolean
  /** Which blocks of the height it has. */
  blocks: readonly number[]
}

export interface Moment {
  at: number
  /** The height that is being decided, and its story; null before the first block. */
  story: HeightStory | null
  /** The block with the most votes, or the one that has won; null: none has a vote. */
  leader: number | null
  seats: readonly Seat[]
  /** Messages under way, by their index. */
  flying: readonly number[]
  /** Nodes on the first side of a split, or null. */
  split: readonly number[] | null
}

const lasts = ({ at, until }: { at: number; until: number | null }, time: number): boolean => at <= time && (until === null || time < until)

/** The act that keeps a node out at this time. */
export const outBy = ({ acts }: LabScript, node: number, time: number): Extract<Act, { do: 'off' | 'forget' }> | null =>
  acts.find((act): act is Extract<Act, { do: 'off' | 'forget' }> => (act.do === 'off' || act.do === 'forget') && act.node === node && lasts(act, time)) ?? null

export const splitAt = ({ acts }: LabScript, time: number): Extract<Act, { do: 'split' }> | null =>
  acts.find((act): act is Extract<Act, { do: 'split' }> => act.do === 'split' && lasts(act, time)) ?? null

/** The height that everybody is busy with: the one after the newest that somebody has enough votes for, once it has a block. */
function storyAt({ heights }: Trace, time: number): HeightStory | null {
  let shown: HeightStory | null = null
  for (let height = 1; ; height++) {
    const story = heights.get(height)
    if (story === undefined || story.struckAt > time) return shown
    shown = story
    if (![...story.proved.values()].some(({ at }) => at <= time)) return shown
  }
}

/** Who has voted for what, as far as each node knows. */
class Count {
  /** By block: a table of voter by knower. */
  readonly #known = new Map<number, Uint8Array>()

  constructor(readonly nodes: number) {}

  /** The voter knows it, too. */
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

  /** The block that most know of most votes for. */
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

/** @param story the height that it is about */
export function momentAt(trace: Trace, script: LabScript, time: number, story = storyAt(trace, time)): Moment {
  const { messages: m, nodes } = trace
  const end = trace.sentBy(time)
  const [votes, finals] = [new Count(nodes), new Count(nodes)]
  /** By block: who has it. */
  const holders = new Map(story?.blocks.map(block => [block, new Uint8Array(nodes)]))
  for (let i = story?.firstMessage ?? end; i < end; i++) {
    const [kind, block, from] = [m.kind[i]!, m.block[i]!, m.from[i]!]
    if (m.height[i] !== story!.height || kind > FINAL_VOTE) continue
    // Its sender knows it in any case.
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

/** @returns null where this run has no such message */
export function indexOf(trace: Trace, { kind, height, from, to, nth }: MessageName): number | null {
  const { messages: m, length } = trace
  const number = LAB_KINDS.indexOf(kind)
  for (let i = trace.heights.get(height)?.firstMessage ?? length; i < length; i++)
    if (m.kind[i] === number && m.height[i] === height && m.from[i] === from && m.to[i] === to && m.nth[i] === nth) return i
  return null
}
