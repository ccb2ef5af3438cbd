/** Formats the results of flawed rules for the terminal and for docs/ASWRITTEN.md. */
import type { AsWritten, Measure, Outcome } from './asWritten'

/**
 * The outcomes of a flawed rule and its sound replacement on the stored seed, and how often each
 * failed over several seeds.
 */
export interface Measured {
  entry: AsWritten
  written: Outcome
  sound: Outcome
  trials: { seeds: number; writtenFailed: number; soundFailed: number }
}

function shown(value: number | undefined, { unit }: Measure): string {
  if (value === undefined) return '?'
  return unit === '' ? String(value) : `${value} ${unit}`
}

/** Returns the families that a rule can run on, which are the valid values of `--family`. */
export function stagesOf({ family, shipped }: AsWritten): readonly string[] {
  return [...new Set([...(family === 'all' ? [] : [family]), ...Object.keys(shipped)])]
}

/**
 * Returns one display row per measurement, with its expected value and its values under the flawed
 * and the sound rule.
 */
export function comparisonOf(entry: AsWritten, flawed: Outcome, sound: Outcome): { label: string; expected: string; written: string; sound: string }[] {
  return Object.entries(entry.measures).map(([name, measure]) => ({
    label: measure.label,
    expected: measure.expected ?? '',
    written: shown(flawed.figures[name], measure),
    sound: shown(sound.figures[name], measure)
  }))
}

/** Returns one line per measurement, followed by the result and the first violation, if any. */
export function linesOf(entry: AsWritten, { figures, failed, violation }: Outcome): string[] {
  const lines = Object.entries(entry.measures).map(([name, measure]) => `${measure.label}: ${shown(figures[name], measure)}`)
  return [...lines, `the failure ${failed ? 'occurred' : 'did not occur'}`, ...(violation === null ? [] : [`first violation: ${violation}`])]
}

function sectionOf({ entry, written, sound, trials }: Measured): string {
  const rows = Object.entries(entry.measures).map(
    ([name, measure]) => `| ${measure.label} | ${measure.expected ?? ''} | ${shown(written.figures[name], measure)} | ${shown(sound.figures[name], measure)} |`
  )
  const caught = written.violation === null ? '' : `\nThe checkers report: \`${written.violation}\`.\n`
  return `### ${entry.id}

${entry.family === 'all' ? 'All families' : `Family ${entry.family}`}; simulator seed ${entry.storedSeed}.

- **Flawed rule:** ${entry.seedRule}
- **Sound rule:** ${entry.soundRule}
- **What goes wrong:** ${entry.seen}

| measurement | expected with the flawed rule | measured with the flawed rule | measured with the sound rule |
|---|---|---|---|
${rows.join('\n')}
${caught}
Over ${trials.seeds} seeds the failure occurred in ${trials.writtenFailed} runs with the flawed rule and in ${trials.soundFailed} with the sound rule.
`
}

/**
 * Renders the generated part of docs/ASWRITTEN.md: a summary table and one section per rule. The
 * generator script finds this part by the table's first heading.
 */
export function figuresOf(measured: readonly Measured[]): string {
  const rows = measured.map(
    ({ entry, trials }) =>
      `| [${entry.id}](#${entry.id}) | ${entry.seedRule} | ${trials.writtenFailed} / ${trials.seeds} | ${trials.soundFailed} / ${trials.seeds} |`
  )
  return `| switch | flawed rule | failures with the flawed rule | failures with the sound rule |
|---|---|---|---|
${rows.join('\n')}

${measured.map(sectionOf).join('\n')}`
}
