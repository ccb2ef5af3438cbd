/**
 * Runs one trial of a flawed or sound rule: a real simulation on a fault-free network with some
 * rules replaced, plus an observer that collects the results.
 */
import { toHex } from '#core/encoding/bytes'
import type { RankedRounds } from '#core/consensus/rankedRounds'
import type { Signer } from '#core/crypto/ed25519'
import type { Family } from '#core/families/family'
import { familyModule } from '#core/families/registry'
import { assert } from '#core/result'
import type { ChainConfig, Genesis } from '#core/schema'
import type { FaultPlan } from '../faults/faultPlan.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { FAULT_FREE, createScenario } from '../engine/scenario.ts'
import type { Mutant, Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS } from '../engine/simGenesis.ts'
import { Simulation } from '../engine/simulation.ts'
import type { TrialEnvironment } from './flawedRule.ts'
import { parallelFamily } from './plainFamily.ts'
import { Violation } from '../checkers/violation.ts'
import type { Invariant } from '../checkers/violation.ts'

/**
 * The participants of a trial. Keys are indexed by node number, so that a rule can assign roles to
 * nodes.
 */
export interface TrialRoom {
  readonly signers: readonly Signer[]
  readonly genesis: Genesis
  /** Returns the node number, or -1 if the key is not a founder's. */
  indexOf(publicKey: Uint8Array): number
  /**
   * The consensus family on which a rule of the core protocol is tested. It is either a real family
   * or the minimal family with parallel proposals.
   */
  readonly baseFamily: Family
}

export interface TrialSetup {
  seed: number
  nodes: number
  /**
   * Ends the run as soon as two blocks are final at one height, because a node that receives the
   * conflicting block cannot continue.
   */
  endsAtFork?: boolean
  /** Creates the family that all nodes and the checkers use. */
  family: (config: ChainConfig, genesis: Genesis, room: TrialRoom) => Family
  /** Replaces the consensus rounds. Called once, when the keys are known. */
  rounds?: (room: TrialRoom) => typeof RankedRounds
  mutant?: Omit<Mutant, 'name' | 'breaks' | 'finds' | 'rounds'>
  scenario?: Partial<Scenario>
  /** An explicit fault plan, used instead of the plan derived from the scenario and seed. */
  plan?: FaultPlan
}

interface FinalEvent {
  node: number
  height: number
  hash: string
  /** The node number of the block's proposer. */
  proposer: number
  rank: number
  at: number
}

interface ProposalEvent {
  node: number
  height: number
  hash: string
}

/**
 * The text of the assertion that halts a node when a quorum finalises a block that conflicts with
 * its final chain. It must match the message in blockTree.ts.
 */
const FORK_ASSERTION_TEXT = 'finality moves forward along one branch'

/**
 * A running trial. Violations are collected instead of ending the run, to show how much damage a
 * flawed rule does.
 */
export class Trial {
  readonly simulation: Simulation
  readonly finals: FinalEvent[] = []
  readonly proposals: ProposalEvent[] = []
  readonly violations: Violation[] = []
  #room: TrialRoom | null = null
  /**
   * The number of nodes that halted because a quorum finalised a block that conflicts with their
   * final chain.
   */
  forkHalts = 0
  #ended = false

