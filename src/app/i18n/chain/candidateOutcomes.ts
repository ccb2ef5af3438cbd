/** What became of each candidate in a block's proposer ranking. */
export const outcomeText = {
  won: 'won',
  waiting: 'not chosen',
  missing: 'no block received',
  unneeded: 'not needed',
  disqualified: 'disqualified: signed twice'
}
