/** Formats the results of flawed rules for the terminal and for docs/reference/flawed-rules.md. */
import type { FlawedRule, Measure, Outcome } from './flawedRule.ts'

function formatMeasurement(value: number | undefined, { unit }: Measure): string {
  if (value === undefined) return '?'
  return unit === '' ? String(value) : `${value} ${unit}`
}

/**
 * Returns the consensus families that a rule can run on, which are the valid values of `--family`.
 */
export function supportedFamilies({ family, shipped }: FlawedRule): readonly string[] {
  return [...new Set([...(family === 'all' ? [] : [family]), ...Object.keys(shipped)])]
}

/**
 * Returns one display row per measurement, with its expected value and its values under the flawed
 * and the sound rule.
 */
export function compareOutcomes(
  entry: FlawedRule,
  flawed: Outcome,
  sound: Outcome
): { label: string; expected: string; written: string; sound: string }[] {
  return Object.entries(entry.measures).map(([name, measure]) => ({
    label: measure.label,
    expected: measure.expected ?? '',
    written: formatMeasurement(flawed.measurements[name], measure),
    sound: formatMeasurement(sound.measurements[name], measure)
  }))
}

/** Returns one line per measurement, followed by the result and the first violation, if any. */
export function formatOutcome(entry: FlawedRule, { measurements, failed, violation }: Outcome): string[] {
  const lines = Object.entries(entry.measures).map(
    ([name, measure]) => `${measure.label}: ${formatMeasurement(measurements[name], measure)}`
  )
  return [
    ...lines,
    `the failure ${failed ? 'occurred' : 'did not occur'}`,
    ...(violation === null ? [] : [`first violation: ${violation}`])
  ]
}
