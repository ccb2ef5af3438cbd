/**
 * Preserves the object identity of unchanged rows across updates, so that a keyed list re-renders
 * only the rows that changed.
 */

/** Lists longer than this are not compared, which bounds the work per update. */
const MAX_COMPARED_ROWS = 2000

/**
 * @param previous the rows currently shown
 * @param next the rows just received, which are new objects because they came from a worker
 * @param key returns the id of a row
 * @returns `next`, with each unchanged row replaced by its object from `previous`
 */
export function reuseUnchangedRows<Row extends object>(
  previous: readonly Row[],
  next: Row[],
  key: (row: Row) => string
): Row[] {
  if (previous.length === 0 || next.length > MAX_COMPARED_ROWS) return next
  const old = new Map(previous.map(row => [key(row), row]))
  return next.map(row => {
    const before = old.get(key(row))
    return before && before !== row && sameFields(before, row) ? before : row
  })
}

function sameFields(a: object, b: object): boolean {
  const left = Object.entries(a)
  const right = b as Record<string, unknown>
  return left.length === Object.keys(b).length && left.every(([field, value]) => Object.is(value, right[field]))
}
