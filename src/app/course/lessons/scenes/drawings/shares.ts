/** Draws who gets how much. Every number in these pictures counts what is drawn beside it. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { CARD, EMPTY, portrait, solid } from '#app/ui/drawing/figures'
import type { Member, Tone } from '#app/ui/drawing/figures'
import {
  bar,
  box,
  COLOUR,
  dots,
  group,
  label,
  line,
  MIDDLE,
  moved,
  note,
  placeInGrid,
  WIDTH
} from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/lab/scriptedFaults'
import { colourOf, memberOf } from '../cast.ts'
import { namedPortrait } from '#app/ui/drawing/things'

const text = pictureText.lottery

export interface Contest {
  nodes: number
  /** The proposer of each block. */
  winners: readonly number[]
  /** The node that tries to cheat, if any. */
  cheat?: number | undefined
}

export const winsOf = (node: number, winners: readonly number[]): number => winners.filter(each => each === node).length
const contestant = (node: number, { cheat }: Contest): Member =>
  memberOf(node, node === cheat ? 'byzantine' : undefined)

/** A cheat's count is red if it is more than twice an equal share. */
function winCount(at: Point, node: number, wins: number, { nodes, winners, cheat }: Contest): Marks {
  const hasGained = node === cheat && wins > (2 * winners.length) / nodes
  return label(at, String(wins), { isBold: true, colour: hasGained ? COLOUR.cheat : COLOUR.text })
}

/** The area in which each node's blocks are stacked. A block that is lower than `flatBelow` gets a thin outline. */
const STACKS = { floorY: 238, width: 320, height: 180, blockSize: 24, flatBelow: 8, rounding: 3, inset: 8 }
/** The count above a stack covers the line of the equal share. */
const COUNT = { rise: 9, cover: [20, 15] as Size }
/** Names fit below at most `maxNamed` stacks. */
const OWNERS = { y: 263, maxNamed: 5, namedSize: 30, size: 27 }
const HEADER = { y: 20, titleX: 12, legendFromX: 230, legendToX: 256, legendTextX: 262 }

/** Stacks each node's blocks above it. */
export function winsByNode(contest: Contest, progress: number): Marks {
  const { nodes, winners } = contest
  const shown = winners.slice(0, Math.ceil(progress * winners.length))
  const most = Math.max(...winners.map(node => winsOf(node, winners)))
  const blockHeight = Math.min(STACKS.blockSize, STACKS.height / most)
  const fairY = STACKS.floorY - (blockHeight * winners.length) / nodes
  // The usual outline would hide the colour of a flat block.
  const outline = blockHeight < STACKS.flatBelow && { width: 0.5 }
  const stacks = firstNodes(nodes).map(node => {
    const at = placeInGrid([MIDDLE, STACKS.floorY], { count: nodes, pitch: [STACKS.width / nodes, 0] }, node)
    const wins = winsOf(node, shown)
    const ownerAt: Point = [at[0], OWNERS.y]
    const countAt = moved(at, 0, -wins * blockHeight - COUNT.rise)
    const blockSize: Size = [STACKS.blockSize, blockHeight - 1]
    return [
      nodes > OWNERS.maxNamed
        ? portrait(ownerAt, contestant(node, contest), OWNERS.size)
        : namedPortrait(ownerAt, contestant(node, contest), OWNERS.namedSize),
      firstNodes(wins).map(i =>
        box(
          moved(at, 0, -(i + 0.5) * blockHeight),
          blockSize,
          { ...solid(colourOf(node)), ...outline },
          STACKS.rounding
        )
      ),
      box(countAt, COUNT.cover, { fill: COLOUR.ground }),
      winCount(countAt, node, wins, contest)
    ]
  })
  return [
    label([HEADER.titleX, HEADER.y], text.won(winners.length), { isBold: true, size: 15, anchor: 'start' }),
    line([HEADER.legendFromX, HEADER.y], [HEADER.legendToX, HEADER.y], EMPTY),
    note([HEADER.legendTextX, HEADER.y], text.equalShare, { anchor: 'start' }),
    line([STACKS.inset, fairY], [WIDTH - STACKS.inset, fairY], EMPTY),
    stacks
  ]
}

const PANEL = { floorAt: [42, 26] as Point, width: 230, height: 56, barWidth: 16, ownerY: 17, ownerSize: 19 }
const RULE = { iconAt: [-116, -16] as Point, captionY: 28, lineHeight: 15 }

/**
 * The same stacks in a row panel, beside the rule that led to them.
 * @param icon is drawn around the origin
 * @param caption lines of at most thirteen characters
 * @param tallest the number of blocks that fills the panel's height, which must be the same in both panels
 */
