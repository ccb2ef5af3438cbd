/** The exercises' files are bundled, so that they work offline. */
import type { Exercise, ExerciseId } from '../../../../../bridge/exercises'

const FILES = import.meta.glob<string>('/public/protocols/exercises/*.js', {
  query: '?raw',
  import: 'default',
  eager: true
})

const file = (name: string): string => FILES[`/public/protocols/exercises/${name}.js`]!

export const solutionCode = (id: ExerciseId): string => file(`${id}.solution`)

/** A starter that is an earlier solution gets this exercise's settings. */
export function starterCode({ id, settings, startsFrom }: Exercise): string {
  if (startsFrom === null) return file(id)
  return solutionCode(startsFrom)
    .replace(/model = '\w+/, `model = '${settings.model}`)
    .replace(/nodes = \d+/, `nodes = ${settings.nodes}`)
    .replace(/goal = '\w+/, `goal = '${settings.goal}`)
}
