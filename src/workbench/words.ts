/** Describes instances, faults and errors in sentences. */
import type { Fault, ProtocolError, RunTrace, TracedMessage } from '../bridge/workbench'
import { alterationOf, head, timeOf } from '../bridge/workbenchText'
import type { Condition } from './conditions'
import { isWait, LATENCY_MS } from './network'

export { timeOf }

/** The characters of a condition that a sentence quotes. */
const QUOTED_LENGTH = 100

export const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

const listOf = (items: string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)!}`

export const listOfNodes = (labels: string[], noun = 'node'): string =>
  `${noun}${labels.length === 1 ? '' : 's'} ${listOf(labels)}`

export const countOf = (count: number, noun: string): string =>
  `${String(count).replace(/\B(?=(\d{3})+$)/g, ',')} ${noun}${count === 1 ? '' : 's'}`

/** @param affected the messages that the fault held, dropped, altered or copied */
export function describeFault(
  fault: Fault,
  instances: RunTrace['instances'],
  affected: TracedMessage[],
  conditions: readonly Condition[]
): string {
  const name = (indices: number[]): string =>
    ['node', 'client']
      .flatMap(noun => {
        const labels = indices.flatMap(index => instances[index]!.name.split(`${noun} `).slice(1))
        return labels.length === 0 ? [] : [listOfNodes(labels, noun)]
      })
      .join(' and ')
  if (isWait(fault)) return `Until ${timeOf(fault.at)}, the network does not count as stable, so the run continues.`
  if (fault.kind === 'crash')
    return `At ${timeOf(fault.at)}, node ${fault.node} crashes and ${fault.until === null ? 'never returns' : `restarts ${timeOf(fault.until) === timeOf(fault.at) ? 'at once' : `at ${timeOf(fault.until)}`} with only its disk`}.`
  const [from, until] = [timeOf(fault.at), fault.until === null ? null : timeOf(fault.until)]
  const isBrief = from === until || fault.until === fault.at + 1
  const when = isBrief ? `At ${from}` : until === null ? `From ${from} on` : `From ${from} to ${until}`
  if (fault.kind === 'drift')
    return `${when}, the clock of node ${fault.node} runs ${fault.percent < 100 ? 'slow' : 'fast'}, at ${fault.percent}% of the true speed.`
  const fate = (releaseAt: number | null): string => (releaseAt === null ? 'lost' : `held until ${timeOf(releaseAt)}`)
  if (fault.kind === 'partition') {
    const others = [...instances.keys()].filter(index => !instances[index]!.isClient && !fault.side.includes(index))
    const side = fault.side.filter(index => !instances[index]!.isClient)
    const [few, many] = side.length <= others.length ? [side, others] : [others, side]
    const fromNodes = instances.some(({ isClient }) => isClient) ? ' from the other nodes' : ''
    const cut = few.length === 1 ? `${name(few)} is cut off${fromNodes}` : `${name(few)} are cut off from ${name(many)}`
    return `${when}, ${cut}${isBrief ? ' for a moment' : ''}, and messages across the cut are ${fate(fault.releaseAt)}.`
  }
  const does = (verb: string): string =>
    `${when}, Byzantine ${name(fault.from)} ${verb}${fault.from.length === 1 ? 's' : ''}`
  if (fault.kind === 'mutate') {
    const condition = conditions.find(({ line, index }) => line === fault.line && index === fault.index)
    if (condition === undefined) return `${does('ignore')} a condition that is missing from line ${fault.line}.`
    const { text, effect } = condition
    const quoted = `“${head(text.replace(/\s+/g, ' '), QUOTED_LENGTH)}” on line ${fault.line}`
    return effect === 'absent'
      ? `${does('ignore')} ${quoted}, in favour of the alternative after it.`
      : `${does('treat')} ${quoted} as ${effect}${effect === 'false' ? ', which skips that check' : ''}.`
  }
  const isEveryone = (ends: number[], opposite: number[]): boolean =>
    ends.length > 2 && instances.every((_, each) => ends.includes(each) || opposite.join() === String(each))
  const isOne = affected.length === 1 && until !== null
  const type = fault.type === null ? '' : `“${fault.type}” `
  const messages = isOne ? `one ${type}message` : `${fault.type === null ? 'all ' : type}messages`
  const to = isEveryone(fault.to, fault.from) ? '' : ` to ${name(fault.to)}`
  if (fault.kind === 'slow')
    return `${when}, ${messages} from ${name(fault.from)}${to} take ${LATENCY_MS.max} ms, the most that a good network allows.`
  if (fault.kind === 'alter') {
    const [first, ...others] = new Set(affected.map(alterationOf))
    const change = first ? `, changing ${others.length > 0 ? 'first ' : ''}${first}` : ''
    return `${does('alter')} ${messages}${to}${change}.`
  }
  if (fault.kind === 'hold' && fault.from.every(index => instances[index]!.isByzantine)) {
    if (fault.releaseAt === null) return `${does('omit')} ${messages}${to}.`
    return `${does('delay')} ${messages}${to} until ${timeOf(fault.releaseAt)}.`
  }
  if (fault.kind === 'hold' && fault.releaseAt === null && fault.to.every(index => instances[index]!.isByzantine))
    return `${when}, Byzantine ${name(fault.to)} ${fault.to.length === 1 ? 'ignores' : 'ignore'} ${messages}${isEveryone(fault.from, fault.to) ? '' : ` from ${name(fault.from)}`}.`
  const outcome = fault.kind === 'hold' ? fate(fault.releaseAt) : `delivered again ${timeOf(fault.afterMs)} later`
  const sender = isEveryone(fault.from, fault.to) ? '' : ` from ${name(fault.from)}`
  return `${when}, ${messages}${sender}${to} ${isOne ? 'is' : 'are'} ${outcome}.`
}

/** @param trace the run in which the error happened, if any */
export function describeError(error: ProtocolError, trace?: Pick<RunTrace, 'steps' | 'instances'>): string {
  const step = error.step === null ? undefined : trace?.steps[error.step]
  const place = [
    error.line === null ? '' : `line ${error.line}`,
    step === undefined ? '' : `${trace!.instances[step.instance]!.name} at ${timeOf(step.at)}`
  ].filter(part => part !== '')
  return place.length === 0 ? error.message : `${capitalise(place.join(', '))}: ${error.message}`
}
