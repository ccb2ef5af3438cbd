/**
 * Returns the first integer from `from` up to `to` that passes the test, or `to` if none below it does.
 * Once an integer passes, every greater one must pass too.
 */
export function bisect(from: number, to: number, passes: (value: number) => boolean): number {
  let low = from
  let high = to
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (passes(middle)) high = middle
    else low = middle + 1
  }
  return low
}
