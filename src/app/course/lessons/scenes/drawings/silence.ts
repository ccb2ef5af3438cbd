/** Draws what the other nodes see of a node that is slow or dead, and how late their blocks become final. */
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, EMPTY, member, portrait, solid, tag, tinted } from '#app/ui/drawing/figures'
import {
  arrow,
  bar,
  box,
  COLOUR,
  disc,
  fractionOf,
  label,
  MIDDLE,
  moved,
  note,
  placeInGrid
} from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import type { FinalBlock } from '#app/lab/finalBlocks'
import { FERN, MOTH, OTTER, QUARTZ, WREN } from '#app/lab/scriptedFaults'
import { colourOf, memberOf, nameOf, TIMEOUT_MS } from '../cast.ts'
import { GREY } from '#app/ui/drawing/things'

const text = pictureText.silence

const FERN_ALONE = { at: [0, -76] as Point, size: 46, arrowFrom: [0, -14] as Point, arrowTo: [0, 24] as Point }
const OTHERS = { centre: [0, 74] as Point, pitch: [50, 46] as Size, columns: 2, size: 34 }

/** One run in a column panel, before anything has been sent. */
export const fernAmongOthers = (fault: 'crashed' | 'slow'): Marks => [
  member(FERN_ALONE.at, memberOf(FERN, fault), FERN_ALONE.size),
  arrow(FERN_ALONE.arrowFrom, FERN_ALONE.arrowTo, EMPTY),
  [MOTH, OTTER, WREN, QUARTZ].map((node, i, all) =>
    portrait(placeInGrid(OTHERS.centre, { ...OTHERS, count: all.length }, i), memberOf(node), OTHERS.size)
  )
]

/** A node's inbox has a lane for the others' messages, one for Fern's, and one for its final blocks. */
const LANES = { labelX: -154, left: -78, right: 158, firstX: -68, lastX: 144, others: -32, fern: 0, final: 36 }
const INBOX = { messageRadius: 6, blockSize: 22, doubtX: 38, axisName: [156, -47] as Point }

export interface Inbox {
  /** What one node has received, and the blocks that it has finalised. */
  messages: readonly { from: number; arriveAt: number }[]
  finals?: readonly Pick<FinalBlock, 'height' | 'proposer' | 'finalAt'>[]
  /** The period that the axis covers, and the time up to which it is drawn. */
  start: number
  end: number
  now: number
}

/** One run in a row panel: when one node has received messages, from Fern and from everyone else. */
export function inbox({ messages, finals, start, end, now }: Inbox): Marks {
  const xOf = (time: number): number => LANES.firstX + (LANES.lastX - LANES.firstX) * fractionOf(time, start, end)
  const lane = (y: number, name: string, colour = COLOUR.text): Marks => [
    label([LANES.labelX, y], name, { anchor: 'start', colour }),
    arrow([LANES.left, y], [LANES.right, y])
  ]
  const arrivals = messages
    .filter(({ arriveAt }) => arriveAt >= start && arriveAt <= now)
    .map(({ from, arriveAt }) => {
      const [y, colour] = from === FERN ? [LANES.fern, colourOf(FERN)] : [LANES.others, GREY]
      return disc([xOf(arriveAt), y], INBOX.messageRadius, solid(colour))
    })
  const isBack = messages.some(({ from, arriveAt }) => from === FERN && arriveAt > (start + end) / 2 && arriveAt <= now)
  return [
    note(INBOX.axisName, text.time, { anchor: 'end' }),
    lane(LANES.others, text.fromOthers),
    lane(LANES.fern, text.from(nameOf(FERN))),
    arrivals,
    tag([INBOX.doubtX, LANES.fern], isBack ? text.onlySlow : text.doubt, isBack ? 'muted' : 'warn'),
    finals && [
      lane(LANES.final, text.finalBlocks, COLOUR.good),
      finals
        .filter(({ finalAt }) => finalAt >= start && finalAt <= now)
        .map(({ height, proposer, finalAt }) =>
          block([xOf(finalAt), LANES.final], colourOf(proposer), String(height), INBOX.blockSize)
        )
    ]
  ]
}

/** One row for each block, with a bar as long as its wait, and a band behind the rows of the slow period. */
const WAITS = { headingY: 14, firstY: 42, pitch: 26, blockX: 24, blockSize: 20, barX: 42, barHeight: 16, longest: 170 }
const SLOW_BAND = { width: 328, captionX: 326, gap: 6 }

/**
 * A bar for each block, which is as long as the block took to become final.
 * @param slowHeights those that were due while the network was slow
 * @param shown the number of blocks to draw
 */
export function waitsForFinality(blocks: readonly FinalBlock[], slowHeights: readonly number[], shown: number): Marks {
  const { headingY, firstY, pitch, blockX, blockSize, barX, barHeight, longest } = WAITS
  const yOf = (height: number): number => firstY + pitch * (height - 1)
  const slowest = Math.max(...blocks.map(({ waitMs }) => waitMs))
  const bandY = (yOf(Math.min(...slowHeights)) + yOf(Math.max(...slowHeights))) / 2
  const rows = blocks.slice(0, shown).map(({ height, proposer, waitMs }) => {
    const start: Point = [barX, yOf(height)]
    const length = (longest * waitMs) / slowest
    const colour = waitMs > TIMEOUT_MS ? COLOUR.warn : COLOUR.good
    return [
      block([blockX, yOf(height)], colourOf(proposer), String(height), blockSize),
      bar(start, [length, barHeight], tinted(colour)),
      note(moved(start, length + SLOW_BAND.gap, 0), `${drawingText.final}, ${text.elapsed(waitMs)}`, {
        anchor: 'start',
        colour
      })
    ]
  })
  return [
    label([MIDDLE, headingY], text.waits, { isBold: true }),
    box([MIDDLE, bandY], [SLOW_BAND.width, pitch * slowHeights.length], { fill: COLOUR.warn, tint: 0.1 }),
    text.slowNetwork.map((words, row) =>
      label([SLOW_BAND.captionX, yOf(Math.max(...slowHeights)) + (row - 1) * barHeight], words, {
        anchor: 'end',
        isBold: true,
        colour: COLOUR.warn
      })
    ),
    rows
  ]
}
