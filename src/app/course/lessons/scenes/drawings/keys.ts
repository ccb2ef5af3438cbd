/** Draws five people with their computers, and the keys by which the network knows them. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { CARD, EMPTY, tag, tinted } from '#app/ui/drawing/figures'
import {
  between,
  box,
  COLOUR,
  faded,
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
import { firstNodes, QUARTZ } from '#app/lab/scriptedFaults'
import { colourOf, memberOf } from '../cast.ts'
import { GREY, key, laptop, namedPortrait, ticket } from '#app/ui/drawing/things'

const text = pictureText.keys

const PEOPLE = firstNodes(5)
/** Every node after the fourth is one of Quartz's keys. */
export const personOf = (node: number): number => Math.min(node, QUARTZ)

/** What Quartz has. Everyone else has one of each. */
export interface Belongings {
  keys: number
  computers: number
}

const TITLE_AT: Point = [MIDDLE, 20]
/** The rows of the picture, from the bottom. Several keys are stacked upwards from `keys`. */
const ROW_Y = { people: 254, computers: 208, counts: 180, keys: 154, tickets: 62 }
const COLUMN = { firstX: 24, pitch: 43, quartzX: 266 }
const KEY_GRID = { columns: 4, pitch: [32, 30] } as const
/** Several computers, and their tickets, stand this close and are drawn smaller. */
const CROWD = { pitch: 34, scale: 0.85 }
const PORTRAIT_SIZE = 34

const xOf = (who: number): number => (who === QUARTZ ? COLUMN.quartzX : COLUMN.firstX + COLUMN.pitch * who)
const title = (words: string, colour = COLOUR.text): Marks => label(TITLE_AT, words, { isBold: true, size: 15, colour })

/** Draws a thing, whose origin is its centre, once for each computer of a person. */
function perComputer(who: number, { computers }: Belongings, y: number, thing: Marks): Marks {
  const count = who === QUARTZ ? computers : 1
  const scale = computers > 1 ? CROWD.scale : 1
  return firstNodes(count).map(i =>
    group(placeInGrid([xOf(who), y], { count, pitch: [CROWD.pitch, 0] }, i), thing, { scale })
  )
}

/** Extra keys are a cheat, and extra computers are not. */
const people = (belongings: Belongings): Marks =>
  PEOPLE.map(who => {
    const fault = who === QUARTZ && belongings.keys > 1 ? 'byzantine' : undefined
    return [
      namedPortrait([xOf(who), ROW_Y.people], memberOf(who, fault), PORTRAIT_SIZE),
      perComputer(who, belongings, ROW_Y.computers, laptop([0, 0]))
    ]
  })

const keyCounts = ({ keys }: Belongings): Marks =>
  PEOPLE.map(who => note([xOf(who), ROW_Y.counts], text.keys(who === QUARTZ ? keys : 1)))

/** The width and height of the grid that holds this many keys. */
const sizeOfGrid = (keys: number): Size => [
  Math.min(keys, KEY_GRID.columns) * KEY_GRID.pitch[0],
  Math.ceil(keys / KEY_GRID.columns) * KEY_GRID.pitch[1]
]

/** Returns the middle of a grid of keys, counted from the middle of its bottom row. */
const middleOfGrid = (keys: number): Point => [0, (KEY_GRID.pitch[1] - sizeOfGrid(keys)[1]) / 2]
const inGrid = (index: number, count: number): Point => placeInGrid(middleOfGrid(count), { ...KEY_GRID, count }, index)

function placeOfKey(node: number, { keys }: Belongings): Point {
  const bottom: Point = [xOf(personOf(node)), ROW_Y.keys]
  return node < QUARTZ ? bottom : moved(bottom, ...inGrid(node - QUARTZ, keys))
}

export const keysAndOwners = (belongings: Belongings, rule: string): Marks => [
  title(rule),
  firstNodes(QUARTZ + belongings.keys).map(node => key(placeOfKey(node, belongings), colourOf(personOf(node)))),
  keyCounts(belongings),
  people(belongings)
]

/** Keys that share one chance shrink to this scale, inside a frame with this margin. */
const SHARED = { scale: 0.62, margin: 8 }

/** Each computer brings one ticket, which all keys of its owner share. */
export function chancesByComputer(belongings: Belongings, progress: number): Marks {
  const chance = text.chance(QUARTZ + belongings.computers)
  const columns = PEOPLE.map(who => {
    const keys = who === QUARTZ ? belongings.keys : 1
    const [width, height] = sizeOfGrid(keys)
    const scale = keys > 1 ? 1 - (1 - SHARED.scale) * progress : 1
    const framedKeys = [
      box(middleOfGrid(keys), [width + SHARED.margin, height], CARD),
      firstNodes(keys).map(i => key(inGrid(i, keys), colourOf(who)))
    ]
    return [
      faded(progress, [
        line([xOf(who), ROW_Y.keys], [xOf(who), ROW_Y.tickets]),
        perComputer(who, belongings, ROW_Y.tickets, ticket([0, 0], colourOf(who), chance))
      ]),
      group([xOf(who), ROW_Y.keys], framedKeys, { scale })
    ]
  })
  return [title(text.perComputer, COLOUR.good), columns, keyCounts(belongings), people(belongings)]
}

/** How the network sees the keys. It sees nothing below `curtainY`. */
const SEEN = {
  centre: [MIDDLE, 94],
  columns: 5,
  pitch: [56, 30],
  curtainY: 172,
  inset: 8,
  hiddenOpacity: 0.25
} as const
const WINNER = { frame: [36, 24], labelX: 31 } as const

/** To the network all keys look alike, including the one that has won a block. */
export function keysAlone(belongings: Belongings, winner: number, progress: number): Marks {
  const count = QUARTZ + belongings.keys
  const at = (node: number): Point =>
    between(placeOfKey(node, belongings), placeInGrid(SEEN.centre, { ...SEEN, count }, node), progress)
  return [
    title(text.seen(count)),
    firstNodes(count).map(node => key(at(node), GREY)),
    progress === 1 && [
      box(at(winner), WINNER.frame, tinted(COLOUR.good)),
      label(moved(at(winner), WINNER.labelX, 0), pictureText.lottery.wins, {
        colour: COLOUR.good,
        isBold: true,
        size: 12
      })
    ],
    faded(1 - (1 - SEEN.hiddenOpacity) * progress, people(belongings)),
    line([SEEN.inset, SEEN.curtainY], [WIDTH - SEEN.inset, SEEN.curtainY], EMPTY),
    tag([MIDDLE, SEEN.curtainY], text.unseen, 'muted')
  ]
}
