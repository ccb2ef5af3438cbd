/** Default names for agents that the user has not named. */
const BASE_NAMES = [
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
  const baseName = BASE_NAMES[(publicKey[0] ?? 0) % BASE_NAMES.length]
  return `${baseName}-${10 + (((publicKey[1] ?? 0) * 256 + (publicKey[2] ?? 0)) % 90)}`
}

/**
 * Returns the name of the simulated node at `index`. Once every name in `BASE_NAMES` is taken, the
 * names repeat with a number appended.
 */
export function nameAt(index: number): string {
  const baseName = BASE_NAMES[index % BASE_NAMES.length]!
  return index < BASE_NAMES.length ? baseName : `${baseName} ${Math.floor(index / BASE_NAMES.length) + 1}`
}
