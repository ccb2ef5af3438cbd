/**
 * The small networks whose states the model checker searches exhaustively, and the deliberate bugs
 * that each search must detect.
 */
import type { Network, NodeSet } from './parameters.ts'

/**
 * The deliberate bugs that can be injected into the model. Each key is a preprocessor switch in
 * protocol.pml.
 */
export const BUGS = {
  BUG_FINALISES_ANY: 'a validator finalises although it notarised another block',
  BUG_FORCED_RESTART: 'a forced restart',
  BUG_ONE_THIRD: 'abstentions of a third of the weight count as a proof',
  BUG_OWN_ABSTENTION: 'the authority counts its own abstention that starts above its round',
  BUG_FORGETS_RELEASE: 'the authority forgets a release at a restart',
  BUG_RESUMES_EARLY: 'a released validator votes before it learns the newest checkpoint',
  BUG_KEEPS_RELEASE: 'a validator uses a release although it has said goodbye again since',
  BUG_RELEASES_UNSTORED: 'the authority releases a goodbye while it stores a checkpoint that relies on it',
  BUG_RELEASES_AFTER_RESTORE: 'a restored authority releases a goodbye on which a forgotten checkpoint relies',
  BUG_RECOVERS_AFTER_RESTORE: 'a restored authority recovers a round below its watermark',
  BUG_DISCARDS_CHECKPOINT: 'the authority votes right above a checkpoint that it discarded with its chain',
  BUG_CURRENT_SET_ONLY: "the authority weighs only the current height's set",
  BUG_R15_FINALISE_ONLY: 'R15 applies to finalisations only',
  BUG_NO_R15: 'R15 is off',
  BUG_PUBLISHES_UNSTORED: 'the authority publishes a checkpoint before it is stored',
  BUG_COUNTS_BEFORE_LEARNING: 'a node counts votes for a block before it learns the checkpoint in it',
  BUG_NO_ANCHOR_VOTE: "a finalisation certificate is valid without the seated anchor's vote",
  BUG_ELECTION_DROPS_ANCHOR: "an election takes the anchor's seat",
  BUG_NO_LOCK: 'the anchor signs finalisations on two branches',
  BUG_FORGETS_LOCK: 'the anchor forgets its lock at a restart',
  BUG_CHECKPOINT_IGNORES_LOCK: 'the anchor signs a checkpoint on another branch than its finalisation',
  BUG_CHECKPOINT_BELOW_LOCK: 'the anchor hands over below a block whose finalisation it has signed',
  BUG_COUNTS_EARLIER_VOTES: 'votes from before a handover count for the new set',
  BUG_RETURNS_WITHOUT_PROOF: 'the anchor takes its seat back without a proof',
  BUG_RESTORED_ANCHOR_SIGNS: 'a restored anchor signs above its watermark before it has caught up',
  BUG_WATERMARK_AT_CHECKPOINT: "a handover raises the watermark only to its own block's height"
}
export type Bug = keyof typeof BUGS

export interface Configuration extends Network {
  name: string
  /** The validator sets that a recovery checkpoint may install. */
  newSets: readonly NodeSet[]
  /**
   * The last round in which the authority may sign a checkpoint that needs a proof. A seated anchor
   * may sign one at any time. search.pml supports at most 2 rounds and 2 checkpoints.
   */
  lastRecoveryRound: 0 | 1 | 2
  /** The nodes that may announce that they are leaving (a goodbye) and later return. */
  leavers?: NodeSet
  /**
   * Whether the authority may restart and lose its in-memory state. Every configuration covers
   * restarts of the other nodes.
   */
  restarts?: boolean
  /**
   * Whether the authority may also return on an old or empty database, or without its chain, while
   * its watermark file survives. It requires `restarts`.
   */
  dataLosses?: boolean
  bugs: readonly Bug[]
}

/**
 * Settings shared by all configurations. Each epoch is one block long. Three heights are then
 * enough for the validator set to change, and for a validator's promise to stop voting (abstention)
 * to expire.
 */
