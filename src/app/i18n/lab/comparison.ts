/** Text for the lab's charts of whole runs. */
import { seconds } from '../format.ts'
import { listed } from '../en.ts'

export const comparisonText = {
  seconds,
  tick: (ms: number) => `${ms / 1000} s`,
  simulating: 'Simulating …',
  open: (name: string) => `Open the run with ${name}`,
  slider: (name: string) => `Time: ${name}`,
  sliderValue: (ms: number, height: number) =>
    `${seconds(ms)}: ${height === 0 ? 'no block is final' : `block #${height} is the last final block`}`,
  waits: 'waits',
  waitsFor: (ms: number) => `waits ${seconds(ms, 1)}`,
  whoWaits: 'Who waits',
  waited: (ms: number, isStillWaiting: boolean) =>
    `${isStillWaiting ? '≥\u00a0' : ''}${seconds(ms, 1).replace(' ', '\u00a0')}`,
  noWaits: (ms: number) => `No run waits more than ${seconds(ms, 1)} for a block.`,
  halted: 'halted',
  haltedFor: (ms: number) => `finality overdue by ${seconds(ms, 1)}`,
  forkAt: (height: number) => `Two final blocks at #${height}`,

  timeToFinality: 'to finality',
  perBlock: 'messages per block',
  finalBlocks: 'final blocks',
  hasHalted: 'Finality halted',
  haltSince: (ms: number) => (ms === 0 ? 'no block became final' : `nothing final since ${seconds(ms)}`),
  unsafe: 'Safety violated',
  forkSince: (ms: number) => `at ${seconds(ms)}`,

  legendLabel: 'Legend',
  legend: {
    block: 'final block and its proposer',
    wait: 'wait for a late block',
    halt: 'halt',
    fork: 'two final blocks at one height',
    fault: 'fault',
    message: 'message',
    lost: 'lost message',
    bar: 'final block: a taller bar took longer',
    slowBar: 'took longer than a block interval',
    forkedBar: 'two final blocks at one height',
    openBar: 'not final',
    silent: 'a member is silent',
    stalled: 'no new final block'
  },
  compressed: 'Idle time is compressed.',
  meanNote: 'Time to finality is the mean from when a block was due or first proposed.',

  rules: {
    allHalt: 'Finality halts under all of these rules.',
    someHalt: (names: string[]) => `Finality halts under ${listed(names, 0)}.`,
    forks: (names: string[]) => `Safety is violated under ${listed(names, 0)}.`,
    fastest: (names: string[], ms: number) =>
      `${listed(names, 0)} ${names.length === 1 ? 'finalises' : 'finalise'} fastest in this run: ${seconds(ms)} on average.`
  }
}
