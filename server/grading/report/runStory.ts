/** Chooses the few steps of a failed workbench run that tell how it went wrong, without knowing the protocol. */
import type { RunTrace, Step, TracedMessage } from '#shared/workbench/workbench'
import { descriptorOf } from '#shared/workbench/workbenchFaults'
import { isScalar, type Change } from './stateChanges.ts'

/** The steps in a story, which take about two lines each. A stall has fewer, because its report has further sections. */
const STORY_STEPS = { failure: 16, stall: 10 }
/** What makes a step worth telling. A reason loses weight each time that the story uses it. */
const WEIGHTS = {
  failure: 1000,
  /** The steps that sent the messages that led straight to the failure. Each further one has half the weight. */
  lastCause: 16,
  fault: 12,
  /** A field loses or gains a value that the violation is about. */
  losesValue: 20,
  gainsValue: 9,
  overtaken: 5,
  /** The sender of a message that changed a word in a step of the story, such as the last voter for a leader. */
  sender: 7,
  /** A field changes to a word, as a role does, or to a number, as a term does. One that fills counts as a word. */
  word: 6,
  number: 3,
  other: 1
}
/** How many messages back the last causes are followed. */
const LAST_CAUSES = 3
const WORD = /^("\D*"|true|false)$/

export interface ReadStep extends Step {
  index: number
  received: TracedMessage | null
  sent: TracedMessage[]
  /** A restart is compared with the state before the crash, to show what the node forgot. */
  changed: Change[]
  /** What is unusual about the arrival of the received message. */
  remark: string | null
  /** Steps of one kind have the same cause and the same sort of effects. */
  kind: string
}

export function readSteps({ steps, messages, scenario }: RunTrace): ReadStep[] {
  const sentIn = steps.map((): TracedMessage[] => [])
  for (const message of messages) sentIn[message.sentInStep]!.push(message)
  const states = new Map<number, Record<string, string | null>>()
  const latestSent = new Map<string, number>()
  const remarkOn = ({ from, to, type, sentInStep, fault }: TracedMessage): string | null => {
    const link = `${from} ${to} ${type}`
    const isOvertaken = sentInStep < (latestSent.get(link) ?? 0)
    if (!isOvertaken) latestSent.set(link, sentInStep)
    const kind = scenario.faults[fault ?? -1]?.kind ?? 'alter'
    if (kind === 'duplicate') return 'a duplicate'
    return isOvertaken ? 'overtaken by a later one' : kind === 'alter' ? null : 'held'
  }
  return steps.map((step, index) => {
    const { instance, event, changes, decisions } = step
    const before = states.get(instance) ?? {}
    const lost = event.kind === 'restart' ? Object.keys(before).filter(field => field.startsWith('state')) : []
    const after = event.kind === 'crash' ? {} : { ...Object.fromEntries(lost.map(field => [field, null])), ...changes }
    states.set(instance, { ...before, ...after })
    const changed = Object.entries(after)
      .map(([field, to]) => ({ field, from: before[field] ?? null, to }))
      .filter(({ from, to }) => from !== to)
    const received = event.kind === 'receive' ? messages[event.message]! : null
    const sent = sentIn[index]!
    const cause = received?.type ?? (event.kind === 'timeout' ? event.name : '')
    const effects = [
      changed.map(({ field }) => field),
      [...new Set(sent.map(({ type }) => type))],
      decisions.length > 0
    ]
    const kind = JSON.stringify([event.kind, cause, effects])
    return { ...step, index, received, sent, changed, remark: received && remarkOn(received), kind }
  })
}

/** The step from which a run only repeats itself, or its length if it does not. Rare late steps are ignored. */
export function repeatsFrom(steps: ReadStep[], { stableAt, error }: RunTrace): number {
  const unstable = error === null ? steps.findLastIndex(({ at }) => at <= stableAt) + 1 : 0
  const seen = new Set<string>()
  const isNew = ({ instance, event, received, changed, sent }: ReadStep): boolean => {
    const count = seen.size
    for (const effect of ['', ...changed.map(({ field }) => field), ...sent.map(({ type }) => type)])
      seen.add(`${instance} ${received?.type ?? JSON.stringify(event)} ${effect}`)
    return seen.size > count
  }
  const lastNew = steps
    .slice(0, (unstable + steps.length) >> 1)
    .filter(isNew)
    .at(-1)
  const start = Math.max(unstable, (lastNew?.index ?? 0) + 1)
  return steps.length - start > STORY_STEPS.stall ? start : steps.length
}