const BASE = { epochLength: 1, lookahead: 1, checkpoints: 1, lastRecoveryRound: 1 } as const
const FOUR = [0, 1, 2, 3]

export const CONFIGURATIONS: readonly Configuration[] = [
  {
    ...BASE,
    name: 'rounds',
    weights: [1, 1, 1, 1],
    byzantine: 1,
    initialSets: [FOUR],
    // The block tree has two branches of three blocks, with a further fork at height 2. Block 1
    // changes the validator set of height 3.
    blocks: [
      { parent: 0, elects: [0, 1] },
      { parent: 0 },
      { parent: 1 },
      { parent: 1 },
      { parent: 2 },
      { parent: 3 },
      { parent: 5 }
    ],
    checkpoints: 0,
    lastRecoveryRound: 0,
    newSets: [],
    bugs: ['BUG_FINALISES_ANY']
  },
  {
    ...BASE,
    name: 'proven',
    weights: [1, 1, 1, 1],
    byzantine: 1,
    initialSets: [FOUR],
    blocks: [{ parent: 0 }, { parent: 0 }, { parent: 1 }, { parent: 2, carries: 1 }, { parent: 1, carries: 1 }],
    lastRecoveryRound: 2,
    newSets: [FOUR, [0]],
    bugs: ['BUG_ONE_THIRD', 'BUG_FORCED_RESTART', 'BUG_OWN_ABSTENTION']
  },
  {
    ...BASE,
    name: 'goodbyes',
    weights: [1, 1, 2],
    initialSets: [[0, 1, 2]],
    blocks: [{ parent: 0 }, { parent: 0 }, { parent: 1 }, { parent: 2, carries: 1 }],
    newSets: [[0]],
    leavers: [2],
    restarts: true,
    dataLosses: true,
    bugs: [
      'BUG_FORGETS_RELEASE',
      'BUG_RESUMES_EARLY',
      'BUG_KEEPS_RELEASE',
      'BUG_RELEASES_UNSTORED',
      'BUG_RELEASES_AFTER_RESTORE',
      'BUG_RECOVERS_AFTER_RESTORE'
    ]
  },
  {
    ...BASE,
    name: 'discarded-chain',
    // The authority's abstention is a proof by itself, so every quorum needs its vote.
    weights: [1, 1, 1],
    initialSets: [[0, 1, 2]],
    blocks: [{ parent: 0 }, { parent: 0 }, { parent: 1 }, { parent: 2, carries: 1 }],
    newSets: [[0]],
    restarts: true,
    dataLosses: true,
    bugs: ['BUG_DISCARDS_CHECKPOINT']
  },
  {
    ...BASE,
    name: 'set-change',
    weights: [1, 1, 1],
    initialSets: [
      [0, 1],
      [1, 2]
    ],
    // The validator set of height 3 differs between the branches of this block tree.
    blocks: [
      { parent: 0, elects: [2] },
      { parent: 0 },
      { parent: 1 },
      { parent: 2 },
      { parent: 3 },
      { parent: 1, carries: 1 }
    ],
    lastRecoveryRound: 2,
    newSets: [[0], [0, 1], [0, 2], [0, 1, 2]],
    bugs: ['BUG_CURRENT_SET_ONLY']
  },
  {
    ...BASE,
    name: 'rotation',
    weights: [1, 1, 1, 1, 1],
    byzantine: 1,
    // R20: the seat of node 1 goes to node 3 between the stuck round and the next.
    initialSets: [
      [0, 1, 2, 4],
      [0, 2, 3, 4]
    ],
    blocks: [{ parent: 0 }, { parent: 0 }, { parent: 1 }, { parent: 2, carries: 1 }],
    newSets: [[0], [0, 1, 3, 4]],
    bugs: ['BUG_CURRENT_SET_ONLY']
  },
  {
    ...BASE,
    name: 'after-checkpoint',
    weights: [1, 1, 1],
    lookahead: 2,
    initialSets: [[0, 1], [0, 1], [2]],
    // Above block 1, one branch contains the recovery checkpoint and the other does not.
    blocks: [
      { parent: 0 },
      { parent: 1 },
      { parent: 1, carries: 1 },
      { parent: 2 },
      { parent: 3 },
      { parent: 2, carries: 1 },
      { parent: 0 }
    ],
    lastRecoveryRound: 2,
    newSets: [[0], [0, 1], [0, 2], [0, 1, 2]],
    bugs: ['BUG_R15_FINALISE_ONLY', 'BUG_NO_R15']
  },
  {
    ...BASE,
    name: 'two-checkpoints',
    weights: [1, 1, 1],
    initialSets: [[1, 2]],
    blocks: [{ parent: 0 }, { parent: 0 }, { parent: 1, carries: 1 }, { parent: 1 }, { parent: 4, carries: 2 }],
    checkpoints: 2,
    lastRecoveryRound: 2,
    newSets: [[0], [0, 1, 2]],
    restarts: true,
    dataLosses: true,
    bugs: ['BUG_PUBLISHES_UNSTORED', 'BUG_COUNTS_BEFORE_LEARNING']
  },
  {
    ...BASE,
    name: 'anchor',
    anchored: true,
    weights: [1, 1, 1, 1],
    byzantine: 3,
    initialSets: [FOUR],
    // Block 1 tries to elect a set without the anchor for height 3, where blocks 5 and 6 conflict.
    blocks: [
      { parent: 0, elects: [1, 2, 3] },
      { parent: 0 },
      { parent: 1 },
      { parent: 2 },
      { parent: 3 },
      { parent: 3 },
      { parent: 1, carries: 1 },
      { parent: 7, carries: 2 },
      { parent: 4, carries: 1 }
    ],
    checkpoints: 2,
    lastRecoveryRound: 0,
    newSets: [FOUR, [0]],
    restarts: true,
    dataLosses: true,
    bugs: [
      'BUG_NO_ANCHOR_VOTE',
      'BUG_ELECTION_DROPS_ANCHOR',
      'BUG_NO_LOCK',
      'BUG_FORGETS_LOCK',
      'BUG_CHECKPOINT_IGNORES_LOCK',
      'BUG_RESTORED_ANCHOR_SIGNS'
    ]
  },
  {
    ...BASE,
    name: 'handover',
    anchored: true,
    // The Byzantine node is a quorum of the first set, and is not in the set that takes over.
    weights: [1, 1, 5],
    byzantine: 1,
    lookahead: 2,
    initialSets: [[0, 1, 2]],
    // Above block 1, block 2 carries the handover, and blocks 3 and 4 do not.
    blocks: [{ parent: 0 }, { parent: 1, carries: 1 }, { parent: 1 }, { parent: 3 }],
    lastRecoveryRound: 0,
    newSets: [[1]],
    restarts: true,
    dataLosses: true,
    bugs: [
      'BUG_CHECKPOINT_BELOW_LOCK',
      'BUG_COUNTS_EARLIER_VOTES',
      'BUG_RESTORED_ANCHOR_SIGNS',
      'BUG_WATERMARK_AT_CHECKPOINT'
    ]
  },
  {
    ...BASE,
    name: 'return',
    anchored: true,
    weights: [1, 1, 1, 1, 1],
    byzantine: 1,
    initialSets: [[0, 4]],
    // The anchor hands over at block 1, and returns at block 2 or 3.
    blocks: [{ parent: 0 }, { parent: 1, carries: 1 }, { parent: 1 }, { parent: 2 }, { parent: 2, carries: 2 }],
    checkpoints: 2,
    lastRecoveryRound: 2,
    newSets: [
      [1, 2, 3, 4],
      [0, 4]
    ],
    bugs: ['BUG_RETURNS_WITHOUT_PROOF', 'BUG_ONE_THIRD']
  }
]
