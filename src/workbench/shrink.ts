/** Simplifies a failing run for as long as it fails in the same way. */
import type { Attack, Fault, Scenario, TracedMessage } from '#shared/workbench/workbench'
import { descriptorOf, timesAfter } from '#shared/workbench/workbenchFaults'
import { fitsProtocol } from '#shared/workbench/workbenchScenario'
import { invalid } from './module.ts'
import { affects, isOnMessages } from './network.ts'
import type { Protocol } from './protocol.ts'
import { runScenario, type RunResult } from './run.ts'

/** What all shrinking in one check may spend, which takes some seconds. `work` ends it early for costly handlers. */
const BUDGET = { steps: 160_000, work: 500_000 }
/** A simpler scenario may take this many more steps to fail. An attempt is abandoned at `work` times their cost. */
const OVERRUN = { factor: 2, steps: 400, work: 1.5 }
/** The other seeds to try without faults, and the steps that they may take. */
const RESEEDING = { seeds: 100, steps: 15_000 }
/** Faults that go on beyond this time are cut short together first, which makes all later attempts cheaper. */
const LONG_MS = 10_000

/** Two runs fail in the same way if this is equal. It is null for a run that did not fail. */
export function failureOf({ violation, error }: RunResult): string | null {
  if (violation === null) return error === null ? null : `${error.code} ${error.line}`
  const { kind, summary } = violation
  // One function may check several invariants, which differ in their words and not in their numbers or values.
  if (kind === 'invariant') return `${kind} ${summary.replace(/["“].*?["”]|\w*\d\w*|\band\b|s\b|\W/g, '')}`
  return kind
}

const isDeadlock = ({ violation }: RunResult): boolean => /no message or timer is left/i.test(violation?.summary ?? '')

const distinct = (values: number[]): number[] => [...new Set(values)].sort((a, b) => a - b)

export class Shrinker {
  readonly protocol: Protocol
  readonly attacks: readonly Attack[]
  readonly onAttempt: (faults: number) => void
  #best!: RunResult
  #steps = 0
  #work = 0
  /** What one step of the first failing run cost. */
  #workPerStep = 1
  #fewestFaults = Infinity
  /** The scenarios that did not fail, as JSON. The budget bounds their number. */
  readonly #tried = new Set<string>()

  /** @param onAttempt called after each run, with the fewest faults that are known to fail */
  constructor(protocol: Protocol, attacks: readonly Attack[], onAttempt: (faults: number) => void) {
    this.protocol = protocol
    this.attacks = attacks
    this.onAttempt = onAttempt
  }

  get isExhausted(): boolean {
    return this.#steps >= BUDGET.steps || this.#work >= BUDGET.work
  }