export function chooseStory(steps: ReadStep[], trace: RunTrace): ReadStep[] {
  const hasStalled = trace.violation?.kind === 'termination'
  const reasons = reasonsOf(steps, trace)
  const uses = new Map<string, number>()
  const story = new Set<ReadStep>()
  while (story.size < STORY_STEPS[hasStalled ? 'stall' : 'failure']) {
    let best = -1
    let bestScore = 0
    reasons.forEach((own, index) => {
      if (story.has(steps[index]!)) return
      const weight = [...own].reduce((sum, [reason, each]) => sum + each / (1 + (uses.get(reason) ?? 0)), 0)
      // What is close to a failure matters more, but a stall begins early.
      const closeness = hasStalled ? 2 - index / steps.length : 1 + index / steps.length
      const score = (weight * closeness) / (2 + (uses.get(steps[index]!.kind) ?? 0))
      if (score > bestScore) [best, bestScore] = [index, score]
    })
    if (best < 0) break
    const { received, changed } = steps[best]!
    story.add(steps[best]!)
    if (
      received !== null &&
      changed.some(({ to }) => WORD.test(to ?? '')) &&
      steps[received.sentInStep]!.changed.length > 0
    )
      reasons[received.sentInStep]!.set(`sender ${best}`, WEIGHTS.sender)
    for (const reason of reasons[best]!.keys()) uses.set(reason, (uses.get(reason) ?? 0) + 1)
  }
  return steps.filter(step => story.has(step))
}

/** The values that a violation is about: those in its sentence, and those of its operations. */
function disputedValues({ violation, operations }: RunTrace): string[] {
  const written = violation?.operations?.flatMap(index =>
    operations[index]!.op === 'get' ? [] : operations[index]!.value!
  )
  return written ?? [...new Set(violation?.summary.match(/\b[a-z]\d+\b/g))]
}

/** The reasons for telling each step, with their weights. */
function reasonsOf(steps: ReadStep[], trace: RunTrace): Map<string, number>[] {
  const { violation, error, scenario, instances } = trace
  const reasons = steps.map(() => new Map<string, number>())
  const give = (index: number, reason: string, weight: number): void => void reasons[index]?.set(reason, weight)
  const replies = violation?.operations?.map(index => trace.operations[index]!.endStep ?? -1) ?? []
  for (const last of [...(violation?.steps ?? [error?.step ?? -1]), ...replies]) {
    give(last, `failure ${last}`, WEIGHTS.failure)
    for (let [index, depth] = [last, 0]; depth < LAST_CAUSES; depth++) {
      index = steps[index]?.received?.sentInStep ?? -1
      give(index, `cause ${index}`, WEIGHTS.lastCause / 2 ** depth)
    }
  }
  const values = disputedValues(trace).map(value => new RegExp(`${value}(?!\\d)`, 'g'))
  const unseenValues = new Set(values)
  const unseenFaults = new Set(scenario.faults.keys())
  for (const step of steps) {
    const { index, instance, at, event, received, sent, changed, decisions, remark, isCause, kind } = step
    if (event.kind === 'crash' || event.kind === 'restart') give(index, `fault ${index}`, WEIGHTS.fault)
    for (const each of unseenFaults) {
      const fault = scenario.faults[each]!
      const shows = descriptorOf(fault).showsIn?.(fault, step, instances[instance]!.id, sent.length > 0)
      const isTouched = shows === undefined ? sent.some(message => message.fault === each) : shows && at >= fault.at
      if (isTouched && unseenFaults.delete(each)) give(index, `fault ${index}`, WEIGHTS.fault)
    }
    if (instances[instance]!.isClient) continue
    for (const { field, from, to } of changed)
      for (const value of values) {
        const gain = (to?.match(value)?.length ?? 0) - (from?.match(value)?.length ?? 0)
        if (gain > 0 && unseenValues.delete(value)) give(index, `origin ${value}`, WEIGHTS.gainsValue)
        if (gain !== 0) give(index, `${field} ${value} ${gain > 0}`, gain > 0 ? WEIGHTS.gainsValue : WEIGHTS.losesValue)
      }
    if (!isCause) continue
    if (changed.length + decisions.length > 0 && received?.fault != null)
      give(index, `arrival ${received.fault}`, WEIGHTS.fault)
    else if (changed.length > 0 && remark !== null) give(index, 'overtaken', WEIGHTS.overtaken)
    give(index, kind, WEIGHTS.other)
    if (event.kind === 'start') continue
    for (const { field, from, to } of changed)
      if (to === null) continue
      else if (WORD.test(to)) give(index, `${field} ${to}`, WEIGHTS.word)
      else if (isScalar(to)) give(index, field, WEIGHTS.number)
      else if (from === 'null') give(index, field, WEIGHTS.word)
  }
  return reasons
}
