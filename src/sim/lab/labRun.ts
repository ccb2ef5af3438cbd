/**
 * One lab run: real nodes in a simulation that a lab script describes. A run only moves forward,
 * and a changed script needs a new run.
 */
import type { LabAction, LabViolation, LabPiece, LabRoom, LabScript, ByzantineBehaviour } from '#shared/lab/lab'
import {
  MIN_LAB_NODES,
  MIN_PACE_MS,
  MAX_LAB_ACTIONS,
  MAX_LAB_NODES,
  MAX_PACE_MS,
  DEFAULT_PACE_MS,
  LAB_RULES_VERSION
} from '#shared/lab/lab'
import { nameAt } from '#agent/names'
import { FAMILIES, familyModule, parametersOf } from '#core/families/registry'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { Genesis } from '#core/schema'
import { RULES_VERSION, STATE_VERSION } from '#core/state/version'
import type { Fault } from '../faults/faultPlan.ts'
import { NO_AUTHORITY, createScenario } from '../engine/scenario.ts'
import type { AdversaryKind, Scenario } from '../engine/scenario.ts'
import { labModesOf } from './labModes.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import type { SimObserver, SimPlatform } from '../engine/simulation.ts'
import { Violation } from '../checkers/violation.ts'
import { digestOf } from './digest.ts'
import { newsIn } from './fetchedNews.ts'
import { LabInterceptor } from './labInterceptor.ts'
import type { CustomRulesRunner } from './customRules.ts'
import { LabRecorder } from './labRecorder.ts'

/**
 * The timing of every lab run. Slots are short, and latencies are long enough for the user to see
 * messages in flight.
 */
export const TIMING = { slotMs: 1200, latencyMs: [30, 120] } as const
/** A time after the end of every run, used for actions that never end. */
const NEVER_MS = 1_000_000_000

/** The `quiet` behaviour needs no adversary, because the interceptor drops the node's messages. */
const ADVERSARY_OF_BEHAVIOUR: Record<Exclude<ByzantineBehaviour, 'quiet'>, AdversaryKind> = {
  two: 'equivocate',
  height: 'height'
}

export const isIntegerInRange = (value: number, min: number, max: number): boolean =>
  Number.isInteger(value) && value >= min && value <= max

/**
 * @returns the reason why the action is invalid in a run with `nodes` nodes, or null if it is valid
 */
function validateAction(action: LabAction, nodes: number): string | null {
  const isNode = (node: number): boolean => isIntegerInRange(node, 0, nodes - 1)
  const isTime = (time: number): boolean => isIntegerInRange(time, 0, NEVER_MS)
  if ('message' in action) {
    const { from, to, height, nth } = action.message
    if (
      !isNode(from) ||
      !isNode(to) ||
      from === to ||
      !isIntegerInRange(height, 1, NEVER_MS) ||
      !isIntegerInRange(nth, 0, 255)
    )
      return 'there is no such message'
    return action.do === 'late' && !isTime(action.ms) ? 'a delay must be a whole number of milliseconds' : null
  }
  if (
    !isTime(action.at) ||
    ('until' in action && action.until !== null && (!isTime(action.until) || action.until < action.at))
  )
    return 'times must be whole milliseconds, and the end must not be before the start'
  if (action.do === 'split')
    return action.left.length > 0 && action.left.length < nodes && action.left.every(isNode)
      ? null
      : 'each side of a partition needs at least one of the run’s nodes'
  return isNode(action.node) ? null : 'there is no such node'
}

/**
 * Checks the parts of a script that every protocol shares.
 * @returns the reason why they are invalid, or null if they are valid
 */
export function validateNetwork({ seed, nodes, acts }: Pick<LabScript, 'seed' | 'nodes' | 'acts'>): string | null {
  if (!isIntegerInRange(nodes, MIN_LAB_NODES, MAX_LAB_NODES))
    return `a run must have ${MIN_LAB_NODES} to ${MAX_LAB_NODES} nodes`
  if (!isIntegerInRange(seed, 0, 0xffff_ffff)) return 'the seed must be a whole number from 0 to 4294967295'
  if (acts.length > MAX_LAB_ACTIONS) return `a run can have at most ${MAX_LAB_ACTIONS} actions`
  for (const [i, action] of acts.entries()) {
    const reason = validateAction(action, nodes)
    if (reason !== null) return `action ${i + 1}: ${reason}`
  }
  return null
}

