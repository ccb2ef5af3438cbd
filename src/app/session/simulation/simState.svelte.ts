/**
 * Holds the UI's view of the simulation: the full state of one focused node, the heads of the
 * others and a virtual clock.
 */
import type { SimNodeView, SimStart, SimUpdate } from '#shared/api'
import type { FamilyRules } from '#shared/views/room'
import { simulatedAvatarAt, type Avatar } from '../avatars/avatars.ts'
import { NodeState } from '../nodeState.svelte.ts'

/**
 * The settings of the default simulation. It is fast enough that a new visitor sees a block within
 * seconds, and slow enough to follow a message by eye.
 */
export const DEFAULT_SIMULATION: Omit<SimStart, 'seed' | 'family' | 'mode'> = {
  nodes: 5,
  blockIntervalMs: 4000,
  slotMs: 1200,
  latencyMs: [90, 320],
  speed: 1
}

/** The rules that the simulation uses unless a link or a stored setting names others. */
export const DEFAULT_RULES: FamilyRules = { family: 'midnight', mode: 'lowestHash' }

export class SimState extends NodeState {
  nodes = $state.raw<SimNodeView[]>([])
  playing = $state(true)
  readonly seed: number
  #virtualNow = 0
  #receivedAt = 0

  constructor(seed: number) {
    super()
    this.seed = seed
  }

  override now(): number {
    return this.#virtualNow + (this.playing ? (performance.now() - this.#receivedAt) * this.speed : 0)
  }

  override get speed(): number {
    return DEFAULT_SIMULATION.speed
  }

  protected override avatarAt(index: number): Avatar {
    return simulatedAvatarAt(index)
  }

  applySim(update: SimUpdate): void {
    this.#virtualNow = update.virtualNow
    this.#receivedAt = performance.now()
    this.nodes = update.nodes
    this.apply(update)
  }
}

/** Parses the 32-bit hex seed in a query such as `?seed=7f3`, or returns a random seed. */
export function seedFromQuery(search: string): number {
  const named = new URLSearchParams(search).get('seed') ?? ''
  if (/^[0-9a-f]{1,8}$/i.test(named)) return Number.parseInt(named, 16)
  return crypto.getRandomValues(new Uint32Array(1))[0]!
}

/**
 * Parses a query such as `?family=chaos&mode=rotation`, or returns null if it names no family. An
 * empty mode selects the family's first mode.
 */
export function rulesFromQuery(search: string): FamilyRules | null {
  const named = new URLSearchParams(search)
  const family = named.get('family')
  return family === null ? null : { family, mode: named.get('mode') ?? '' }
}
