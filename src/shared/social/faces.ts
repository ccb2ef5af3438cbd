/**
 * Chooses the faces of a room's members. A face is an index into the page's list of avatars. It
 * follows from the name, so an agent looks the same in every room. If an earlier member already has
 * that face, the newcomer gets the same shape in another colour.
 */

/** The number of outlines. A face's lowest digit in this base selects its outline. */
export const FACE_SHAPES = 32
/** The number of colours of each outline. */
const COLOURS = 8
/** Each outline comes in every colour with the mouth closed, and again with the mouth open. */
const VARIANTS = 2 * COLOURS

const faceAt = (shape: number, colour: number, isMouthOpen = false): number =>
  shape + FACE_SHAPES * (Number(isMouthOpen) + 2 * colour)

/** The server is a house, and the bots are a sun, a heart and a crown. No other name gets these shapes. */
const RESERVED = new Map<string, readonly [shape: number, colour: number]>([
  ['Lighthouse', [0, 0]],
  ['GiggleBot', [15, 6]],
  ['DivaBot', [5, 0]],
  ['BaronBot', [7, 4]]
])
const OPEN_SHAPES = [...Array(FACE_SHAPES).keys()].filter(
  shape => ![...RESERVED.values()].some(([reserved]) => reserved === shape)
)

/** FNV-1a, with the high bits folded in. Changing it gives everyone another face. */
export function hashOf(name: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < name.length; at++) hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193)
  return (hash ^ (hash >>> 16)) >>> 0
}

/**
 * Returns the face of a member with this name, which is the first that is not taken.
 * @param taken the faces of the earlier members. If all are taken, faces repeat.
 */
export function faceOf(name: string, taken?: ReadonlySet<number>): number {
  const hash = hashOf(name)
  const reserved = RESERVED.get(name)
  const colour = reserved?.[1] ?? hash % COLOURS
  const shapeAfter = (skipped: number): number =>
    reserved !== undefined && skipped === 0
      ? reserved[0]
      : OPEN_SHAPES[(Math.floor(hash / COLOURS) + skipped) % OPEN_SHAPES.length]!
  for (let step = 0; step < OPEN_SHAPES.length * VARIANTS; step++) {
    const face = faceAt(shapeAfter(Math.floor(step / VARIANTS)), (colour + step) % COLOURS, step % VARIANTS >= COLOURS)
    if (taken?.has(face) !== true) return face
  }
  return faceOf(name)
}

/** This many members get faces of their own. */
export const DISTINCT_FACES = OPEN_SHAPES.length * VARIANTS

/**
 * Returns a function that gives the face of the member with this place and name, without reading
 * more than the first `DISTINCT_FACES` members.
 */
export function faceFinder(members: readonly { name: string }[]): (place: number, name: string) => number {
  const first = facesOf(members.slice(0, DISTINCT_FACES))
  return (place, name) => first[place] ?? faceOf(name)
}

/**
 * Returns each member's face. A later member never changes an earlier one's.
 * @param members in order of registration, which all nodes agree on
 */
export function facesOf(members: readonly { name: string }[]): number[] {
  const taken = new Set<number>()
  return members.map(({ name }) => {
    // With more members than faces, a search would be long and find nothing. The later ones share
    // the face that their name gives, because a hall tells people apart by name anyway.
    const face = faceOf(name, taken.size < DISTINCT_FACES ? taken : undefined)
    taken.add(face)
    return face
  })
}
