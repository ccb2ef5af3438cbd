import { expect, it } from 'vitest'
import { ringAngles, ringPosition } from './ringLayout.ts'
import { ringTies } from './ringTies.ts'

const RADIUS = 200
const ring = (count: number) => ({
  positions: new Map(
    ringAngles(count)
      .map(angle => ringPosition(angle))
      .map((position, i) => [`${i}`, position])
  ),
  radius: RADIUS,
  size: 500
})
const alliance = (indices: number[], status = 'active') =>
  ({
    id: indices.join('-'),
    status,
    mine: indices.includes(0),
    members: indices.map(index => ({ publicKey: `${index}` }))
  }) as never
const ids = (...args: Parameters<typeof ringTies>) => ringTies(...args).map(({ id }) => id)

it.each([2, 4, 30])('joins any two of %i nodes, and keeps the symbol off the clock and the avatars', count => {
  const geometry = ring(count)
  for (let other = 1; other < count; other++) {
    const { path, symbol } = ringTies([alliance([0, other])], [], 0, geometry)[0]!
    const { x, y } = geometry.positions.get(`${other}`)!
    expect(path.endsWith(`${(x * RADIUS).toFixed(1)} ${(y * RADIUS).toFixed(1)}`)).toBe(true)
    expect(Math.hypot(symbol.x, symbol.y)).toBeGreaterThan(0.55 * RADIUS)
    expect(Math.hypot(symbol.x - x * RADIUS, symbol.y - y * RADIUS)).toBeGreaterThan(25)
  }
})

it('shows a break for a few blocks, and no alliance that has ended otherwise or whose partner has gone', () => {
  const all = [alliance([0, 1], 'broken'), alliance([0, 2], 'expired'), alliance([1, 2], 'offered'), alliance([0, 9])]
  const events = [{ topic: 'broken', subject: '0-1', height: 10 }] as never
  expect(ids(all, events, 11, ring(4))).toEqual(['1-2', '0-1'])
  expect(ids(all, events, 20, ring(4))).toEqual(['1-2'])
})

it('limits the lines in a crowd, but never drops the user’s own', () => {
  const others = Array.from({ length: 25 }, (_, i) => alliance([i + 1, i + 2]))
  const shown = ids([alliance([5, 9], 'offered'), ...others, alliance([0, 7], 'offered')], [], 0, ring(30))
  expect([shown.length, shown.includes('5-9'), shown.at(-1)]).toEqual([11, false, '0-7'])
})
