/**
 * One lab run: real nodes in a simulation that a lab script describes. A run only moves forward,
 * and a changed script needs a new run.
 */
import type { Act, Broken, LabPiece, LabRoom, LabScript, Lie } from '../../bridge/lab'
import { LEAST_NODES, LEAST_PACE_MS, MOST_ACTS, MOST_NODES, MOST_PACE_MS, PACE_MS } from '../../bridge/lab'
import { nameAt } from '../../agent/names'
import { FAMILIES, familyModule, parametersOf } from '../../core/families/registry'
import { fail, ok } from '../../core/result'
import type { Result } from '../../core/result'
import type { Genesis } from '../../core/schema'
import type { Fault } from '../faultPlan'
import { CALM, NO_AUTHORITY, STANDARD } from '../scenario'
import type { LiarKind, Scenario } from '../scenario'
import { SIM_EPOCH_MS, Simulation } from '../simulation'
import type { SimObserver, SimPlatform } from '../simulation'
import { Violation } from '../violation'
import { digestOf } from './digest'
import { LabHands } from './hands'
import type { OwnRules } from './ownRules'
import { Recorder } from './recorder'

/**
 * Slots are as short as in a fast room, and latencies are long enough to see messages in flight.
 */
const PACE = { slotMs: 1200, latencyMs: [30, 120] } as const
/**
 * The rules version is pinned so that a shared link keeps showing the same run when new rooms get
 * newer rules.
 */
const LINKED_RULES = 5
/** A time after the end of every run, used for actions that never end. */
const NEVER = 1_000_000_000

/** The `quiet` behaviour needs no adversary, because the interceptor drops the node's messages. */
const LIARS: Record<Exclude<Lie, 'quiet'>, LiarKind> = { two: 'equivocate', height: 'height' }

const isWhole = (value: number, least: number, most: number): boolean => Number.isInteger(value) && value >= least && value <= most

/**
 * @returns the reason why the action is invalid in a run with `nodes` nodes, or null if it is valid
 */
function wrong(act: Act, nodes: number): string | null {
  const isNode = (node: number): boolean => isWhole(node, 0, nodes - 1)
  const isTime = (time: number): boolean => isWhole(time, 0, NEVER)
  if ('message' in act) {
    const { from, to, height, nth } = act.message
    if (!isNode(from) || !isNode(to) || from === to || !isWhole(height, 1, NEVER) || !isWhole(nth, 0, 255)) return 'there is no such message'
    return act.do === 'late' && !isTime(act.ms) ? 'a delay must be a whole number of milliseconds' : null
  }
  if (!isTime(act.at) || ('until' in act && act.until !== null && (!isTime(act.until) || act.until < act.at)))
    return 'times must be whole milliseconds, and the end must not be before the start'
  if (act.do === 'split') return act.left.length > 0 && act.left.length < nodes && act.left.every(isNode) ? null : 'each side of a partition needs at least one of the run’s nodes'
  return isNode(act.node) ? null : 'there is no such node'
}

/** Returns the nodes that have started to equivocate by the given time. */
const twoFaced = (acts: readonly Act[], at: number): number[] => acts.flatMap(act => (act.do === 'lie' && act.how === 'two' && act.at <= at ? [act.node] : []))

function faultOf(act: Act, acts: readonly Act[]): Fault[] {
  if ('message' in act) return []
  const { at } = act
  if (act.do === 'lie') return act.how === 'quiet' ? [] : [{ kind: 'liar', node: act.node, lie: LIARS[act.how], at }]
  const until = act.until ?? NEVER
  switch (act.do) {
    case 'off':
      return [{ kind: 'crash', node: act.node, writes: 'kept', at, until }]
    case 'forget':
      return [{ kind: 'wipe', node: act.node, backup: false, at, until }]
    case 'slow':
      return [{ kind: 'slow', node: act.node, ms: act.ms, at, until }]
    case 'split':
      return [{ kind: 'partition', left: act.left, both: twoFaced(acts, at), oneWay: false, at, until }]
  }
}

/** @returns the scenario, or a `bad-run` failure with the reason if the script is invalid */
export function scenarioOf({ family, mode, seed, nodes, acts, pace = PACE_MS }: LabScript): Result<Scenario> {
  const module = familyModule(family)
  const number = mode === null ? 0 : (module?.modes.indexOf(mode) ?? -1)
  if (module?.modes[number] === undefined) return fail('bad-run', `there is no family ${[family, mode].join(' ').trim()}`)
  if (!isWhole(nodes, LEAST_NODES, MOST_NODES)) return fail('bad-run', `a run must have ${LEAST_NODES} to ${MOST_NODES} nodes`)
  if (!isWhole(seed, 0, 0xffff_ffff)) return fail('bad-run', 'the seed must be a whole number from 0 to 4294967295')
  if (!isWhole(pace, LEAST_PACE_MS, MOST_PACE_MS)) return fail('bad-run', `the block interval must be ${LEAST_PACE_MS / 1000} to ${MOST_PACE_MS / 1000} seconds`)
  if (acts.length > MOST_ACTS) return fail('bad-run', `a run can have at most ${MOST_ACTS} actions`)
  for (const [i, act] of acts.entries()) {
    const reason = wrong(act, nodes)
    if (reason !== null) return fail('bad-run', `action ${i + 1}: ${reason}`)
  }
  return ok({
    ...STANDARD,
    ...CALM,
    ...NO_AUTHORITY,
    ...PACE,
    blockIntervalMs: pace,
    // Storage latency is constant, so that all randomness depends only on message names.
    diskMs: [3, 3],
    rules: LINKED_RULES,
    family,
    mode: number,
    seed,
    nodes,
    byzantine: 0,
    virtualMs: Infinity,
    transfersPerMinute: 0,
    socialPerMinute: 0,
    plots: family === 'spacetime'
  })
}

