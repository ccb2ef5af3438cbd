import { expect, it } from 'vitest'
import { crowdLayout, MAX_NAMED_SEATS, ringLayout } from './hallLayout.ts'

it('keeps the faces on a ring apart, and the names on each side a line apart', () => {
  for (let count = 4; count <= MAX_NAMED_SEATS; count++) {
    const { faceEm, heightEm, seats } = ringLayout(count, true)
    expect(Math.hypot(seats[0]!.x - seats[1]!.x, seats[0]!.y - seats[1]!.y)).toBeGreaterThan(faceEm)
    for (const isLeft of [true, false]) {
      const lines = seats.flatMap(({ label, x }) => (x < 0 === isLeft ? label.y : [])).sort((a, b) => a - b)
      expect(Math.min(...lines.slice(1).map((y, i) => y - lines[i]!)), `${count} seats`).toBeGreaterThan(1.3)
      expect(Math.max(...lines.map(y => Math.abs(y)))).toBeLessThan(heightEm / 2)
    }
  }
})

it('fits a crowd into its box, and does not rearrange it for one arrival', () => {
  const box = { width: 800, height: 450 }
  for (const count of [41, 150, 300, 320]) {
    const { cellPx, columns } = crowdLayout(count, box, 96)
    expect((columns + 0.5) * cellPx).toBeLessThanOrEqual(box.width + 0.01)
    expect(Math.ceil(count / columns) * cellPx).toBeLessThanOrEqual(box.height + 0.01)
  }
  expect(crowdLayout(291, box, 96)).toEqual(crowdLayout(290, box, 96))
})
