/** Says what has just happened at a moment of a run. */
import { FATES, LAB_MESSAGE_KINDS, type LabFetch, type LabScript } from '#shared/lab/lab'
import { narrationText as text } from '../i18n/lab/labNarration.ts'
import { ARRIVED, FINAL_VOTE, outageAt, type Moment } from './moment.ts'
import { hasLeader, longWaitMs, roundStart, type BlockEvent, type RunEvent } from './runEvents.ts'
import type { Trace } from './trace.ts'
import { byzantineAt } from './voters.ts'

/** Names a block by its proposer and height. */
export const blockName = ({ blocks, room }: Trace, block: number): string =>
  text.block(room.names[blocks[block]!.proposer]!, blocks[block]!.height)

/**
 * Returns how long the round had lasted when a node turned to this block, or null unless the block
 * is a backup's and the node waited for a timeout.
 */
export function timeoutBefore(trace: Trace, block: number, time: number): number | null {
  const { rank, height } = trace.blocks[block]!
  const hasBetter = trace.heights.get(height)!.blocks.some(other => trace.blocks[other]!.rank < rank)
  const waitedMs = time - (roundStart(trace, height) ?? time)
  return rank > 0 && (hasLeader(trace) || hasBetter) && waitedMs >= longWaitMs(trace) ? waitedMs : null
}

function describeBlockEvent(trace: Trace, script: LabScript, event: BlockEvent, together: readonly RunEvent[]): string {
  const { kind, block, at } = event
  const { height } = trace.blocks[block]!
  const nodes = together.flatMap(other =>
    other.kind === kind && (kind === 'proposed' ? trace.blocks[other.block]!.height === height : other.block === block)
      ? [other.node]
      : []
  )
  const names = [...new Set(nodes)].sort((a, b) => a - b).map(node => trace.room.names[node]!)
  if (kind !== 'voted') return text.event[kind](names, height)
  const waitedMs = byzantineAt(script, 'two', at).includes(event.node) ? null : timeoutBefore(trace, block, at)
  if (waitedMs !== null) return text.event.votedLate(names, blockName(trace, block), waitedMs)
  return names.length === 1 && event.node === trace.blocks[block]!.proposer
    ? text.event.votedOwn(names[0]!)
    : text.event.voted(names, blockName(trace, block))
}

/** Describes the reply that brought this block or vote, along with any others. */
function describeFetch(
  { room: { names } }: Trace,
  { kind, from, peer, to }: LabFetch,
  together: readonly RunEvent[]
): string {
  const all = together.filter(other => other.kind === 'fetched' && other.fetch.to === to && other.fetch.peer === peer)
  return all.length === 1
    ? text.event.fetchedOne(names[to]!, names[from]!, kind, names[peer]!)
    : text.event.fetched(names[to]!, all.length, names[peer]!)
}

/** @param together the events of one millisecond, of which the last is described */
export function describeEvents(trace: Trace, script: LabScript, together: readonly RunEvent[]): string {
  const event = together.at(-1)!
  switch (event.kind) {
    case 'violation':
      return text.event.violation
    case 'evidence':
      return text.event.evidence
    case 'fetched':
      return describeFetch(trace, event.fetch, together)
    case 'due':
      return text.event.due(event.height)
    case 'faultStarts':
    case 'faultEnds':
      return text[event.kind](event.act, node => trace.room.names[node]!)
    default:
      return describeBlockEvent(trace, script, event, together)
  }
}

/** Describes a message whose journey ends at exactly this time, or returns ''. */
export function describeDelivery(trace: Trace, script: LabScript, { at: time, leadingBlock }: Moment): string {
  const { messages: m, room, blocks } = trace
  for (let i = trace.sentBy(time - trace.maxLatencyMs - 1), end = trace.sentBy(time); i < end; i++) {
    if (m.arriveAt[i] !== time || m.kind[i]! > FINAL_VOTE) continue
    const fate = m.fate[i] === ARRIVED && outageAt(script, m.to[i]!, time) !== null ? 'off' : FATES[m.fate[i]!]!
    const block = m.block[i]!
    const isCompeting =
      leadingBlock !== null && block !== leadingBlock && blocks[block]?.height === blocks[leadingBlock]!.height
    const from = room.names[m.from[i]!]!
    const to = room.names[m.to[i]!]!
    return text.event.delivery(from, LAB_MESSAGE_KINDS[m.kind[i]!]!, to, fate, isCompeting)
  }
  return ''
}
