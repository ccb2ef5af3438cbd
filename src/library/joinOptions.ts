import type { Checkpoint } from '#shared/views/light'

/** Which room a light node joins, and what it trusts. They are the same in Node.js and in a page. */
export interface JoinOptions {
  /**
   * The address of the server whose room to join, or an invitation link, which names the room and may
   * name a checkpoint. Of a list of up to four servers of one room, one needs to respond.
   */
  join: string | readonly string[]
  /** The room's id, as in `status().networkId`. Without it, the node trusts the server to name the room. */
  networkId?: string
  /** A final block that you trust. The node verifies the chain from it instead of the genesis. */
  checkpoint?: Checkpoint
}
