/** Prepares an agent's block attempts for display. */
import type { AttemptView } from '#shared/views/production'

/** Returns each step of an attempt with the milliseconds elapsed since the attempt started. */
export function stepTimes({
  startedAt,
  steps
}: AttemptView): { name: AttemptView['steps'][number]['name']; ms: number }[] {
  return steps.map(({ name, at }) => ({ name, ms: at - startedAt }))
}
