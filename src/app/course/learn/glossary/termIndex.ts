/** Groups the glossary's terms, and names the lesson that teaches each of them. */
import type { TermId } from '#app/i18n/learn/glossary'
import type { LessonSlug, PartName } from '#app/session/progress/outline'

/** The terms of each part of the course, with their lessons. */
const TERMS: Record<PartName, Partial<Record<TermId, LessonSlug>>> = {
  agreement: {
    consensus: 'double-spending',
    'state-machine-replication': 'double-spending',
    'double-spend': 'double-spending',
    block: 'double-spending',
    hash: 'grinding',
    signature: 'validity',
    proposer: 'own-block',
    validator: 'own-block',
    quorum: 'quorum-size',
    validity: 'validity',
    finality: 'two-phases'
  },
  safety: {
    safety: 'quorum-size',
    partition: 'partition',
    'cap-theorem': 'longest-chain-partition',
    'byzantine-fault': 'quorum-overlap',
    bft: 'fault-threshold',
    'quorum-intersection': 'quorum-overlap',
    notarisation: 'two-phases',
    certificate: 'two-phases',
    locking: 'two-phases',
    equivocation: 'accountability',
    slashing: 'accountability',
    'accountable-safety': 'accountability'
  },
  liveness: {
    liveness: 'leader-failure',
    'crash-fault': 'fault-threshold',
    'fault-threshold': 'fault-threshold',
    timeout: 'leader-failure',
    'view-change': 'leader-failure',
    'message-complexity': 'leader-or-lottery',
    synchrony: 'slow-or-dead',
    asynchrony: 'slow-or-dead',
    'partial-synchrony': 'slow-or-dead',
    flp: 'slow-or-dead',
    censorship: 'veto'
  },
  proposers: {
    'leader-election': 'same-leader',
    ticket: 'leader-or-lottery',
    'random-beacon': 'same-leader',
    grinding: 'grinding',
    vrf: 'grinding',
    fairness: 'fairness',
    'sybil-attack': 'sybil',
    'proof-of-work': 'sybil',
    'proof-of-stake': 'sybil',
    'proof-of-space': 'proof-of-space',
    commitment: 'proof-of-space'
  },
  longestChain: {
    'longest-chain': 'forks',
    'hash-power': 'confirmations',
    fork: 'partition',
    'fork-choice': 'forks',
    'stale-block': 'forks',
    reorganisation: 'forks',
    'confirmation-depth': 'confirmations',
    'probabilistic-finality': 'confirmations',
    'majority-attack': 'confirmations',
    'selfish-mining': 'selfish-mining'
  },
  realSystems: {
    'merkle-proof': 'light-clients',
    'light-client': 'light-clients',
    'weak-subjectivity': 'forced-recovery',
    reconfiguration: 'forced-recovery',
    checkpoint: 'forced-recovery'
  }
}

export interface IndexedTerm {
  id: TermId
  part: PartName
  lesson: LessonSlug
}

/** All terms in reading order. */
export const TERM_INDEX: readonly IndexedTerm[] = Object.entries(TERMS).flatMap(([part, terms]) =>
  Object.entries(terms).map(([id, lesson]) => ({ id: id as TermId, part: part as PartName, lesson }))
)
