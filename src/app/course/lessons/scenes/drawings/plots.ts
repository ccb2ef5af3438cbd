/** Draws a challenge as a target, on which each value lands as far from the centre as its score says. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { CARD, EMPTY, solid, stopwatch, tag, tinted } from '#app/ui/drawing/figures'
import type { Tone } from '#app/ui/drawing/figures'
import {
  between,
  box,
  COLOUR,
  disc,
  dots,
  faded,
  group,
  label,
  line,
  MIDDLE,
  moved,
  note,
  path,
  placeInGrid
} from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes, WREN } from '#app/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf, nameOf } from '../cast.ts'
import { CYLINDER, namedPortrait } from '#app/ui/drawing/things'

const text = pictureText.plots

const NODES = firstNodes(4)
const STORERS = firstNodes(WREN)
/** The values on each disk. */
const STORED_VALUES = 8
/** A score is only a distance. Turning by the golden angle from one value to the next spreads them evenly. */
const GOLDEN_ANGLE = 2.39996

const TITLE_AT: Point = [MIDDLE, 14]
const CAPTION_AT: Point = [MIDDLE, 277]
const TARGET = { centre: [MIDDLE, 178] as Point, radius: 84, rings: [1, 2 / 3, 1 / 3] }
const CORNERS = { centre: [MIDDLE, 122], count: 4, columns: 2, pitch: [256, 134] } as const
/** What belongs to a node lies this far below it. Its tag is moved inwards, so that a long one fits. */
const BELOW = { disk: 56, values: 61, tag: 90, tagInwards: 8 }
const VALUE = { columns: 4, pitch: [11, 11], radius: 4, bestRadius: 7, inventedSize: 2 } as const
/** The fingerprints that the other nodes accept. */
const REGISTER = { centre: [MIDDLE, 58], size: [172, 54], captionY: 43, y: 68, pitch: [38, 0] } as const
const PORTRAIT_SIZE = 32
/** Invented values are pale, so that the stored ones stand out, and paler when they no longer count. */
const INVENTED_OPACITY = { counted: 0.45, rejected: 0.15 }

const placeOf = (node: number): Point => placeInGrid(CORNERS.centre, CORNERS, node)
const onDisk = (node: number, index: number): Point =>
  placeInGrid(moved(placeOf(node), 0, BELOW.values), { ...VALUE, count: STORED_VALUES }, index % STORED_VALUES)
const slotOf = (node: number): Point =>
  placeInGrid([MIDDLE, REGISTER.y], { count: NODES.length, pitch: REGISTER.pitch }, node)
const value = (at: Point, node: number): Marks => disc(at, VALUE.radius, solid(colourOf(node)))
const title = (words: string): Marks => label(TITLE_AT, words, { isBold: true, size: 14 })

/** The square root gives equal ranges of scores equal areas. */
function onTarget(node: number, index: number, score: number): Point {
  const angle = GOLDEN_ANGLE * (index + STORED_VALUES * node)
  const distance = TARGET.radius * Math.sqrt(score)
  return moved(TARGET.centre, distance * Math.cos(angle), distance * Math.sin(angle))
}

const RIDGES = 'M-7 4v-4a7 7 0 0 1 14 0v3M-3.5 7v-7a3.5 3.5 0 0 1 7 0v6M0 0v8'
const CROSSHAIR = group(TARGET.centre, path('M-7 0h14M0-7v14', { stroke: COLOUR.text, width: 2 }))
const FINGERPRINT_SIZE = [24, 24] as const

export const fingerprint = (at: Point, colour: string): Marks =>
  group(at, [box([0, 0], FINGERPRINT_SIZE, solid(colour)), path(RIDGES, { stroke: COLOUR.ink, width: 1.3 })])

function nodeWithDisk(node: number, hasDisk: boolean): Marks {
  const diskAt = moved(placeOf(node), 0, BELOW.disk)
  const values = firstNodes(STORED_VALUES).map(i => value(onDisk(node, i), node))
  return [
    namedPortrait(placeOf(node), memberOf(node, hasDisk ? undefined : 'byzantine'), PORTRAIT_SIZE),
    group(diskAt, path(CYLINDER, hasDisk ? CARD : EMPTY)),
    hasDisk ? values : note(moved(placeOf(node), 0, BELOW.values), text.noDisk)
  ]
}

const storersAndCheat = NODES.map(node => nodeWithDisk(node, node !== WREN))

/** Points from a node's tag to its value on the target. */
function markedValue(at: Point, node: number, words: string, tone: Tone): Marks {
  const tagAt = moved(placeOf(node), node % CORNERS.columns === 0 ? BELOW.tagInwards : -BELOW.tagInwards, BELOW.tag)
  return [
    line(at, tagAt, { stroke: COLOUR[tone], width: 2 }),
    disc(at, VALUE.bestRadius, { fill: colourOf(node), stroke: COLOUR[tone], width: 2.5 }),
    tag(tagAt, words, tone)
  ]
}

