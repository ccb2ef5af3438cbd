/** The lessons that prepare a student for each protocol's paper, in the order of the course. */
import type { ProtocolId } from '#app/i18n/learn/protocols'
import type { LessonSlug } from '#app/session/progress/outline'

export const PREPARATION: Readonly<Record<ProtocolId, readonly LessonSlug[]>> = {
  quorumble: ['two-phases', 'leader-failure', 'same-leader'],
  pbft: ['quorum-overlap', 'two-phases', 'leader-failure', 'fault-threshold'],
  tendermint: ['two-phases', 'accountability', 'slow-or-dead'],
  hotstuff: ['two-phases', 'leader-failure', 'leader-or-lottery'],
  raft: ['double-spending', 'partition', 'leader-failure', 'fault-threshold'],
  bitcoin: ['double-spending', 'sybil', 'forks', 'confirmations', 'light-clients'],
  gasper: ['two-phases', 'accountability', 'sybil', 'longest-chain-partition']
}
