/** The learner slides the size of a quorum between halting and forking, and finds how many nodes leave room for one. */
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, CARD, forkTag, portrait, RIVAL_COLOURS, seats, tag, tinted } from '#app/ui/drawing/figures'
import { box, COLOUR, faded, label, line, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/lab/scriptedFaults'
import { avatarOf, memberOf } from '../cast.ts'
import type { Position } from '../story.ts'
import { threeGroupsAndOne, verdict } from './faults.ts'
import { GREY } from '#app/ui/drawing/things'

const text = pictureText.quorumSlider

/** The liars are the first nodes. */
interface Network {
  nodes: number
  liars: number
  quorum: number
  /** The sizes of the quorum that the learner has seen with these nodes and liars. */
  tried: readonly number[]
}

/** Enough for two liars. */
const MOST_NODES = 7
/** The honest nodes are always the majority, so no size both halts and forks. */
const fewestNodes = (liars: number): number => 2 * liars + 1

const sizesOf = ({ nodes }: Network): number[] => firstNodes(nodes).map(i => i + 1)

function outcomeOf({ nodes, liars }: Network, quorum: number): 'halts' | 'forks' | 'works' {
  if (quorum > nodes - liars) return 'halts'
  const overlap = 2 * quorum - nodes
  return overlap <= liars ? 'forks' : 'works'
}

/** A size that forks settles all smaller ones, and a size that halts all larger ones. One that works shows them all. */
const isKnown = (network: Network, size: number): boolean =>
  network.tried.some(tried => ({ forks: size <= tried, halts: size >= tried, works: true })[outcomeOf(network, tried)])

const hasFoundThreshold = (network: Network): boolean =>
  network.nodes === 3 * network.liars + 1 && outcomeOf(network, network.quorum) === 'works'

const NODES = { centre: [141, 25] as Point, pitch: 26, size: 25, groupsY: 40, countY: 52 }
const BUTTONS = {
  fewer: { at: [25, 28] as Point, size: [44, 48] as Size },
  more: { at: [257, 28] as Point, size: [44, 48] as Size },
  liars: { at: [310, 28] as Point, size: [54, 48] as Size }
}

function nodeRow(network: Network): Marks {
  const { nodes, liars } = network
  const [x] = NODES.centre
  const sign = (at: Point, symbol: string, isUsable: boolean): Marks =>
    faded(isUsable ? 1 : 0.25, label(at, symbol, { size: 24, isBold: true }))
  return [
    firstNodes(nodes).map(node => {
      const at = placeInGrid(NODES.centre, { count: nodes, pitch: [NODES.pitch, 0] }, node)
      return portrait(at, memberOf(node, node < liars ? 'byzantine' : undefined), NODES.size)
    }),
    hasFoundThreshold(network)
      ? threeGroupsAndOne([x, NODES.groupsY], liars, NODES.pitch, 'f')
      : note([x, NODES.countY], pictureText.faults.nodes(nodes)),
    sign(BUTTONS.fewer.at, '−', nodes > fewestNodes(liars)),
    sign(BUTTONS.more.at, '+', nodes < MOST_NODES),
    label(BUTTONS.liars.at, text.liars(liars), { isBold: true, colour: COLOUR.cheat })
  ]
}

/** A row has a block, its seats and its verdict. `seats` leaves `padding` on each side of its seats. */
const ROW = { headingX: 8, parentX: 16, blockX: 50, blockSize: 24, parentSize: 16, verdictX: 300 }
const SEATS = { left: 68, size: 20, pitch: 25, padding: 4 }
const SILENT = { headingY: 78, y: 105 }
const TWO_FACED = { headingY: 139, rowsY: [166, 206] as const, parentY: 186, outlineHeight: 68 }

function tally(y: number, parentY: number, side: 0 | 1, voters: readonly number[], needed: number): Marks {
  const colour = RIVAL_COLOURS[side]
  const seatsX = SEATS.left + SEATS.padding + (needed * SEATS.pitch) / 2
  return [
    line([ROW.parentX, parentY], [ROW.blockX, y], { width: 2 }),
    block([ROW.parentX, parentY], GREY, '', ROW.parentSize),
    block([ROW.blockX, y], colour, 'AB'.charAt(side), ROW.blockSize),
    seats([seatsX, y], { colour, voters: voters.map(avatarOf), needed }, SEATS.size)
  ]
}

const heading = (y: number, words: string): Marks => label([ROW.headingX, y], words, { anchor: 'start', isBold: true })

function silentLiars({ nodes, liars, quorum }: Network): Marks {
  const honest = firstNodes(nodes).slice(liars)
  return [
    heading(SILENT.headingY, text.ifSilent(liars)),
    tally(SILENT.y, SILENT.y, 0, honest, quorum),
    verdict([ROW.verdictX, SILENT.y], honest.length >= quorum)
  ]
}

/** The worst case: A gets at least the honest votes that it needs, and B gets the rest. */
function twoFacedLiars({ nodes, liars, quorum }: Network): Marks {
  const { headingY, rowsY, parentY, outlineHeight } = TWO_FACED
  const all = firstNodes(nodes)
  const votesForA = Math.max(quorum, Math.ceil((nodes + liars) / 2))
  const forB = [...all.slice(0, liars), ...all.slice(votesForA)]
  const isFork = forB.length >= quorum
  const liarsWidth = Math.min(liars, quorum) * SEATS.pitch
  const liarsX = SEATS.left + SEATS.padding + liarsWidth / 2
  return [
    heading(headingY, text.ifTwoFaced(liars)),
    tally(rowsY[0], parentY, 0, all.slice(0, votesForA), quorum),
    tally(rowsY[1], parentY, 1, forB, quorum),
    box([liarsX, parentY], [liarsWidth, outlineHeight], { stroke: COLOUR.cheat, width: 2 }, 10),
    isFork
      ? [note([ROW.verdictX, rowsY[0]], text.bothFinal), forkTag([ROW.verdictX, parentY])]
      : [
          tag([ROW.verdictX, rowsY[0]], drawingText.final, 'good'),
          tag([ROW.verdictX, rowsY[1]], text.notFinal, 'muted')
        ]
  ]
}

/** The cells lie above the slider's stops. */
const SCALE = { headingY: 240, y: 274, span: 288, cell: [44, 42] as Size, lineOffset: 9 }

const cellAt = (nodes: number, size: number): Point =>
  placeInGrid([MIDDLE, SCALE.y], { count: nodes, pitch: [SCALE.span / (nodes - 1), 0] }, size - 1)

function scale(network: Network): Marks {
  const { nodes, quorum } = network
  const cells = sizesOf(network).map(size => {
    const at = cellAt(nodes, size)
    const outcome = isKnown(network, size) ? outcomeOf(network, size) : 'untried'
    const colour = { untried: COLOUR.muted, works: COLOUR.good, forks: COLOUR.warn, halts: COLOUR.warn }[outcome]
    const paint = outcome === 'untried' ? CARD : { ...tinted(colour), width: 1 }
    return [
      box(at, SCALE.cell, size === quorum ? { ...paint, stroke: COLOUR.text, width: 3 } : paint),
      label(moved(at, 0, -SCALE.lineOffset), String(size), { isBold: true, size: 15 }),
      note(moved(at, 0, SCALE.lineOffset), text.outcomes[outcome], { colour, isBold: true })
    ]
  })
  return [
    heading(SCALE.headingY, text.sizes),
    hasFoundThreshold(network) &&
      label([MIDDLE + SCALE.span / 2, SCALE.headingY], pictureText.faults.formula(nodes), {
        anchor: 'end',
        isBold: true,
        size: 16,
        colour: COLOUR.accent
      }),
    cells
  ]
}

function sentenceOf(network: Network): string {
  const { nodes, liars, quorum } = network
  const outcome = outcomeOf(network, quorum)
  if (outcome === 'works') return hasFoundThreshold(network) ? text.found(quorum, nodes, liars) : text.spare(quorum)
  const failure = outcome === 'halts' ? text.halts(quorum, nodes - liars) : text.forks(quorum, liars)
  const isHopeless = sizesOf(network).every(size => isKnown(network, size) && outcomeOf(network, size) !== 'works')
  return isHopeless ? `${failure} ${text.hopeless(nodes)}` : failure
}

function positionOf(network: Network): Position {
  const { nodes, liars, quorum, tried } = network
  function resized(wanted: number, newLiars: number): Position {
    const count = Math.min(MOST_NODES, Math.max(fewestNodes(newLiars), wanted))
    if (count === nodes && newLiars === liars) return positionOf(network)
    // Waiting for everyone always halts, which leaves the search to the learner.
    return positionOf({ nodes: count, liars: newLiars, quorum: count, tried: [count] })
  }
  const slide = (size: number) => positionOf({ ...network, quorum: size, tried: [...new Set([...tried, size])] })
  const otherLiars = liars === 1 ? 2 : 1
  return {
    marks: [nodeRow(network), silentLiars(network), twoFacedLiars(network), scale(network)],
    sentence: sentenceOf(network),
    slider: {
      label: text.slider,
      valueText: text.quorum(quorum, nodes),
      min: 1,
      max: nodes,
      value: quorum,
      slide
    },
    moves: [
      { ...BUTTONS.fewer, label: text.fewer, play: () => resized(nodes - 1, liars) },
      { ...BUTTONS.more, label: text.more, play: () => resized(nodes + 1, liars) },
      { ...BUTTONS.liars, label: text.changeLiars(otherLiars), play: () => resized(nodes, otherLiars) },
      ...sizesOf(network).map(size => ({
        at: cellAt(nodes, size),
        size: SCALE.cell,
        label: text.quorum(size, nodes),
        play: () => slide(size)
      }))
    ]
  }
}

/** Starts one node short of the threshold, with a quorum that halts. */
export const slideQuorum = (): Position => ({
  ...positionOf({ nodes: 3, liars: 1, quorum: 3, tried: [3] }),
  sentence: text.task
})
