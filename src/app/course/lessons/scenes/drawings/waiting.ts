/** Draws how nodes wait for a block that may never come, and what they spend on it in time and messages. */
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, portrait, tag, tinted, vote } from '#app/ui/drawing/figures'
import type { Tone } from '#app/ui/drawing/figures'
import { bar, COLOUR, label, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf, TIMEOUT_MS } from '../cast.ts'
import { GREY, ticket } from '#app/ui/drawing/things'

const text = pictureText.waiting

/** The whole width of the bar stands for `ms`. */
const TIME_BAR = { left: -150, y: 24, width: 300, height: 22, ms: 1600, captionY: 46 }
const SENDERS = { centre: [-40, -32] as Point, pitch: [60, 0] as Size, size: 30 }
const TICKET = { offset: -29, scale: 0.85 }
/** A sender has one copy of its block below it for each receiver. */
const COPIES = { offset: 28, pitch: [17, 0] as Size, size: 14 }
const TOTAL = { number: [116, -30] as Point, unit: [116, -6] as Point }

/** Times in ms since the block was due. */
export interface Wait {
  elapsed: number
  /** 0 if nobody has to wait for the timeout. */
  timeout: number
  final: number
}

function timeBar({ elapsed, timeout, final }: Wait): Marks {
  const { left, y, width, height, ms, captionY } = TIME_BAR
  const widthOf = (time: number): number => (width * time) / ms
  const at = (time: number): Point => [left + widthOf(time), y]
  const waited = Math.min(elapsed, timeout)
  return [
    bar(at(0), [width, height], { stroke: COLOUR.line }),
    waited > 0 && bar(at(0), [widthOf(waited), height], tinted(COLOUR.warn)),
    waited >= TIMEOUT_MS && label(at(waited / 2), text.mayStillCome(waited), { colour: COLOUR.warn, isBold: true }),
    elapsed > timeout && bar(at(timeout), [widthOf(elapsed - timeout), height], tinted(COLOUR.good)),
    elapsed >= final &&
      label([left + width, captionY], text.finalAfter(final), { anchor: 'end', isBold: true, colour: COLOUR.good })
  ]
}

export interface Proposals {
  /** The nodes, beginning with the one that is ranked first. */
  order: readonly number[]
  hasCrashed: boolean
  /** Those that have proposed a block so far. */
  proposers: readonly number[]
}

/** One protocol in a row panel: the blocks that have been sent, and how long the wait has been. */
export function waitForBlock({ order, hasCrashed, proposers }: Proposals, wait?: Wait): Marks {
  const receivers = order.length - 1
  const senders = order.map((node, rank) => {
    const at = placeInGrid(SENDERS.centre, { count: order.length, pitch: SENDERS.pitch }, rank)
    const below = moved(at, 0, COPIES.offset)
    const isMissing = hasCrashed && rank === 0
    const copies = firstNodes(receivers).map(i =>
      block(placeInGrid(below, { count: receivers, pitch: COPIES.pitch }, i), colourOf(node), '', COPIES.size)
    )
    return [
      rank === 0 && ticket(moved(at, 0, TICKET.offset), GREY, text.first, TICKET.scale),
      portrait(at, memberOf(node, isMissing ? 'crashed' : undefined), SENDERS.size),
      isMissing && note(below, drawingText.faults.crashed, { colour: COLOUR.warn }),
      proposers.includes(node) && copies
    ]
  })
  const messages = proposers.length * receivers
  return [
    senders,
    wait && [
      label(TOTAL.number, String(messages), { isBold: true, size: 26 }),
      label(TOTAL.unit, text.messages),
      timeBar(wait)
    ]
  ]
}

const COST = {
  nameX: -150,
  barX: -70,
  longest: 170,
  height: 18,
  firstY: -28,
  pitch: 26,
  gap: 6,
  verdict: [0, 36] as Point
}

/** Compares one cost of the protocols in a row panel. */
export function costs(
  byProtocol: readonly (readonly [name: string, cost: number])[],
  write: (cost: number) => string,
  verdict: readonly [words: string, tone: Tone]
): Marks {
  const highest = Math.max(...byProtocol.map(([, cost]) => cost))
  const bars = byProtocol.map(([name, cost], row) => {
    const y = COST.firstY + COST.pitch * row
    const length = (COST.longest * cost) / highest
    return [
      label([COST.nameX, y], name, { anchor: 'start' }),
      bar([COST.barX, y], [length, COST.height], tinted(COLOUR.muted)),
      label([COST.barX + length + COST.gap, y], write(cost), { anchor: 'start', isBold: true })
    ]
  })
  return [bars, tag(COST.verdict, ...verdict)]
}

/** A grid with a column for each sender, in which every cell is one vote. */
const VOTE_GRID = { sendersY: -92, firstY: -68, pitch: 15.4, senderSize: 16, voteSize: 13, totalY: 80 }
const VOTED_BLOCK = { at: [34, 104] as Point, size: 16, caption: [20, 104] as Point }

/**
 * One network in a column panel. Below each node is one copy of its vote for each receiver.
 * @param votes the senders of all the messages, once they have voted for the block of this colour
 */
export function votesToAll(nodes: number, colour: string, votes?: readonly number[]): Marks {
  const { sendersY, firstY, pitch, senderSize, voteSize, totalY } = VOTE_GRID
  const columns = firstNodes(nodes).map(node => {
    const at = placeInGrid([0, sendersY], { count: nodes, pitch: [pitch, 0] }, node)
    const sent = votes?.filter(sender => sender === node) ?? []
    return [
      portrait(at, memberOf(node), senderSize),
      sent.map((_, row) => vote([at[0], firstY + row * pitch], avatarOf(node), colour, voteSize))
    ]
  })
  return [
    columns,
    votes && [
      label([0, totalY], text.product(nodes, votes.length), { isBold: true, size: 18 }),
      block(VOTED_BLOCK.at, colour, '', VOTED_BLOCK.size),
      label(VOTED_BLOCK.caption, text.votesFor, { anchor: 'end' })
    ]
  ]
}
