import { comparisonText } from '#app/i18n/lab/comparison'
import { forkOf, haltOf, statsOf } from '../runStats.ts'
import type { Trace } from '../trace.ts'

const { rules: text, seconds } = comparisonText

/** States the main result of a comparison of rules. Returns null until every run is simulated. */
export function rulesHeadline(runs: readonly { name: string; trace: Trace | null }[]): string | null {
  if (runs.length === 0 || runs.some(({ trace }) => trace === null)) return null
  const namesOf = (test: (trace: Trace) => boolean) => runs.filter(({ trace }) => test(trace!)).map(({ name }) => name)
  const forked = namesOf(trace => forkOf(trace) !== null)
  if (forked.length > 0) return text.forks(forked)
  const halted = namesOf(trace => haltOf(trace) !== null)
  if (halted.length > 0) return halted.length === runs.length ? text.allHalt : text.someHalt(halted)
  const finalityOf = (trace: Trace) => statsOf(trace)?.finalityMs ?? Infinity
  const best = Math.min(...runs.map(({ trace }) => finalityOf(trace!)))
  // Runs whose figures look the same on screen share the first place.
  return best === Infinity
    ? null
    : text.fastest(
        namesOf(trace => seconds(finalityOf(trace)) === seconds(best)),
        best
      )
}
