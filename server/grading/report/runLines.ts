/** Prints the steps of a workbench run for `quorumble check`. */
import type { RunTrace, Step, TracedMessage } from '#shared/workbench/workbench'
import { alterationOf, callOf, head, notation, timeOf, unsigned } from '#shared/workbench/workbenchText'
import { chooseStory, readSteps, repeatsFrom, type ReadStep } from './runStory.ts'
import { describeChange, isScalar } from './stateChanges.ts'

/** The most kinds of step that are listed as repeating in a run that stalled. */
const SHOWN_REPEATS = 8
/** More changes than this in one step of a story would fill a second line. */
const MANY_CHANGES = 4
/** A gap of this many steps in a story gets a line of its own. A shorter one gets a mark in the margin. */
const LONG_GAP = 25
/** Characters of a message, a field or a line of code that are printed without `--trace`. */
const SHOWN_LENGTH = 100
/** The width of the column of times. */
const TIME_WIDTH = 10
const VERBS = { start: 'starts', restart: 'restarts', crash: 'crashes' }

export const shorten = (text: string): string => head(text, SHOWN_LENGTH)

const indented = (text: string): string => `${' '.repeat(TIME_WIDTH + 4)}${text}`

/** A time as a number of milliseconds, for as long as a reader can take that in. */
const clockOf = (ms: number): string => (ms < 1_000_000 ? `${ms} ms` : timeOf(ms))

/** The story of a failed run. For a run that stalled, it adds what keeps happening and where each node stands. */
export function lastSteps(trace: RunTrace): string[] {
  const steps = readSteps(trace)
  const hasStalled = trace.violation?.kind === 'termination'
  const end = hasStalled || trace.error?.code === 'flood' ? repeatsFrom(steps, trace) : steps.length
  const story = chooseStory(steps.slice(0, end), trace)
  const section = (title: string, lines: string[]): string[] => (lines.length === 0 ? [] : ['', title, ...lines])
  const count = story.length < steps.length ? ` (${story.length} of ${steps.length}; ⋮ marks a gap)` : ''
  return [
    ...section('The operations that no order can explain:', operationLines(trace)),
    ...(trace.isTruncated
      ? ['', `The run is too long to record, so what follows ends at ${clockOf(trace.endedAt)}.`]
      : []),
    ...section(
      `The steps that led to it${count}:`,
      story.flatMap((step, i) => storyLines(step, steps.slice(step.index + 1, story[i + 1]?.index ?? end), trace))
    ),
    ...section(`From ${clockOf(steps[end]?.at ?? 0)} on, the same steps repeat:`, repeatLines(steps.slice(end), trace)),
    ...section('At the end:', hasStalled ? finalStates(trace) : [])
  ]
}

function operationLines({ violation, operations, steps, instances }: RunTrace): string[] {
  const timeAt = (step: number): string => (step in steps ? clockOf(steps[step]!.at) : 'later')
  return (violation?.operations ?? []).map(index => {
    const { client, startStep, endStep } = operations[index]!
    const period =
      endStep === null ? `from ${timeAt(startStep)}, without a reply` : `${timeAt(startStep)} to ${timeAt(endStep)}`
    return `  ${instances[client]!.name}: ${shorten(callOf(operations[index]!))}, ${period}`
  })
}

/** @param gap the steps that are left out after this one */
function storyLines(step: ReadStep, gap: ReadStep[], trace: RunTrace): string[] {
  const { received, sent, instance, remark } = step
  const nameOf = (index: number): string => trace.instances[index]!.name
  let action = actionOf(step)
  if (received !== null) {
    const { type: _, ...fields } = unsigned(received.text)
    const content = Object.keys(fields).length === 0 ? '' : ` ${shorten(notation(fields))}`
    action = `${action} from ${received.from === instance ? 'itself' : nameOf(received.from)}${content}`
  }
  const sends = [...new Set(sent.map(({ type }) => type))].map(type => {
    const receivers = sent.filter(each => each.type === type).map(each => nameOf(each.to) + fateOf(each, trace))
    const isToAll = new Set(receivers).size >= trace.settings.nodes && !receivers.join().includes('(')
    return `sends ${shorten(type)} to ${isToAll ? 'all' : [...new Set(receivers)].join(receivers.join().includes('(') ? ', to ' : ', ')}`
  })
  const results = resultsOf(step, trace).map(shorten)
  // Tables without any text in them, such as counters for each node, give way in a step that changes much.
  const isTable = (value: string | null): boolean => value !== null && !isScalar(value) && !value.includes('"')
  const changes = trace.instances[instance]!.isClient
    ? []
    : step.changed.filter(({ from, to }) => !isTable(to) || (from !== null && step.changed.length <= MANY_CHANGES))
  const details = wrap([
    ...(remark === null ? [] : [`sent at ${clockOf(received!.sentAt)}, and ${remark}`]),
    ...(received?.original == null ? [] : [`the sender altered ${alterationOf(received)}`]),
    ...changes.map(describeChange),
    ...(results.length > 4 ? [...results.slice(0, 2), '…', results.at(-1)!] : results),
    ...sends
  ]).map(indented)
  const margin = '⋮'.padStart(TIME_WIDTH - 3)
  if (gap.length >= LONG_GAP) {
    const [usual] = groupsOf(gap, actionOf)
    details.push(`${margin}     ${gap.length} steps, most often: ${actionOf(usual![0]!)}`)
  } else if (gap.length > 0) details.push(margin)
  return [`${clockOf(step.at).padStart(TIME_WIDTH)}  ${nameOf(instance)} ${action}`, ...details]
}

