/** Chooses the runs of a search: one without faults, one without each node, then new attacks and continuations of earlier ones. */
import { WORKBENCH_LIMITS, type Attack, type TracedMessage } from '#shared/workbench/workbench'
import { Random } from '#sim/engine/random'
import { hashPair } from './network.ts'
import type { Protocol } from './protocol.ts'
import { runScenario, type RunResult } from './run.ts'
import { failureOf } from './shrink.ts'
import { Attacker } from './attacks/attacker.ts'
import type { RandomNemesis } from './attacks/nemesis.ts'
import { Novelty } from './attacks/novelty.ts'
import { prefixAtDecision, prefixAtNewType, type Prefix } from './attacks/prefix.ts'
import { MAX_TYPES, roundKeyOf } from './attacks/rounds.ts'
import type { Observations } from './attacks/style.ts'

/**
 * How often a run continues an earlier one, in permille: from a recent decision, or from a rare
 * step. In a log, the nemesis also attacks every decision as it happens.
 */
const CONTINUE_CHANCE = {
  value: { recent: 630, rare: 100 },
  log: { recent: 80, rare: 450 },
  store: { recent: 0, rare: 350 }
}
/** The number of recent prefixes kept, of each kind. */
const PREFIXES_KEPT = 8
/** No run continues from later than this after the first decision, times its stretch, so that runs stay short. */
const LATEST_PREFIX_MS = 7000
/** Nor does one continue a run with more steps than this. */
const MAX_PREFIX_STEPS = 5000

/** Every so many runs, the next node is cut off from the start for days, until each has had its turn. */
const CUT_OFF_EVERY = 50
/** A search begins with this many runs without very long faults, so that a simple bug gets a short counterexample. */
const SHORT_RUNS = 150
/** The share of a search's work that may go into runs with very long faults. */
const LONG_SHARE = 0.15

