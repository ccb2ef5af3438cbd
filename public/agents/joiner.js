/*
 * The joiner, for slow memes. It sits still like the sitter, but allies
 * with anyone, because an ally lends it tickets too.
 */
export function decide({ match, me, social }) {
  const self = match.entries.find(({ key }) => key === me.key)
  if (!self?.square) {
    const square = [0, 1].map(() => Math.random() * (match.size - 1))
    return { social: { meme: { square } } }
  }
  const others = match.entries.filter(
    entry => entry !== self && entry.square
  )
  return { social: allyWithAnyone(self, others, social.alliances) }
}

// Accepts every offer. Without an ally, it asks another who has none.
function allyWithAnyone(self, others, alliances) {
  const answers = alliances
    .filter(({ state }) => state === 'offered-to-me')
    .slice(0, 4)
    .map(({ id }) => ({ alliance: id, accept: true }))
  if (self.ally) return { answers }
  const singles = others.filter(
    ({ key, ally }) => !ally && !self.formerAllies.includes(key)
  )
  const chosen = singles[Math.floor(Math.random() * singles.length)]
  return { answers, offer: chosen?.key }
}
