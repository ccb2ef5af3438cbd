/** Draws a challenge as a target, on which each value lands as far from the centre as its score says. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { CARD, cross, EMPTY, member, solid, tag } from '#app/ui/drawing/figures'
import {
  between,
  COLOUR,
  disc,
  dots,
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
import { firstNodes, WREN } from '#app/features/lab/scriptedFaults'
import { colourOf, memberOf, nameOf } from '../cast'

const text = pictureText.plots

const CENTRE: Point = [MIDDLE, 160]
/** The radius of the target. */
const RADIUS = 88
/** The values on each disk. */
const STORED_VALUES = 8
/** A score is only a distance. Turning by the golden angle from one value to the next spreads them evenly. */
const GOLDEN_ANGLE = 2.39996

const placeOf = (node: number): Point => placeInGrid([MIDDLE, 118], { count: 4, columns: 2, pitch: [256, 134] }, node)
const onDisk = (node: number, index: number): Point =>
  placeInGrid(moved(placeOf(node), 0, 61), { count: STORED_VALUES, columns: 4, pitch: [11, 11] }, index % STORED_VALUES)

/** The square root gives equal ranges of scores equal areas. */
function onTarget(node: number, index: number, score: number): Point {
  const angle = GOLDEN_ANGLE * (index + STORED_VALUES * node)
  const distance = RADIUS * Math.sqrt(score)
  return moved(CENTRE, distance * Math.cos(angle), distance * Math.sin(angle))
}

function diskOf(node: number): Marks {
  const at = moved(placeOf(node), 0, 56)
  const cylinder = 'M-27-14v29a27 6 0 0 0 54 0v-29a27 6 0 0 0-54 0a27 6 0 0 0 54 0'
  if (node === WREN) return [group(at, path(cylinder, EMPTY)), note(moved(at, 0, 5), text.noDisk)]
  return [
    group(at, path(cylinder, CARD)),
    firstNodes(STORED_VALUES).map(i => disc(onDisk(node, i), 4, solid(colourOf(node))))
  ]
}

export interface Answers {
  /** The scores of each node's values, from 0 to 1. */
  scores: readonly (readonly number[])[]
  /** How far the stored and the invented values have flown. */
  stored: number
  invented: number
  /** The node whose best value is marked, and what has become of it. */
  best: { node: number; fate: 'closest' | 'wins' | 'rejected' }
}

export function challenge(answers?: Answers): Marks {
  return [
    label([MIDDLE, 15], text.challenge, { isBold: true, size: 14 }),
    [1, 2 / 3, 1 / 3].map(share => disc(CENTRE, share * RADIUS, CARD)),
    group(CENTRE, path('M-7 0h14M0-7v14', { stroke: COLOUR.warn, width: 2 })),
    firstNodes(4).map(node => [member(placeOf(node), memberOf(node), 32), diskOf(node)]),
    answers && valuesOf(answers)
  ]
}

function valuesOf({ scores, stored, invented, best }: Answers): Marks {
  const placesOf = (node: number, progress: number): Point[] =>
    (scores[node] ?? []).map((score, i) => between(onDisk(node, i), onTarget(node, i, score), progress))
  const own = scores[best.node] ?? []
  const bestAt = onTarget(best.node, own.indexOf(Math.min(...own)), Math.min(...own))
  const hasLanded = (best.node === WREN ? invented : stored) === 1
  const tone = best.node === WREN ? 'warn' : 'good'
  const tagAt = moved(placeOf(best.node), best.node % 2 === 0 ? 4 : -4, 90)
  return [
    invented > 0 && [
      dots(placesOf(WREN, invented), 2.5, colourOf(WREN)),
      label([MIDDLE, 264], `${nameOf(WREN)} ${text.invents(scores[WREN]?.length ?? 0)}`, { isBold: true })
    ],
    firstNodes(WREN).map(node => placesOf(node, stored).map(at => disc(at, 4, solid(colourOf(node))))),
    hasLanded && [
      line(bestAt, tagAt, { stroke: COLOUR[tone], width: 2 }),
      disc(bestAt, 7, { fill: colourOf(best.node), stroke: COLOUR[tone], width: 2.5 }),
      best.fate === 'rejected' && cross(bestAt, 2.5),
      tag(tagAt, text[best.fate], tone)
    ]
  ]
}
