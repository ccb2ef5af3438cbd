/** Lays out the arrows on the ring that lead from a lender to the proposer that gets its ticket. */
import type { Hex } from '#bridge/hex'
import type { Loan } from '#bridge/views/backing'
import { RING_CROWD_THRESHOLD, type RingGeometry, type RingPosition } from '../live/ringLayout'
import { lineBetween } from '../live/ringTies'

export type Lending = Pick<Loan, 'lender' | 'proposer'>

export interface LoanLine<Each extends Lending> {
  key: string
  loan: Each
  mine: boolean
  /** An SVG path, relative to the centre of the ring. */
  path: string
  /** The tip of the arrow, and its direction in degrees. */
  head: RingPosition & { angle: number }
}

/** The most arrows between other agents. More could not be told apart. */
const MAX_OTHER_LINES = 12
/** How far from a node's centre an arrow ends, so that the avatar does not cover its tip. */
const TIP_GAP_PX = { roomy: 25, crowded: 16 }
/** The space below a node's centre in which its name and role would hide a tip. A crowded ring shows no names. */
const LABEL_PX = { halfWidth: 26, top: 24, bottom: 54 }
/** The number of points on a line that are tried as its tip. */
const TIP_STEPS = 100

/** Returns the last point of the curve that neither the proposer's avatar nor its label covers, or else the middle. */
function tipOf(from: RingPosition, via: RingPosition, to: RingPosition, isCrowd: boolean): LoanLine<Lending>['head'] {
  function isCovered({ x, y }: RingPosition): boolean {
    const [right, down] = [x - to.x, y - to.y]
    const isOnLabel = Math.abs(right) < LABEL_PX.halfWidth && down > LABEL_PX.top && down < LABEL_PX.bottom
    return Math.hypot(right, down) < TIP_GAP_PX[isCrowd ? 'crowded' : 'roomy'] || (isOnLabel && !isCrowd)
  }
  const between = (a: RingPosition, b: RingPosition, share: number) => ({
    x: a.x + share * (b.x - a.x),
    y: a.y + share * (b.y - a.y)
  })
  const points = Array.from({ length: TIP_STEPS }, (_, step) => {
    const share = 0.5 + step / TIP_STEPS / 2
    // De Casteljau's construction gives a point of a quadratic curve together with its tangent.
    const [behind, ahead] = [between(from, via, share), between(via, to, share)]
    const angle = (Math.atan2(ahead.y - behind.y, ahead.x - behind.x) * 180) / Math.PI
    return { ...between(behind, ahead, share), angle }
  })
  return points[Math.max(0, points.findIndex(isCovered) - 1)]!
}

/** Returns the lines in drawing order, which puts the user's own on top. */
export function loanLines<Each extends Lending>(
  loans: readonly Each[],
  me: Hex | undefined,
  { positions, radius }: RingGeometry
): LoanLine<Each>[] {
  const isCrowd = positions.size > RING_CROWD_THRESHOLD
  const pointOf = (key: Hex) => ({ x: positions.get(key)!.x * radius, y: positions.get(key)!.y * radius })
  const lines = loans
    .filter(({ lender, proposer }) => positions.has(lender) && positions.has(proposer))
    .map(loan => {
      const [from, to] = [pointOf(loan.lender), pointOf(loan.proposer)]
      const { path, via } = lineBetween(from, to, radius)
      return {
        key: loan.lender + loan.proposer,
        loan,
        mine: loan.lender === me || loan.proposer === me,
        path,
        head: tipOf(from, via, to, isCrowd)
      }
    })
  return [...lines.filter(({ mine }) => !mine).slice(0, MAX_OTHER_LINES), ...lines.filter(({ mine }) => mine)]
}
