/** Finds a place beside each node for its badge, where it covers no avatar, name, clock or other badge. */
import type { Hex } from '#shared/hex'
import { dialRadius, type RingGeometry } from '../ringLayout.ts'
import { BADGE_SIZE } from './emblems.ts'

/** A rectangle in pixels, by its centre relative to the ring's, and half of its width and height. */
export interface Area {
  x: number
  y: number
  halfWidth: number
  halfHeight: number
}

/** What the ring shows of a node, as far as it takes up room. */
export interface Seat {
  name: string
  hasRole: boolean
  hasHalo: boolean
}

interface Option {
  scale: number
  turn: number
}

/**
 * The places that are tried, best first, as a scale and a turn in degrees from the preferred direction. A positive turn
 * leads upwards on a roomy ring. A small badge on the outside is easier to attribute than a large one between two nodes.
 */
const ROOMY_OPTIONS = [...optionsOf([1, 0.8], [0, 30, -20, 60]), ...optionsOf([1, 0.8, 0.62], [0, 90, 180, 150, 120])]
/** A crowd's badges all have one scale, because a large one would take its neighbour's place. */
const CROWD_OPTIONS = [0.8, 0.62, 0.5, 0.4].map(scale => optionsOf([scale], [0, 15, -15]))
/** The sizes that the ring gives an avatar, a name and the line below it. */
const AVATAR_HALF_PX = { roomy: 20, crowded: 13 }
const GAP_PX = { roomy: 1, crowded: 3 }
const HALO_PX = 8
const NAME_PX = { drop: 33, halfHeight: 8, perLetter: 3.7, maxHalfWidth: 52 }
const SUBTITLE_PX = { drop: 48, halfHeight: 6, halfWidth: 34 }
/** How far a badge may reach sideways beyond the centre of the outermost node, which is to the edge of a phone. */
const SIDE_REACH_PX = 56
/** On a phone, the newest block covers this much of the top of the ring's box. */
const TOP_MARGIN_PX = 16

export const overlap = (a: Area, b: Area): boolean =>
  Math.abs(a.x - b.x) < a.halfWidth + b.halfWidth && Math.abs(a.y - b.y) < a.halfHeight + b.halfHeight

function optionsOf(scales: number[], turns: number[]): Option[] {
  return scales.flatMap(scale => turns.map(turn => ({ scale, turn })))
}

const densityOf = ({ isCrowd }: RingGeometry) => (isCrowd === true ? 'crowded' : 'roomy')

const coversDial = ({ x, y, halfWidth, halfHeight }: Area, radius: number): boolean =>
  Math.hypot(Math.max(0, Math.abs(x) - halfWidth), Math.max(0, Math.abs(y) - halfHeight)) < dialRadius(radius)

function avatarArea(geometry: RingGeometry, publicKey: Hex, hasHalo = false): Area {
  const { x, y } = geometry.positions.get(publicKey)!
  const density = densityOf(geometry)
  const half = AVATAR_HALF_PX[density] + (hasHalo && density === 'roomy' ? HALO_PX : 0)
  return { x: x * geometry.radius, y: y * geometry.radius, halfWidth: half, halfHeight: half }
}

function subtitleArea(geometry: RingGeometry, publicKey: Hex): Area {
  const { x, y } = avatarArea(geometry, publicKey)
  const { drop, ...halves } = SUBTITLE_PX
  return { x, y: y + drop, ...halves }
}

/** Whether a line below the node's name would leave the other avatars and the clock uncovered. */
export function hasRoomForCaption(geometry: RingGeometry, publicKey: Hex): boolean {
  if (densityOf(geometry) === 'crowded') return false
  const area = subtitleArea(geometry, publicKey)
  const coversAvatar = [...geometry.positions.keys()].some(other => overlap(area, avatarArea(geometry, other)))
  return !coversAvatar && !coversDial(area, geometry.radius)
}

/** Returns the areas of the avatars and their labels. */
export function takenAreas(geometry: RingGeometry, seatOf: (publicKey: Hex) => Seat): Area[] {
  return [...geometry.positions.keys()].flatMap(publicKey => {
    const { name, hasRole, hasHalo } = seatOf(publicKey)
    const avatar = avatarArea(geometry, publicKey, hasHalo)
    if (densityOf(geometry) === 'crowded') return avatar
    const { drop, halfHeight, perLetter, maxHalfWidth } = NAME_PX
    const halfWidth = Math.min(maxHalfWidth, perLetter * name.length)
    const hasSubtitle = hasRole || hasRoomForCaption(geometry, publicKey)
    const subtitle = hasSubtitle ? [subtitleArea(geometry, publicKey)] : []
    return [avatar, { x: avatar.x, y: avatar.y + drop, halfWidth, halfHeight }, ...subtitle]
  })
}

function placeAll(geometry: RingGeometry, seatOf: (publicKey: Hex) => Seat, options: Option[]): Map<Hex, Area> {
  const { positions, radius, size, width = size } = geometry
  const density = densityOf(geometry)
  const taken = takenAreas(geometry, seatOf)
  const maxX = Math.max(width / 2, ...[...positions.values()].map(({ x }) => Math.abs(x) * radius + SIDE_REACH_PX))
  function isFree(area: Area): boolean {
    const { x, y, halfWidth: half } = area
    const isInside = Math.abs(x) + half <= maxX && y - half >= TOP_MARGIN_PX - size / 2 && y + half <= size / 2
    return isInside && !coversDial(area, radius) && !taken.some(other => overlap(area, other))
  }

  const places = new Map<Hex, Area>()
  for (const publicKey of positions.keys()) {
    const { x, y, halfWidth: avatarHalf } = avatarArea(geometry, publicKey, seatOf(publicKey).hasHalo)
    // A badge goes to the outer side of its node. A crowd has room only on the inside.
    const side = x < -1 ? -1 : 1
    const preferred = density === 'crowded' ? Math.atan2(-y, -x) : Math.atan2(0, side)
    const areas = options.map(({ scale, turn }): Area => {
      const half = (scale * BADGE_SIZE) / 2
      const angle = preferred - (side * turn * Math.PI) / 180
      const [right, down] = [Math.cos(angle), Math.sin(angle)]
      const distance = (avatarHalf + half + GAP_PX[density]) / Math.max(Math.abs(right), Math.abs(down))
      return { x: x + distance * right, y: y + distance * down, halfWidth: half, halfHeight: half }
    })
    const place = areas.find(isFree)
    if (place === undefined) continue
    places.set(publicKey, place)
    taken.push(place)
  }
  return places
}

/** The places depend only on the ring, so a badge stays where it is from block to block. A node without room gets none. */
export function badgePlaces(geometry: RingGeometry, seatOf: (publicKey: Hex) => Seat): Map<Hex, Area> {
  let places = new Map<Hex, Area>()
  for (const options of densityOf(geometry) === 'crowded' ? CROWD_OPTIONS : [ROOMY_OPTIONS]) {
    places = placeAll(geometry, seatOf, options)
    if (places.size === geometry.positions.size) break
  }
  return places
}