const registerFrame = (caption: string, tone: Tone): Marks => [
  box(REGISTER.centre, REGISTER.size, tinted(COLOUR[tone])),
  label([MIDDLE, REGISTER.captionY], caption, { isBold: true, size: 12, colour: COLOUR[tone] })
]

/** The fingerprint of each disk goes on to the chain. Wren has none to send. */
export function registeredFingerprints(progress = 1): Marks {
  return [
    registerFrame(text.registered, 'good'),
    box(slotOf(WREN), FINGERPRINT_SIZE, EMPTY),
    STORERS.map(node => fingerprint(between(onDisk(node, 0), slotOf(node), progress), colourOf(node)))
  ]
}

export const forgedFingerprint: Marks = [registerFrame(text.forged, 'cheat'), fingerprint(slotOf(WREN), colourOf(WREN))]

/** Joins a node's values to the place of the fingerprint that vouches for them. */
const toFingerprint = (from: Point, node: number): Marks =>
  line(from, moved(slotOf(node), 0, FINGERPRINT_SIZE[1] / 2), { stroke: avatarOf(node).deep, width: 2, isDashed: true })

/** The nodes register their disks while there is no target yet. */
export const beforeChallenge = (progress: number): Marks => [
  title(text.before),
  note(TARGET.centre, text.noChallenge),
  STORERS.map(node => toFingerprint(onDisk(node, VALUE.columns - 1), node)),
  storersAndCheat,
  registeredFingerprints(progress)
]

export interface Answers {
  /** The scores of each node's values, from 0 to 1. */
  scores: readonly (readonly number[])[]
  /** How far the stored and the invented values have flown. */
  stored: number
  invented: number
  /** The node whose best value is marked, and what has become of it. */
  best: { node: number; fate: 'closest' | 'wins' | 'rejected' }
}

export const challenge = (answers?: Answers): Marks => [
  title(text.challenge),
  TARGET.rings.map(share => disc(TARGET.centre, share * TARGET.radius, CARD)),
  CROSSHAIR,
  storersAndCheat,
  answers && valuesOf(answers)
]

function valuesOf({ scores, stored, invented, best }: Answers): Marks {
  const placesOf = (node: number, progress: number): Point[] =>
    (scores[node] ?? []).map((score, i) => between(onDisk(node, i), onTarget(node, i, score), progress))
  const own = scores[best.node] ?? []
  const bestAt = onTarget(best.node, own.indexOf(Math.min(...own)), Math.min(...own))
  const isGain = best.node === WREN && best.fate !== 'rejected'
  const hasLanded = (best.node === WREN ? invented : stored) === 1
  return [
    invented > 0 && [
      faded(
        best.fate === 'rejected' ? INVENTED_OPACITY.rejected : INVENTED_OPACITY.counted,
        dots(placesOf(WREN, invented), VALUE.inventedSize, COLOUR.cheat)
      ),
      label(CAPTION_AT, text.invents(nameOf(WREN), scores[WREN]?.length ?? 0), { isBold: true, colour: COLOUR.cheat })
    ],
    STORERS.map(node => placesOf(node, stored).map(at => value(at, node))),
    best.fate !== 'closest' && toFingerprint(bestAt, best.node),
    hasLanded && markedValue(bestAt, best.node, text[best.fate], isGain ? 'cheat' : 'good')
  ]
}

/** A trace says only whether a value was close enough, so these scores merely lie on the right side of the limit. */
const SCORES = { limit: 0.4, hit: 0.2, miss: 0.72 }
const CLOCK = { at: [MIDDLE, 62] as Point, radius: 20 }

export interface TimedChallenge {
  /** Counts from 1. */
  number: number
  /** How much of the time until the next challenge has passed. */
  elapsed: number
  /** The node with the winning value, or null if every node's best value misses. */
  winner?: number | null
}

/** Four honest nodes face a challenge that only a value within the inner circle answers. */
export function timedChallenge({ number, elapsed, winner }: TimedChallenge): Marks {
  const misses = [
    NODES.map(node => disc(onTarget(node, node, SCORES.miss), VALUE.bestRadius, solid(colourOf(node)))),
    tag(CAPTION_AT, text.noWinner, 'warn')
  ]
  const limit = TARGET.radius * Math.sqrt(SCORES.limit)
  return [
    title(text.numbered(number)),
    stopwatch(CLOCK.at, elapsed, CLOCK.radius),
    disc(TARGET.centre, TARGET.radius, CARD),
    disc(TARGET.centre, limit, tinted(COLOUR.good)),
    note(moved(TARGET.centre, 0, -limit / 2), text.closeEnough, { colour: COLOUR.good }),
    CROSSHAIR,
    NODES.map(node => nodeWithDisk(node, true)),
    winner === null && misses,
    typeof winner === 'number' && markedValue(onTarget(winner, 0, SCORES.hit), winner, text.wins, 'good')
  ]
}