export function winsInPanel(
  contest: Contest,
  icon: Marks,
  caption: readonly string[],
  tallest = contest.winners.length
): Marks {
  const { nodes, winners } = contest
  const stacks = firstNodes(nodes).map(node => {
    const at = placeInGrid(PANEL.floorAt, { count: nodes, pitch: [PANEL.width / nodes, 0] }, node)
    const wins = winsOf(node, winners)
    const height = (PANEL.height * wins) / tallest
    return [
      portrait(moved(at, 0, PANEL.ownerY), contestant(node, contest), PANEL.ownerSize),
      wins > 0 && box(moved(at, 0, -height / 2), [PANEL.barWidth, height], solid(colourOf(node)), 1),
      winCount(moved(at, 0, -height - COUNT.rise), node, wins, contest)
    ]
  })
  const lines = caption.map((words, row) => note(moved(RULE.iconAt, 0, RULE.captionY + RULE.lineHeight * row), words))
  return [group(RULE.iconAt, icon), lines, stacks]
}

/** A horizontal bar, whose full width stands for 100 %. */
const BAR = { left: 20, width: 300 }
const SHARES = {
  ownerAt: [MIDDLE, 44] as Point,
  ownerSize: 44,
  firstY: 138,
  pitch: 72,
  height: 40,
  headingY: 34,
  numberX: 8
}

/** Compares the share that someone has put in with the share that they get, in bars of the same length. */
export function shareBars(who: Member, shares: readonly (readonly [heading: string, share: number])[]): Marks {
  const putInX = BAR.left + BAR.width * (shares[0]?.[1] ?? 0)
  const bars = shares.map(([heading, share], row) => {
    const start: Point = [BAR.left, SHARES.firstY + SHARES.pitch * row]
    const number = { anchor: 'start', colour: COLOUR.ink, isBold: true, size: 17 } as const
    return [
      label(moved(start, 0, row === 0 ? -SHARES.headingY : SHARES.headingY), heading, {
        anchor: 'start',
        isBold: true
      }),
      bar(start, [BAR.width, SHARES.height], CARD),
      bar(start, [BAR.width * share, SHARES.height], solid(who.avatar.fill)),
      label(moved(start, SHARES.numberX, 0), text.percent(share), number)
    ]
  })
  const gapTop = SHARES.firstY + SHARES.height / 2
  const gapBottom = gapTop + SHARES.pitch - SHARES.height
  return [
    namedPortrait(SHARES.ownerAt, who, SHARES.ownerSize),
    bars,
    line([putInX, gapTop], [putInX, gapBottom], { ...EMPTY, stroke: COLOUR.text })
  ]
}

const TITLE_AT: Point = [MIDDLE, 24]
const RATES = { centre: [BAR.left, 182] as Point, pitch: [0, 78] as Size, height: 26, headingY: -28 }

/**
 * Compares how often something goes wrong under several settings.
 * @param outcome follows each percentage, and says what it counts
 */
export function rateBars(
  title: string,
  rates: readonly (readonly [setting: string, rate: number])[],
  outcome: string,
  tone: Tone
): Marks {
  const rows = rates.map(([setting, rate], row) => {
    const start = placeInGrid(RATES.centre, { count: rates.length, columns: 1, pitch: RATES.pitch }, row)
    const number = { anchor: 'end', isBold: true, size: 14, colour: COLOUR[tone] } as const
    return [
      label(moved(start, 0, RATES.headingY), setting, { anchor: 'start', isBold: true }),
      label(moved(start, BAR.width, RATES.headingY), `${text.percent(rate)} ${outcome}`, number),
      bar(start, [BAR.width, RATES.height], CARD),
      bar(start, [BAR.width * rate, RATES.height], { fill: COLOUR[tone] })
    ]
  })
  return [label(TITLE_AT, title, { isBold: true, size: 15 }), rows]
}

/** The grid has `aspect` times as many columns as rows. The sizes of dots are fractions of their distance. */
const CASES = { left: 14, top: 54, width: 312, aspect: 1.35, plainDot: 0.45, markedDot: 0.85 }

/** One dot for each case, with the marked ones in colour. */
export function manyCases(heading: string, marked: readonly boolean[], tone: Tone): Marks {
  const columns = Math.ceil(Math.sqrt(CASES.aspect * marked.length))
  const gap = CASES.width / columns
  const placeOf = (i: number): Point => [
    CASES.left + gap * ((i % columns) + 0.5),
    CASES.top + gap * Math.floor(i / columns)
  ]
  const where = (wanted: boolean): Point[] => marked.flatMap((isMarked, i) => (isMarked === wanted ? [placeOf(i)] : []))
  return [
    label(TITLE_AT, heading, { isBold: true, size: 15, colour: COLOUR[tone] }),
    dots(where(false), CASES.plainDot * gap, COLOUR.edge),
    dots(where(true), CASES.markedDot * gap, COLOUR[tone])
  ]
}
