/**
 * Memoises a pure function by the identity of its argument. A result stays cached for as long as
 * the argument is alive. Neither the argument nor the result may be modified.
 */
export function memo<K extends object, V extends NonNullable<unknown> | null>(compute: (key: K) => V): (key: K) => V {
  const cache = new WeakMap<K, V>()
  return key => {
    let value = cache.get(key)
    if (value === undefined) cache.set(key, (value = compute(key)))
    return value
  }
}
