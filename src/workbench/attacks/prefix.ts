/**
 * Most safety bugs need one node to get ahead of the others: it alone sees a quorum, or it alone
 * decides. Random faults seldom arrange that, but it is easy with hindsight. The search repeats the *prefix* of an
 * earlier run up to such a step, and the nemesis then withholds what led to it from everybody else.
 */
import type { Fault, ProtocolSettings, Scenario, TracedMessage } from '#shared/workbench/workbench'
import type { Random } from '#sim/engine/random'
import type { RunResult } from '../run.ts'
import { roundIn, roundKeyOf } from './rounds.ts'
import type { Style } from './style.ts'

export interface Prefix {
  /** The faults up to the step. */
  scenario: Scenario
  instance: number
  at: number
  isDecision: boolean
  /** The type of the message that caused the step, and when the first of its phase was sent. */
  phase: { type: string; sentAt: number } | null
  /** For each link, the latest message that the step depends on, latest first. */
  lastCauses: Pick<TracedMessage, 'from' | 'to' | 'sentAt'>[]
  /** For a decision, the instances that it depends on and that knew its value. */
  holders?: number[]
  /** For a step in a new round, the latest replies to the same node's messages of an earlier one. */
  replies?: Pick<TracedMessage, 'from' | 'to' | 'type' | 'sentAt' | 'fault'>[]
  /** For a step in a race, the instance that the node answered before, and the one that it hears now. */
  rivals?: [number, number]
  /** For a rare step, the attack that led to it. */
  style?: Style
  /** Whether it depends on messages with different values, which makes a conflict likelier. */
  isContested: boolean
}

/** Values from `nextValue()`, as they appear in JSON. */
const VALUE = /"[a-z]\d+"/g

/** Ends with the first honest decision. In a log, that is the first new slot after the last fault began. */
export function prefixAtDecision(run: RunResult, { nodes, goal }: ProtocolSettings): Prefix | null {
  const { twins, faults } = run.scenario
  const since = goal === 'log' ? (faults.at(-1)?.at ?? 0) : 0
  const decided = new Set<number>()
  const index = run.steps.findIndex(({ instance, decisions, at }) => {
    const known = decided.size
    if (instance < nodes && !twins.includes(instance)) for (const { slot } of decisions) decided.add(slot)
    return decided.size > known && at >= since
  })
  return index === -1 ? null : prefixAt(index, run)
}

/** Ends with a step before any decision in which a message made a node send a type that nobody had sent yet. */
export function prefixAtNewType(run: RunResult, random: Random): Prefix | null {
  const firstSteps = new Map<string, number>()
  for (const { type, sentInStep } of run.messages) if (!firstSteps.has(type)) firstSteps.set(type, sentInStep)
  const decision = run.steps.findIndex(step => step.decisions.length > 0)
  const options = [...firstSteps.values()].filter(
    index => index < decision && run.steps[index]!.event.kind === 'receive'
  )
  // The later of two picks, because later phases say more about a value.
  return options.length === 0 ? null : prefixAt(Math.max(random.pick(options), random.pick(options)), run)
}

export function prefixAt(index: number, run: RunResult): Prefix {
  const { instance, at, event, decisions } = run.steps[index]!
  const faults = run.scenario.faults.flatMap((fault): Fault[] => {
    if (fault.at > at) return []
    return ['node' in fault || fault.until === null ? fault : { ...fault, until: Math.min(fault.until, at + 1) }]
  })
  let phase: Prefix['phase'] = null
  if (event.kind === 'receive') {
    const trigger = run.messages[event.message]!
    const key = roundKeyOf(run.messages)
    const { round } = roundIn(trigger.text, key)
    const first = run.messages.find(each => each.type === trigger.type && roundIn(each.text, key).round === round)!
    phase = { type: first.type, sentAt: first.sentAt }
  }
  const causes = causesOf(index, run)
  const values = new Set([...new Set(causes.map(cause => cause.text))].flatMap(text => text.match(VALUE) ?? []))
  const scenario = { ...run.scenario, faults }
  const links = new Map<string, Prefix['lastCauses'][number]>()
  for (const { from, to, sentAt } of causes)
    links.set(`${from} ${to}`, { from, to, sentAt: Math.max(sentAt, links.get(`${from} ${to}`)?.sentAt ?? 0) })
  const isDecision = decisions.length > 0
  const isContested = values.size > 1
  return { scenario, instance, at, isDecision, phase, lastCauses: [...links.values()], isContested }
}

/** Returns the messages from which a chain of steps leads to the given step, latest first. */
function causesOf(last: number, { steps, messages }: RunResult): TracedMessage[] {
  const causes: TracedMessage[] = []
  const sendingSteps = new Set([last])
  const involved = new Set<number>()
  for (let index = last; index >= 0; index--) {
    const { instance, event } = steps[index]!
    if (sendingSteps.has(index)) involved.add(instance)
    if (!involved.has(instance) || event.kind !== 'receive') continue
    causes.push(messages[event.message]!)
    sendingSteps.add(causes.at(-1)!.sentInStep)
  }
  return causes
}
