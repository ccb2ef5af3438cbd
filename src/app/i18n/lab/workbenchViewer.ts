/** Text for the workbench's view of one run. */
import { timeOf } from '#shared/workbench/workbenchText'
import { plural } from '../en.ts'
import { labText, shortDuration } from './lab.ts'

/** A log's decisions name their slot. A protocol that decides one value has only one. */
const decided = (value: string | null, slot: number | null) => `${value}${slot === null ? '' : ` in slot ${slot}`}`

/** From this many milliseconds on, a time is written in minutes, hours or days. */
const LONG_MS = 120_000

export const viewerText = {
  time: (ms: number) => (ms < LONG_MS ? labText.time(ms) : timeOf(ms)),
  label: 'The run',
  verdicts: {
    agreement: 'Agreement violated',
    validity: 'Validity violated',
    termination: 'Termination violated',
    linearizability: 'Linearizability violated',
    invariant: 'Invariant violated',
    error: 'The run stopped with an error'
  },
  clean: (steps: number, messages: number) =>
    `Every check passed in this run of ${plural(steps, 'step')} and ${plural(messages, 'message')}.`,
  error: (message: string, line: number | null) => (line === null ? message : `Line ${line}: ${message}`),
  truncated: (steps: number) => `The run is too long to record. Only its first ${plural(steps, 'step')} are shown.`,
  goTo: (name: string, time: string) => `${name} at ${time}`,

  operations: 'The operations that no order can explain',
  operation: (name: string, call: string, from: string, to: string | null) =>
    `${name}: ${call}, ${to === null ? `from ${from}, without a reply` : `${from} to ${to}`}`,
  afterRecording: 'a time after the recording',

  diagram: (lanes: number) =>
    `Space-time diagram with ${plural(lanes, 'lane')}. The left and right arrow keys step through the run.`,
  byzantine: 'Byzantine',
  twin: 'its twin',
  stable: 'network stable',
  crashed: 'crashed',
  quiet: (ms: number) => `quiet for ${timeOf(Math.round(ms / 1000) * 1000)}`,
  brokenInvariant: 'Invariant violated',
  decision: decided,
  lost: 'lost',
  omitted: 'omitted',
  endless: (name: string) => `${name}, without end →`,
  legend: {
    timeout: 'timeout',
    decision: 'decision',
    held: 'held',
    lost: 'lost',
    altered: 'altered',
    duplicate: 'duplicate',
    operation: 'operation, from request to reply',
    cutOff: 'cut off',
    output: 'console.log',
    faint: 'faint: not a cause',
    scale: 'time is not to scale'
  },
  moreTypes: (types: number) => `and ${plural(types, 'more type')}`,
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  field: 'Lanes show',
  noField: 'nothing',
  steps: { cause: 'cause', event: 'event', node: 'node', decision: 'decision' },

  faults: (faults: number, byzantine: number) =>
    [byzantine > 0 && plural(byzantine, 'Byzantine node'), faults > 0 && plural(faults, 'fault')]
      .filter(Boolean)
      .join(' and ') || 'No faults',
  noFaults: 'Every message takes 5 to 45 ms, and no node crashes.',
  twins: (name: string, twin: string) =>
    `Byzantine ${name} runs twice with one identity, as ${name} and ${twin}. Each copy can tell the others something different.`,
  stableFrom: (time: string) => `The network is stable from ${time}.`,

  step: {
    start: (name: string) => `${name} starts`,
    restart: (name: string) => `${name} restarts with only its disk`,
    crash: (name: string) => `${name} crashes`,
    receive: (name: string, type: string, from: string | null) => `${name} receives ${type} from ${from ?? 'itself'}`,
    copy: (type: string) => `a duplicate of ${type}`,
    altered: (type: string) => `altered ${type}`,
    requests: (name: string, call: string) => `${name} requests ${call}`,
    retries: (name: string, call: string) => `${name} retries ${call} at the next node`,
    completes: (name: string, call: string) => `${name} completes ${call}`,
    timeout: (name: string, timer: string) => `${name}’s timer “${timer}” fires`,
    place: (step: number, steps: number, time: string) => `Step ${step} of ${steps}, at ${time}`,
    notCause: 'not a cause of the failure',
    decides: (value: string | null, slot: number | null) => `Decides ${decided(value, slot)}`,
    received: 'Received',
    changed: 'Changed',
    sent: 'Sent',
    timers: 'Timers',
    output: 'Console',
    timer: (name: string, ms: number | null) =>
      `“${name}” ${ms === null ? 'cleared' : `set to ${ms < LONG_MS ? shortDuration(ms) : timeOf(ms)}`}`,
    to: (type: string, name: string) => `${type} to ${name}`,
    ignored: 'The handler changed nothing and sent nothing.',
    gone: 'removed'
  },
  message: {
    title: (type: string, from: string, to: string) => `${type} from ${from} to ${to}`,
    sent: (time: string) => `Sent at ${time}`,
    received: (time: string) => `Received at ${time}`,
    fates: {
      lost: 'It was lost.',
      omitted: 'Its Byzantine sender chose not to send it.',
      missed: 'It arrived while its receiver was stopped.',
      pending: 'It was still on its way when the run ended.'
    },
    fault: (number: number, description: string) => `Fault ${number}: ${description}`,
    alteration: (change: string) => `The sender changed ${change}.`,
    original: 'As the code made it',
    altered: 'As altered'
  },
  state: {
    title: 'State after this step',
    field: 'Field',
    empty: 'No node has changed its state, its disk or a top-level variable.'
  }
}
