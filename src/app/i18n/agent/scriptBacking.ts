/** The entries that the script reference gains in a room with backing. */
export const BACKING_API: readonly [string, string][] = [
  [
    'view.backing',
    '{ tickets, chance, proposers: [{ key, name, chance }], lenders: [{ key, name, backs: [{ key, reason, share }] }] }: the next draw, and who lends to whom. Chances and shares are in thousandths, and a reason is "ally", "love" or "like". It is null in a room without backing'
  ],
  [
    'view.backing.wins',
    '[{ height, proposer, lender }], newest first: whose ticket won each recent block; lender is null if it was the proposer’s own'
  ],
  [
    'view.backing.endorsed',
    '[{ key, height }], oldest first: the two authors at most whom your loves and likes back. A third replaces the first, and a dislike removes one'
  ],
  ['view.backing.suggested', 'the reactions that would return favours now, ready for answer.social.reactions']
]
