/** One descriptor for each kind of fault. The parser, the shrinker, the reports and the diagram work from this table. */
import * as v from 'valibot'
import { Integer } from '../parse.ts'
import { isWait, LATENCY_MS, WORKBENCH_LIMITS, type Attack, type Fault, type FaultOf, type Step } from './workbench.ts'
import { alterationOf, head, timeOf, type Phrases } from './workbenchText.ts'

interface Descriptor<F extends Fault> {
  fields: { [Field in Exclude<keyof F, 'kind'>]: v.GenericSchema<F[Field]> }
  isAllowed(fault: F, allows: (attack: Attack) => boolean, areByzantine: (instances: number[]) => boolean): boolean
  describe(fault: F, phrases: Phrases): string
  /** Faults of a simpler kind, which the shrinker tries in its place. */
  substitutes?(fault: F): Fault[]
  /** Changes that weaken it, the weakest first. The shrinker narrows periods and filters by itself. */
  weaker?(fault: F): Partial<F>[]
  /** For a fault that changes how a node works: whether the diagram shades an instance's lane. */
  shades?(fault: F, instance: number, id: number): boolean
  /** For such a fault: whether a step since its start shows its effect, so that a report tells that step. */
  showsIn?(fault: F, step: Step, id: number, hasSent: boolean): boolean
}

/** The characters of a condition that a sentence quotes. */
const QUOTED_LENGTH = 100
/** A partition in place of a restart begins earlier, to catch messages on their way, or lasts until others notice. */
const CUT_OFF_MS = { before: 50, after: 1000 }
/** Round durations from 1 ms to longer than any fault. */
const DURATIONS_MS = Array.from({ length: 10 }, (_, power) =>
  [1, 1.5, 2, 3, 4, 5, 7].map(digit => Math.floor(digit * 10 ** power))
).flat()

/** The times from `start` to before `end` that lie a round duration after `start`. */
export const timesAfter = (start: number, end: number): number[] =>
  [...new Set(DURATIONS_MS)].map(ms => start + ms).filter(time => time < end)

const upTo = (max: number): v.GenericSchema<number> => v.pipe(Integer, v.minValue(0), v.maxValue(max))
const Time = upTo(WORKBENCH_LIMITS.faultTimeMs)
export const Instances = v.pipe(v.array(upTo(2 * WORKBENCH_LIMITS.nodes)), v.maxLength(2 * WORKBENCH_LIMITS.nodes))
const period = { at: Time, until: Time }
const behaviour = { at: Time, until: v.nullable(Time), from: Instances }
const filter = { ...behaviour, type: v.nullable(v.string()), to: Instances }
const NodeId = upTo(WORKBENCH_LIMITS.nodes)
const Position = upTo(WORKBENCH_LIMITS.sourceLength)

const fateOf = (releaseAt: number | null): string => (releaseAt === null ? 'lost' : `held until ${timeOf(releaseAt)}`)
const earlierReleases = ({ at, until, releaseAt }: FaultOf<'hold' | 'partition'>): { releaseAt: number }[] =>
  releaseAt === null ? [] : [until ?? at, ...timesAfter(until ?? at, releaseAt)].map(time => ({ releaseAt: time }))

