/** Puts a step into words, for the step's panel and for screen readers. */
import { callOf, head, notation, unsigned } from '#shared/workbench/workbenchText'
import { capitalise } from '#app/i18n/format'
import { viewerText } from '#app/i18n/lab/workbenchViewer'
import type { RunModel } from './runModel.ts'

/** A value up to this length is shown whole when it changes, which takes about a line. */
const WHOLE_VALUE_LENGTH = 24
/** The unchanged characters that are shown on each side of a change, enough to recognise the place. */
const CONTEXT_LENGTH = 24
/** The most removed or added characters that are shown. The state table has the whole value. */
const MAX_CHANGE_LENGTH = 240

export function describeStep(run: RunModel, step: number): string {
  const { instance, event } = run.trace.steps[step]!
  const name = capitalise(run.nameOf(instance))
  const operation = run.trace.operations.findLast(({ client, startStep }) => client === instance && startStep <= step)
  if (operation?.endStep === step) return viewerText.step.completes(name, callOf(operation))
  if (operation !== undefined && event.kind === 'timeout') {
    const call = callOf(operation.op === 'get' ? { ...operation, value: null } : operation)
    return viewerText.step[operation.startStep === step ? 'requests' : 'retries'](name, call)
  }
  if (event.kind === 'timeout') return viewerText.step.timeout(name, event.name)
  if (event.kind !== 'receive') return viewerText.step[event.kind](name)
  const message = run.trace.messages[event.message]!
  const { type, from, original } = message
  const what = run.isCopy(message)
    ? viewerText.step.copy(type)
    : original === null
      ? type
      : viewerText.step.altered(type)
  return viewerText.step.receive(name, what, from === instance ? null : run.nameOf(from))
}

/** Lays out a message's JSON with one field on each line, and marks those that differ in `other`. */
export function messageLines(json: string, other: string = json): { line: string; isChanged: boolean }[] {
  const own = unsigned(json)
  const others = unsigned(other)
  return Object.entries(JSON.parse(json) as object).map(([key, value]) => ({
    line: `${key}: ${notation(value)}`,
    isChanged: JSON.stringify(own[key]) !== JSON.stringify(others[key])
  }))
}

const tail = (text: string, length: number): string => (text.length > length ? `…${text.slice(-length)}` : text)

/** Reduces a change in a long value, such as a log, to the part that differs and some text around it. */
export function changedPart(
  from: string,
  to: string
): { before: string; removed: string; added: string; after: string } {
  if (Math.max(from.length, to.length) <= WHOLE_VALUE_LENGTH) return { before: '', removed: from, added: to, after: '' }
  const [old, next] = [from, to].map(text => [...(text.match(/\w+|./gsu) ?? [])]) as [string[], string[]]
  const shorter = Math.min(old.length, next.length)
  let start = 0
  let end = 0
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
