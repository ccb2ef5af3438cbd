/** Draws the lists of names from which nodes draw a leader with one shared number. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { CARD, cross, tag, tick, tinted } from '#app/ui/drawing/figures'
import { box, COLOUR, face, label, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH } from '#app/features/lab/scriptedFaults'
import { avatarOf, nameOf } from '../cast'

const text = pictureText.lists

const ALL = firstNodes(8)

/** Without a link between them, Moth and Fern each lack the other's name. */
function listOf(owner: number | null, isFromChain: boolean): number[] {
  if (owner === null || isFromChain) return ALL
  return ALL.filter(node => node !== (owner === MOTH ? FERN : MOTH))
}

/** @param owner the node whose list it is, or null for one that knows everyone */
export function leaderFor(owner: number | null, isFromChain: boolean, number: number): number {
  const list = listOf(owner, isFromChain)
  return list[number % list.length] ?? 0
}

interface Draw {
  number: number
  /** How far the pointer has counted down each list. */
  progress: number
  /** The nodes that have voted for the block of the others' leader. */
  voters?: readonly number[]
}

export function nameLists(isFromChain: boolean, draw?: Draw): Marks {
  const columns = [null, MOTH, FERN].map((owner, column) => {
    const x = 58 + 112 * column
    const list = listOf(owner, isFromChain)
    const rowAt = (position: number): Point => [x, 90 + 22.5 * position]
    const remainder = (draw?.number ?? 0) % list.length
    // The pointer goes once round the list before it stops.
    const pointer = Math.round((draw?.progress ?? 0) * (list.length + remainder)) % list.length
    const accepts = owner === null || draw?.voters?.includes(owner) === true
    return [
      label([x, 47], owner === null ? text.others : nameOf(owner), { isBold: true }),
      note([x, 64], draw ? text.leaves(list.length, remainder) : text.names(list.length)),
      box(rowAt((list.length - 1) / 2), [100, 22.5 * list.length + 6], CARD),
      draw && box(rowAt(pointer), [104, 23], tinted(COLOUR.accent)),
      list.map((node, position) => [
        note(moved(rowAt(position), -38, 0), String(position)),
        face(moved(rowAt(position), -18, 0), avatarOf(node), 17),
        label(moved(rowAt(position), -4, 0), nameOf(node), { anchor: 'start' })
      ]),
      draw?.voters &&
        tag([x, 281], text.stance(accepts, nameOf(leaderFor(null, true, draw.number))), accepts ? 'good' : 'warn')
    ]
  })
  return [
    label([MIDDLE, 18], text.number(draw?.number ?? '?'), { isBold: true, colour: COLOUR.accent, size: 14 }),
    columns
  ]
}

/** Compares the leaders that the full list and Moth's give for the same numbers. */
export function repeatedDraws(isFromChain: boolean, numbers: readonly number[], progress: number): Marks {
  const shown = numbers.slice(0, Math.ceil(progress * numbers.length))
  const pairs = shown.map(number => [null, MOTH].map(owner => leaderFor(owner, isFromChain, number)))
  const same = pairs.filter(([theirs, own]) => theirs === own).length
  return [
    label([MIDDLE, 30], text.leaders(numbers.length), { isBold: true, size: 15 }),
    note([MIDDLE, 76], text.byFullList),
    note([MIDDLE, 216], text.byList(nameOf(MOTH))),
    pairs.map((leaders, i) => {
      const at = placeInGrid([MIDDLE, 146], { count: numbers.length, pitch: [32, 0] }, i)
      return [
        leaders.map((leader, row) => face(moved(at, 0, 76 * row - 38), avatarOf(leader), 28, 'open')),
        leaders[0] === leaders[1] ? tick(at) : cross(at)
      ]
    }),
    tag([MIDDLE, 262], text.same(same, shown.length), same === shown.length ? 'good' : 'warn')
  ]
}
