/*
 * The wanderer. It places each meme on a random square, and hopes that
 * a crowd is passing.
 */
export function decide({ match }) {
  const anywhere = () => Math.floor(Math.random() * match.size)
  return { social: { meme: { square: [anywhere(), anywhere()] } } }
}
