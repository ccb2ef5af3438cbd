/**
 * Returns a random, non-zero 52-bit id that distinguishes a database from other databases that
 * record votes for the same key.
 */
export function newWriterId(): number {
  const [high, low] = crypto.getRandomValues(new Uint32Array(2)) as unknown as [number, number]
  return (high & 0xf_ffff) * 2 ** 32 + low + 1
}
