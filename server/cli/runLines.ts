/** Prints the steps of a workbench run for `quorumble check`. */
import type { RunTrace, Step, TracedMessage } from '../../src/bridge/workbench'

/** The steps of a counterexample that are printed without `--trace`. */
const SHOWN_STEPS = 12
/** Characters of a message, a field or a line of code that are printed without `--trace`. */
const SHOWN_LENGTH = 100
/** The width of the column of times. */
const TIME_WIDTH = 10

export const shorten = (text: string): string =>
  text.length > SHOWN_LENGTH ? `${text.slice(0, SHOWN_LENGTH - 1)}…` : text

const indented = (text: string): string => `${' '.repeat(TIME_WIDTH + 4)}${text}`

/** The end of a failed run. For a run that stalled, it adds where each node stands. */
export function lastSteps(trace: RunTrace): string[] {
  if (trace.isTruncated) return []
  const hasStalled = trace.violation?.kind === 'termination'
  const causes = trace.steps.filter(({ isCause }) => isCause)
  // Nodes that are stuck repeat their timeouts and messages until the run ends.
  const changing = causes.filter(step => Object.keys(step.changes).length + step.decisions.length > 0)
  const [steps, which] = !hasStalled
    ? [causes, ' that led to it']
    : changing.length > 0
      ? [changing, ' that changed a node']
      : [causes, '']
  if (steps.length === 0) return []
  // The first of two conflicting decisions may lie far back.
  const decisive = (trace.violation?.steps ?? []).map(index => trace.steps[index])
  const shown = steps.filter((step, i) => i >= steps.length - SHOWN_STEPS || decisive.includes(step))
  const count = shown.length < steps.length ? ` (${shown.length} of ${steps.length})` : ''
  return [
    '',
    `The last steps${which}${count}:`,
    ...shown.flatMap(step => [headingOf(step, trace, shorten), ...resultsOf(step, trace).map(shorten).map(indented)]),
    ...(hasStalled ? ['', 'At the end:', ...finalStates(trace)] : [])
  ]
}

/** Every step with everything that it did, and nothing shortened. */
export function allSteps(trace: RunTrace): string[] {
  const sentIn = trace.steps.map((): TracedMessage[] => [])
  for (const message of trace.messages) sentIn[message.sentInStep]!.push(message)
  return [
    '',
    trace.isTruncated ? `The first ${trace.steps.length} steps:` : 'All steps:',
    ...trace.steps.flatMap((step, index) => [
      headingOf(step, trace, text => text),
      ...[
        ...Object.entries(step.changes).map(([name, value]) =>
          value === null ? `${name} is gone` : `${name} = ${value}`
        ),
        ...sendsOf(sentIn[index]!, trace),
        ...step.timers.map(({ name, ms }) =>
          ms === null ? `clears the timer ${name}` : `sets the timer ${name} to ${ms} ms`
        ),
        ...resultsOf(step, trace)
      ].map(indented)
    ])
  ]
}

function headingOf(
  { at, instance, event }: Step,
  { messages, instances }: RunTrace,
  fit: (text: string) => string
): string {
  const start = `${`${at} ms`.padStart(TIME_WIDTH)}  ${instances[instance]!.name}`
  if (event.kind === 'timeout') return `${start} times out: ${fit(event.name)}`
  if (event.kind !== 'receive')
    return `${start} ${{ start: 'starts', restart: 'restarts', crash: 'crashes' }[event.kind]}`
  const { from, text, original } = messages[event.message]!
  return `${start} receives ${fit(text)} from ${instances[from]!.name}${original === null ? '' : ', altered'}`
}

function resultsOf({ output, decisions }: Step, { settings }: RunTrace): string[] {
  return [
    ...output.map(line => `logs ${line}`),
    ...decisions.map(
      ({ slot, value }) => `decides ${JSON.stringify(value)}${settings.goal === 'log' ? ` in slot ${slot}` : ''}`
    )
  ]
}

/** One line for each different message, with its receivers and what a fault did to each copy. */
function sendsOf(sent: readonly TracedMessage[], { instances }: RunTrace): string[] {
  const receivers = new Map<string, string[]>()
  for (const { to, text, original, arrivesAt, fault } of sent) {
    const fate =
      arrivesAt === null
        ? ' (lost)'
        : original !== null
          ? ' (altered)'
          : fault !== null
            ? ` (held until ${arrivesAt} ms)`
            : ''
    receivers.set(original ?? text, [...(receivers.get(original ?? text) ?? []), instances[to]!.name + fate])
  }
  return [...receivers].map(([text, names]) => `sends ${text} to ${names.join(', ')}`)
}

function finalStates(trace: RunTrace): string[] {
  return trace.instances.flatMap(({ name, isByzantine }, instance) => {
    if (isByzantine) return []
    const steps = trace.steps.filter(step => step.instance === instance)
    const fields = new Map(steps.flatMap(({ changes }) => Object.entries(changes)))
    const decided = steps.findLast(({ decisions }) => decisions.length > 0)
    const progress = decided === undefined ? 'never decided' : `last decided at ${decided.at} ms`
    return [
      `  ${name} ${steps.at(-1)?.event.kind === 'crash' ? 'is down and ' : ''}${progress}`,
      ...[...fields].flatMap(([field, value]) => (value === null ? [] : [`    ${shorten(`${field} = ${value}`)}`]))
    ]
  })
}
