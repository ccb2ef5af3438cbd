/** Draws what a protocol does during a partition and after it, in a row panel whose time runs to the right. */
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { block, cross, seats, tag, tear } from '#app/ui/drawing/figures'
import type { Tally } from '#app/ui/drawing/figures'
import { COLOUR, faded, line, moved, path } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { GREY } from '#app/ui/drawing/things'

const text = pictureText.protocols

/** The last block before the partition, the tear, and the first block after it all lie at this height. */
const AXIS_Y = -12
const X = { before: -142, tearFrom: -118, tearTo: 84, firstBlock: -104, seats: -30, after: 130 }
const SIDE_Y = [AXIS_Y - 20, AXIS_Y + 20] as const
const BLOCK = { size: 20, pitch: 32, droppedOpacity: 0.35 }
const SEAT_SIZE = 15
const VERDICT = { during: [-62, 42], after: [86, 42] } as const

const BEFORE: Point = [X.before, AXIS_Y]
const partition: Marks = [tear([X.tearFrom, AXIS_Y], [X.tearTo, AXIS_Y]), block(BEFORE, GREY, '', BLOCK.size)]

/** @param sides the colours of the blocks that each side has mined during the partition */
export function minedThroughPartition(sides: readonly (readonly string[])[]): Marks {
  const dropped = Math.min(...sides.map(colours => colours.length))
  const rows = sides.map((colours, side) => {
    const placeOf = (i: number): Point => moved([X.firstBlock, SIDE_Y[side] ?? 0], BLOCK.pitch * i, 0)
    const isDropped = colours.length === dropped
    return [
      path(`M${[BEFORE, ...colours.map((_, i) => placeOf(i))].join('L')}`, { stroke: COLOUR.edge }),
      colours.map((colour, i) => {
        const mined = block(placeOf(i), colour, '', BLOCK.size)
        return isDropped ? [faded(BLOCK.droppedOpacity, mined), cross(placeOf(i))] : mined
      })
    ]
  })
  return [
    rows,
    partition,
    tag(VERDICT.during, text.keepsGoing, 'good'),
    tag(VERDICT.after, text.undone(dropped), 'warn')
  ]
}

/**
 * @param sides the votes that each side has for its block
 * @param finalColour that of the block which becomes final after the partition
 */
export function votedThroughPartition(sides: readonly Tally[], finalColour: string): Marks {
  const after: Point = [X.after, AXIS_Y]
  return [
    sides.map((tally, side) => {
      const y = SIDE_Y[side] ?? 0
      return [block([X.firstBlock, y], tally.colour, '', BLOCK.size), seats([X.seats, y], tally, SEAT_SIZE)]
    }),
    partition,
    line([X.tearTo, AXIS_Y], after),
    block(after, finalColour, '', BLOCK.size),
    tag(VERDICT.during, text.waits, 'warn'),
    tag(VERDICT.after, text.undone(0), 'good')
  ]
}
