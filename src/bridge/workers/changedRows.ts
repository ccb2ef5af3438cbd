/**
 * Delta-encodes the lists of recent blocks and of agents that a worker sends to the page. They hold
 * hundreds of rows, of which only a few change between updates. The worker sends only the changed
 * ones and the page rebuilds the full lists, so listeners never see the encoding.
 */
import type { AgentView } from '../views/agents'
import type { BlockView } from '../views/chain'
import type { Update } from '../views/update'

type Listener = (update: Update) => void | Promise<void>

/**
 * An update that carries only the changed rows. `previous` has one entry for each row of a full
 * list. The entry is the row's index when the list was last sent, or −1 if this update has the row.
 */
interface DeltaUpdate extends Update {
  previous?: { blocks?: number[]; agents?: number[] }
}

function rowEncoder<Row extends object>(keyOf: (row: Row) => string) {
  let last: readonly Row[] = []
  return (rows: readonly Row[]): [changed: Row[], previous: number[]] => {
    const indexes = new Map(last.map((row, index) => [keyOf(row), index]))
    const previous = rows.map(row => {
      const index = indexes.get(keyOf(row))
      return index !== undefined && isSameRow(last[index]!, row) ? index : -1
    })
    last = rows
    return [rows.filter((_, index) => previous[index] === -1), previous]
  }
}

function rowDecoder<Row>() {
  let rows: Row[] = []
  return (changed: readonly Row[], previous: readonly number[]): Row[] => {
    const sent = changed.values()
    return (rows = previous.map(index => rows[index] ?? sent.next().value!))
  }
}

/** Wraps a listener in the worker so that it is sent only the rows that changed. */
export function encodeRowDeltas(listener: Listener): Listener {
  const encodeBlocks = rowEncoder<BlockView>(({ hash }) => hash)
  const encodeAgents = rowEncoder<AgentView>(({ publicKey }) => publicKey)
  return update => {
    const slices = { ...update.slices }
    const previous: DeltaUpdate['previous'] = {}
    if (slices.chain) {
      slices.chain = { ...slices.chain }
      ;[slices.chain.blocks, previous.blocks] = encodeBlocks(slices.chain.blocks)
    }
    if (slices.agents) [slices.agents, previous.agents] = encodeAgents(slices.agents)
    const delta: DeltaUpdate = { ...update, slices, previous }
    return listener(delta)
  }
}

/** Wraps a listener in the page so that it receives the full lists again. */
export function decodeRowDeltas<TUpdate extends Update>(
  listener: (update: TUpdate) => void | Promise<void>
): typeof listener {
  const decodeBlocks = rowDecoder<BlockView>()
  const decodeAgents = rowDecoder<AgentView>()
  return update => {
    const { previous, ...rest } = update as TUpdate & DeltaUpdate
    const { slices } = update
    if (previous?.blocks && slices.chain) slices.chain.blocks = decodeBlocks(slices.chain.blocks, previous.blocks)
    if (previous?.agents && slices.agents) slices.agents = decodeAgents(slices.agents, previous.agents)
    return listener(rest as unknown as TUpdate)
  }
}

function isSameRow<Row extends object>(a: Row, b: Row): boolean {
  if (a === b) return true
  for (const field in b) if (a[field] !== b[field]) return false
  // The loop above misses an optional field that `b` omits.
  for (const field in a) if (!(field in b)) return false
  return true
}
