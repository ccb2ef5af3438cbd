/** Places the nodes of a live room, which come and go and have names of any length. */
import { on } from 'svelte/events'
import { dialRadius, OCCUPIED_RADIANS, ringAngles, type RingNode, type RingPosition } from './ringLayout.ts'

/** How far below its node's centre a label begins and ends, in pixels, with both of its lines. */
const LABEL_PX = { top: 24, bottom: 68 }
/** The space between a label and the clock's rim. */
const RIM_MARGIN_PX = 4
const END_ANGLES = [Math.PI - OCCUPIED_RADIANS / 2, Math.PI + OCCUPIED_RADIANS / 2]

type Angles = ReadonlyMap<string, number>

export class RingPlacement {
  /** Whether the pointer is on the ring. */
  isHeld = $state(false)
  #angles: Angles = new Map()
  #seats: RingNode[] = []

  /** An attachment for the ring's element. */
  readonly watch = (ring: HTMLElement): (() => void) => {
    const stops = [
      on(ring, 'pointerover', () => (this.isHeld = true)),
      on(ring, 'pointerleave', () => (this.isHeld = false))
    ]
    return () => stops.forEach(stop => stop())
  }

  /**
   * Returns the validators in ring order. A newcomer takes the place of the member that left, so that
   * a change of one seat moves nobody else.
   */
  committeeOf(nodes: readonly RingNode[]): RingNode[] {
    const committee = nodes.filter(({ validator }) => validator)
    const byKey = new Map(committee.map(node => [node.publicKey, node]))
    const known = new Set(this.#seats.map(({ publicKey }) => publicKey))
    const newcomers = committee.filter(({ publicKey }) => !known.has(publicKey))
    const kept = this.#seats.flatMap(({ publicKey }) => byKey.get(publicKey) ?? newcomers.shift() ?? [])
    return (this.#seats = [...kept, ...newcomers])
  }

  /**
   * Returns each node's angle. The nodes are evenly spaced, except that none moves while the ring is held.
   * @param minStep the least angle between two nodes. A held ring without room for a newcomer is spaced again.
   */
  angles(nodes: readonly Pick<RingNode, 'publicKey'>[], minStep: number): number[] {
    const keys = nodes.map(({ publicKey }) => publicKey)
    const held = this.isHeld ? heldAngles(this.#angles, keys, minStep) : null
    this.#angles = held ?? new Map(ringAngles(keys.length).map((angle, i) => [keys[i]!, angle]))
    return keys.map(key => this.#angles.get(key)!)
  }

  /** Returns the CSS that moves a label outwards by as much as it would cover of the clock. `50%` is half its width. */
  labelShift({ x, y }: RingPosition, radius: number): string {
    const nearestY = Math.max(0, y * radius + LABEL_PX.top, -y * radius - LABEL_PX.bottom)
    const rim = dialRadius(radius) + RIM_MARGIN_PX
    if (nearestY >= rim) return '0'
    const reach = Math.max(0, Math.abs(x) * radius - Math.sqrt(rim ** 2 - nearestY ** 2))
    return x < 0 ? `min(0px, ${reach}px - 50%)` : `max(0px, 50% - ${reach}px)`
  }
}

/** Gives each newcomer the free angle that is farthest from the others. Returns null if that is too near. */
function heldAngles(previous: Angles, keys: readonly string[], minStep: number): Angles | null {
  const angles = new Map([...previous].filter(([key]) => keys.includes(key)))
  if (angles.size === 0) return null
  for (const key of keys.filter(each => !angles.has(each))) {
    const taken = [...angles.values()].sort((a, b) => a - b)
    const between = taken.slice(1).map((angle, i) => (angle + taken[i]!) / 2)
    const clearance = (angle: number): number => Math.min(...taken.map(other => Math.abs(other - angle)))
    const [best] = [...between, ...END_ANGLES].sort((a, b) => clearance(b) - clearance(a))
    if (clearance(best!) < minStep) return null
    angles.set(key, best!)
  }
  return angles
}
