/** The actions that the consensus rules emit. The node performs them and feeds the results back. */
import type { BlockEntry } from '../chain/blockTree.ts'
import type { Turn } from '../families/family.ts'
import type { Certificate, Transaction, Vote } from '../schema.ts'
import type { ValidatorSet } from '../state/worldState.ts'
import type { AbstentionRange } from './abstention.ts'
import type { VoteRow } from './voteGuard.ts'

/** For `store`, the node must persist the vote record before it signs and sends the vote (R6). */
export type ConsensusAction =
  | { do: 'propose'; parent: BlockEntry; turn: Turn; tentative: boolean }
  | { do: 'store'; row: VoteRow; entry: BlockEntry }
  /** Repeats the write of a vote or proposal record that failed. */
  | { do: 'storeAgain'; row: VoteRow }
  /** The authority must store its recovery checkpoint, which finalises `entry`, and then apply it (R14). */
  | { do: 'storeCheckpoint'; entry: BlockEntry; checkpoint: Transaction }
  /** This validator must sign and send its status in the fallback of this height (R18). */
  | { do: 'fallbackStatus'; height: number }
  | { do: 'notarised'; entry: BlockEntry; certificate: Certificate }
  | { do: 'finalised'; entry: BlockEntry; certificate: Certificate | null; finals: BlockEntry[]; stale: BlockEntry[] }
  | { do: 'evidence'; first: BlockEntry; second: BlockEntry }
  | { do: 'voteEvidence'; first: Vote; second: Vote }
  | { do: 'leaked'; height: number; set: ValidatorSet }
  /**
   * A recovery checkpoint has ended this node's commitment to stop voting (its abstention). The
   * node may vote again (R13).
   */
  | { do: 'restEnded'; abstention: AbstentionRange }