export class Search {
  readonly protocol: Protocol
  readonly attacks: readonly Attack[]
  readonly seed: number
  readonly #random: Random
  readonly #observations: Observations = {
    firstDecisionAt: 0,
    longestTimerMs: 0,
    longestRecoveryMs: 0,
    canAffordLongRun: false,
    types: new Set(),
    proposals: [],
    roundKey: ''
  }
  readonly #prefixes = new Map<string, Prefix[]>()
  readonly #novelty: Novelty
  readonly #attacker: Attacker
  #runs = 0
  #longWork = 0

  constructor(protocol: Protocol, attacks: readonly Attack[], seed: number) {
    this.protocol = protocol
    this.attacks = attacks
    this.seed = seed
    this.#random = new Random(hashPair(seed, 0))
    this.#novelty = new Novelty(this.#random, attacks)
    this.#attacker = new Attacker(protocol, attacks, this.#observations, this.#random)
  }

  /** Makes one run, and returns it if it failed. */
  next(): RunResult | null {
    const index = this.#runs++
    if (index === 0) return this.#runWithoutFaults()
    const simple = this.#simpleAttack(index)
    const prefix = simple === null ? this.#choosePrefix() : null
    const nemesis = simple ?? (prefix === null ? this.#attacker.fromStart() : this.#attacker.from(prefix))
    const workBefore = this.protocol.work
    const run = runScenario(this.protocol, nemesis.plan.scenario, { nemesis })
    if (nemesis.style.isLong || run.stableAt > 2 * nemesis.stopsAt + WORKBENCH_LIMITS.terminationMs / 2)
      this.#longWork += this.protocol.work - workBefore
    this.#observations.canAffordLongRun = index >= SHORT_RUNS && this.#longWork <= LONG_SHARE * this.protocol.work
    if (failureOf(run) === null) {
      this.#learnFrom(run, nemesis, prefix)
      return null
    }
    return run
  }

  /** The attacks that every search makes on every node, because chance could miss them. */
  #simpleAttack(index: number): RandomNemesis | null {
    const { nodes, goal } = this.protocol.settings
    if (index <= nodes) return this.attacks.includes('crash') ? this.#attacker.withoutNode(index - 1, 'crash') : null
    const turn = (goal === 'value' ? index : index - SHORT_RUNS) / CUT_OFF_EVERY
    const isAffordable = goal === 'value' || this.#observations.canAffordLongRun
    return Number.isInteger(turn) && turn >= 1 && turn <= nodes && isAffordable
      ? this.#attacker.withoutNode(turn - 1, 'cut')
      : null
  }

  #runWithoutFaults(): RunResult | null {
    // With plain values, a protocol could recognise this run and mislead the search about its timing.
    const secret = this.#random.uint32()
    const run = runScenario(this.protocol, { seed: this.seed, twins: [], faults: [], secret })
    const { steps, operations } = run
    const firstAnswer = steps[operations.find(({ endStep }) => endStep !== null)?.endStep ?? -1]
    this.#observations.firstDecisionAt = (firstAnswer ?? steps.find(step => step.decisions.length > 0))?.at ?? 0
    this.#observations.longestTimerMs = steps
      .flatMap(step => step.timers.map(({ ms }) => ms ?? 0))
      .reduce((longest, ms) => Math.max(longest, Math.min(ms, WORKBENCH_LIMITS.terminationMs)), 0)
    this.#observations.proposals = proposalTypes(run)
    this.#observeTypes(run)
    return failureOf(run) === null ? null : run
  }

  #observeTypes({ messages }: RunResult): void {
    const { types } = this.#observations
    const known = types.size
    for (const { type } of messages) if (types.size < MAX_TYPES) types.add(type)
    if (types.size > known) this.#observations.roundKey = roundKeyOf(messages)
  }

  #learnFrom(run: RunResult, { style, plan }: RandomNemesis, prefix: Prefix | null): void {
    // Mutated code proves nothing about the honest nodes but their agreement.
    if (run.scenario.faults.some(({ kind }) => kind === 'mutate')) return
    const observations = this.#observations
    const latest = observations.firstDecisionAt + style.stretch * LATEST_PREFIX_MS
    this.#observeTypes(run)
    // Longer faults make timeouts grow, which must not make the faults longer still.
    if (style.stretch === 1 && run.stableAt < latest)
      observations.longestRecoveryMs = Math.min(
        WORKBENCH_LIMITS.terminationMs,
        Math.max(observations.longestRecoveryMs, run.endedAt - run.stableAt)
      )
    if (style.isLong || run.steps.length > MAX_PREFIX_STEPS || run.stableAt > 2 * latest) return
    this.#novelty.add(run, { from: prefix === null ? 0 : prefix.at + 1, to: latest }, style)
    const hasEndlessFault = run.scenario.faults.some(fault => fault.kind !== 'crash' && fault.until === null)
    if (!plan.canHold || hasEndlessFault || prefix?.isDecision === true || prefix?.style !== undefined) return
    const keep = (kind: string, kept: Prefix | null): void => {
      if (kept !== null && kept.at < latest)
        this.#prefixes.set(kind, [...(this.#prefixes.get(kind) ?? []), kept].slice(-PREFIXES_KEPT))
    }
    const decision = prefixAtDecision(run, plan.settings)
    if (prefix === null) keep(decision?.isContested ? 'contested decision' : 'decision', decision)
    else if (decision?.isContested) keep('second stage', decision)
    if (prefix === null && plan.settings.goal === 'value') keep('first stage', prefixAtNewType(run, this.#random))
  }

  #choosePrefix(): Prefix | null {
    const random = this.#random
    const { recent, rare } = CONTINUE_CHANCE[this.protocol.settings.goal]
    const drawn = random.below(1000)
    if (drawn < rare) return this.#novelty.choose()
    const groups = [...this.#prefixes.values()]
    return drawn < rare + recent && groups.length > 0 ? random.pick(random.pick(groups)) : null
  }
}

/**
 * Returns the types of message in which the decided values first appear. A store need not decide, so
 * there it is the message in which a written value is first sent to several nodes.
 */
function proposalTypes({ steps, messages, operations }: RunResult): string[] {
  const decided = new Set(steps.flatMap(({ decisions }) => decisions.map(({ value }) => value ?? '')))
  const written = operations.flatMap(({ op, value }) => (op === 'get' ? [] : [value!]))
  const isBroadcast = ({ type, sentInStep }: TracedMessage, index: number): boolean =>
    messages[index + 1]?.type === type && messages[index + 1]!.sentInStep === sentInStep
  const carriers = operations.length === 0 ? messages : messages.filter(isBroadcast)
  return (operations.length === 0 ? [...decided] : written)
    .slice(0, MAX_TYPES)
    .flatMap(value => carriers.find(({ text }) => text.includes(value))?.type ?? [])
}
