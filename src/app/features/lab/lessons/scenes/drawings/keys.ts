/** Draws five people with a computer each, and the keys by which the network knows them. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { EMPTY, member, tag, tinted } from '#app/ui/drawing/figures'
import { between, box, COLOUR, faded, label, line, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes, QUARTZ } from '#app/features/lab/scriptedFaults'
import { colourOf, memberOf } from '../cast'
import { GREY, key, laptop } from './things'

const text = pictureText.keys

const PEOPLE = firstNodes(5)
/** Every node after the fourth is one of Quartz's keys. */
export const personOf = (node: number): number => Math.min(node, QUARTZ)

const placeOf = (who: number): Point => [who === QUARTZ ? 266 : 28 + 48 * who, 248]
const people = (): Marks =>
  PEOPLE.map(who => [member(placeOf(who), memberOf(who), 34), laptop(moved(placeOf(who), 0, -40))])

function placeOfKey(node: number, identities: number): Point {
  if (node < QUARTZ) return moved(placeOf(node), 0, -94)
  return placeInGrid(
    [266, 169 - (15 * identities) / 4],
    { count: identities, columns: 4, pitch: [32, 30] },
    node - QUARTZ
  )
}

/** @param identities the number of Quartz's keys */
export const keysAndOwners = (identities: number): Marks => [
  firstNodes(QUARTZ + identities).map(node => key(placeOfKey(node, identities), colourOf(personOf(node)))),
  PEOPLE.map(who => note(moved(placeOf(who), 0, -70), text.keys(who === QUARTZ ? identities : 1))),
  people()
]

/** To the network all keys look alike, including the one that has won a block. */
export function keysAlone(identities: number, winner: number, progress: number): Marks {
  const count = QUARTZ + identities
  const at = (node: number): Point =>
    between(
      placeOfKey(node, identities),
      placeInGrid([MIDDLE, 94], { count, columns: 5, pitch: [56, 30] }, node),
      progress
    )
  return [
    label([MIDDLE, 18], text.seen(count), { isBold: true, size: 15 }),
    firstNodes(count).map(node => key(at(node), GREY)),
    progress === 1 && [
      box(at(winner), [36, 24], tinted(COLOUR.good)),
      label(moved(at(winner), 31, 0), pictureText.lottery.wins, { colour: COLOUR.good, isBold: true, size: 12 })
    ],
    faded(1 - 0.75 * progress, people()),
    line([8, 172], [332, 172], EMPTY),
    tag([MIDDLE, 172], text.unseen, 'muted')
  ]
}
