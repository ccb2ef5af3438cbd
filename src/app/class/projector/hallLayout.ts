/** Places the seats of the committee's ring, and the faces of the crowd, on the projector. */

/** The ring's radius, in ems of the ring's own font size. */
export const RING_RADIUS = 12
/** The most seats whose names fit around the ring. */
export const MAX_NAMED_SEATS = 36
/** The largest face on the ring, and the share of the distance between two seats that a face fills. */
const FACE = { maxEm: 3.2, share: 0.84 }
/** The distance between two names, which keeps them apart where the ring runs almost level. */
const LINE_EM = 1.35

export interface RingSeat {
  /** The centre of the face, in ems from the ring's centre. */
  x: number
  y: number
  /** The end of the name that is nearest to the face. */
  label: { x: number; y: number }
}

export interface RingLayout {
  faceEm: number
  /** Clockwise from the top. */
  seats: RingSeat[]
  /** The height of the ring with its names. */
  heightEm: number
}

export function ringLayout(count: number, hasNames: boolean): RingLayout {
  const faceEm = Math.min(FACE.maxEm, (FACE.share * 2 * Math.PI * RING_RADIUS) / Math.max(1, count))
  const labelRadius = RING_RADIUS + faceEm / 2 + 0.9
  const seats = Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * (i + 0.5)) / count
    const across = Math.sin(angle)
    const down = -Math.cos(angle)
    return { x: RING_RADIUS * across, y: RING_RADIUS * down, label: { x: labelRadius * across, y: labelRadius * down } }
  })
  // In each quarter, names are pushed from the middle towards the top or the bottom.
  const reached = new Map<string, number>()
  for (const { label } of [...seats].sort((a, b) => Math.abs(a.y) - Math.abs(b.y))) {
    const quarter = `${label.x < 0} ${label.y < 0}`
    const distance = Math.max(Math.abs(label.y), (reached.get(quarter) ?? -Infinity) + LINE_EM)
    reached.set(quarter, distance)
    label.y = Math.sign(label.y) * distance
  }
  const reach = Math.max(
    RING_RADIUS + faceEm / 2 + 0.5,
    ...(hasNames ? [...reached.values()].map(y => y + LINE_EM / 2) : [])
  )
  return { faceEm, seats, heightEm: 2 * reach }
}

/** The crowd is laid out for a multiple of this many, so that it is not rearranged for each arrival. */
const CROWD_STEP = 20

/** Returns the grid with the largest square cells, up to `maxCellPx`, that holds the crowd in the box. */
export function crowdLayout(
  count: number,
  box: { width: number; height: number },
  maxCellPx: number
): { columns: number; cellPx: number } {
  const places = CROWD_STEP * Math.max(1, Math.ceil(count / CROWD_STEP))
  let best = { columns: 1, cellPx: 0 }
  for (let columns = 1; columns <= places; columns++) {
    // Every second row is set off by half a cell.
    const cellPx = Math.min(maxCellPx, box.width / (columns + 0.5), box.height / Math.ceil(places / columns))
    if (cellPx >= best.cellPx) best = { columns, cellPx }
  }
  return best
}
