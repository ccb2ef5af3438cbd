/** Describes counts and errors in sentences. */
import type { ProtocolError, RunTrace } from '#shared/workbench/workbench'
import { timeOf } from '#shared/workbench/workbenchText'

export const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

export const countOf = (count: number, noun: string): string =>
  `${String(count).replace(/\B(?=(\d{3})+$)/g, ',')} ${noun}${count === 1 ? '' : 's'}`

/** @param trace the run in which the error happened, if any */
export function describeError(error: ProtocolError, trace?: Pick<RunTrace, 'steps' | 'instances'>): string {
  const step = error.step === null ? undefined : trace?.steps[error.step]
  const place = [
    error.line === null ? '' : `line ${error.line}`,
    step === undefined ? '' : `${trace!.instances[step.instance]!.name} at ${timeOf(step.at)}`
  ].filter(part => part !== '')
  return place.length === 0 ? error.message : `${capitalise(place.join(', '))}: ${error.message}`
}