  constructor(setup: TrialSetup, { family: shipped, createObserver, ...platform }: TrialEnvironment) {
    const mutant: Mutant = { name: 'as-written', breaks: 'see src/sim/flawedRules', finds: [], ...setup.mutant }
    let signers: readonly Signer[] = []
    const scenario = createScenario('standard', {
      // A recovery checkpoint would hide the failure.
      recovery: 'none',
      // Use no faults, no transactions and exact clocks, so that only the rule can cause a failure.
      ...FAULT_FREE,
      transfersPerMinute: 0,
      socialPerMinute: 0,
      virtualMs: 0,
      ...(shipped === undefined ? {} : { family: shipped }),
      ...setup.scenario,
      seed: setup.seed,
      nodes: setup.nodes,
      byzantine: setup.scenario?.byzantine ?? 0,
      mutant,
      genesis: founders => {
        signers = founders
        return setup.scenario?.genesis?.(founders) ?? {}
      },
      familyOf: genesis => {
        this.#room = createTrialRoom(signers, genesis, shipped)
        mutant.rounds = setup.rounds?.(this.#room)
        const family = setup.family(genesis.config, genesis, this.room)
        return () => family
      }
    })
    let storedFork: Violation | null = null
    const observer = createObserver?.(() => this.simulation) ?? {}
    const report = (violation: Violation): void => {
      observer.violation?.(violation)
      this.violations.push(violation)
      if (setup.endsAtFork === true && violation.invariant === 'S1') throw violation
    }
    this.simulation = new Simulation(
      scenario,
      { vrf: MODEL_VRF, ...platform },
      {
        ...observer,
        violation: violation => {
          // The checkers see a checkpoint when it is written, but the authority shows it only afterwards.
          if (violation.invariant === 'S1' && this.simulation.nodes.some(({ core }) => core.rounds.isSuspended))
            storedFork ??= violation
          else report(violation)
        },
        event: (node, event, now) => {
          observer.event?.(node, event, now)
          if (event.kind === 'final') {
            const { height, hash, rank } = event
            this.finals.push({
              node,
              height,
              hash,
              rank,
              proposer: this.room.indexOf(event.proposer),
              at: now - SIM_EPOCH_MS
            })
            if (storedFork !== null && this.forkedHeights() > 0) {
              const fork = storedFork
              storedFork = null
              report(fork)
            }
          }
          if (event.kind === 'proposed' && !event.tentative)
            this.proposals.push({ node, height: event.height, hash: event.hash })
        }
      },
      setup.plan
    )
  }

  get room(): TrialRoom {
    assert(this.#room !== null, 'the room is not available until the simulation has created its genesis')
    return this.#room
  }

  /** @param until Virtual time since the start, in ms. */
  runUntil(until: number): this {
    if (this.#ended) return this
    try {
      this.simulation.runUntil(SIM_EPOCH_MS + until)
    } catch (error) {
      const isForkHalt = error instanceof Error && error.message.includes(FORK_ASSERTION_TEXT)
      if (!isForkHalt && !(error instanceof Violation)) throw error
      if (isForkHalt) this.forkHalts++
      this.#ended = true
    }
    return this
  }

  /**
   * Returns the message of the first violation.
   * @param preferred the invariant that the flaw is about. Its violation is chosen even if another came first.
   */
  violation(preferred?: Invariant): string | null {
    return (this.violations.find(({ invariant }) => invariant === preferred) ?? this.violations[0])?.message ?? null
  }

  /** Returns what a flawed rule's `run` reports. */
  result<M>(measurements: M, preferred?: Invariant): { measurements: M; violation: string | null } {
    return { measurements, violation: this.violation(preferred) }
  }

  /** Returns the final height of each node. */
  heights(): number[] {
    return this.simulation.nodes.map(node => node.core.tree.final.height)
  }

  topHeight(): number {
    return Math.max(...this.heights())
  }

  /** Counts the heights at which nodes finalised different blocks. */
  forkedHeights(): number {
    const hashes = new Map<number, Set<string>>()
    for (const { height, hash } of this.finals) hashes.set(height, (hashes.get(height) ?? new Set()).add(hash))
    return [...hashes.values()].filter(({ size }) => size > 1).length
  }

  /** Returns the fewest signatures in any finalisation certificate that a node still retains. */
  fewestVotes(): number {
    let fewest = this.simulation.nodes.length
    for (const { core } of this.simulation.nodes) {
      for (let height = 1; height <= core.tree.final.height; height++) {
        const certificate = core.rounds.peek(height)?.finalisation ?? null
        if (certificate !== null) fewest = Math.min(fewest, certificate.signatures.length)
      }
    }
    return fewest
  }

  /** Returns the final chain, taking each height from the first node that finalised it. */
  chain(): FinalEvent[] {
    const byHeight = new Map<number, FinalEvent>()
    for (const final of this.finals) if (!byHeight.has(final.height)) byHeight.set(final.height, final)
    return [...byHeight.values()].sort((a, b) => a.height - b.height)
  }

  /** Returns the percentage of final blocks that the node proposed. */
  shareOf(node: number): number {
    const chain = this.chain()
    return percent(chain.filter(({ proposer }) => proposer === node).length, chain.length)
  }

  /** Like `shareOf`, but counts only the heights after the node's first final block. */
  shareAfterFirst(node: number): number {
    const chain = this.chain()
    const after = chain.slice(chain.findIndex(({ proposer }) => proposer === node) + 1)
    return percent(after.filter(({ proposer }) => proposer === node).length, after.length)
  }

  /** Returns the whole seconds since any node last finalised a block. */
  stalledSeconds(): number {
    const last = Math.max(0, ...this.finals.map(({ at }) => at))
    return Math.floor((this.simulation.now - SIM_EPOCH_MS - last) / 1000)
  }
}

export function startTrial(setup: TrialSetup, environment: TrialEnvironment): Trial {
  return new Trial(setup, environment)
}

/** Selects the room's base family unchanged, for testing a rule of the core protocol. */
export const useBaseFamily: TrialSetup['family'] = (_config, _genesis, { baseFamily }) => baseFamily

/** Returns a percentage rounded to one decimal place. */
export function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.round((1000 * part) / whole) / 10
}

function createTrialRoom(signers: readonly Signer[], genesis: Genesis, shipped: string | undefined): TrialRoom {
  const module = shipped === undefined ? null : familyModule(shipped)
  const baseFamily = module === null ? parallelFamily(genesis.config, genesis) : module.create(genesis.config, genesis)
  const indexByKey = new Map(signers.map(({ publicKey }, index) => [toHex(publicKey), index]))
  return { signers, genesis, indexOf: publicKey => indexByKey.get(toHex(publicKey)) ?? -1, baseFamily }
}
