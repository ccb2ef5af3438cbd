/**
 * Delta-encodes the lists of recent blocks and of agents that a worker sends to the page. They hold
 * hundreds or thousands of rows, of which only a few change between updates. The worker sends only the changed
 * ones and the page rebuilds the full lists, so listeners never see the encoding.
 */
import { changedPositions, isSameRow, withRows } from '../views/agentLookup.ts'
import type { AgentView } from '../views/agents.ts'
import type { BlockView } from '../views/chain.ts'
import type { Update } from '../views/update.ts'

type Listener = (update: Update) => void | Promise<void>

/** An update that carries only the changed rows. */
interface DeltaUpdate extends Update {
  delta?: {
    /** For each block of the full list, its index when the list was last sent, or −1 if this update has it. */
    blocks?: number[]
    agents?: RowPositions
  }
}

/** The length of a full list, and the position in it of each row that an update has. */
interface RowPositions {
  length: number
  positions: number[]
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
  let lastAgents: readonly AgentView[] = []
  return update => {
    const slices = { ...update.slices }
    const delta: DeltaUpdate['delta'] = {}
    if (slices.chain) {
      slices.chain = { ...slices.chain }
      ;[slices.chain.blocks, delta.blocks] = encodeBlocks(slices.chain.blocks)
    }
    const { agents } = slices
    if (agents) {
      const positions = changedPositions(lastAgents, agents)
      slices.agents = positions.map(position => agents[position]!)
      delta.agents = { length: agents.length, positions }
      lastAgents = agents
    }
    const encoded: DeltaUpdate = { ...update, slices, delta }
    return listener(encoded)
  }
}

/** Wraps a listener in the page so that it receives the full lists again. */
export function decodeRowDeltas<TUpdate extends Update>(
  listener: (update: TUpdate) => void | Promise<void>
): typeof listener {
  const decodeBlocks = rowDecoder<BlockView>()
  let agents: AgentView[] = []
  return update => {
    const { delta, ...rest } = update as TUpdate & DeltaUpdate
    const { slices } = update
    if (delta?.blocks && slices.chain) slices.chain.blocks = decodeBlocks(slices.chain.blocks, delta.blocks)
    if (delta?.agents && slices.agents) {
      const { length, positions } = delta.agents
      const changed = new Map(slices.agents.map((row, index) => [positions[index]!, row]))
      slices.agents = agents = withRows(agents, length, changed)
    }
    return listener(rest as unknown as TUpdate)
  }
}
