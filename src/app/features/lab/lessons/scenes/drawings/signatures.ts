/** Draws the messages that Quartz signs, and what another node can prove with them. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { drawingText } from '#app/i18n/ui/drawings'
import {
  block,
  cross,
  EMPTY,
  member,
  portrait,
  proofOfEquivocation,
  RIVAL_COLOURS,
  signedSheet,
  solid,
  tag,
  tear
} from '#app/ui/drawing/figures'
import type { SignedMessage } from '#app/ui/drawing/figures'
import { between, box, COLOUR, face, label, line, MIDDLE, moved, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes, QUARTZ } from '#app/features/lab/scriptedFaults'
import { avatarOf, memberOf, nameOf } from '../cast'
import { FAULTY_HEIGHT } from '../round'

const text = pictureText.signatures

const SIGNER_AT: Point = [MIDDLE, 56]
const placeOf = (node: number): Point => placeInGrid([MIDDLE, 254], { count: QUARTZ, pitch: [82, 0] }, node)
const sheetPlace = (version: number): Point => [68 + 204 * version, 72]

const sheetOf = (kind: 'block' | 'vote', version: number): SignedMessage => ({
  heading: kind === 'block' ? drawingText.block(FAULTY_HEIGHT) : text.vote(FAULTY_HEIGHT),
  version: version === 0 ? 0 : 1,
  signer: memberOf(QUARTZ)
})

/**
 * @param receivers for each version that Quartz signs, the nodes to which its copies are drawn. With only one version,
 *   Quartz is honest and cut off.
 */
export function signing(kind: 'block' | 'vote', receivers: readonly (readonly number[])[], progress = 1): Marks {
  const isCutOff = receivers.length === 1
  const copies = receivers.map((nodes, version) =>
    nodes.map(node => {
      const getsBoth = !isCutOff && receivers.every(each => each.includes(node))
      const start = moved(sheetPlace(version), 0, 62)
      const end = moved(placeOf(node), getsBoth ? 44 * version - 22 : 0, isCutOff ? -86 : -48)
      const at = between(start, end, progress)
      const copy = [
        box(at, [34, 40], solid(COLOUR.paper), 2),
        block(moved(at, 0, -6), RIVAL_COLOURS[version] ?? '', 'AB'.charAt(version), 20),
        face(moved(at, 0, 12), avatarOf(QUARTZ), 12)
      ]
      return [line(start, moved(at, 0, isCutOff ? 0 : -20)), isCutOff && progress === 1 ? cross(at) : copy]
    })
  )
  return [
    member(SIGNER_AT, memberOf(QUARTZ, isCutOff ? undefined : 'byzantine'), 44),
    copies,
    receivers.map((_, version) => signedSheet(sheetPlace(version), sheetOf(kind, version))),
    isCutOff && tear([8, 186], [332, 186]),
    firstNodes(QUARTZ).map(node => member(placeOf(node), memberOf(node)))
  ]
}

/** What the witness holds in the end: two conflicting votes, or nothing. */
export const evidenceOf = (witness: number, hasProof: boolean): Marks => [
  portrait([128, 44], memberOf(witness), 44),
  label([158, 46], text.holds(nameOf(witness)), { anchor: 'start', isBold: true, size: 15 }),
  hasProof
    ? proofOfEquivocation([MIDDLE, 166], sheetOf('vote', 0), sheetOf('vote', 1))
    : [box([90, 164], [112, 124], EMPTY), box([250, 164], [112, 124], EMPTY), tag([MIDDLE, 250], text.noProof, 'muted')]
]
