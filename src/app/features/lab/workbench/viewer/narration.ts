/** Puts a step into words, for the step's panel and for screen readers. */
import { capitalise } from '../../../../ui/format'
import { viewerText } from '../../../../i18n/workbenchViewer'
import type { RunModel } from './runModel'

/** A value up to this length is shown whole when it changes, which takes about a line. */
const WHOLE_VALUE_LENGTH = 24
/** The unchanged characters that are shown on each side of a change, enough to recognise the place. */
const CONTEXT_LENGTH = 24
/** The most removed or added characters that are shown. The state table has the whole value. */
const MAX_CHANGE_LENGTH = 240

export function describeStep(run: RunModel, step: number): string {
  const { instance, event } = run.trace.steps[step]!
  const name = capitalise(run.nameOf(instance))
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

const head = (text: string, length: number): string => (text.length > length ? `${text.slice(0, length)}…` : text)
const tail = (text: string, length: number): string => (text.length > length ? `…${text.slice(-length)}` : text)

/** Reduces a change in a long value, such as a log, to the part that differs and some text around it. */
export function changedPart(
  from: string,
  to: string
): { before: string; removed: string; added: string; after: string } {
  if (Math.max(from.length, to.length) <= WHOLE_VALUE_LENGTH) return { before: '', removed: from, added: to, after: '' }
  const [old, next] = [from, to].map(text => [...(text.match(/\w+|./gsu) ?? [])]) as [string[], string[]]
  const shorter = Math.min(old.length, next.length)
  let [start, end] = [0, 0]
  while (start < shorter && old[start] === next[start]) start++
  while (start + end < shorter && old.at(-1 - end) === next.at(-1 - end)) end++
  const middle = (tokens: string[]) => head(tokens.slice(start, tokens.length - end).join(''), MAX_CHANGE_LENGTH)
  return {
    before: tail(next.slice(0, start).join(''), CONTEXT_LENGTH),
    removed: middle(old),
    added: middle(next),
    after: head(next.slice(next.length - end).join(''), CONTEXT_LENGTH)
  }
}
