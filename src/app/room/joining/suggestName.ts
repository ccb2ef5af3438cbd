/** Suggests a name for a new agent that is short and easy to call across a classroom. */

const ANIMALS = [
  'Moth',
  'Wren',
  'Otter',
  'Heron',
  'Lynx',
  'Newt',
  'Finch',
  'Hare',
  'Stoat',
  'Tern',
  'Vole',
  'Ibis',
  'Toad',
  'Crane',
  'Mole',
  'Swift'
] as const
/** Suffixes run from 0 to 99, which keeps names short. */
const SUFFIX_COUNT = 100

/**
 * @param random any unsigned 32-bit integer
 * @returns a name such as `Moth-42`
 */
export function suggestName(random: number): string {
  return `${ANIMALS[random % ANIMALS.length]!}-${Math.floor(random / ANIMALS.length) % SUFFIX_COUNT}`
}
