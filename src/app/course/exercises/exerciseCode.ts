/** The exercises' files are bundled, so that they work offline. */
import type { Exercise, ExerciseId } from '#shared/workbench/exercises'

const FILES = import.meta.glob<string>(['/public/protocols/exercises/*.js', '/public/protocols/store.js'], {
  query: '?raw',
  import: 'default',
  eager: true
})

const file = (name: string): string => FILES[`/public/protocols/exercises/${name}.js`]!

const STORE = FILES['/public/protocols/store.js']!

export const solutionCode = (id: ExerciseId): string => (id === 'replicate' ? STORE : file(`${id}.solution`))

/** A starter that is an earlier solution gets this exercise's settings. */
export function starterCode({ id, settings, startsFrom }: Exercise): string {
  // This starter's file has only the store, and gets its Raft from the reference.
  if (id === 'replicate') return `${file('replicate.part')}\n${STORE.slice(STORE.indexOf('function reply('))}`
  if (startsFrom === null) return file(id)
  return solutionCode(startsFrom)
    .replace(/model = '\w+/, `model = '${settings.model}`)
    .replace(/nodes = \d+/, `nodes = ${settings.nodes}`)
    .replace(/goal = '\w+/, `goal = '${settings.goal}`)
}