/** Returns the nodes that have started to equivocate by the given time. */
const equivocatorsAt = (actions: readonly LabAction[], at: number): number[] =>
  actions.flatMap(action => (action.do === 'lie' && action.how === 'two' && action.at <= at ? [action.node] : []))

function faultsOf(action: LabAction, actions: readonly LabAction[]): Fault[] {
  if ('message' in action) return []
  const { at } = action
  if (action.do === 'lie')
    return action.how === 'quiet'
      ? []
      : [{ kind: 'liar', node: action.node, lie: ADVERSARY_OF_BEHAVIOUR[action.how], at }]
  const until = action.until ?? NEVER_MS
  switch (action.do) {
    case 'off':
      return [{ kind: 'crash', node: action.node, writes: 'kept', at, until }]
    case 'forget':
      return [{ kind: 'wipe', node: action.node, backup: false, at, until }]
    case 'slow':
      return [{ kind: 'slow', node: action.node, ms: action.ms, at, until }]
    case 'split':
      return [{ kind: 'partition', left: action.left, both: equivocatorsAt(actions, at), oneWay: false, at, until }]
  }
}

/** @returns the scenario, or a `bad-run` failure with the reason if the script is invalid */
export function scenarioOfScript({
  family,
  mode,
  seed,
  nodes,
  acts: actions,
  pace = DEFAULT_PACE_MS,
  rulesVersion = LAB_RULES_VERSION
}: LabScript): Result<Scenario> {
  if (!isIntegerInRange(rulesVersion, STATE_VERSION, RULES_VERSION))
    return fail(
      'bad-run',
      `it has rules ${rulesVersion}, but this release knows only rules ${STATE_VERSION} to ${RULES_VERSION}`
    )
  const module = familyModule(family)
  const modeIndex = mode === null ? 0 : (module?.modes.indexOf(mode) ?? -1)
  if (module?.modes[modeIndex] === undefined)
    return fail('bad-run', `there is no family ${[family, mode].join(' ').trim()}`)
  if (!labModesOf(module).includes(module.modes[modeIndex]))
    return fail('bad-run', 'the lab has no backing, because its nodes neither ally nor react')
  const reason = validateNetwork({ seed, nodes, acts: actions })
  if (reason !== null) return fail('bad-run', reason)
  if (!isIntegerInRange(pace, MIN_PACE_MS, MAX_PACE_MS))
    return fail('bad-run', `the block interval must be ${MIN_PACE_MS / 1000} to ${MAX_PACE_MS / 1000} seconds`)
  return ok(
    createScenario('fault-free', {
      ...NO_AUTHORITY,
      ...TIMING,
      blockIntervalMs: pace,
      // Storage latency is constant. The only randomness left is that of each message, which is
      // derived from the message's identity.
      diskMs: [3, 3],
      rules: rulesVersion,
      family,
      mode: modeIndex,
      seed,
      nodes,
      byzantine: 0,
      virtualMs: Infinity,
      transfersPerMinute: 0,
      socialPerMinute: 0,
      plots: family === 'spacetime'
    })
  )
}

/** Adds the custom `rank` and `taste` functions to a scenario, if the run uses them. */
function withCustomRules(scenario: Scenario, customRules: CustomRulesRunner, names: readonly string[]): Scenario {
  return {
    ...scenario,
    genesis: signers => {
      customRules.setNodes(signers.map(({ publicKey }, node) => ({ publicKey, name: names[node] || nameAt(node) })))
      return scenario.genesis?.(signers) ?? {}
    },
    ...(customRules.has('rank')
      ? {
          familyOf: (genesis: Genesis) => {
            const family = customRules.family(genesis.config, genesis)
            return () => family
          }
        }
      : {}),
    ...(customRules.has('taste')
      ? {
          mutant: {
            name: 'own',
            breaks: 'nothing: it only delays votes (R8)',
            finds: [],
            taste: (node, header) => customRules.taste(node, header)
          }
        }
      : {})
  }
}

export class LabRun {
  readonly scenario: Scenario
  readonly script: LabScript
  readonly customRules: CustomRulesRunner | null
  readonly simulation: Simulation
  readonly about: LabRoom
  readonly #recorder: LabRecorder
  #firstViolation: LabViolation | null = null
  /**
   * Set when a violation has aborted the simulation, after which further results would be
   * meaningless.
   */
  #hasHalted = false

