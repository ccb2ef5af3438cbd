/** The feed of events that a node reports. */

import type { Hex } from '../hex.ts'

/**
 * An entry in the event feed. `text` describes the event in a full sentence. The ids let the UI
 * link to the block and the agents involved.
 */
export interface EventView {
  seq: number
  at: number
  kind:
    | 'final'
    | 'won'
    | 'lost'
    | 'opinion'
    | 'reorg'
    | 'evidence'
    | 'joined'
    | 'left'
    | 'seat'
    | 'social'
    | 'no-quorum'
    | 'quorum-back'
    | 'sync'
    | 'peer'
    | 'warning'
    | 'error'
  text: string
  height: number | null
  hash: Hex | null
  agents: Hex[]
  /**
   * A short remark that the UI shows in a speech bubble. The speaker is the first agent in
   * `agents`.
   */
  says?: string
  /** Set for a minor event that is shown only as a speech bubble and not as a line in the feed. */
  aside?: true
  /** What the event adds to the room's story. A routine block has no topic. */
  topic?:
    | 'meme'
    | 'reaction'
    | 'offer'
    | 'alliance'
    | 'declined'
    | 'broken'
    | 'heldBack'
    | 'swayed'
    | 'skipped'
    | 'snapshot'
  /** The id of the meme or alliance that the event is about. */
  subject?: Hex
  /** Set if the event has a topic and concerns this node's agent. */
  mine?: true
}
