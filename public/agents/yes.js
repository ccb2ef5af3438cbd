/*
 * Yes. It accepts every offer of an alliance, and never places a meme.
 * An ally lends it one ticket, and that is all that it earns.
 */
export function decide({ social }) {
  const answers = (social?.alliances ?? [])
    .filter(({ state }) => state === 'offered-to-me')
    .slice(0, 4)
    .map(({ id }) => ({ alliance: id, accept: true }))
  return { social: { answers } }
}