export const FAULTS: { [Kind in Fault['kind']]: Descriptor<FaultOf<Kind>> } = {
  partition: {
    fields: { ...period, side: Instances, releaseAt: v.nullable(Time) },
    isAllowed: ({ releaseAt }, allows) => allows(releaseAt === null ? 'loss' : 'delay'),
    describe(fault, { when, isBrief, name, instances }) {
      const others = [...instances.keys()].filter(index => !instances[index]!.isClient && !fault.side.includes(index))
      const side = fault.side.filter(index => !instances[index]!.isClient)
      const [few, many] = side.length <= others.length ? [side, others] : [others, side]
      const fromNodes = instances.some(({ isClient }) => isClient) ? ' from the other nodes' : ''
      const cut = few.length === 1 ? `is cut off${fromNodes}` : `are cut off from ${name(many)}`
      return `${when}, ${name(few)} ${cut}${isBrief ? ' for a moment' : ''}, and messages across the cut are ${fateOf(fault.releaseAt)}.`
    },
    weaker: earlierReleases
  },
  hold: {
    fields: { ...filter, releaseAt: v.nullable(Time) },
    // A Byzantine node needs no help from the network to keep a message back, or to ignore one.
    isAllowed({ from, to, until, releaseAt }, allows, areByzantine) {
      if (areByzantine(from) || areByzantine(to)) return true
      // The network itself must become stable in the end.
      return until !== null && allows(releaseAt === null ? 'loss' : 'delay')
    },
    describe(fault, { when, does, messages, senders, receivers, are, instances }) {
      const { at, from, to, releaseAt } = fault
      if (isWait(fault)) return `Until ${timeOf(at)}, the network does not count as stable, so the run continues.`
      const until = releaseAt === null ? '' : ` until ${timeOf(releaseAt)}`
      if (from.every(index => instances[index]!.isByzantine))
        return `${does(from, releaseAt === null ? 'omit' : 'delay')} ${messages}${receivers}${until}.`
      if (releaseAt === null && to.every(index => instances[index]!.isByzantine))
        return `${does(to, 'ignore')} ${messages}${senders}.`
      return `${when}, ${messages}${senders}${receivers} ${are} ${fateOf(releaseAt)}.`
    },
    weaker: earlierReleases
  },
  alter: {
    fields: { ...filter, variant: Integer },
    isAllowed: ({ from }, allows, areByzantine) => areByzantine(from) && allows('alter'),
    describe({ from }, { does, messages, receivers, affected }) {
      const [first, ...others] = new Set(affected.map(alterationOf))
      const change = first ? `, changing ${others.length > 0 ? 'first ' : ''}${first}` : ''
      return `${does(from, 'alter')} ${messages}${receivers}${change}.`
    },
    // An altered message that is merely rejected might as well be missing.
    substitutes: ({ variant: _, ...rest }) => [{ ...rest, kind: 'hold', releaseAt: null }]
  },
  crash: {
    fields: { node: NodeId, at: Time, until: v.nullable(Time) },
    isAllowed: ({ until }, allows) => allows(until === null ? 'crash' : 'restart'),
    describe({ node, at, until }) {
      const crash = `At ${timeOf(at)}, node ${node} crashes`
      if (until === null) return `${crash} and never returns.`
      const restart = timeOf(until) === timeOf(at) ? 'at once' : `at ${timeOf(until)}`
      return `${crash} and restarts ${restart} with only its disk.`
    },
    // A restart is to blame only if the node must lose its state. Otherwise, cutting the node off does as well.
    substitutes({ node, at, until }) {
      const cutOff = (start: number, end: number): Fault[] =>
        [null, end].map(releaseAt => ({ kind: 'partition', side: [node], at: start, until: end, releaseAt }))
      const earlier = Math.max(0, at - CUT_OFF_MS.before)
      return until === null ? [] : [...cutOff(earlier, until), ...cutOff(at, until + CUT_OFF_MS.after)]
    },
    weaker: ({ at, until }) => timesAfter(at, until ?? at).map(end => ({ until: end }))
  },
  slow: {
    fields: filter,
    isAllowed: (_, allows) => allows('delay'),
    describe: ({ from }, { when, name, messages, receivers }) =>
      `${when}, ${messages} from ${name(from)}${receivers} take ${LATENCY_MS.max} ms, the most that a good network allows.`
  },
  duplicate: {
    fields: { ...filter, afterMs: Time },
    isAllowed: ({ until }, allows) => until !== null && allows('duplicate'),
    describe: ({ afterMs }, { when, messages, senders, receivers, are }) =>
      `${when}, ${messages}${senders}${receivers} ${are} delivered again ${timeOf(afterMs)} later.`,
    weaker: fault => timesAfter(0, fault.afterMs).map(afterMs => ({ afterMs }))
  },
  drift: {
    fields: { ...period, node: NodeId, percent: v.pipe(upTo(1000), v.minValue(1)) },
    isAllowed: (_, allows) => allows('drift'),
    describe: ({ node, percent }, { when }) =>
      `${when}, the clock of node ${node} runs ${percent < 100 ? 'slow' : 'fast'}, at ${percent}% of the true speed.`,
    // The candidates are the speeds between the true one and the fault's, the mildest first.
    weaker({ percent }) {
      const isBetween = (speed: number): boolean => Math.min(100, percent) < speed && speed < Math.max(100, percent)
      return [90, 110, 75, 125, 50, 150, 25, 200].filter(isBetween).map(speed => ({ percent: speed }))
    },
    shades: ({ node }, _, id) => node === id,
    showsIn: ({ node }, { event }, id) => node === id && event.kind === 'timeout'
  },
  mutate: {
    fields: { ...behaviour, line: Position, index: Position },
    isAllowed: ({ from }, allows, areByzantine) => areByzantine(from) && allows('alter'),
    describe({ from, line, index }, { does, conditions }) {
      const condition = conditions.find(each => each.line === line && each.index === index)
      if (condition === undefined) return `${does(from, 'ignore')} a condition that is missing from line ${line}.`
      const { text, effect } = condition
      const quoted = `“${head(text.replace(/\s+/g, ' '), QUOTED_LENGTH)}” on line ${line}`
      if (effect === 'absent') return `${does(from, 'ignore')} ${quoted}, in favour of the alternative after it.`
      return `${does(from, 'treat')} ${quoted} as ${effect}${effect === 'false' ? ', which skips that check' : ''}.`
    },
    shades: ({ from }, instance) => from.includes(instance),
    showsIn: ({ from, until }, step, _, hasSent) =>
      hasSent && step.at < (until ?? Infinity) && from.includes(step.instance)
  }
}

export const descriptorOf = ({ kind }: Fault): Descriptor<Fault> => FAULTS[kind]
