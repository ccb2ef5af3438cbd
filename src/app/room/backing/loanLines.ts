/** Lays out the arrows on the ring that lead from a lender to the proposer that gets its ticket. */
import type { Hex } from '#shared/hex'
import type { Loan } from '#shared/views/backing'
import { RING_CROWD_THRESHOLD, type RingGeometry, type RingPosition } from '../live/ringLayout.ts'
import { isCoveredBy, lineBetween, pointsOf, type Curve } from '../live/ringCurves.ts'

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

/** Returns the last point of the curve that neither the proposer's avatar nor its label covers, or else the middle. */
function tipOf(curve: Curve, isCrowd: boolean): LoanLine<Lending>['head'] {
  const points = pointsOf(curve).filter(({ share }) => share >= 0.5)
  const { x, y, angle } = points[Math.max(0, points.findIndex(point => isCoveredBy(curve.to, point, isCrowd)) - 1)]!
  return { x, y, angle }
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
      const curve = lineBetween(from, to, radius)
      return {
        key: loan.lender + loan.proposer,
        loan,
        mine: loan.lender === me || loan.proposer === me,
        path: curve.path,
        head: tipOf(curve, isCrowd)
      }
    })
  return [...lines.filter(({ mine }) => !mine).slice(0, MAX_OTHER_LINES), ...lines.filter(({ mine }) => mine)]
}
