/** Formats the results of flawed rules for the terminal and for docs/reference/flawed-rules.md. */
import type { FlawedRule, Measure, Outcome } from './flawedRule'

/**
 * The outcomes of a flawed rule and its sound replacement on the stored seed, and how often each
 * failed over several seeds.
 */
export interface RuleResults {
  entry: FlawedRule
  flawed: Outcome
  sound: Outcome
  trials: { seeds: number; flawedFailed: number; soundFailed: number }
}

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

function renderSection({ entry, flawed, sound, trials }: RuleResults): string {
  const rows = Object.entries(entry.measures).map(
    ([name, measure]) =>
      `| ${measure.label} | ${measure.expected ?? ''} | ${formatMeasurement(flawed.measurements[name], measure)} | ${formatMeasurement(sound.measurements[name], measure)} |`
  )
  const violationNote = flawed.violation === null ? '' : `\nThe checkers report: \`${flawed.violation}\`.\n`
  return `### ${entry.id}

${entry.family === 'all' ? 'All families' : `Family ${entry.family}`}; simulator seed ${entry.storedSeed}.

- **Flawed rule:** ${entry.flawedRule}
- **Sound rule:** ${entry.soundRule}
- **What goes wrong:** ${entry.symptom}

| measurement | expected with the flawed rule | measured with the flawed rule | measured with the sound rule |
|---|---|---|---|
${rows.join('\n')}
${violationNote}
Over ${trials.seeds} seeds the failure occurred in ${trials.flawedFailed} runs with the flawed rule and in ${trials.soundFailed} with the sound rule.
`
}

/**
 * Renders the generated part of docs/reference/flawed-rules.md: a summary table and one section per
 * rule. The generator script finds this part by the table's first heading.
 */
export function renderMarkdown(measured: readonly RuleResults[]): string {
  const rows = measured.map(
    ({ entry, trials }) =>
      `| [${entry.id}](#${entry.id}) | ${entry.flawedRule} | ${trials.flawedFailed} / ${trials.seeds} | ${trials.soundFailed} / ${trials.seeds} |`
  )
  return `| switch | flawed rule | failures with the flawed rule | failures with the sound rule |
|---|---|---|---|
${rows.join('\n')}

${measured.map(renderSection).join('\n')}`
}
