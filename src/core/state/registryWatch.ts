/** Follows the agent registry from state to state, for data that is derived from every record. */
import type { MerkleNode } from '../encoding/ssz.ts'
import { AgentRecord, State } from '../schema.ts'
import { visitChanges } from './listDiff.ts'
import type { WorldState } from './worldState.ts'

/** `before` is null for a new position. `after` is null for one that only another branch has. */
interface RecordChange {
  readonly position: number
  readonly before: AgentRecord | null
  readonly after: AgentRecord | null
}

const recordIn = (node: MerkleNode | null): AgentRecord | null => node && AgentRecord.tree_toValue(node)

export class RegistryWatch {
  #last: MerkleNode | null = null

  /**
   * Returns the records that differ from those at the last call, in registry order. The state may be
   * on any branch. The first call returns every record.
   */
  changesIn(state: WorldState): RecordChange[] {
    const { node } = state.view.agents.records
    const changes: RecordChange[] = []
    visitChanges(State.fields.agents.fields.records, this.#last, node, (position, before, after) =>
      changes.push({ position, before: recordIn(before), after: recordIn(after) })
    )
    this.#last = node
    return changes
  }
}
