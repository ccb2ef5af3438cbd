/** Text for the comparison of a run with and without the user's last change. */
import type { LabAction, LabMessageKind } from '#shared/lab/lab'
import { isolate } from '#core/text/direction'
import { capitalise, seconds } from '../format.ts'
import { plural } from '../en.ts'
import { MESSAGE, possessive } from './lab.ts'

type Names = (node: number) => string

const wholeSeconds = (ms: number) => `${Math.round(ms / 1000)}\u00a0s`
const duration = (ms: number) => (ms < 1000 ? `${ms} ms` : seconds(ms))
const shift = (ms: number) => `${duration(Math.abs(ms))} ${ms < 0 ? 'sooner' : 'later'}`

const MESSAGE_FAULT = { lose: 'lost', late: 'delayed', twice: 'duplicated', change: 'corrupted' }
const NODE_FAULT = {
  off: 'crash',
  forget: 'data loss',
  slow: 'slowdown',
  two: 'equivocation',
  quiet: 'silence',
  height: 'false height'
}

function faultName(act: Exclude<LabAction, { message: unknown }>, name: Names): string {
  if (act.do === 'split') return 'the split'
  return `${possessive(name(act.node))} ${NODE_FAULT[act.do === 'lie' ? act.how : act.do]}`
}

const MESSAGE_DIFFERENCES = {
  lost: (what: string, to: string) => `${what} does not reach ${to}.`,
  corrupted: (what: string, to: string) => `${what} reaches ${to} corrupted, and is rejected.`,
  delivered: (what: string, to: string) => `${what} reaches ${to} only with your change.`,
  arrivalMoved: (what: string, to: string, ms: number) => `${what} reaches ${to} ${shift(ms)}.`,
  duplicated: (what: string, to: string) => `${what} is sent to ${to} twice.`,
  single: (what: string, to: string) => `${what} is sent to ${to} once instead of twice.`,
  unsent: (what: string, to: string) => `${what} is not sent to ${to}.`,
  added: (what: string, to: string) => `${what} to ${to} is sent only with your change.`,
  sendingMoved: (what: string, _to: string, ms: number) => `${what} is sent ${shift(ms)}.`,
  otherBlock: (what: string, to: string) => `${what} to ${to} concerns a different block.`
}

export const whatIfText = {
  change: 'Your change',
  added: (act: LabAction, name: Names) =>
    'message' in act
      ? `One ${MESSAGE_FAULT[act.do]} ${MESSAGE[act.message.kind]}`
      : act.do === 'split'
        ? capitalise(faultName(act, name))
        : faultName(act, name),
  removed: (act: LabAction, name: Names) =>
    'message' in act ? `Delivering the ${MESSAGE[act.message.kind]} normally` : `Removing ${faultName(act, name)}`,
  ended(act: LabAction, name: Names) {
    if (act.do === 'off') return `Restarting ${isolate(name(act.node))}`
    return 'message' in act ? 'Your change' : `Ending ${faultName(act, name)}`
  },
  /** The rest of the headline, by result. */
  results: {
    forks: (height: number) => `breaks safety: two blocks are final at #${height}`,
    preventsFork: (height: number) => `prevents the safety violation at #${height}`,
    halts: () => 'halts finality',
    haltsSooner: (height: number) => `halts finality sooner, before #${height}`,
    haltsLater: (height: number) => `lets #${height} become final before finality halts`,
    resumes: () => 'lets finality continue',
    leavesOpen: (height: number) => `delays #${height} beyond the end of the run`,
    finalises: (height: number) => `lets #${height} become final before the run ends`,
    delays: (height: number, ms: number) => `delays #${height} by ${duration(ms)}`,
    hastens: (height: number, ms: number) => `makes #${height} final ${shift(-ms)}`,
    otherProposer: (height: number) => `changes the proposer of #${height}`,
    noDelay: () => 'delays no block',
    nothing: () => 'changes nothing'
  } satisfies Record<string, (height: number, ms: number) => string>,

  nodeDifference: {
    down: (name: string) => `${isolate(name)} stops sending and receiving.`,
    up: (name: string) => `${isolate(name)} is running instead of down.`,
    progress: (name: string) => `${isolate(name)} reaches a quorum at a different time.`
  },
  messageDifference: (
    what: keyof typeof MESSAGE_DIFFERENCES,
    kind: LabMessageKind,
    from: string,
    to: string,
    ms: number
  ) => MESSAGE_DIFFERENCES[what](`${possessive(from)} ${MESSAGE[kind]}`, isolate(to), ms),
  forkNote: 'Honest nodes end up finalising different blocks.',
  haltNote: (since: number, until: number) =>
    `No block becomes final ${since === 0 ? 'before' : `between ${seconds(since)} and`} the end of the run at ${wholeSeconds(until)}.`,
  proposerNote: (height: number, before: string, now: string) =>
    `${possessive(now)} block wins #${height} instead of ${possessive(before)}.`,
  evidenceNote: (name: string) => `Other nodes obtain proof that ${isolate(name)} equivocated.`,
  noDelayNote: (until: number) =>
    `Some nodes’ timing changes, but up to ${wholeSeconds(until)} the first node to finalise each block does so at the same time.`,
  nothingNote: (until: number) =>
    `Up to ${wholeSeconds(until)}, every node reaches each quorum and finalises each block at the same time as before.`,
  identicalNote: (until: number) =>
    `Up to ${wholeSeconds(until)}, the same blocks and votes arrive at the same times in both runs.`,
  everyVoteNote: (quorum: number) => `Only ${quorum} nodes are running, so a quorum needs every one of them.`,

  summary: 'What this changed',
  measuring: 'Comparing the run with and without your change …',
  open: 'Before and after',
  undo: 'Undo the change',
  keep: 'Keep the change',

  sides: { before: 'Without your change', now: 'With your change' },
  focus: {
    final: (proposer: string, height: number, ms: number, messages: number) =>
      `${possessive(proposer)} block #${height} is final at ${seconds(ms, 3).replace(' ', '\u00a0')}, and takes ${plural(messages, 'message')}.`,
    open: (height: number) => `Block #${height} does not become final.`,
    forked: (height: number) => `Two blocks are final at #${height}.`
  },
  firstDifference: (ms: number) => `First difference: ${seconds(ms, 3)}`,
  goToDifference: 'Go to the first difference',

  table: {
    label: 'When each block is final',
    block: 'Block',
    difference: 'Difference',
    final: (proposer: string, ms: number) => `${isolate(proposer)}, ${seconds(ms, 3)}`,
    open: 'not final',
    shift(before: number | null, now: number | null) {
      if (now === null) return 'final only without it'
      if (before === null) return 'final only with it'
      return now === before ? 'none' : shift(now - before)
    }
  }
}
