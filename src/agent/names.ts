/** Default names for agents that the user has not named. */
const WORDS = [
  'Moth',
  'Fern',
  'Otter',
  'Wren',
  'Quartz',
  'Comet',
  'Maple',
  'Heron',
  'Basil',
  'Ember',
  'Lark',
  'Onyx',
  'Pixel',
  'Sage',
  'Tansy',
  'Vole'
] as const

/** Returns a name such as `Moth-42`. The same public key always yields the same name. */
export function defaultName(publicKey: Uint8Array): string {
  const word = WORDS[(publicKey[0] ?? 0) % WORDS.length]
  return `${word}-${10 + (((publicKey[1] ?? 0) * 256 + (publicKey[2] ?? 0)) % 90)}`
}

/** Returns the name of the simulated node at `index`, with a number once the list is used up. */
export function nameAt(index: number): string {
  const word = WORDS[index % WORDS.length]!
  return index < WORDS.length ? word : `${word} ${Math.floor(index / WORDS.length) + 1}`
}
