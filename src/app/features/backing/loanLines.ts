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

/** Returns the lines in drawing order, which puts the user's own on top. */
export function loanLines<Each extends Lending>(
  loans: readonly Each[],
  me: Hex | undefined,
  { positions, radius }: RingGeometry
): LoanLine<Each>[] {
  const gap = positions.size > RING_CROWD_THRESHOLD ? TIP_GAP_PX.crowded : TIP_GAP_PX.roomy
  const pointOf = (key: Hex) => ({ x: positions.get(key)!.x * radius, y: positions.get(key)!.y * radius })
  const lines = loans
    .filter(({ lender, proposer }) => positions.has(lender) && positions.has(proposer))
    .map(loan => {
      const to = pointOf(loan.proposer)
      const { path, via } = lineBetween(pointOf(loan.lender), to, radius)
      const angle = Math.atan2(to.y - via.y, to.x - via.x)
      return {
        key: loan.lender + loan.proposer,
        loan,
        mine: loan.lender === me || loan.proposer === me,
        path,
        head: { x: to.x - gap * Math.cos(angle), y: to.y - gap * Math.sin(angle), angle: (angle * 180) / Math.PI }
      }
    })
  return [...lines.filter(({ mine }) => !mine).slice(0, MAX_OTHER_LINES), ...lines.filter(({ mine }) => mine)]
}