  get #faults(): Fault[] {
    return this.#best.scenario.faults
  }

  reportProgress(): void {
    this.onAttempt((this.#fewestFaults = Math.min(this.#fewestFaults, this.#faults.length)))
  }

  /** @param isSaved whether its reader knows the run, and must recognise its failure afterwards */
  shrink(failing: RunResult, isSaved = false): RunResult {
    this.#best = failing
    const before = this.protocol.work
    runScenario(this.protocol, failing.scenario)
    this.#workPerStep = (this.protocol.work - before) / failing.steps.length
    this.#removeSecret()
    const known = this.#best
    this.#reseed()
    if (isSaved && this.#best.violation?.summary !== known.violation?.summary) this.#best = known
    this.#cutShort()
    do this.#simplifyFaults()
    while (this.#removeTwin())
    this.#removeSecret()
    return this.#best
  }

  #simplifyFaults(): void {
    for (let count = Infinity; this.#faults.length < count;) {
      count = this.#faults.length
      this.#deleteFaults()
      this.#mergeFaults()
      if (this.#faults.length < count) continue
      for (let index = count - 1; index >= 0; index--) this.#narrow(index)
      this.#deleteFaults()
    }
  }

  /** Keeps the changed scenario if it is a fair attack and still fails. A deadlock must not become mere slowness. */
  #attempt(change: Partial<Scenario>, base = this.#best.scenario): boolean {
    const { protocol } = this
    const scenario = { ...base, ...change }
    const key = JSON.stringify(scenario)
    if (key === JSON.stringify(this.#best.scenario)) return true
    if (this.isExhausted || this.#tried.has(key) || !fitsProtocol(scenario, protocol.settings, this.attacks))
      return false
    const before = protocol.work
    const maxSteps = OVERRUN.factor * this.#best.steps.length + OVERRUN.steps
    const allowed = OVERRUN.work * maxSteps * this.#workPerStep
    protocol.limit = { work: before + allowed, exhausted: { ...invalid('Too costly to shrink.'), code: 'timeout' } }
    const run = runScenario(protocol, scenario)
    protocol.limit = null
    this.#steps += Math.min(run.steps.length, maxSteps)
    this.#work += protocol.work - before
    const stillFails =
      run.steps.length <= maxSteps &&
      failureOf(run) === failureOf(this.#best) &&
      (isDeadlock(run) || !isDeadlock(this.#best))
    if (stillFails) this.#best = run
    else this.#tried.add(key)
    this.reportProgress()
    return stillFails
  }

  #substitute(index: number, fault: Fault): boolean {
    return this.#attempt({ faults: this.#faults.with(index, fault) })
  }

  #replace(index: number, change: Partial<Fault>): boolean {
    return this.#substitute(index, { ...this.#faults[index]!, ...change } as Fault)
  }

  #affectedBy(fault: Fault): TracedMessage[] {
    return this.#best.messages.filter(message =>
      affects(fault, message, this.protocol.settings.nodes + this.#best.scenario.twins.length)
    )
  }

  #removeSecret(): void {
    const { secret: _, ...plain } = this.#best.scenario
    this.#attempt({}, plain)
  }

  /** Faults often only provide an order of events that other latencies and timers bring about by themselves. */
  #reseed(): void {
    const lastStep = this.#steps + RESEEDING.steps
    // Half of the even seeds let messages overtake each other on one link.
    for (let count = 0; count < RESEEDING.seeds && this.#faults.length > 0 && this.#steps < lastStep; count++)
      this.#attempt({ seed: count === 0 ? this.#best.scenario.seed : 2 * count, faults: [] })
  }

  /** Ends all faults by the earliest time at which the run still fails. */
  #cutShort(): void {
    const faults = this.#faults
    const cut = (fault: Fault, end: number): Fault => {
      const limit = (time: number | null): number | null => time && Math.min(time, Math.max(end, fault.at + 1))
      const release = 'releaseAt' in fault && { releaseAt: limit(fault.releaseAt) }
      return { ...fault, until: limit(fault.until), ...release } as Fault
    }
    const ends = timesAfter(0, this.#best.stableAt).filter(end => end >= LONG_MS)
    this.#bisect(ends, end => this.#attempt({ faults: faults.map(fault => cut(fault, end)) }))
  }

  #deleteFaults(): void {
    const used = this.#faults.filter(fault =>
      isOnMessages(fault) ? this.#affectedBy(fault).length > 0 : fault.at <= this.#best.endedAt
    )
    if (used.length < this.#faults.length) this.#attempt({ faults: used })
    for (let size = Math.max(1, this.#faults.length >> 2); size >= 1; size >>= 1)
      for (let end = this.#faults.length; end > 0; end -= size)
        this.#attempt({ faults: this.#faults.filter((_, index) => index < end - size || index >= end) })
  }

  /** Replaces two faults by one that lasts as long as both, or covers the messages of both. */
  #mergeFaults(): void {
    for (let second = this.#faults.length - 1; second > 0; second--)
      for (let first = second - 1; first >= Math.max(0, second - 3); first--) {
        const others = this.#faults.toSpliced(second, 1)
        const options = mergers(this.#faults[first]!, this.#faults[second]!)
        if (options.some(merged => this.#attempt({ faults: others.with(first, merged) }))) break
      }
  }

  /** Spares as many single messages as possible: by time, by sender, by receiver and by type. */
  #narrow(index: number): void {
    const current = (): Fault => this.#faults[index]!
    const fault = current()
    const descriptor = descriptorOf(fault)
    if (descriptor.substitutes?.(fault).some(each => this.#substitute(index, each))) return this.#narrow(index)
    if (fault.kind === 'mutate') fault.from.some(instance => this.#replace(index, { from: [instance] }))
    this.#bisect(this.#momentsOf(current()), time => this.#replace(index, { until: time + 1 }))
    // The network counts as stable from the start of a fault without an end, so that start stays early.
    if (current().until !== null) this.#bisect(this.#momentsOf(current()).reverse(), at => this.#replace(index, { at }))
    this.#bisect(descriptor.weaker?.(current()) ?? [], change => this.#replace(index, change))
    if (!('to' in fault)) return this.#focus(index)
    for (const end of ['from', 'to'] as const) {
      const members = (): number[] => distinct(this.#affectedBy(current()).map(message => message[end]))
      for (const member of members())
        if (members().length > 1) this.#replace(index, { [end]: members().filter(each => each !== member) })
    }
    this.#focus(index)
  }

  /** The times at which a fault can have an effect. A crash has its effect at once. */
  #momentsOf(fault: Fault): number[] {
    if (isOnMessages(fault) || fault.kind === 'crash') return distinct(this.#affectedBy(fault).map(each => each.sentAt))
    const steps = this.#best.steps.filter(({ instance }) => 'node' in fault || fault.from.includes(instance))
    return distinct(steps.map(({ at }) => at)).filter(at => at >= fault.at && at < (fault.until ?? Infinity))
  }

  /** Restates a fault as the smallest filter for the messages that it affects, if they have one type. */
  #focus(index: number): void {
    const fault = this.#faults[index]!
    const affected = this.#affectedBy(fault)
    if (affected.length === 0) return
    const type = affected.every(message => message.type === affected[0]!.type) ? affected[0]!.type : null
    const from = distinct(affected.map(message => message.from))
    const to = distinct(affected.map(message => message.to))
    if (fault.kind !== 'partition') return void this.#replace(index, { type, from, to })
    if (type === null || from.some(each => to.includes(each))) return
    const { at, until, releaseAt } = fault
    if (this.#substitute(index, { kind: 'hold', at, until, type, from, to, releaseAt })) this.#narrow(index)
  }

  /** Applies the first option that works, which is often the very first. It assumes that all later ones work too. */
  #bisect<Option>(options: Option[], apply: (option: Option) => boolean): void {
    if (options.length === 0 || apply(options[0]!)) return
    let low = 1
    let high = options.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (apply(options[middle]!)) high = middle
      else low = middle + 1
    }
  }

  /** Makes one Byzantine node honest, if the failure does not need it. */
  #removeTwin(): boolean {
    const { twins } = this.#best.scenario
    const { nodes } = this.protocol.settings
    return twins.some((_, index) => {
      const twin = nodes + index
      const others = (instances: number[]): number[] =>
        instances.filter(each => each !== twin).map(each => (each > twin ? each - 1 : each))
      // A fault that concerned only the twin goes with it.
      const faults = this.#faults.flatMap((fault): Fault[] => {
        if ('node' in fault) return [fault]
        if (fault.kind === 'partition') {
          const side = others(fault.side)
          return side.length > 0 && side.length < nodes + twins.length - 1 ? [{ ...fault, side }] : []
        }
        const kept = { ...fault, from: others(fault.from), ...('to' in fault && { to: others(fault.to) }) }
        return kept.from.length === 0 || kept.to?.length === 0 ? [] : [kept]
      })
      return this.#attempt({ twins: twins.toSpliced(index, 1), faults })
    })
  }
}

function mergers(a: Fault, b: Fault): Fault[] {
  if (!('releaseAt' in a && 'releaseAt' in b) || a.until === null || b.until === null) return []
  const until = Math.max(a.until, b.until)
  const releaseAt = a.releaseAt === null || b.releaseAt === null ? null : Math.max(a.releaseAt, b.releaseAt)
  const period = { at: Math.min(a.at, b.at), until, releaseAt }
  const stretched = [a, b].map(fault => ({ ...fault, ...period }))
  if (a.kind === 'partition' || b.kind === 'partition') return stretched.filter(fault => fault.kind === 'partition')
  const from = distinct([...a.from, ...b.from])
  const to = distinct([...a.to, ...b.to])
  return [{ kind: 'hold', ...period, type: a.type === b.type ? a.type : null, from, to }]
}
