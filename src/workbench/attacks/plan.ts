/** A scenario that the search is still adding faults to, with the random choices that its attacks share. */
import { clientsOf, faultsAllowed, WORKBENCH_LIMITS } from '#shared/workbench/workbench'
import type { Attack, Fault, ProtocolSettings, Scenario } from '#shared/workbench/workbench'
import type { Random } from '#sim/engine/random'

export const idsOf = (count: number): number[] => Array.from({ length: count }, (_, id) => id)

export function sample(random: Random, items: readonly number[], count: number): number[] {
  const rest = [...items]
  const chosen = Array.from({ length: count }, () => rest.splice(random.below(rest.length), 1)[0]!)
  return chosen.sort((a, b) => a - b)
}

export class Plan {
  readonly settings: ProtocolSettings
  readonly attacks: readonly Attack[]
  readonly scenario: Scenario
  readonly random: Random
  /** The nodes and their twins. */
  readonly instances: number[]
  /** These and the clients. */
  readonly everyone: number[]
  readonly byzantine: number[]
  /** Whether the network may keep a message back, for a while or altogether. */
  readonly canHold: boolean

  constructor(settings: ProtocolSettings, attacks: readonly Attack[], scenario: Scenario, random: Random) {
    this.settings = settings
    this.attacks = attacks
    this.scenario = scenario
    this.random = random
    this.instances = idsOf(settings.nodes + scenario.twins.length)
    this.everyone = idsOf(this.instances.length + clientsOf(settings))
    this.byzantine = this.instances.filter(each => scenario.twins.includes(this.idOf(each)))
    this.canHold = attacks.includes('delay') || attacks.includes('loss')
  }

  idOf(instance: number): number {
    return this.scenario.twins[instance - this.settings.nodes] ?? instance
  }

  add<Added extends Fault>(fault: Added): Added {
    this.scenario.faults.push(fault)
    return fault
  }

  /** Returns some of the instances, but not all. */
  subset(from = this.instances): number[] {
    return sample(this.random, from, Math.min(from.length, this.random.between(1, Math.max(1, from.length - 1))))
  }

  except(instances: readonly number[]): number[] {
    return this.instances.filter(each => !instances.includes(each))
  }

  /** When messages that should never arrive in time do arrive, or null if they can be lost. */
  releaseAt(until: number): number | null {
    return this.attacks.includes('loss') ? null : until
  }

  restart(instance: number, at: number, downMs: number): void {
    const until = Math.min(at + downMs, WORKBENCH_LIMITS.faultTimeMs)
    this.add({ kind: 'crash', node: this.idOf(instance), at, until })
  }

  /** Crashes a node permanently, unless that would make more than `f` nodes faulty. */
  crash(instance: number, at: number): boolean {
    const { twins, faults } = this.scenario
    const node = this.idOf(instance)
    const crashed = faults.flatMap(fault => (fault.kind === 'crash' && fault.until === null ? [fault.node] : []))
    if (crashed.includes(node) || new Set([...twins, ...crashed, node]).size > faultsAllowed(this.settings))
      return false
    this.add({ kind: 'crash', node, at, until: null })
    return true
  }
}