/** Joins parts into as few lines as fit. */
function wrap(parts: string[]): string[] {
  const lines: string[] = []
  for (const part of parts)
    lines.push((lines.at(-1)?.length ?? Infinity) + part.length < SHOWN_LENGTH ? `${lines.pop()}; ${part}` : part)
  return lines
}

/** Groups steps by a key, the largest group first. */
function groupsOf(steps: ReadStep[], keyOf: (step: ReadStep) => string): ReadStep[][] {
  const groups = new Map<string, ReadStep[]>()
  for (const step of steps) if (!groups.get(keyOf(step))?.push(step)) groups.set(keyOf(step), [step])
  return [...groups.values()].sort((a, b) => b.length - a.length)
}

function repeatLines(steps: ReadStep[], trace: RunTrace): string[] {
  const groups = groupsOf(steps, ({ kind }) => kind)
  const shown = groups.slice(0, SHOWN_REPEATS).sort((a, b) => a[0]!.index - b[0]!.index)
  const lines = shown.map(group => {
    const { changed, sent, decisions } = group[0]!
    const names = [...new Set(group.map(({ instance }) => trace.instances[instance]!.name))].sort()
    const who = names
      .join(', ')
      .replace(/, (node|client)/g, ',')
      .replace(/,(?=[^,]*$)/, ' or')
    const effects = [
      changed.length > 0 && `changes ${changed.map(({ field }) => field.replace(/^\w+\./, '')).join(', ')}`,
      decisions.length > 0 && 'decides',
      sent.length > 0 && `sends ${[...new Set(sent.map(({ type }) => type))].join(', ')}`
    ].filter(Boolean)
    const effect = shorten(effects.join('; ') || 'changes and sends nothing')
    return `${`${group.length} ×`.padStart(TIME_WIDTH)}  ${who} ${actionOf(group[0]!)}; ${effect}`
  })
  return groups.length > shown.length ? [...lines, indented('and some rarer steps')] : lines
}

function actionOf({ event, received }: ReadStep): string {
  if (event.kind === 'timeout') return `times out: ${shorten(event.name)}`
  return event.kind === 'receive' ? `receives ${shorten(received!.type)}` : VERBS[event.kind]
}

/** What a fault did to a message, in brackets, or nothing. */
function fateOf(message: TracedMessage, { scenario, instances }: RunTrace): string {
  const { from, arrivesAt, original, fault } = message
  if (fault === null) return ''
  const { kind } = scenario.faults[fault]!
  if (arrivesAt === null) return kind === 'hold' && instances[from]!.isByzantine ? ' (omitted)' : ' (lost)'
  if (kind === 'duplicate') return ` (again at ${clockOf(arrivesAt)})`
  return original === null ? ` (held until ${clockOf(arrivesAt)})` : ' (altered)'
}

/** Every step with everything that it did, and nothing shortened. */
export function allSteps(trace: RunTrace): string[] {
  return [
    '',
    trace.isTruncated ? `The first ${trace.steps.length} steps:` : 'All steps:',
    ...readSteps(trace).flatMap(step => [
      headingOf(step, trace),
      ...[
        ...Object.entries(step.changes).map(([name, value]) =>
          value === null ? `${name} is gone` : `${name} = ${value}`
        ),
        ...sendsOf(step.sent, trace),
        ...step.timers.map(({ name, ms }) =>
          ms === null ? `clears the timer ${name}` : `sets the timer ${name} to ${ms} ms`
        ),
        ...resultsOf(step, trace)
      ].map(indented)
    ])
  ]
}

function headingOf({ at, instance, event }: Step, { messages, instances }: RunTrace): string {
  const start = `${`${at} ms`.padStart(TIME_WIDTH)}  ${instances[instance]!.name}`
  if (event.kind === 'timeout') return `${start} times out: ${event.name}`
  if (event.kind !== 'receive') return `${start} ${VERBS[event.kind]}`
  const { from, text, original } = messages[event.message]!
  return `${start} receives ${text} from ${instances[from]!.name}${original === null ? '' : ', altered'}`
}

function resultsOf({ output, decisions }: Step, { settings }: RunTrace): string[] {
  return [
    ...output.map(line => `logs ${line}`),
    ...decisions.map(
      ({ slot, value }) => `decides ${JSON.stringify(value)}${settings.goal !== 'value' ? ` in slot ${slot}` : ''}`
    )
  ]
}

/** One line for each different message, with its receivers and what a fault did to each copy. */
function sendsOf(sent: readonly TracedMessage[], trace: RunTrace): string[] {
  const receivers = new Map<string, string[]>()
  for (const message of sent) {
    const text = message.original ?? message.text
    receivers.getOrInsert(text, []).push(trace.instances[message.to]!.name + fateOf(message, trace))
  }
  return [...receivers].map(([text, names]) => `sends ${text} to ${names.join(', ')}`)
}

function finalStates(trace: RunTrace): string[] {
  return trace.instances.flatMap(({ name, isByzantine, isClient }, instance) => {
    if (isByzantine) return []
    const steps = trace.steps.filter(step => step.instance === instance)
    const fields = new Map(steps.flatMap(({ changes }) => Object.entries(changes)))
    const decided = steps.findLast(({ decisions }) => decisions.length > 0)
    const progress = decided === undefined ? 'never decided' : `last decided at ${decided.at} ms`
    const isDown = steps.at(-1)?.event.kind === 'crash'
    const status = [isDown && 'is down', !isClient && trace.settings.goal !== 'store' && progress].filter(Boolean)
    const values = [...fields].flatMap(([field, value]) => (value === null ? [] : [shorten(`${field} = ${value}`)]))
    return [`  ${name} ${status.join(' and ')}`.trimEnd(), ...wrap(values).map(line => `    ${line}`)]
  })
}
