/*
 * The sitter, for slow memes. It places its meme on a random square,
 * and waits there for a crowd to pass. A meme that is not moved stays.
 */
export function decide({ match }) {
  if (match.turn > 1) return {}
  const square = [0, 1].map(() => Math.random() * (match.size - 1))
  return { social: { meme: { square } } }
}