/** Adds the custom `rank` and `taste` functions to a scenario, if the run uses them. */
function withOwn(scenario: Scenario, own: OwnRules, names: readonly string[]): Scenario {
  return {
    ...scenario,
    genesis: signers => {
      own.seat(signers.map(({ publicKey }, node) => ({ publicKey, name: names[node] || nameAt(node) })))
      return scenario.genesis?.(signers) ?? {}
    },
    ...(own.has('rank')
      ? {
          familyOf: (genesis: Genesis) => {
            const family = own.family(genesis.config, genesis)
            return () => family
          }
        }
      : {}),
    ...(own.has('taste')
      ? { mutant: { name: 'own', breaks: 'nothing: it only delays votes (R8)', finds: [], taste: (node, header) => own.taste(node, header) } }
      : {})
  }
}

export class LabRun {
  readonly simulation: Simulation
  readonly about: LabRoom
  readonly #recorder: Recorder
  #broken: Broken | null = null
  /**
   * Set when a violation has aborted the simulation, after which further results would be
   * meaningless.
   */
  #isOver = false

  constructor(
    readonly scenario: Scenario,
    readonly script: LabScript,
    platform: SimPlatform,
    readonly own: OwnRules | null = null
  ) {
    const { nodes, seed, latencyMs, blockIntervalMs, mode } = scenario
    const silent = script.acts.filter(act => act.do === 'lie' && act.how === 'quiet')
    const hands = new LabHands(seed, nodes, script.acts, sent => {
      const { from, to } = sent.name
      const isOff = !this.simulation.nodes[to]!.online
      this.#recorder.sent(sent, isOff ? 'off' : this.simulation.network.isCut(from, to) ? 'cut' : 'lost')
    })
    hands.isQuiet = (node, now) => silent.some(act => 'node' in act && act.node === node && now >= SIM_EPOCH_MS + act.at)
    if (own !== null) {
      hands.lie = own.has('lie') ? (from, to, message) => own.lie(from, to, message, this.simulation.rules.networkId) : null
      hands.keepsSecrets = node => own.keepsSecrets(node)
    }
    this.simulation = new Simulation(
      own === null ? scenario : withOwn(scenario, own, script.own?.names ?? []),
      { ...platform, hands },
      this.#observer(),
      script.acts.flatMap(act => faultOf(act, script.acts))
    )
    if (own !== null) own.now = () => this.simulation.now - SIM_EPOCH_MS
    this.#recorder = new Recorder(this.simulation.rules.networkId, SIM_EPOCH_MS, latencyMs[1])
    const quorum = Math.floor((2 * nodes) / 3) + 1
    const rules = { family: scenario.family, mode: familyModule(scenario.family)!.modes[mode]! }
    const families = FAMILIES.map(module => ({ name: module.name, modes: [...module.modes], parameters: parametersOf(module, module.defaultConfig(0)) }))
    this.about = { rules, families, names: this.simulation.nodes.map(({ name }) => name), quorum, intervalMs: blockIntervalMs, wayMs: latencyMs[1] }
  }

  #observer(): SimObserver {
    return {
      event: (node, event, now) => {
        if (event.kind === 'notarised') this.#recorder.mark('proved', node, event.height, event.hash, now)
        if (event.kind === 'final' || event.kind === 'evidence') this.#recorder.mark(event.kind, node, event.height, event.hash, now)
      },
      violation: violation => this.#break(violation)
    }
  }

  #break({ invariant, message }: Violation): void {
    this.#broken ??= { at: this.simulation.now - SIM_EPOCH_MS, isFork: invariant === 'S1', text: message }
  }

  /**
   * Advances the run to `until`, in virtual ms since the start, and returns what was recorded since
   * the last call.
   */
  play(until: number): LabPiece {
    try {
      if (!this.#isOver) this.simulation.runUntil(SIM_EPOCH_MS + until)
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      this.#isOver = true
      this.#break(error)
    }
    return { until, ...this.#recorder.take(), digest: digestOf(this.simulation.result().logHash), broken: this.#broken, trouble: this.own?.trouble ?? null }
  }
}
