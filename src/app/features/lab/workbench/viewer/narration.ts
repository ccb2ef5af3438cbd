/** Puts a step into words, for the step's panel and for screen readers. */
import { capital } from '../../../../i18n/lab'
import { viewerText } from '../../../../i18n/workbenchViewer'
import type { RunModel } from './runModel'

export function describeStep(run: RunModel, step: number): string {
  const { instance, event } = run.trace.steps[step]!
  const name = capital(run.nameOf(instance))
  if (event.kind === 'timeout') return viewerText.step.timeout(name, event.name)
  if (event.kind !== 'receive') return viewerText.step[event.kind](name)
  const { type, from } = run.trace.messages[event.message]!
  return viewerText.step.receive(name, type, from === instance ? null : run.nameOf(from))
}

/** Writes JSON data in JavaScript notation, like the nodes' state, with spaces at which a line can break. */
function notation(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(notation).join(', ')}]`
  const fields = Object.entries(value).map(([key, item]) => `${key}: ${notation(item)}`)
  return `{${fields.join(', ')}}`
}

/** Lays out a message's JSON with one field on each line, and marks those that differ in `other`. */
export function messageLines(json: string, other: string = json): { line: string; isChanged: boolean }[] {
  const [own, others] = [json, other].map(text => JSON.parse(text) as Record<string, unknown>)
  return Object.entries(own!).map(([key, value]) => ({
    line: `${key}: ${notation(value)}`,
    isChanged: JSON.stringify(value) !== JSON.stringify(others![key])
  }))
}
