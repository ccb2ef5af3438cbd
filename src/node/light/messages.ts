/**
 * Defines the inputs and effects of a light node. They are plain data: a subset of a full node's,
 * plus some that only a light node has.
 */
import type { ChannelCursor, ChannelStep } from '#shared/apps/channels'
import type { Result } from '#core/result'
import type { TrustedState } from '#core/light/stateHeader'
import type { StateHeader } from '#core/light/schema'
import type { BlockVerdict } from '#core/proofs/blockWitness'
import type { BlockWitness, WitnessRequest } from '#core/proofs/blockWitnessSchema'
import type { Block, Transaction } from '#core/schema'
import type { StateProof } from '#core/proofs/proofSchema'
import type { Input, SharedEffect } from '../base/messages.ts'

export type LightInput =
  | Extract<Input, { type: 'tick' | 'feed' | 'request' | 'reply' | 'links' | 'submit' | 'adopt' }>
  /**
   * Requests a value with its proof. `subject` names the value, in the text format defined in
   * core/proofs/subject.ts.
   */
  | { type: 'lookUp'; id: number; subject: string }
  /** Requests several values of one state. The result's value is their list, and its proof is that of `head`. */
  | { type: 'lookUpAll'; id: number; subjects: readonly string[] }
  /** Requests one final block. */
  | { type: 'readBlock'; id: number; height: number }
  /** Requests a run of final blocks from a height on. */
  | { type: 'readBlocks'; id: number; from: number }
  /** Requests one step of reading a channel (see `ChannelReader.read`). */
  | { type: 'readChannel'; id: number; channel: string; cursor: ChannelCursor | null }
  /** Requests a stateless check of a final block. */
  | { type: 'checkBlock'; id: number; block: WitnessRequest }
  /**
   * Starts or stops fetching recent blocks to show social activity, such as memes and alliances.
   */
  | { type: 'watch'; on: boolean }
  /** Says whether a screen is visible, for which the node fetches the names of other agents. */
  | { type: 'show'; on: boolean }

/** A value proved against a trusted state, with everything needed to write a proof file. */
export interface LookupResult {
  value: unknown
  /** The height of the block whose resulting state contains the value. */
  height: number
  hash: Uint8Array
  proof: StateProof
  /**
   * The chain of state headers from genesis or the trusted checkpoint to the header that the value
   * is proved against.
   */
  steps: readonly StateHeader[]
}

/**
 * The result of re-executing a block, with the witness that ties the block to the trusted chain.
 */
export interface CheckedBlock {
  verdict: BlockVerdict
  witness: BlockWitness
  /**
   * The height of the final state against which the block was proved. That is the state after this
   * block or after one of its descendants.
   */
  provedAt: number
}

/**
 * Why a light node cannot sync from its checkpoint:
 * - `checkpoint-unproved`: no peer serves the checkpoint's header.
 * - `checkpoint-other-chain`: the room's chain has a different block at that height.
 * - `checkpoint-dead-end`: no newer header links to the checkpoint.
 */
export type CheckpointError = 'checkpoint-unproved' | 'checkpoint-other-chain' | 'checkpoint-dead-end'

export type LightEvent =
  /**
   * The state header of the trusted checkpoint has arrived. The node verifies all later headers
   * from it.
   */
  | { kind: 'checkpoint'; state: TrustedState }
  /** The trusted head has advanced. */
  | { kind: 'head'; state: TrustedState }
  /** The node has caught up with a peer's newest state header for the first time since start-up. */
  | { kind: 'newest'; state: TrustedState }
  /**
   * Two different blocks are certified at one height, so more than a third of a validator set is
   * Byzantine. The node accepts no more headers.
   */
  | { kind: 'fork'; height: number; known: Uint8Array; other: Uint8Array }
  /**
   * A peer has shown a final chain that conflicts with this node's chain. The event is emitted for
   * the first such peer, and also if the peer is the authority.
   */
  | { kind: 'conflict'; isAuthority: boolean }
  /**
   * No peer can prove that the new head descends from the block at `height`, because that block is
   * too old.
   */
  | { kind: 'ancestry-unproved'; height: number }
  /**
   * Re-executing a final block does not produce its state root, so more than two thirds of a
   * validator set signed an invalid block.
   */
  | { kind: 'broken'; height: number; code: string }
  /** An agent published a meme, reacted to one, or offered, accepted or ended an alliance. */
  | { kind: 'social'; height: number; hash: string; transaction: Transaction }

export type LightEffect =
  | SharedEffect
  | { type: 'lookedUp'; id: number; result: Result<LookupResult> }
  /** The blocks are verified. There are none if no peer has supplied them. */
  | { type: 'blocksRead'; id: number; result: Result<readonly Block[]> }
  | { type: 'blockRead'; id: number; result: Result<Block> }
  | { type: 'channelRead'; id: number; result: Result<ChannelStep> }
  | { type: 'blockChecked'; id: number; result: Result<CheckedBlock> }
  /** Rejects a peer's request for data that a light node does not have. */
  | { type: 'refuse'; id: number }
  /** Stores these state headers for the node's next start, replacing the headers stored earlier. */
  | { type: 'keep'; steps: readonly StateHeader[] }
  /** The header chain knows a newer final block. */
  | { type: 'finalised' }
  | { type: 'event'; event: LightEvent }