  constructor(
    scenario: Scenario,
    script: LabScript,
    platform: SimPlatform,
    customRules: CustomRulesRunner | null = null
  ) {
    this.scenario = scenario
    this.script = script
    this.customRules = customRules
    const { nodes, seed, latencyMs, blockIntervalMs, mode } = scenario
    const silent = script.acts.filter(action => action.do === 'lie' && action.how === 'quiet')
    const interceptor = new LabInterceptor(seed, nodes, script.acts, sent => {
      const { from, to } = sent.name
      const isOff = !this.simulation.nodes[to]!.online
      this.#recorder.recordMessage(
        sent,
        isOff ? 'off' : this.simulation.network.isPartitioned(from, to) ? 'cut' : 'lost'
      )
    })
    interceptor.isQuiet = (node, now) =>
      silent.some(action => 'node' in action && action.node === node && now >= SIM_EPOCH_MS + action.at)
    if (customRules !== null) {
      interceptor.tamper = customRules.has('lie')
        ? (from, to, message) => customRules.tamper(from, to, message, this.simulation.rules.networkId)
        : null
      interceptor.hasWithheld = node => customRules.hasWithheld(node)
    }
    this.simulation = new Simulation(
      customRules === null ? scenario : withCustomRules(scenario, customRules, script.own?.names ?? []),
      // The lab shows and counts every proposal, whatever the number of nodes.
      { ...platform, interceptor, announcesAll: () => true },
      this.#observer(),
      script.acts.flatMap(action => faultsOf(action, script.acts))
    )
    if (customRules !== null) customRules.now = () => this.simulation.now - SIM_EPOCH_MS
    this.#recorder = new LabRecorder(this.simulation.rules.networkId, SIM_EPOCH_MS, latencyMs[1])
    const quorum = Math.floor((2 * nodes) / 3) + 1
    const rules = { family: scenario.family, mode: familyModule(scenario.family)!.modes[mode]! }
    const families = FAMILIES.map(module => ({
      name: module.name,
      modes: labModesOf(module),
      parameters: parametersOf(module, module.defaultConfig(0))
    }))
    this.about = {
      rules,
      families,
      names: this.simulation.nodes.map(({ name }) => name),
      quorum,
      intervalMs: blockIntervalMs,
      wayMs: latencyMs[1]
    }
  }

  #observer(): SimObserver {
    return {
      event: (node, event, now) => {
        if (event.kind === 'notarised') this.#recorder.recordEvent('proved', node, event.height, event.hash, now)
        if (event.kind === 'final') this.#recorder.recordEvent('final', node, event.height, event.hash, now)
        if (event.kind === 'evidence') {
          const offender = this.simulation.indexOfKey(event.proposer)
          this.#recorder.recordEvent('evidence', node, event.height, event.hash, now, offender)
        }
      },
      replied: (peer, to, reply) => {
        if (reply.kind !== 'roundsReply') return
        const { nodes, rules, now } = this.simulation
        for (const { kind, hash, signer } of newsIn(reply.value, nodes[to]!.core, rules.networkId))
          this.#recorder.recordFetch({ kind, from: this.simulation.indexOfKey(signer), peer, to }, hash, now)
      },
      violation: violation => this.#recordViolation(violation)
    }
  }

  #recordViolation({ invariant, message }: Violation): void {
    // The best-ranked block must win only if it is delivered, and the checker cannot see that the
    // lab has dropped, delayed or corrupted a message.
    if (invariant === 'R1' && (this.script.acts.length > 0 || this.customRules?.has('lie') === true)) return
    this.#firstViolation ??= { at: this.simulation.now - SIM_EPOCH_MS, isFork: invariant === 'S1', text: message }
  }

  /**
   * Advances the run to `until`, in virtual ms since the start, and returns what was recorded since
   * the last call.
   */
  play(until: number): LabPiece {
    try {
      if (!this.#hasHalted) this.simulation.runUntil(SIM_EPOCH_MS + until)
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      this.#hasHalted = true
      this.#recordViolation(error)
    }
    const scriptError = this.customRules?.firstError ?? null
    return {
      until,
      ...this.#recorder.drain(),
      digest: digestOf(this.simulation.result().logHash),
      broken: this.#firstViolation,
      scriptError
    }
  }
}
