import { describe, expect, it } from 'vitest'
import { loanLines } from '../backing/loanLines.ts'
import { lineBetween, pointsOf } from './ringCurves.ts'
import { dialRadius, ringAngles, ringPosition } from './ringLayout.ts'
import { ringTies } from './ringTies.ts'

const ring = (count: number, radius: number, stretch: number) => ({
  positions: new Map(
    ringAngles(count)
      .map(angle => ringPosition(angle))
      .map(({ x, y }, i) => [`${i}`, { x: x * stretch, y }])
  ),
  radius,
  size: 2 * radius + 92
})

describe.each([
  ['a phone', 82, 1.67],
  ['a laptop', 178, 1]
])('the lines on the ring of %s', (_, radius, stretch) => {
  it.each([2, 4, 7, 32])('pass around the clock, the same way in both directions, among %i nodes', count => {
    const ends = [...ring(count, radius, stretch).positions.values()].map(({ x, y }) => ({
      x: x * radius,
      y: y * radius
    }))
    for (const [i, from] of ends.entries())
      for (const to of ends.slice(i + 1)) {
        const line = lineBetween(from, to, radius)
        expect(Math.min(...pointsOf(line).map(({ x, y }) => Math.hypot(x, y)))).toBeGreaterThan(dialRadius(radius))
        expect(lineBetween(to, from, radius).via).toEqual(line.via)
      }
  })

  it.each(['1', '2', '3'])('keep an offer’s symbol apart from the arrows between nodes 0 and %s', other => {
    const geometry = ring(4, radius, stretch)
    const offer = { id: 'offer', status: 'offered', mine: true, members: [{ publicKey: '0' }, { publicKey: other }] }
    const { symbol } = ringTies([offer as never], [], 0, geometry)[0]!
    const loans = [
      { lender: '0', proposer: other },
      { lender: other, proposer: '0' }
    ]
    for (const { head } of loanLines(loans, '0', geometry))
      expect(Math.hypot(head.x - symbol.x, head.y - symbol.y)).toBeGreaterThan(14)
  })
})
