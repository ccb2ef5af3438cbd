/** Finds places for the memes' pictures, near their markers but clear of the crowds and of each other. */
import type { Point } from '#app/ui/drawing/marks'

export interface CardRequest {
  readonly marker: Point
  readonly width: number
  readonly height: number
}

/** The number of places around a meme that are tried for its card, at each distance. */
const DIRECTIONS = 12
/** From the marker to the card's centre, in heights of the card. */
const DISTANCES = [0.85, 1.2, 1.6, 2.1, 2.7]
/** What a place costs for each thing that it covers. A height of distance costs 1. */
const COST = { point: 1.2, card: 30 }
const GAP = 3

/**
 * @param requests the most important first
 * @param points the listeners and the markers
 * @returns the centre of each card
 */
export function placeCards(requests: readonly CardRequest[], points: readonly Point[], side: number): Point[] {
  const placed: (CardRequest & { centre: Point })[] = []
  for (const request of requests) {
    const { marker, width, height } = request
    const inside = (value: number, size: number): number =>
      Math.max(size / 2 + GAP, Math.min(side - size / 2 - GAP, value))
    const costAt = ([x, y]: Point): number => {
      const overlaps = ([otherX, otherY]: Point, otherWidth: number, otherHeight: number): boolean =>
        2 * Math.abs(otherX - x) < width + otherWidth && 2 * Math.abs(otherY - y) < height + otherHeight
      const pointsCovered = points.filter(point => overlaps(point, height / 4, height / 4)).length
      const cardsCovered = placed.filter(card => overlaps(card.centre, card.width + GAP, card.height + GAP)).length
      const distance = Math.hypot(x - marker[0], y - marker[1]) / height
      return distance + COST.point * pointsCovered + COST.card * cardsCovered
    }

    let best = { centre: marker, cost: Infinity }
    for (const distance of DISTANCES)
      for (let step = 0; step < DIRECTIONS; step++) {
        const angle = (2 * Math.PI * step) / DIRECTIONS
        const centre: Point = [
          inside(marker[0] + distance * height * Math.sin(angle), width),
          inside(marker[1] - distance * height * Math.cos(angle), height)
        ]
        const cost = costAt(centre)
        if (cost < best.cost - 1e-6) best = { centre, cost }
      }
    placed.push({ ...request, centre: best.centre })
  }
  return placed.map(({ centre }) => centre)
}
