/** A pure function of a value that is never written to, computed once for each such object, and kept as long as that is. Nobody may write to the result either. */
export function memo<K extends object, V extends NonNullable<unknown> | null>(compute: (key: K) => V): (key: K) => V {
  const known = new WeakMap<K, V>()
  return key => {
    let value = known.get(key)
    if (value === undefined) known.set(key, (value = compute(key)))
    return value
  }
}
