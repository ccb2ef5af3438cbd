import type { AnyTermId } from '../learn/ownTerms.ts'

/**
 * How the answers in the "Why?" panel spell the glossary's terms, as regular expressions. A phrase comes before the
 * words that it starts with.
 */
export const TERM_SPELLINGS: Partial<Record<AnyTermId, string>> = {
  alliance: 'alliances?|ally|allies',
  anchor: 'anchor',
  authority: 'authority',
  backing: 'backing',
  backup: 'backups?',
  certificate: 'certificates?',
  'commit-vote': 'commit votes?',
  committee: 'committee',
  draw: 'draw|lottery(?! ticket)',
  epoch: 'epochs?',
  equivocation: 'equivocation',
  final: 'final',
  finality: 'finality',
  'forced-restart': 'forced restart|forces? a restart',
  height: 'heights?',
  'inactivity-leak': 'inactivity leak',
  'light-node': 'light nodes?',
  member: 'members?',
  notarisation: 'notarised',
  operator: 'operator',
  partition: 'partition',
  plot: 'plots?',
  proposer: 'proposers?|leader',
  quorum: 'quorum',
  'random-beacon': '(?:random )?beacon',
  rank: 'ranks?|ranked|ranking',
  'recovery-checkpoint': '(?:recovery )?checkpoint',
  recovery: 'recovery',
  round: 'round',
  seat: 'seats?',
  signature: 'signatures?',
  slot: 'slots?',
  tentative: 'tentative',
  ticket: '(?:lottery )?tickets?',
  transaction: 'transactions?',
  validator: 'validators?'
}
